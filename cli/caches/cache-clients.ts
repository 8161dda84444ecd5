import { isUsable } from '../../functions/backups/catalog.ts';
import { idIfNeeded, isSame, placeOf } from '../../functions/backups/clusters.ts';
import { openLoss } from '../../functions/backups/take/doubt.ts';
import type { Group, Verdict } from '../../functions/contract/availability.ts';
import type { Cluster } from '../../functions/contract/backup-clusters.ts';
import type { Outage } from '../../functions/contract/journal.ts';
import type { Loss } from '../../functions/contract/lineage.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { InUse } from '../../functions/contract/restore.ts';
import type { Availability } from '../../functions/health/availability.ts';
import { type Known, leadOf } from '../../functions/paging/lead/lead.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { describeRefusal } from '../../functions/shared/redis-errors.ts';
import { dateOf } from '../../functions/shared/time.ts';
import { clusterInUse } from './cache-clusters.ts';
import { type CacheReading, type CacheRegion, isEdited, isUnwatched, regionInUse } from './read-cache.ts';

/**
 * Evaluates whether a cache's clients can write, based on the records of `WatchCaches` and on ElastiCache. Ignores ECS
 * services. Pure.
 */
export const verdictOfCache = (reading: CacheReading): Pick<Known, 'clients' | 'summary'> => {
  const { cache, regions, follows, now } = reading;
  if (follows !== undefined)
    return { clients: { state: 'unchecked' }, summary: `Clients use the datastore ${follows}.` };
  const inUse = clusterInUse({ cache, regions });
  const own = regions.find(({ region }) => region === inUse?.region);
  if (!inUse || !own) {
    const isRead = regions.every(({ published }) => published.outcome === 'answered');
    const detail = isRead ? 'no parameter points to a cluster' : 'gdf could not determine which cluster they use';
    return { clients: { state: 'unknown', detail } };
  }
  const outage = outageOf({ regions, now });
  return { clients: outage ? inOutage(outage, own) : withoutOutage(reading, { inUse, own }) };
};

/** Describes the state of a cache's clients, for `clients` in the JSON output. Pure. */
export const clientsOfCache = (reading: CacheReading): Pick<Availability, 'state' | 'detail'> => {
  const { clients, summary } = verdictOfCache(reading);
  // For compatibility, `state` ignores the ECS services. The description must not imply that they are healthy.
  const { state } = leadOf({ clients: { ...clients, services: [] } }, reading.cache);
  return { state, detail: leadOf({ summary, clients }, reading.cache).line };
};

const inOutage = ({ cause, since, downSince = since }: Outage, { region, notes }: CacheRegion): Verdict => {
  // Only the other Region has recorded this outage, and that Region does not perform test writes.
  if (notes.outcome !== 'answered')
    return { state: 'unserved', detail: `${region} has not responded since ${dateOf(downSince)}` };
  const refusal = cause?.refusal;
  const why = refusal === undefined ? '' : `, and the cache returns ${describeRefusal({ refusal })}`;
  return { state: 'unserved', detail: `writes to ${region} have been failing since ${dateOf(downSince)}${why}` };
};

const withoutOutage = (
  { cache, regions, now }: CacheReading,
  { inUse, own }: { inUse: Cluster; own: CacheRegion },
): Verdict => {
  const edited = regions
    .filter(isEdited)
    .map(({ region }) => ({ ...stranded(region, 'the parameter was edited manually'), mayBeHighest: true }) as const);
  if (isUnwatched(own, now))
    return { state: 'unknown', detail: `the caches-unwatched alarm is not OK in ${own.region}`, groups: edited };
  const differences = differencesIn(regions);
  const unchanged =
    differences.includes('RecordNotChanged') &&
    ({ state: 'unserved', why: 'the DNS record could not be updated' } as const);
  const record =
    cache.dns === 'none' ? [] : [{ kind: 'dns', name: cache.dns.record, state: 'served', ...unchanged } as const];
  if (differences.includes('Unconfirmed'))
    return { state: 'unknown', detail: 'a parameter is not confirmed', groups: [...edited, ...record] };
  const parameters = regions.map(
    (each): Group =>
      isSame(clusterInUse({ cache, regions: [each] }) ?? inUse, inUse)
        ? { kind: 'parameter', name: each.region, state: 'served' }
        : stranded(each.region, 'the parameter points elsewhere'),
  );
  const groups = [...edited, ...parameters, ...record];
  const place = placeOf({ region: own.region, id: idIfNeeded(cache, inUse) });
  return seemsUp(own)
    ? {
        state: 'served',
        isDoubtful: true,
        detail: `${place} is in use, and no failed writes have been recorded`,
        groups,
      }
    : { state: 'unknown', detail: `${place} is in use, but gdf could not confirm that it works`, groups };
};

const stranded = (name: Region, why: string): Group => ({ kind: 'parameter', name, state: 'unserved', why });

const seemsUp = ({ notes, cluster }: CacheRegion): boolean => {
  const status = valueIfAnswered(cluster)?.status;
  return notes.outcome === 'answered' && (isUsable(status) || status === 'modifying');
};

/** Evaluates the active cluster from its own Region's records. Undefined if no parameter points to a cluster. Pure. */
export const judgeCache = (reading: CacheReading): InUse | undefined => {
  const [verdict, inUse] = [judgeRegion(reading), clusterInUse(reading)];
  const id = inUse && idIfNeeded(reading.cache, inUse);
  return verdict && { ...verdict, ...(id && { id }) };
};

const judgeRegion = (reading: CacheReading): InUse | undefined => {
  const own = reading.regions.find(({ region }) => region === regionInUse(reading.regions));
  if (!own) return undefined;
  const { region } = own;
  const outage = outageOf(reading);
  const refusal = outage?.cause?.refusal;
  if (refusal !== undefined)
    return { region, condition: 'refusing', refusal, detail: `${region} returns ${describeRefusal({ refusal })}` };
  if (outage)
    return own.notes.outcome === 'answered'
      ? { region, condition: 'dead', detail: `${region} is not accepting writes` }
      : { region, condition: 'unseen', detail: `${region} is not responding` };
  return seemsUp(own) && !isUnwatched(own, reading.now) && !differencesIn([own]).includes('Unconfirmed')
    ? { region, condition: 'served', detail: `${region} has not recorded any failed writes` }
    : { region, condition: 'unknown', detail: `unknown whether ${region} accepts writes` };
};

/**
 * Finds the ongoing outage of the active cluster. A record counts only while `WatchCaches` is able to close it. Pure.
 */
export const outageOf = ({ regions, now }: Pick<CacheReading, 'regions' | 'now'>): Outage | undefined => {
  const own = regions.find(({ region }) => region === regionInUse(regions));
  // A Region whose parameter is wrong no longer tracks its outage.
  if (!own || differencesIn([own]).includes('Unconfirmed')) return undefined;
  // The other Region records only that this Region is unreachable, which may be a network partition.
  const doesAnswer = own.notes.outcome === 'answered' || isUsable(valueIfAnswered(own.cluster)?.status);
  return (doesAnswer ? [own] : regions)
    .filter((each) => !isUnwatched(each, now))
    .flatMap(({ notes }) => valueIfAnswered(notes)?.outage ?? [])
    .find(({ servedSince, replaced }) => servedSince === undefined && replaced === undefined);
};

/**
 * Finds a paged key loss that still needs an operator's decision. Without a backup, there is nothing to decide. Pure.
 */
export const lossOf = ({ cache, follows, regions, good }: CacheReading): Loss | undefined => {
  const holders = regions.filter(({ region }) => follows !== undefined || region === regionInUse(regions));
  return (
    good &&
    openLoss(
      holders.flatMap(({ notes }) => valueIfAnswered(notes)?.losses ?? []),
      { cache, good },
    )
  );
};

/** Lists the differences that `WatchCaches` has detected in these Regions. Pure. */
export const differencesIn = (regions: readonly CacheRegion[]): readonly string[] => [
  ...new Set(regions.flatMap(({ notes }) => valueIfAnswered(notes)?.differences ?? [])),
];

/** Used for the exit status. The clients of a datastore's copy are counted with that datastore. */
export const isCacheServed = (reading: CacheReading): boolean =>
  reading.follows !== undefined || clientsOfCache(reading).state === 'served';
