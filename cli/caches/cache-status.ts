import { isFree, type SeenCluster } from '../../functions/backups/advice/refuges.ts';
import { isUsable } from '../../functions/backups/catalog.ts';
import { describePass } from '../../functions/backups/checks/findings.ts';
import { idIfNeeded } from '../../functions/backups/clusters.ts';
import type { Lead } from '../../functions/paging/lead/lead.ts';
import { namesPath } from '../../functions/paging/lead/reach.ts';
import type { CallResult } from '../../functions/ports.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { durationOf } from '../../functions/shared/time.ts';
import { clusterNamedBy } from '../../functions/state/named-cluster.ts';
import { gdf } from '../programs.ts';
import { doAllFollow, serviceData, serviceLines } from '../services/service-status.ts';
import { leadLines, statusLead } from '../status/lead.ts';
import { isSilent } from '../status/read-region.ts';
import { indented, type Line, type Piece, table } from '../text.ts';
import { clientsOfCache, isCacheServed, judgeCache, lossOf, outageOf, verdictOfCache } from './cache-clients.ts';
import { seenClusters } from './cache-clusters.ts';
import { adviceOf } from './cache-todo.ts';
import { type CacheReading, type CacheRegion, isEdited, regionInUse } from './read-cache.ts';

/** Formats a cache's status: write availability, recommended actions, and one line per Region. Pure. */
export const cacheStatusLines = (reading: CacheReading, flags: string): readonly Line[] => [
  ...leadLines(reading.name, leadOfCache(reading, flags), reading.deployment),
  ...waysHome(reading, flags).map((way) => `  If yours cannot, ${way}`),
  ...cacheDetailLines(reading),
  ...serviceLines(reading.services),
];

/** The lines between the headline and the services. The overview repeats any text that is styled as a warning. Pure. */
export const cacheDetailLines = (reading: CacheReading): readonly Line[] => {
  const head = ['REGION', 'CLUSTER', 'PARAMETER POINTS TO', 'LATEST BACKUP', 'LAST RESTORE TEST'];
  const rows = reading.regions.map((each) => rowOf(each, reading));
  return ['', ...table(head, rows).map(indented)];
};

/** Builds the headline of a cache's status. Pure. */
export const leadOfCache = (reading: CacheReading, flags: string): Lead => {
  const subject = { ...reading, inUse: regionInUse(reading.regions) };
  return statusLead({ ...verdictOfCache(reading), ...adviceOf(reading, flags) }, subject, {
    flags,
    config: reading.deployment,
  });
};

/** Whether the exit status of `gdf status` is 0 for this cache. Pure. */
export const isCacheWell = (reading: CacheReading): boolean => isCacheServed(reading) && doAllFollow(reading.services);

/**
 * The failback options printed after the warning about missing connectivity. No check can detect an application that
 * cannot reach its cache.
 */
export const waysHome = (reading: CacheReading, flags: string): readonly string[] => {
  const { name, cache, regions } = reading;
  const { home } = cache;
  const atHome = seenClusters(reading).filter(({ region }) => region === home);
  const command = (how: string): string => `${gdf} restore ${name} ${how} --region ${home} --dry-run${flags}`;
  // An application without connectivity has not written to the recovery Region, so its old cluster may have the latest
  // data.
  const ways = atHome.some(({ found }) => isUsable(valueIfAnswered(found)?.status))
    ? [`check what the cluster in ${home} still contains: ${command('--existing')}`]
    : atHome.some(isFree) && cache.restore[home]
      ? [`preview a failback: ${command('--fresh')}`]
      : [];
  // During an outage, the warning refers to the cutover that the next step proposes.
  const isBusy = outageOf(reading) || reading.run;
  return isBusy || namesPath(cache, { from: home, to: regionInUse(regions) ?? home }) ? [] : ways;
};

/**
 * The dry-run command that fails a cache back with its current data while its old cluster still exists in the home
 * Region. Pure.
 */
export const freshMoveHome = (reading: CacheReading, flags: string): string | undefined => {
  const { name, cache, regions, run } = reading;
  const { home } = cache;
  const atHome = seenClusters(reading).filter(({ region }) => region === home);
  const isAway = (regionInUse(regions) ?? home) !== home && !run && isCacheServed(reading);
  return isAway && atHome.some(isFree) && atHome.some(({ found }) => isUsable(valueIfAnswered(found)?.status))
    ? `${gdf} restore ${name} --fresh --region ${home} --dry-run${flags}`
    : undefined;
};

const rowOf = (read: CacheRegion, { cache, now }: CacheReading): readonly Piece[] => {
  const { region, cluster, both, published, notes, backup } = read;
  if (isSilent(read)) return [region, { text: 'not responding', style: 'bad' }];
  const own: readonly Piece[] = [
    region,
    both ? bothCell(both) : cell(cluster, (found) => found?.status ?? 'none'),
    isEdited(read)
      ? { text: 'not valid', style: 'bad' }
      : cell(published, (parameter) =>
          parameter ? (idIfNeeded(cache, clusterNamedBy(cache, parameter)) ?? parameter.primaryRegion) : 'nothing',
        ),
  ];
  if (!backup) return own;
  return [
    ...own,
    cell(backup, (found) =>
      found ? `${durationOf(now.getTime() - Date.parse(found.dataFrom))} old` : { text: 'none', style: 'bad' },
    ),
    cell(notes, ({ tests: { passed, failed } }) => {
      const pass = passed && describePass(passed, now);
      if (failed)
        return {
          text: `failed ${durationOf(now.getTime() - Date.parse(failed.at))} ago${pass ? `; ${pass}` : ''}`,
          style: 'bad',
        };
      return pass ?? 'never';
    }),
  ];
};

const bothCell = (both: readonly SeenCluster[]): Piece => {
  if (both.some(({ found }) => found.outcome !== 'answered')) return { text: 'not read', style: 'warn' };
  const existing = both.filter((each) => !isFree(each));
  return existing.map(({ id, found }) => `${id} ${valueIfAnswered(found)?.status}`).join(', ') || 'none';
};

const cell = <T>(read: CallResult<T>, show: (value: T) => Piece): Piece =>
  read.outcome === 'answered' ? show(read.value) : { text: 'not read', style: 'warn' };

/** A cache's status as JSON. It shares its main fields with a datastore's status, so that scripts can handle both. */
export const cacheStatusData = (reading: CacheReading) => ({
  datastore: reading.name,
  kind: 'backups',
  readAt: reading.now.toISOString(),
  clients: clientsOfCache(reading),
  inUse: judgeCache(reading),
  openLoss: lossOf(reading),
  runningRestore: reading.run,
  canAllWrite: isCacheWell(reading),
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
