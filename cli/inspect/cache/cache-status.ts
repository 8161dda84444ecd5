import { type DescribedCluster, isClusterIdFree } from '../../../functions/backups/advice/restore-targets.ts';
import { isUsableStatus } from '../../../functions/backups/catalog.ts';
import { describePassedTest } from '../../../functions/backups/checks/findings.ts';
import { getIdIfAmbiguous } from '../../../functions/backups/clusters.ts';
import type { Headline } from '../../../functions/paging/lead/headline.ts';
import { hasDeclaredPath } from '../../../functions/paging/lead/reachability.ts';
import type { CallResult } from '../../../functions/ports.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { formatDuration } from '../../../functions/shared/time.ts';
import { getPublishedCluster } from '../../../functions/state/published-cluster.ts';
import { gdf } from '../../output/programs.ts';
import { indented, type Line, type Piece, table } from '../../output/text.ts';
import { buildStatusHeadline, formatHeadline } from '../datastore/headline.ts';
import { isRegionUnreachable } from '../datastore/read-region.ts';
import { areAllServicesCurrent, formatServiceLines, toServicesJson } from '../services/service-status.ts';
import {
  describeCacheClients,
  evaluateActiveCluster,
  evaluateCacheClients,
  findCacheOutage,
  findOpenKeyLoss,
  isCacheWritable,
  type ObservedCluster,
} from './cache-clients.ts';
import { listObservedClusters } from './cache-clusters.ts';
import { recommendCacheAction } from './cache-recommendation.ts';
import { type CacheRegion, type CacheState, findActiveRegionName, isParameterEdited } from './read-cache.ts';

/** Formats a cache's status: write availability, recommended actions, and one line per Region. Pure. */
export const formatCacheStatusLines = (cacheState: CacheState, flags: string): readonly Line[] => [
  ...formatHeadline(cacheState.name, buildCacheHeadline(cacheState, flags), cacheState.deployment),
  ...listFailbackOptions(cacheState, flags).map((option) => `  If yours cannot, ${option}`),
  ...formatCacheDetailLines(cacheState),
  ...formatServiceLines(cacheState.services),
];

/** The lines between the headline and the services. The overview repeats any text that is styled as a warning. Pure. */
export const formatCacheDetailLines = (cacheState: CacheState): readonly Line[] => {
  const headers = ['REGION', 'CLUSTER', 'PARAMETER POINTS TO', 'LATEST BACKUP', 'LAST RESTORE TEST'];
  const rows = cacheState.regions.map((item) => toRow(item, cacheState));
  return ['', ...table(headers, rows).map(indented)];
};

/** Builds the headline of a cache's status. Pure. */
export const buildCacheHeadline = (cacheState: CacheState, flags: string): Headline => {
  const context = { ...cacheState, inUse: findActiveRegionName(cacheState.regions) };
  return buildStatusHeadline(
    { ...evaluateCacheClients(cacheState), ...recommendCacheAction(cacheState, flags) },
    context,
    {
      flags,
      config: cacheState.deployment,
    },
  );
};

/** Whether the exit status of `gdf status` is 0 for this cache. Pure. */
export const isCacheHealthy = (cacheState: CacheState): boolean =>
  isCacheWritable(cacheState) && areAllServicesCurrent(cacheState.services);

/**
 * Lists the failback options that follow the warning about missing connectivity. No check can detect that an
 * application cannot reach its cache.
 */
export const listFailbackOptions = (cacheState: CacheState, flags: string): readonly string[] => {
  const { name, cache, regions } = cacheState;
  const { home } = cache;
  const homeClusters = listObservedClusters(cacheState).filter(({ region }) => region === home);
  const formatRestoreCommand = (mode: string): string =>
    `${gdf} restore ${name} ${mode} --region ${home} --dry-run${flags}`;
  // An application without connectivity has not written to the recovery Region, so its old cluster may have the latest
  // data.
  const options = homeClusters.some(({ view }) => isUsableStatus(valueOrUndefined(view)?.status))
    ? [`check what the cluster in ${home} still contains: ${formatRestoreCommand('--existing')}`]
    : homeClusters.some(isClusterIdFree) && cache.restore[home]
      ? [`preview a failback: ${formatRestoreCommand('--fresh')}`]
      : [];
  // During an outage, the warning refers to the cutover that the next step proposes.
  const isBusy = findCacheOutage(cacheState) || cacheState.run;
  return isBusy || hasDeclaredPath(cache, { from: home, to: findActiveRegionName(regions) ?? home }) ? [] : options;
};

/**
 * Returns the dry-run command for a failback with the current data. Applies only while the old cluster still exists in
 * the home Region. Pure.
 */
export const formatFreshFailbackCommand = (cacheState: CacheState, flags: string): string | undefined => {
  const { name, cache, regions, run } = cacheState;
  const { home } = cache;
  const homeClusters = listObservedClusters(cacheState).filter(({ region }) => region === home);
  const isInRecoveryRegion = (findActiveRegionName(regions) ?? home) !== home && !run && isCacheWritable(cacheState);
  return isInRecoveryRegion &&
    homeClusters.some(isClusterIdFree) &&
    homeClusters.some(({ view }) => isUsableStatus(valueOrUndefined(view)?.status))
    ? `${gdf} restore ${name} --fresh --region ${home} --dry-run${flags}`
    : undefined;
};

const toRow = (source: CacheRegion, { cache, now }: CacheState): readonly Piece[] => {
  const { region, cluster, both: clusterPair, published, notes, backup } = source;
  if (isRegionUnreachable(source)) return [region, { text: 'not responding', style: 'bad' }];
  const commonCells: readonly Piece[] = [
    region,
    clusterPair ? formatClusterPairCell(clusterPair) : formatCell(cluster, (found) => found?.status ?? 'none'),
    isParameterEdited(source)
      ? { text: 'not valid', style: 'bad' }
      : formatCell(published, (parameter) =>
          parameter
            ? (getIdIfAmbiguous(cache, getPublishedCluster(cache, parameter)) ?? parameter.primaryRegion)
            : 'nothing',
        ),
  ];
  if (!backup) return commonCells;
  return [
    ...commonCells,
    formatCell(backup, (found) =>
      found ? `${formatDuration(now.getTime() - Date.parse(found.dataFrom))} old` : { text: 'none', style: 'bad' },
    ),
    formatCell(notes, ({ tests: { passed, failed } }) => {
      const pass = passed && describePassedTest(passed, now);
      if (failed)
        return {
          text: `failed ${formatDuration(now.getTime() - Date.parse(failed.at))} ago${pass ? `; ${pass}` : ''}`,
          style: 'bad',
        };
      return pass ?? 'never';
    }),
  ];
};

const formatClusterPairCell = (clusterPair: readonly DescribedCluster[]): Piece => {
  if (clusterPair.some(({ view }) => view.outcome !== 'answered')) return { text: 'not read', style: 'warn' };
  const existingClusters = clusterPair.filter((item) => !isClusterIdFree(item));
  return existingClusters.map(({ id, view }) => `${id} ${valueOrUndefined(view)?.status}`).join(', ') || 'none';
};

const formatCell = <T>(result: CallResult<T>, format: (value: T) => Piece): Piece =>
  result.outcome === 'answered' ? format(result.value) : { text: 'not read', style: 'warn' };

const toInUseJson = (cluster: ObservedCluster | undefined) => cluster && { ...cluster, isAvailable: undefined };

/** A cache's status as JSON. It shares its main fields with a datastore's status, so that scripts can handle both. */
export const toCacheStatusJson = (cacheState: CacheState) => ({
  datastore: cacheState.name,
  kind: 'backups',
  readAt: cacheState.now.toISOString(),
  clients: describeCacheClients(cacheState),
  inUse: toInUseJson(evaluateActiveCluster(cacheState)),
  openLoss: findOpenKeyLoss(cacheState),
  runningRestore: cacheState.run,
  canAllWrite: isCacheHealthy(cacheState),
  services: toServicesJson(cacheState.services),
  regions: cacheState.regions.map(({ region, cluster, both: clusterPair, published, notes, backup }) => ({
    region,
    ...(cluster.outcome !== 'answered' && { failure: { outcome: cluster.outcome, detail: cluster.detail } }),
    status: valueOrUndefined(cluster)?.status,
    clusters: clusterPair?.map(({ id, view }) => ({ id, status: valueOrUndefined(view)?.status })),
    published: valueOrUndefined(published),
    outage: valueOrUndefined(notes)?.outage,
    ...(backup && { newestBackup: toBackupJson(backup, cacheState.now), restoreTests: valueOrUndefined(notes)?.tests }),
  })),
});

/** Null if there is no backup. Undefined if the backups could not be read. */
const toBackupJson = (source: NonNullable<CacheRegion['backup']>, now: Date) => {
  if (source.outcome !== 'answered') return undefined;
  if (!source.value) return null;
  const { backup, dataFrom, keys } = source.value;
  return { backup, dataFrom, ageSeconds: Math.round((now.getTime() - Date.parse(dataFrom)) / 1000), keys };
};
