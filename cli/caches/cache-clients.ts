import { isUsable } from '../../functions/backups/catalog.ts';
import { formatClusterLocation, idIfNeeded, isSameCluster } from '../../functions/backups/clusters.ts';
import { openLoss } from '../../functions/backups/take/suspect-backup.ts';
import type { AvailabilityVerdict, ClientGroup } from '../../functions/contract/availability.ts';
import type { Cluster } from '../../functions/contract/backup-clusters.ts';
import type { Outage } from '../../functions/contract/journal.ts';
import type { Loss } from '../../functions/contract/lineage.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { ClusterInUse } from '../../functions/contract/restore.ts';
import type { Availability } from '../../functions/health/availability.ts';
import { buildLead, type LeadInput } from '../../functions/paging/lead/lead.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { describeRefusal } from '../../functions/shared/redis-errors.ts';
import { formatDateTime } from '../../functions/shared/time.ts';
import { clusterInUse } from './cache-clusters.ts';
import { type CacheRegion, type CacheState, isEdited, isUnwatched, regionInUse } from './read-cache.ts';

/**
 * Evaluates whether a cache's clients can write, based on the records of `WatchCaches` and on ElastiCache. Ignores ECS
 * services. Pure.
 */
export const evaluateCacheClients = (reading: CacheState): Pick<LeadInput, 'clients' | 'summary'> => {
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
  const outage = findCacheOutage({ regions, now });
  return { clients: outage ? evaluateOutage(outage, own) : evaluateWithoutOutage(reading, { inUse, own }) };
};

/** Describes the state of a cache's clients, for `clients` in the JSON output. Pure. */
export const describeCacheClients = (reading: CacheState): Pick<Availability, 'state' | 'detail'> => {
  const { clients, summary } = evaluateCacheClients(reading);
  // For compatibility, `state` ignores the ECS services. The description must not imply that they are healthy.
  const { state } = buildLead({ clients: { ...clients, services: [] } }, reading.cache);
  return { state, detail: buildLead({ summary, clients }, reading.cache).line };
};

const evaluateOutage = (
  { cause, since, downSince = since }: Outage,
  { region, notes }: CacheRegion,
): AvailabilityVerdict => {
  // Only the other Region has recorded this outage, and that Region does not perform test writes.
  if (notes.outcome !== 'answered')
    return { state: 'unserved', detail: `${region} has not responded since ${formatDateTime(downSince)}` };
  const refusal = cause?.refusal;
  const why = refusal === undefined ? '' : `, and the cache returns ${describeRefusal({ refusal })}`;
  return {
    state: 'unserved',
    detail: `writes to ${region} have been failing since ${formatDateTime(downSince)}${why}`,
  };
};

const evaluateWithoutOutage = (
  { cache, regions, now }: CacheState,
  { inUse, own }: { inUse: Cluster; own: CacheRegion },
): AvailabilityVerdict => {
  const edited = regions
    .filter(isEdited)
    .map(
      ({ region }) =>
        ({ ...unservedParameterGroup(region, 'the parameter was edited manually'), mayBeHighest: true }) as const,
    );
  if (isUnwatched(own, now))
    return { state: 'unknown', detail: `the caches-unwatched alarm is not OK in ${own.region}`, groups: edited };
  const differences = listCacheDifferences(regions);
  const unchanged =
    differences.includes('RecordNotChanged') &&
    ({ state: 'unserved', why: 'the DNS record could not be updated' } as const);
  const record =
    cache.dns === 'none' ? [] : [{ kind: 'dns', name: cache.dns.record, state: 'served', ...unchanged } as const];
  if (differences.includes('Unconfirmed'))
    return { state: 'unknown', detail: 'a parameter is not confirmed', groups: [...edited, ...record] };
  const parameters = regions.map(
    (each): ClientGroup =>
      isSameCluster(clusterInUse({ cache, regions: [each] }) ?? inUse, inUse)
        ? { kind: 'parameter', name: each.region, state: 'served' }
        : unservedParameterGroup(each.region, 'the parameter points elsewhere'),
  );
  const groups = [...edited, ...parameters, ...record];
  const place = formatClusterLocation({ region: own.region, id: idIfNeeded(cache, inUse) });
  return seemsUp(own)
    ? {
        state: 'served',
        isDoubtful: true,
        detail: `${place} is in use, and no failed writes have been recorded`,
        groups,
      }
    : { state: 'unknown', detail: `${place} is in use, but gdf could not confirm that it works`, groups };
};

const unservedParameterGroup = (name: Region, why: string): ClientGroup => ({
  kind: 'parameter',
  name,
  state: 'unserved',
  why,
});

const seemsUp = ({ notes, cluster }: CacheRegion): boolean => {
  const status = valueIfAnswered(cluster)?.status;
  return notes.outcome === 'answered' && (isUsable(status) || status === 'modifying');
};

/** Evaluates the active cluster from the records in its Region. Undefined if no parameter points to a cluster. Pure. */
export const evaluateActiveCluster = (reading: CacheState): ClusterInUse | undefined => {
  const [verdict, inUse] = [evaluateActiveRegion(reading), clusterInUse(reading)];
  const id = inUse && idIfNeeded(reading.cache, inUse);
  return verdict && { ...verdict, ...(id && { id }) };
};

const evaluateActiveRegion = (reading: CacheState): ClusterInUse | undefined => {
  const own = reading.regions.find(({ region }) => region === regionInUse(reading.regions));
  if (!own) return undefined;
  const { region } = own;
  const outage = findCacheOutage(reading);
  const refusal = outage?.cause?.refusal;
  if (refusal !== undefined)
    return { region, condition: 'refusing', refusal, detail: `${region} returns ${describeRefusal({ refusal })}` };
  if (outage)
    return own.notes.outcome === 'answered'
      ? { region, condition: 'dead', detail: `${region} is not accepting writes` }
      : { region, condition: 'unseen', detail: `${region} is not responding` };
  return seemsUp(own) && !isUnwatched(own, reading.now) && !listCacheDifferences([own]).includes('Unconfirmed')
    ? { region, condition: 'served', detail: `${region} has not recorded any failed writes` }
    : { region, condition: 'unknown', detail: `unknown whether ${region} accepts writes` };
};

/**
 * Finds the ongoing outage of the active cluster. An outage record is ignored if `WatchCaches` is not running to close
 * it. Pure.
 */
export const findCacheOutage = ({ regions, now }: Pick<CacheState, 'regions' | 'now'>): Outage | undefined => {
  const own = regions.find(({ region }) => region === regionInUse(regions));
  // A Region whose parameter is wrong no longer tracks its outage.
  if (!own || listCacheDifferences([own]).includes('Unconfirmed')) return undefined;
  // The other Region records only that this Region is unreachable, which may be a network partition.
  const isResponding = own.notes.outcome === 'answered' || isUsable(valueIfAnswered(own.cluster)?.status);
  return (isResponding ? [own] : regions)
    .filter((each) => !isUnwatched(each, now))
    .flatMap(({ notes }) => valueIfAnswered(notes)?.outage ?? [])
    .find(({ servedSince, replaced }) => servedSince === undefined && replaced === undefined);
};

/**
 * Finds a key loss that was paged and still needs an operator's decision. Without a backup, there is nothing to decide.
 * Pure.
 */
export const findOpenKeyLoss = ({ cache, follows, regions, good }: CacheState): Loss | undefined => {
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
export const listCacheDifferences = (regions: readonly CacheRegion[]): readonly string[] => [
  ...new Set(regions.flatMap(({ notes }) => valueIfAnswered(notes)?.differences ?? [])),
];

/** Used for the exit status. The clients of a datastore's copy are counted with that datastore. */
export const isCacheWritable = (reading: CacheState): boolean =>
  reading.follows !== undefined || describeCacheClients(reading).state === 'served';
