import { listPersistentBlockers } from '../../../functions/backups/checks/findings.ts';
import { isSameCluster } from '../../../functions/backups/clusters.ts';
import { findWaitingCluster } from '../../../functions/backups/situation/choose-slot.ts';
import { mapKnown, toKnown } from '../../../functions/backups/situation/known.ts';
import { listCacheTasks } from '../../../functions/backups/situation/remaining.ts';
import type { Situation } from '../../../functions/backups/situation/situation.ts';
import { buildSituation, listSlots, toActiveCluster } from '../../../functions/backups/situation/situation.ts';
import type { ClusterFacts } from '../../../functions/backups/situation/slots.ts';
import { markUnreported, toClusterHistory, toRecordedContents } from '../../../functions/backups/situation/slots.ts';
import type { Cluster } from '../../../functions/contract/backup-clusters.ts';
import type { RemainingTask } from '../../../functions/contract/recovery.ts';
import { isOngoing } from '../../../functions/paging/outage-log.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { evaluateActiveCluster, findOpenKeyLoss, isCacheWritable, listCacheDifferences } from './cache-clients.ts';
import { findClusterRecord, findCurrentCluster, listObservedClusters } from './cache-clusters.ts';
import type { CacheRegion, CacheState } from './read-cache.ts';
import { findActiveParameter, listUnreadableRegions } from './read-cache.ts';

/** Returns what gdf knows about a cache as the planner's `Situation`. Pure. */
export const toSituation = (cacheState: CacheState): Situation => {
  const {
    deployment: config,
    name,
    cache,
    sourceDatastore,
    regions,
    run,
    stopped,
    isUnproven,
    blockedCompanions,
    now,
  } = cacheState;
  const [parameter, observed] = [findActiveParameter(regions), evaluateActiveCluster(cacheState)];
  const { condition = 'unknown', refusal } = { ...observed };
  const tests = regions.flatMap(({ journal }) => valueOrUndefined(journal)?.tests ?? []);
  return buildSituation({
    ...{ config, name, cache, sourceDatastore, run, stopped, isUnproven, blockedCompanions, now },
    active:
      parameter &&
      toActiveCluster(cache, parameter, {
        condition,
        refusal,
        hasStrandedClients: !isCacheWritable(cacheState),
        hasClientWrites: cacheState.recentWrites?.holdsCutover,
      }),
    clusters: regions.flatMap((region) => listClusterFacts(cacheState, region)),
    published: new Map(regions.map(({ region, published }) => [region, published])),
    regions: regions.map(({ region, backups, journal }) => ({
      region,
      backups: toKnown(backups),
      findings: mapKnown(toKnown(journal), ({ check }) => listPersistentBlockers(check)),
      seesOutage: [valueOrUndefined(journal)?.outage ?? []].flat().some(isOngoing),
    })),
    isTestInconclusive: isUnproven && tests.some(({ passed, failed }) => passed && !failed),
    mayHaveLostKeys: mayHaveLostKeys(cacheState),
    hasOpenKeyLoss: findOpenKeyLoss(cacheState) !== undefined,
    hasStaleClients: listCacheDifferences(regions).includes('RecordNotChanged'),
  });
};

/** Whether a key loss or a suspect backup awaits an operator's decision. Pure. */
export const mayHaveLostKeys = (state: CacheState): boolean =>
  (state.suspectReason ?? findOpenKeyLoss(state)) !== undefined;

const listClusterFacts = (cacheState: CacheState, source: CacheRegion): readonly ClusterFacts[] => {
  const { cache, now } = cacheState;
  const clusters = listObservedClusters({ cache, regions: [source] }).map(({ view, ...cluster }) => {
    const record = findClusterRecord(cacheState, cluster);
    const isActive = isSameCluster(findCurrentCluster(cacheState), cluster);
    const contents = record && !isActive ? toRecordedContents(cluster, record, now) : undefined;
    return { ...cluster, view: toKnown(view), history: record && toClusterHistory(record), contents };
  });
  return markUnreported(cache, clusters, valueOrUndefined(source.journal)?.spares);
};

/** Returns the ID that a request must specify, which it needs only if a run could use either of two. Pure. */
export const getRequestClusterId = (cacheState: CacheState, { region, id }: Cluster): string | undefined =>
  listSlots(toSituation(cacheState), region).filter(({ isUnreported }) => !isUnreported).length > 1 ? id : undefined;

/** Lists what remains after a recovery. Also empty if that is unknown, because the cache then has a step of its own. Pure. */
export const listStatusTasks = (cacheState: CacheState): readonly RemainingTask[] => {
  const situation = toSituation(cacheState);
  const isSettled =
    listUnreadableRegions(cacheState.regions).length === 0 &&
    !situation.run &&
    !findWaitingCluster(situation)?.isRollback &&
    isCacheWritable(cacheState);
  return (isSettled && listCacheTasks(situation)) || [];
};
