import type { DescribedCluster } from '../../../functions/backups/advice/restore-targets.ts';
import { isClusterIdFree } from '../../../functions/backups/advice/restore-targets.ts';
import { isSameCluster, isUsableStatus } from '../../../functions/backups/clusters.ts';
import { type Advice, advice } from '../../../functions/contract/advice.ts';
import { mayHaveFixedHost } from '../../../functions/contract/fixed-host.ts';
import { acceptCaveat, entersIsolatedNetwork } from '../../../functions/contract/isolation.ts';
import { emptyOrigin, type RestoredCluster } from '../../../functions/contract/lineage.ts';
import { newHostWarning } from '../../../functions/paging/lead/after-move.ts';
import { getPathWarning, getServiceWarning } from '../../../functions/paging/lead/reachability.ts';
import { getSplitWarning } from '../../../functions/paging/lead/split-warning.ts';
import { buildCleanupCommand } from '../../../functions/paging/pages/cleanup-command.ts';
import { gdfCommand } from '../../../functions/paging/pages/gdf-command.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { dayMs, formatDateTime } from '../../../functions/shared/time.ts';
import { findOpenKeyLoss } from './cache-clients.ts';
import { findCurrentCluster, listObservedClusters } from './cache-clusters.ts';
import { type CacheState, findActiveParameter, findActiveRegionName } from './read-cache.ts';

/** A restored cluster that only lacks its cutover. Every function in this file is pure. */
export type WaitingCluster = DescribedCluster & RestoredCluster;

/**
 * Finds the latest such cluster. A later cutover makes it obsolete. So does a later good backup, except in a rollback,
 * where the operator wants older data. A rollback counts as abandoned after a day, or if that backup was accepted.
 */
export const findWaitingCluster = (cacheState: CacheState): WaitingCluster | undefined => {
  const { regions, lastGoodBackup, now } = cacheState;
  const parameter = findActiveParameter(regions);
  if (!parameter) return undefined;
  const isOpenRollback = ({ openedAt, isRollback }: RestoredCluster): boolean =>
    isRollback === true && !lastGoodBackup?.accepted && now.getTime() - Date.parse(openedAt) < dayMs;
  return listObservedClusters(cacheState)
    .flatMap((cluster) => {
      const notes = valueOrUndefined(regions.find(({ region }) => region === cluster.region)?.notes);
      const [record, view] = [notes?.unpublished?.get(cluster.id), valueOrUndefined(cluster.view)];
      return record && record.backup === view?.backup && isUsableStatus(view.status) ? { ...record, ...cluster } : [];
    })
    .filter((cluster) => !isSameCluster(findCurrentCluster(cacheState), cluster))
    .filter(({ openedAt }) => openedAt > (parameter.promotedAt ?? ''))
    .filter((cluster) => isOpenRollback(cluster) || cluster.openedAt > (lastGoodBackup?.dataFrom ?? ''))
    .toSorted((a, b) => b.openedAt.localeCompare(a.openedAt))[0];
};

export const describeWaitingCluster = ({ id, region, backup, dataFrom }: WaitingCluster): string =>
  `${id} in ${region} was restored ${backup === emptyOrigin ? 'without data' : `with data as of ${formatDateTime(dataFrom)}`}, and is waiting for a cutover.`;

/** The command has a cluster ID only if it needs one, so that the overview can merge the commands of several caches. */
export const offerCutover = (cacheState: CacheState, { id, region, backup }: WaitingCluster): Advice => {
  const { name, cache, regions } = cacheState;
  const isIsolated = entersIsolatedNetwork(cache, { from: findActiveRegionName(regions), to: region });
  const isEmpty = backup === emptyOrigin;
  const hasSibling = listObservedClusters(cacheState).some(
    (other) => other.region === region && other.id !== id && !isClusterIdFree(other),
  );
  const options = { existing: true, region, clusterId: hasSibling && id, accept: isIsolated || isEmpty };
  const loss = isEmpty ? 'all their keys' : 'their writes since the backup';
  const condition = isIsolated ? `, once your application can reach the isolated network ${acceptCaveat}` : '';
  return advice`To move the clients and lose ${loss}${condition}: ${gdfCommand('restore', name, options)}`;
};

/** A rollback hides the remaining tasks, so nothing else says how to abandon it. */
export const offerDeletion = (cacheState: CacheState, cluster: WaitingCluster): readonly Advice[] => {
  if (!cluster.isRollback || findOpenKeyLoss(cacheState)) return [];
  const command = buildCleanupCommand(cacheState.deployment, [cluster], { dryRun: true });
  return [advice`If you do not need it, check whether it can be deleted: ${command}`];
};

/** What applications need for that cutover. During an outage, the headline and its notes already say so. */
export const listCutoverCaveats = (cacheState: CacheState, { region: to }: WaitingCluster): readonly Advice[] => {
  const { name, cache, regions, services, layout } = cacheState;
  const move = { stage: 'offered', from: findActiveRegionName(regions), to, services } as const;
  return [
    getServiceWarning(cache, move),
    getPathWarning(cache, move),
    layout && getSplitWarning(layout.config, layout.locations, { moves: new Map([[name, to]]) }),
    mayHaveFixedHost(cache) && newHostWarning,
  ].flatMap((text) => text || []);
};
