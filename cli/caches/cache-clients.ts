import { isUsable } from '../../functions/backups/catalog.ts';
import { idIfNeeded, isSame, placeOf } from '../../functions/backups/clusters.ts';
import { openLoss } from '../../functions/backups/take/doubt.ts';
import type { Outage } from '../../functions/contract/journal.ts';
import type { Loss } from '../../functions/contract/lineage.ts';
import type { InUse } from '../../functions/contract/restore.ts';
import type { Availability } from '../../functions/health/availability.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { describeRefusal } from '../../functions/shared/redis-errors.ts';
import { dateOf } from '../../functions/shared/time.ts';
import { clusterInUse } from './cache-clusters.ts';
import { type CacheReading, type CacheRegion, isEdited, isUnwatched, regionInUse } from './read-cache.ts';

/** Whether the clients of a cache can write, by what `WatchCaches` has noted and ElastiCache says. Pure. */
export const clientsOfCache = ({
  cache,
  regions,
  follows,
  now,
}: CacheReading): Pick<Availability, 'state' | 'detail'> => {
  if (follows !== undefined) return { state: 'unknown', detail: `Clients use the datastore ${follows}.` };
  const inUse = clusterInUse({ cache, regions });
  const own = regions.find(({ region }) => region === inUse?.region);
  if (!inUse || !own) {
    const isRead = regions.every(({ published }) => published.outcome === 'answered');
    const why = isRead ? 'no parameter names a cluster' : 'gdf could not read which cluster they use';
    return { state: 'unknown', detail: `Whether clients can write is not known: ${why}.` };
  }
  const there = inUse.region;
  const place = placeOf({ region: there, id: idIfNeeded(cache, inUse) });
  const outage = outageOf({ regions, now });
  if (outage) {
    const refusal = outage.cause?.refusal;
    const why = refusal === undefined ? '' : `: the cache answers ${describeRefusal({ refusal })}`;
    return {
      state: 'unserved',
      detail: `Clients cannot write in ${there} since ${dateOf(outage.downSince ?? outage.since)}${why}.`,
    };
  }
  const edited = regions.find(isEdited);
  if (edited)
    return {
      state: 'unserved',
      detail: `Clients that read the parameter of ${edited.region} do not reach the cache: somebody edited it.`,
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
      detail: `Clients that read Parameter Store use ${place}. Clients of the DNS record do not: it could not be changed.`,
    };
  if (differences.includes('Unconfirmed'))
    return { state: 'unknown', detail: 'Whether all clients can write is not known: a parameter is not confirmed.' };
  const behind = regions.find((each) => !isSame(clusterInUse({ cache, regions: [each] }) ?? inUse, inUse));
  if (behind)
    return {
      state: 'unserved',
      detail: `Clients use ${place}, but not those that read only the parameter of ${behind.region}.`,
    };
  if (seemsUp(own)) return { state: 'served', detail: `Clients use ${place}. No failed write is noted.` };
  return { state: 'unknown', detail: `Whether clients can write in ${there} is not known.` };
};

const seemsUp = ({ notes, cluster }: CacheRegion): boolean => {
  const status = valueIfAnswered(cluster)?.status;
  return notes.outcome === 'answered' && (isUsable(status) || status === 'modifying');
};

/** The condition of the cluster in use, by what its own Region has noted. Undefined if no parameter names one. Pure. */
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
    return { region, condition: 'refusing', refusal, detail: `${region} answers ${describeRefusal({ refusal })}` };
  if (outage)
    return own.notes.outcome === 'answered'
      ? { region, condition: 'dead', detail: `${region} takes no writes` }
      : { region, condition: 'unseen', detail: `${region} does not answer` };
  return seemsUp(own) && !isUnwatched(own, reading.now) && !differencesIn([own]).includes('Unconfirmed')
    ? { region, condition: 'served', detail: `${region} notes no failed write` }
    : { region, condition: 'unknown', detail: `whether ${region} takes writes is not known` };
};

/** The open outage of the cluster that clients use. A note counts only while `WatchCaches` would close it. Pure. */
export const outageOf = ({ regions, now }: Pick<CacheReading, 'regions' | 'now'>): Outage | undefined => {
  const own = regions.find(({ region }) => region === regionInUse(regions));
  // A Region whose own parameter is wrong does not follow its outage any more.
  if (!own || differencesIn([own]).includes('Unconfirmed')) return undefined;
  // The other Region notes only that this one does not answer it. That may be a cut link.
  const doesAnswer = own.notes.outcome === 'answered' || isUsable(valueIfAnswered(own.cluster)?.status);
  return (doesAnswer ? [own] : regions)
    .filter((each) => !isUnwatched(each, now))
    .flatMap(({ notes }) => valueIfAnswered(notes)?.outage ?? [])
    .find(({ servedSince, replaced }) => servedSince === undefined && replaced === undefined);
};

/** A paged loss of keys on which nobody has decided. Without a backup, there is nothing to decide. Pure. */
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

/** What `WatchCaches` finds wrong in these Regions. Pure. */
export const differencesIn = (regions: readonly CacheRegion[]): readonly string[] => [
  ...new Set(regions.flatMap(({ notes }) => valueIfAnswered(notes)?.differences ?? [])),
];

/** For the exit status. The clients of a datastore's copy count with that datastore. */
export const isCacheServed = (reading: CacheReading): boolean =>
  reading.follows !== undefined || clientsOfCache(reading).state === 'served';
