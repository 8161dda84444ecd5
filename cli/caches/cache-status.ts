import { isUsable } from '../../functions/backups/catalog.ts';
import { describePass } from '../../functions/backups/findings.ts';
import { refugeOf, subjectsOfRefuge } from '../../functions/backups/refuge.ts';
import type { Outage } from '../../functions/contract/journal.ts';
import type { Availability } from '../../functions/health/availability.ts';
import type { CallResult } from '../../functions/ports.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { dateOf, durationOf } from '../../functions/shared/time.ts';
import { gdf } from '../programs.ts';
import { nothingToDo } from '../status/todo.ts';
import type { Summary } from '../status/verdict.ts';
import { availabilityStyles, hang, indented, type Line, type Piece, table } from '../text.ts';
import { cacheReadiness } from './cache-readiness.ts';
import { type CacheReading, type CacheRegion, isUnwatched, regionInUse } from './read-cache.ts';

/** Whether the clients of a cache can write, by what `WatchCaches` has noted and ElastiCache says. Pure. */
const clientsOfCache = ({ regions, follows, now }: CacheReading): Pick<Availability, 'state' | 'detail'> => {
  if (follows !== undefined) return { state: 'unknown', detail: `Clients use the datastore ${follows}.` };
  const there = regionInUse(regions);
  const own = regions.find(({ region }) => region === there);
  if (!own)
    return { state: 'unknown', detail: 'Whether clients can write is not known: no parameter names a cluster.' };
  const outage = outageOf({ regions });
  if (outage)
    return {
      state: 'unserved',
      detail: `Clients cannot write in ${there} since ${dateOf(outage.downSince ?? outage.since)}.`,
    };
  if (isUnwatched(own, now))
    return {
      state: 'unknown',
      detail: `Whether clients can write in ${there} is not known: the alarm caches-unwatched is not OK there.`,
    };
  const differences = differencesIn(regions);
  if (differences.includes('RecordNotChanged'))
    return {
      state: 'unserved',
      detail: `Clients that read Parameter Store use ${there}. Clients of the DNS record do not: it could not be changed.`,
    };
  if (differences.includes('Unconfirmed'))
    return { state: 'unknown', detail: 'Whether all clients can write is not known: a parameter is not confirmed.' };
  const behind = regions.find(({ published }) => (valueIfAnswered(published)?.primaryRegion ?? there) !== there);
  if (behind)
    return {
      state: 'unserved',
      detail: `Clients use ${there}, but not those that read only the parameter of ${behind.region}.`,
    };
  const status = valueIfAnswered(own.cluster)?.status;
  if (own.notes.outcome === 'answered' && (isUsable(status) || status === 'modifying'))
    return { state: 'served', detail: `Clients use ${there}. No failed write is noted.` };
  return { state: 'unknown', detail: `Whether clients can write in ${there} is not known.` };
};

/** The other Region notes an outage only while the one that clients use does not answer. */
const outageOf = ({ regions }: Pick<CacheReading, 'regions'>): Outage | undefined => {
  const own = regions.filter(({ region, notes }) => region === regionInUse(regions) && notes.outcome === 'answered');
  // A Region whose own parameter is wrong does not follow its outage any more.
  if (differencesIn(own).includes('Unconfirmed')) return undefined;
  return (own.length > 0 ? own : regions)
    .flatMap(({ notes }) => valueIfAnswered(notes)?.outage ?? [])
    .find(({ servedSince, replaced }) => servedSince === undefined && replaced === undefined);
};

const differencesIn = (regions: readonly CacheRegion[]): readonly string[] => [
  ...new Set(regions.flatMap(({ notes }) => valueIfAnswered(notes)?.differences ?? [])),
];

/** For the exit status. The clients of a datastore's copy count with that datastore. */
export const isCacheServed = (reading: CacheReading): boolean =>
  reading.follows !== undefined || clientsOfCache(reading).state === 'served';

/** The state of a cache for people: who can write, what to do, and one line for each Region. Pure. */
export const cacheStatusLines = (reading: CacheReading, flags: string): readonly Line[] => {
  const { name, follows, regions } = reading;
  const { state, detail } = clientsOfCache(reading);
  const head = ['REGION', 'CLUSTER', 'PARAMETER POINTS TO', 'NEWEST BACKUP', 'LAST RESTORE TEST'];
  const rows = regions.map((each) => rowOf(each, reading));
  return [
    [
      { text: name, style: 'strong' },
      '  ',
      hang,
      { text: detail, style: follows ? undefined : availabilityStyles[state] },
    ],
    `  ${todoOf(reading, flags)}`,
    '',
    ...table(head, rows).map(indented),
  ];
};

/** For the last line of `gdf status`. The clients of a datastore's copy count with that datastore. Pure. */
export const cacheSummary = (reading: CacheReading): Summary => ({
  name: reading.name,
  state: reading.follows === undefined ? clientsOfCache(reading).state : 'served',
  hasTodo: todoOf(reading, '') !== nothingToDo,
});

const todoOf = (reading: CacheReading, flags: string): string => {
  const command = (verb: string): string => `${gdf} ${verb} ${reading.name}${flags}`;
  const { regions } = reading;
  const readiness = cacheReadiness(reading);
  const findings = readiness.flatMap((each) => each.findings);
  const hindered = `A restore would not work. See why: ${command('ready')}`;
  const problems = [
    ...differencesIn(regions),
    ...(regions.some((each) => isUnwatched(each, reading.now)) ? ['caches-unwatched'] : []),
  ];
  const { state } = clientsOfCache(reading);
  if (problems.length > 0 && !outageOf(reading)) return `See ${problems.join(' and ')} in the runbook.`;
  if (state === 'unserved' && !outageOf(reading))
    return 'WatchCaches tries to correct that every minute. If it lasts, point those clients to the cluster yourself.';
  const refuge = regions.find(({ region }) => region === refugeOf(reading.cache, regionInUse(regions)));
  const unused = refuge && valueIfAnswered(refuge.cluster)?.status;
  if (unused === 'creating')
    return `A restore is creating the cluster in ${refuge?.region}. To see its run: ${command('history')}`;
  if (!isCacheServed(reading) && isUsable(unused))
    return `If that lasts, see what the cluster in ${refuge?.region} holds: ${command('restore')} --existing --region ${refuge?.region} --dry-run`;
  if (!isCacheServed(reading))
    return findings.some(({ subject }) => subjectsOfRefuge.includes(subject))
      ? hindered
      : `If that lasts, restore it: ${command('restore')}`;
  if (readiness.some(({ isReady }) => !isReady)) return hindered;
  const paged = findings.find(({ pagedAt }) => pagedAt);
  if (paged) return `${paged.reason} is open. See what to do: ${command('ready')}`;
  const isUntested = findings.some(({ reason }) => reason === 'RestoreUntested');
  return isUntested ? `When it suits you, test a restore: ${command('restore')} --test` : nothingToDo;
};

const rowOf = ({ region, cluster, published, notes, backup }: CacheRegion, { now }: CacheReading): readonly Piece[] => {
  if (cluster.outcome === 'dark' && published.outcome === 'dark')
    return [region, { text: 'does not answer', style: 'bad' }];
  const own = [
    region,
    cell(cluster, (found) => found?.status ?? 'none'),
    cell(published, (parameter) => parameter?.primaryRegion ?? 'nothing'),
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

const cell = <T>(read: CallResult<T>, show: (value: T) => Piece): Piece =>
  read.outcome === 'answered' ? show(read.value) : { text: 'not read', style: 'warn' };

/** The state of a cache for programs. It has the main members of a datastore's state, so that scripts can read both. */
export const cacheStatusData = (reading: CacheReading) => ({
  datastore: reading.name,
  kind: 'backups',
  readAt: reading.now.toISOString(),
  clients: clientsOfCache(reading),
  canAllWrite: isCacheServed(reading),
  regions: reading.regions.map(({ region, cluster, published, notes, backup }) => ({
    region,
    ...(cluster.outcome !== 'answered' && { failure: { outcome: cluster.outcome, detail: cluster.detail } }),
    status: valueIfAnswered(cluster)?.status,
    published: valueIfAnswered(published),
    outage: valueIfAnswered(notes)?.outage,
    ...(backup && { newestBackup: backupData(backup, reading.now), restoreTests: valueIfAnswered(notes)?.tests }),
  })),
});

/** Null if there is no backup, and undefined if that is not known. */
const backupData = (read: NonNullable<CacheRegion['backup']>, now: Date) => {
  if (read.outcome !== 'answered') return undefined;
  if (!read.value) return null;
  const { backup, dataFrom, keys } = read.value;
  return { backup, dataFrom, ageSeconds: Math.round((now.getTime() - Date.parse(dataFrom)) / 1000), keys };
};
