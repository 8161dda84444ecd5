import { isObserved } from '../../../functions/contract/availability.ts';
import { getRecoveryRegion } from '../../../functions/contract/backup-clusters.ts';
import type { Outage } from '../../../functions/contract/journal.ts';
import { listLaggingServices, usesCurrentEndpoint } from '../../../functions/paging/lead/groups.ts';
import type { Headline } from '../../../functions/paging/lead/headline.ts';
import { isBlocking } from '../../../functions/problems/problem.ts';
import type { RegionalServiceState } from '../../../functions/restart/service-state.ts';
import { isSplitFinding } from '../../../functions/restart/split-caches.ts';
import { mayBeLockout } from '../../../functions/shared/cache-timeout.ts';
import { formatDuration } from '../../../functions/shared/time.ts';
import { availabilityStyles, danger, type Piece, warning } from '../../output/text.ts';
import { recommendCacheAction } from '../cache/cache-recommendation.ts';
import { type CacheRegion, type CacheState, findActiveRegionName } from '../cache/read-cache.ts';
import { getHighestPublished } from '../datastore/clients.ts';
import type { Status } from '../datastore/read-status.ts';
import { findStandby } from '../datastore/standby.ts';

/**
 * The cells of an overview table. A cell never implies more certainty than the detailed view. Every function in this
 * file is pure.
 */

/** `accepted` refers to the cache at its last check. ECS services have their own column. */
export const formatWritesCell = (
  { state, clients }: Pick<Headline, 'state' | 'clients'>,
  { outage, now }: { readonly outage: Outage | undefined; readonly now: number },
): Piece => {
  if (!isObserved(clients)) return warning('unknown');
  const label = mayBeLockout(clients) ? 'TIMEOUT' : 'DOWN';
  if (clients.state === 'unserved' && clients.where === undefined)
    return danger(outage ? `${label}, ${formatDuration(now - Date.parse(outage.downSince ?? outage.since))}` : label);
  if (state === 'unserved') return danger('DOWN for some');
  const isAccepted = [clients, ...(clients.groups ?? [])].every((group) => group.state === 'served');
  return { text: isAccepted ? 'accepted' : 'unknown', style: availabilityStyles[state] };
};

/** Shows the worst service state, or how many services are in an unreachable Region. */
export const formatServicesCell = (
  services: readonly RegionalServiceState[] = [],
  isStranded = false,
): Piece | undefined => {
  if (services.length === 0) return undefined;
  if (isStranded) return danger('no tasks');
  const laggingStates = listLaggingServices(services).map(({ state }) => state);
  if (laggingStates.includes('stuck')) return danger('stuck');
  const worstState = laggingStates.find((state) => state !== 'restarting') ?? laggingStates[0];
  if (worstState) return warning(worstState);
  if (services.some(({ findings }) => findings?.some(isSplitFinding))) return danger('split');
  if (services.some(({ findings }) => findings?.some(isBlocking))) return warning('at risk');
  const currentServices = services.filter(usesCurrentEndpoint);
  if (currentServices.length === 0) return warning('unknown');
  if (currentServices.every(({ isIdle }) => isIdle)) return warning('no tasks');
  const unreachableCount = services.length - currentServices.length;
  return unreachableCount === 0 ? 'ok' : warning(`${unreachableCount}/${services.length} unreachable`);
};

/** The Region that would take over. */
const formatStandbyCell = (status: Status): Piece => {
  const { standby } = findStandby(status);
  const latestEndpoint = getHighestPublished(status.regions);
  if (latestEndpoint?.separated) return warning('none');
  if (standby && standby.region !== latestEndpoint?.primaryRegion)
    return standby.isDown ? danger(`${standby.region}, down`) : standby.region;
  const wereAllRead = status.regions.every(
    ({ group, state: reconcileState }) => group.outcome === 'answered' && reconcileState.outcome === 'answered',
  );
  return warning(wereAllRead ? 'none' : 'unknown');
};

/** The Region that would take over, and the age of the last good backup. */
export const formatFallbackCell = (status: Status): Piece => {
  const standby = formatStandbyCell(status);
  if (!status.backups) return standby;
  const { lastGood, unread } = status.backups;
  // An outage or a problem with the standby comes first, and the table has no room for both.
  if (typeof standby !== 'string' || status.availability.state !== 'served') return standby;
  if (lastGood) return `${standby}; backup, ${formatDuration(status.readAt - Date.parse(lastGood.dataFrom))}`;
  return unread.length > 0 ? standby : warning(`${standby}; no backup`);
};

/**
 * Returns the Region of the recommended or running restore, or otherwise the Region that would restore after a Region
 * outage.
 */
export const findRestoreTargetRegion = (cacheState: CacheState): CacheRegion | undefined => {
  const { cache, regions, run } = cacheState;
  const target =
    recommendCacheAction(cacheState, '').move?.to ??
    run?.region ??
    getRecoveryRegion(cache, findActiveRegionName(regions));
  return regions.find(({ region }) => region === target);
};

/** Shows the age of the last good backup in the restore target Region. */
export const formatBackupCell = (cacheState: CacheState): Piece => {
  const backup = findRestoreTargetRegion(cacheState)?.backup;
  if (!backup) return warning('none');
  if (backup.outcome !== 'answered') return warning('unknown');
  if (!backup.value) return danger('no backup');
  return `backup, ${formatDuration(cacheState.now.getTime() - Date.parse(backup.value.dataFrom))}`;
};
