import { type DescribedCluster, isFree } from '../../functions/backups/advice/restore-targets.ts';
import { isUsable } from '../../functions/backups/catalog.ts';
import { describePass } from '../../functions/backups/checks/findings.ts';
import { idIfNeeded } from '../../functions/backups/clusters.ts';
import type { Lead } from '../../functions/paging/lead/lead.ts';
import { declaresPath } from '../../functions/paging/lead/reach.ts';
import type { CallResult } from '../../functions/ports.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { formatDuration } from '../../functions/shared/time.ts';
import { getPublishedCluster } from '../../functions/state/named-cluster.ts';
import { gdf } from '../programs.ts';
import { areAllServicesCurrent, serviceData, serviceLines } from '../services/service-status.ts';
import { buildStatusHeadline, formatHeadline } from '../status/headline.ts';
import { isRegionUnreachable } from '../status/read-region.ts';
import { indented, type Line, type Piece, table } from '../text.ts';
import {
  describeCacheClients,
  evaluateActiveCluster,
  evaluateCacheClients,
  findCacheOutage,
  findOpenKeyLoss,
  isCacheWritable,
} from './cache-clients.ts';
import { listObservedClusters } from './cache-clusters.ts';
import { recommendCacheAction } from './cache-todo.ts';
import { type CacheRegion, type CacheState, isEdited, regionInUse } from './read-cache.ts';

/** Formats a cache's status: write availability, recommended actions, and one line per Region. Pure. */
export const cacheStatusLines = (reading: CacheState, flags: string): readonly Line[] => [
  ...formatHeadline(reading.name, buildCacheHeadline(reading, flags), reading.deployment),
  ...failbackOptions(reading, flags).map((way) => `  If yours cannot, ${way}`),
  ...cacheDetailLines(reading),
  ...serviceLines(reading.services),
];

/** The lines between the headline and the services. The overview repeats any text that is styled as a warning. Pure. */
export const cacheDetailLines = (reading: CacheState): readonly Line[] => {
  const head = ['REGION', 'CLUSTER', 'PARAMETER POINTS TO', 'LATEST BACKUP', 'LAST RESTORE TEST'];
  const rows = reading.regions.map((each) => toRow(each, reading));
  return ['', ...table(head, rows).map(indented)];
};

/** Builds the headline of a cache's status. Pure. */
export const buildCacheHeadline = (reading: CacheState, flags: string): Lead => {
  const subject = { ...reading, inUse: regionInUse(reading.regions) };
  return buildStatusHeadline({ ...evaluateCacheClients(reading), ...recommendCacheAction(reading, flags) }, subject, {
    flags,
    config: reading.deployment,
  });
};

/** Whether the exit status of `gdf status` is 0 for this cache. Pure. */
export const isCacheHealthy = (reading: CacheState): boolean =>
  isCacheWritable(reading) && areAllServicesCurrent(reading.services);

/**
 * Lists the failback options that follow the warning about missing connectivity. No check can detect that an
 * application cannot reach its cache.
 */
export const failbackOptions = (reading: CacheState, flags: string): readonly string[] => {
  const { name, cache, regions } = reading;
  const { home } = cache;
  const homeClusters = listObservedClusters(reading).filter(({ region }) => region === home);
  const command = (mode: string): string => `${gdf} restore ${name} ${mode} --region ${home} --dry-run${flags}`;
  // An application without connectivity has not written to the recovery Region, so its old cluster may have the latest
  // data.
  const options = homeClusters.some(({ found }) => isUsable(valueIfAnswered(found)?.status))
    ? [`check what the cluster in ${home} still contains: ${command('--existing')}`]
    : homeClusters.some(isFree) && cache.restore[home]
      ? [`preview a failback: ${command('--fresh')}`]
      : [];
  // During an outage, the warning refers to the cutover that the next step proposes.
  const isBusy = findCacheOutage(reading) || reading.run;
  return isBusy || declaresPath(cache, { from: home, to: regionInUse(regions) ?? home }) ? [] : options;
};

/**
 * Returns the dry-run command for a failback with the current data. Applies only while the old cluster still exists in
 * the home Region. Pure.
 */
export const freshFailbackCommand = (reading: CacheState, flags: string): string | undefined => {
  const { name, cache, regions, run } = reading;
  const { home } = cache;
  const homeClusters = listObservedClusters(reading).filter(({ region }) => region === home);
  const isAway = (regionInUse(regions) ?? home) !== home && !run && isCacheWritable(reading);
  return isAway &&
    homeClusters.some(isFree) &&
    homeClusters.some(({ found }) => isUsable(valueIfAnswered(found)?.status))
    ? `${gdf} restore ${name} --fresh --region ${home} --dry-run${flags}`
    : undefined;
};

const toRow = (read: CacheRegion, { cache, now }: CacheState): readonly Piece[] => {
  const { region, cluster, both, published, notes, backup } = read;
  if (isRegionUnreachable(read)) return [region, { text: 'not responding', style: 'bad' }];
  const commonCells: readonly Piece[] = [
    region,
    both ? clusterPairCell(both) : cell(cluster, (found) => found?.status ?? 'none'),
    isEdited(read)
      ? { text: 'not valid', style: 'bad' }
      : cell(published, (parameter) =>
          parameter ? (idIfNeeded(cache, getPublishedCluster(cache, parameter)) ?? parameter.primaryRegion) : 'nothing',
        ),
  ];
  if (!backup) return commonCells;
  return [
    ...commonCells,
    cell(backup, (found) =>
      found ? `${formatDuration(now.getTime() - Date.parse(found.dataFrom))} old` : { text: 'none', style: 'bad' },
    ),
    cell(notes, ({ tests: { passed, failed } }) => {
      const pass = passed && describePass(passed, now);
      if (failed)
        return {
          text: `failed ${formatDuration(now.getTime() - Date.parse(failed.at))} ago${pass ? `; ${pass}` : ''}`,
          style: 'bad',
        };
      return pass ?? 'never';
    }),
  ];
};

const clusterPairCell = (both: readonly DescribedCluster[]): Piece => {
  if (both.some(({ found }) => found.outcome !== 'answered')) return { text: 'not read', style: 'warn' };
  const existing = both.filter((each) => !isFree(each));
  return existing.map(({ id, found }) => `${id} ${valueIfAnswered(found)?.status}`).join(', ') || 'none';
};

const cell = <T>(read: CallResult<T>, show: (value: T) => Piece): Piece =>
  read.outcome === 'answered' ? show(read.value) : { text: 'not read', style: 'warn' };

/** A cache's status as JSON. It shares its main fields with a datastore's status, so that scripts can handle both. */
export const cacheStatusData = (reading: CacheState) => ({
  datastore: reading.name,
  kind: 'backups',
  readAt: reading.now.toISOString(),
  clients: describeCacheClients(reading),
  inUse: evaluateActiveCluster(reading),
  openLoss: findOpenKeyLoss(reading),
  runningRestore: reading.run,
  canAllWrite: isCacheHealthy(reading),
  services: serviceData(reading.services),
  regions: reading.regions.map(({ region, cluster, both, published, notes, backup }) => ({
    region,
    ...(cluster.outcome !== 'answered' && { failure: { outcome: cluster.outcome, detail: cluster.detail } }),
    status: valueIfAnswered(cluster)?.status,
    clusters: both?.map(({ id, found }) => ({ id, status: valueIfAnswered(found)?.status })),
    published: valueIfAnswered(published),
    outage: valueIfAnswered(notes)?.outage,
    ...(backup && { newestBackup: backupData(backup, reading.now), restoreTests: valueIfAnswered(notes)?.tests }),
  })),
});

/** Null if there is no backup. Undefined if the backups could not be read. */
const backupData = (read: NonNullable<CacheRegion['backup']>, now: Date) => {
  if (read.outcome !== 'answered') return undefined;
  if (!read.value) return null;
  const { backup, dataFrom, keys } = read.value;
  return { backup, dataFrom, ageSeconds: Math.round((now.getTime() - Date.parse(dataFrom)) / 1000), keys };
};
