import { describePassedTest } from '../../../functions/backups/checks/findings.ts';
import { getIdIfAmbiguous } from '../../../functions/backups/clusters.ts';
import type { KeyLoss } from '../../../functions/contract/lineage.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { formatDuration } from '../../../functions/shared/time.ts';
import { getPublishedCluster } from '../../../functions/state/published-cluster.ts';
import type { CallResult } from '../../../functions/views.ts';
import type { PrintOptions } from '../../output/format-advice.ts';
import { selectNotes } from '../../output/notes.ts';
import { indented, type Line, type Piece, table } from '../../output/text.ts';
import { isRegionUnreachable, listUnreachableCodes } from '../datastore/read-region.ts';
import { toPagerJson } from '../readiness/pager-topic.ts';
import { hasSplitIncident, hasStrandedIncident } from '../services/service-layout.ts';
import { areAllServicesCurrent, formatServiceLines, toServicesJson } from '../services/service-status.ts';
import { formatHeadline, formatHeadlineNotes } from '../status/report.ts';
import {
  describeCacheClients,
  evaluateActiveCluster,
  findOpenKeyLoss,
  isCacheWritable,
  type ObservedCluster,
} from './cache-clients.ts';
import { buildCacheReport, listGeneralCacheNotes } from './cache-report.ts';
import { listWritesNotes } from './cache-writes.ts';
import { hasOverdueWrites, listWrittenClusters } from './old-clusters.ts';
import type { DescribedCluster } from './read-cache.ts';
import { type CacheRegion, type CacheState, isParameterEdited } from './read-cache.ts';

/** Formats a cache's status: write availability, recommended actions, and one line per Region. Pure. */
export const formatCacheStatusLines = (cacheState: CacheState, options: PrintOptions): readonly Line[] => {
  const headers = ['REGION', 'CLUSTER', 'PARAMETER POINTS TO', 'LATEST BACKUP', 'LAST RESTORE TEST'];
  const rows = cacheState.regions.map((item) => toRow(item, cacheState));
  const { headline } = buildCacheReport(cacheState, options);
  return [
    ...formatHeadline({ name: cacheState.name, writes: listWritesNotes(cacheState) }, headline, options.config),
    ...formatHeadlineNotes(
      selectNotes(listGeneralCacheNotes(cacheState), listUnreachableCodes(cacheState.regions)),
      options,
    ),
    '',
    ...table(headers, rows).map(indented),
    ...formatServiceLines(cacheState.services, options),
  ];
};

/** Whether the exit status of `gdf status` is 0 for this cache. Pure. */
export const isCacheHealthy = (cacheState: CacheState): boolean =>
  isCacheWritable(cacheState) &&
  areAllServicesCurrent(cacheState.services) &&
  !hasSplitIncident(cacheState) &&
  !hasStrandedIncident(cacheState) &&
  !hasOverdueWrites(cacheState);

const toRow = (source: CacheRegion, { cache, now }: CacheState): readonly Piece[] => {
  const { region, cluster, clusters, published, journal, backup } = source;
  if (isRegionUnreachable(source)) return [region, { text: 'not responding', style: 'bad' }];
  const commonCells: readonly Piece[] = [
    region,
    clusters ? formatClusterPairCell(clusters) : formatCell(cluster, (found) => found?.status ?? 'none'),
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
    formatCell(journal, ({ tests: { passed, failed } }) => {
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

const formatClusterPairCell = (clusters: readonly DescribedCluster[]): Piece => {
  if (clusters.some(({ view }) => view.outcome !== 'answered')) return { text: 'not read', style: 'warn' };
  const existingClusters = clusters.filter(({ view }) => valueOrUndefined(view));
  return existingClusters.map(({ id, view }) => `${id} ${valueOrUndefined(view)?.status}`).join(', ') || 'none';
};

const formatCell = <T>(result: CallResult<T>, format: (value: T) => Piece): Piece =>
  result.outcome === 'answered' ? format(result.value) : { text: 'not read', style: 'warn' };

/** `pendingPage` is internal to `WatchCaches`. */
const toLossJson = (loss: KeyLoss | undefined): KeyLoss | undefined => loss && { ...loss, pendingPage: undefined };

const toInUseJson = (cluster: ObservedCluster | undefined) => cluster && { ...cluster, isAvailable: undefined };

/** A cache's status as JSON. It shares its main fields with a datastore's status, so that scripts can handle both. */
export const toCacheStatusJson = (cacheState: CacheState) => ({
  datastore: cacheState.name,
  kind: 'backups',
  readAt: cacheState.now.toISOString(),
  clients: describeCacheClients(cacheState),
  inUse: toInUseJson(evaluateActiveCluster(cacheState)),
  openLoss: toLossJson(findOpenKeyLoss(cacheState)),
  oldClusterWrites: listWrittenClusters(cacheState).map(({ region, id, host, writes }) => ({
    region,
    id,
    host,
    lastWriteAt: new Date(writes.lastAt).toISOString(),
  })),
  runningRestore: cacheState.run,
  canAllWrite: isCacheHealthy(cacheState),
  services: toServicesJson(cacheState.services),
  regions: cacheState.regions.map(({ region, cluster, clusters, published, journal, backup }) => ({
    region,
    ...(cluster.outcome !== 'answered' && { failure: { outcome: cluster.outcome, detail: cluster.detail } }),
    status: valueOrUndefined(cluster)?.status,
    clusters: clusters?.map(({ id, view }) => ({ id, status: valueOrUndefined(view)?.status })),
    published: valueOrUndefined(published),
    outage: valueOrUndefined(journal)?.outage,
    ...toPagerJson(region, cacheState.pagerFailures),
    ...(backup && {
      newestBackup: toBackupJson(backup, cacheState.now),
      restoreTests: valueOrUndefined(journal)?.tests,
    }),
  })),
});

/** Null if there is no backup. Undefined if the backups could not be read. */
const toBackupJson = (source: NonNullable<CacheRegion['backup']>, now: Date) => {
  if (source.outcome !== 'answered') return undefined;
  if (!source.value) return null;
  const { backup, dataFrom, keys } = source.value;
  return { backup, dataFrom, ageSeconds: Math.round((now.getTime() - Date.parse(dataFrom)) / 1000), keys };
};
