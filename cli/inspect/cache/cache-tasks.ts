import { isClusterIdFree } from '../../../functions/backups/advice/restore-targets.ts';
import { getIdIfAmbiguous, isUsableStatus } from '../../../functions/backups/clusters.ts';
import { isUnderHalf } from '../../../functions/backups/restore/compare-clusters.ts';
import { type Advice, advice } from '../../../functions/contract/advice.ts';
import type { Cluster } from '../../../functions/contract/backup-clusters.ts';
import { entersIsolatedNetwork } from '../../../functions/contract/isolation.ts';
import type { RemainingTask } from '../../../functions/contract/recovery.ts';
import { gdfCommand, gdfMoveCommand } from '../../../functions/paging/pages/gdf-command.ts';
import { hasDeclaredPath } from '../../../functions/placement/network-path.ts';
import { listRemaining } from '../../../functions/recovery/remaining.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { findCacheOutage, findOpenKeyLoss, isCacheWritable } from './cache-clients.ts';
import { findCurrentCluster, findLastKeyCount, listObservedClusters } from './cache-clusters.ts';
import { type CacheState, findActiveParameter, findActiveRegionName, listUnreadableRegions } from './read-cache.ts';
import { findWaitingCluster, listCutoverCaveats, offerCutover } from './waiting-cluster.ts';

/** What remains after the recovery of a cache under `backups`. Every function in this file is pure. */

/** Also empty if the tasks are unknown, because the cache then has a step or a note of its own. */
export const listCacheTasks = (cacheState: CacheState): readonly RemainingTask[] => {
  const { name, cache, regions, run, lastGoodBackup, suspectReason, now } = cacheState;
  const isRead = listUnreadableRegions(regions).length === 0;
  const tasks = listRemaining({
    name,
    cache,
    parameter: findActiveParameter(regions),
    clusters: listObservedClusters(cacheState),
    lastGoodBackup,
    isDataAtRisk: suspectReason !== undefined || findOpenKeyLoss(cacheState) !== undefined,
    isSettled:
      isRead &&
      !run &&
      !findWaitingCluster(cacheState)?.isRollback &&
      !findCacheOutage(cacheState) &&
      isCacheWritable(cacheState),
    now: now.getTime(),
  });
  return tasks ?? [];
};

/** Lists the alternatives to the tasks, and their warnings. Pages lack them, because they need both Regions' journals. */
export const listTaskCaveats = (cacheState: CacheState, tasks: readonly RemainingTask[]): readonly Advice[] => {
  const active = findCurrentCluster(cacheState);
  const activeKeys = active && findLastKeyCount(cacheState, active);
  const fuller = tasks
    .flatMap((task) => ('clusters' in task ? task.clusters : []))
    .filter(
      (cluster) => activeKeys !== undefined && isUnderHalf(activeKeys, findLastKeyCount(cacheState, cluster) ?? 0),
    );
  const waiting = tasks.length > 0 ? findWaitingCluster(cacheState) : undefined;
  // `gdf move` was interrupted, and the failback continues with its cluster.
  const isMoveInterrupted = tasks.some((task) => task.kind === 'failback' && task.to === waiting?.region);
  return [
    ...(waiting && !isMoveInterrupted
      ? [
          ...offerMove(cacheState, waiting),
          advice`Clients can write, so a cutover is optional. ${offerCutover(cacheState, waiting)}`,
          ...listCutoverCaveats(cacheState, waiting),
        ]
      : []),
    ...(fuller.length > 0
      ? ['An inactive cluster had far more keys than the active one. Keep it if you may still need them.']
      : []),
    ...(isMoveInterrupted ? [] : adviseOnStrandedClients(cacheState)),
  ];
};

/** `gdf move` stores nothing, so only the operator knows whether it has created the cluster. */
const offerMove = ({ name, cache, regions }: CacheState, { region: to }: Cluster): readonly Advice[] => {
  const from = findActiveRegionName(regions);
  return from === to || entersIsolatedNetwork(cache, { from, to })
    ? []
    : [
        advice`If a move to ${to} was interrupted, continue it instead: ${gdfMoveCommand([name], { region: to, dryRun: true })}`,
      ];
};

/**
 * No check can detect that an application cannot reach its cache. Such an application has not written to the recovery
 * Region, so its old cluster may have the latest data.
 */
const adviseOnStrandedClients = (cacheState: CacheState): readonly Advice[] => {
  const { name, cache, regions, run } = cacheState;
  const { home } = cache;
  const inUse = findActiveRegionName(regions) ?? home;
  if (run || findCacheOutage(cacheState) || hasDeclaredPath(cache, { from: home, to: inUse })) return [];
  const homeClusters = listObservedClusters(cacheState).filter(({ region }) => region === home);
  const oldClusters = homeClusters.filter(({ view }) => isUsableStatus(valueOrUndefined(view)?.status));
  return oldClusters.map((cluster) => {
    // If both IDs are taken, either cluster may have the later data, and a run would not choose between them.
    const clusterId = homeClusters.some(isClusterIdFree) ? undefined : getIdIfAmbiguous(cache, cluster);
    const command = gdfCommand('restore', name, { existing: true, region: home, clusterId, dryRun: true });
    return advice`If your application has never written to ${inUse}, check ${oldClusters.length > 1 ? cluster.id : 'the old cluster'}: ${command}`;
  });
};
