import { getRecoveryRegion } from '../../functions/backups/checks/recovery-region.ts';
import { isObserved } from '../../functions/contract/availability.ts';
import type { Outage } from '../../functions/contract/journal.ts';
import { listLaggingServices, usesCurrentEndpoint } from '../../functions/paging/lead/groups.ts';
import type { Lead } from '../../functions/paging/lead/lead.ts';
import { isBlocking } from '../../functions/problems/problem.ts';
import type { RegionalServiceState } from '../../functions/restart/service-state.ts';
import { formatDuration } from '../../functions/shared/time.ts';
import { recommendCacheAction } from '../caches/cache-todo.ts';
import { type CacheRegion, type CacheState, regionInUse } from '../caches/read-cache.ts';
import { getHighestPublished } from '../status/clients.ts';
import type { Status } from '../status/read-status.ts';
import { findStandby } from '../status/standby.ts';
import { alarming, availabilityStyles, type Piece, warning } from '../text.ts';

/**
 * The cells of an overview table. A cell never implies more certainty than the detailed view. Every function in this
 * file is pure.
 */

/** `accepted` refers to the cache at its last check. ECS services have their own column. */
export const writesCell = (
  { state, clients }: Pick<Lead, 'state' | 'clients'>,
  { outage, now }: { readonly outage: Outage | undefined; readonly now: number },
): Piece => {
  if (!isObserved(clients)) return warning('unknown');
  if (clients.state === 'unserved' && clients.where === undefined)
    return alarming(outage ? `DOWN, ${formatDuration(now - Date.parse(outage.downSince ?? outage.since))}` : 'DOWN');
  if (state === 'unserved') return alarming('DOWN for some');
  const isAccepted = [clients, ...(clients.groups ?? [])].every((each) => each.state === 'served');
  return { text: isAccepted ? 'accepted' : 'unknown', style: availabilityStyles[state] };
};

/** Shows the worst service state, or how many services have the current endpoint. */
export const servicesCell = (services: readonly RegionalServiceState[] = []): Piece | undefined => {
  if (services.length === 0) return undefined;
  const lagging = listLaggingServices(services).map(({ state }) => state);
  if (lagging.includes('stuck')) return alarming('stuck');
  const worst = lagging.find((state) => state !== 'restarting') ?? lagging[0];
  if (worst) return warning(worst);
  if (services.some(({ findings }) => findings?.some(isBlocking))) return warning('at risk');
  const upToDate = services.filter(usesCurrentEndpoint);
  if (upToDate.length === 0) return warning('unknown');
  if (upToDate.every(({ isIdle }) => isIdle)) return warning('no tasks');
  return upToDate.length === services.length ? 'ok' : warning(`${upToDate.length}/${services.length} ok`);
};

/** The Region that would take over. */
export const standbyCell = (status: Status): Piece => {
  const { standby } = findStandby(status);
  const published = getHighestPublished(status.regions);
  if (published?.separated) return warning('none');
  if (standby && standby.region !== published?.primaryRegion)
    return standby.isDown ? alarming(`${standby.region}, down`) : standby.region;
  const isRead = status.regions.every(
    ({ group, memory }) => group.outcome === 'answered' && memory.outcome === 'answered',
  );
  return warning(isRead ? 'none' : 'unknown');
};

/**
 * Returns the Region of the recommended or running restore, or otherwise the Region that would restore after a Region
 * outage.
 */
export const restoreTarget = (reading: CacheState): CacheRegion | undefined => {
  const { cache, regions, run } = reading;
  const target =
    recommendCacheAction(reading, '').move?.to ?? run?.region ?? getRecoveryRegion(cache, regionInUse(regions));
  return regions.find(({ region }) => region === target);
};

/** Shows the age of the last good backup in the restore target Region. */
export const backupCell = (reading: CacheState): Piece => {
  const backup = restoreTarget(reading)?.backup;
  if (!backup) return warning('none');
  if (backup.outcome !== 'answered') return warning('unknown');
  if (!backup.value) return alarming('no backup');
  return `backup, ${formatDuration(reading.now.getTime() - Date.parse(backup.value.dataFrom))}`;
};
