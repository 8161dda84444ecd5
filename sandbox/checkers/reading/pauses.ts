import type { Entry } from '../../history.ts';
import type { RunRecord } from '../checker.ts';
import {
  asObject,
  findClusterRegion,
  getDetailString,
  getEntries,
  listDatastoreEntries,
  memoisePerRecord,
} from './entries.ts';

/** A period during which one shard of a member did not accept writes because a function had paused it. */
export interface Pause {
  readonly datastore: string;
  readonly region: string;
  /** Undefined if the servers do not report commands, in which case the pause applies to all shards. */
  readonly shard: number | undefined;
  readonly isSecondary: boolean;
  readonly from: number;
  readonly to: number;
  readonly entry: Entry;
}

/** One request that set the end of a shard's pause. `until` is not after `at` if the request ended the pause. */
export interface Lease extends Omit<Pause, 'from' | 'to'> {
  readonly at: number;
  readonly until: number;
}

const listPauseRequests = memoisePerRecord((record): readonly Lease[] => {
  const serverPauses = getEntries(record, 'effect', 'redis:Paused').map((entry) => {
    const cluster = getDetailString(entry, 'cluster');
    const datastoreEntry = listDatastoreEntries(record).find(
      (candidate) => findClusterRegion(candidate, cluster) !== undefined,
    );
    return { entry, order: { ...entry.detail, datastore: datastoreEntry?.name ?? cluster } };
  });
  const functionPauses = getEntries(record, 'function').flatMap((entry) =>
    entry.detail?.pause ? { entry, order: asObject(entry.detail.pause) } : [],
  );
  return (getEntries(record, 'redis').length > 0 ? serverPauses : functionPauses).map(({ entry, order }) => {
    const { datastore, shard, role, until } = asObject(order);
    const location = { datastore: String(datastore), region: entry.region ?? '', shard: shard as number | undefined };
    return { ...location, isSecondary: role === 'slave', at: entry.at, until: Number(until), entry };
  });
});

/** Lists the requests that started or renewed a pause. */
export const listLeases = (record: RunRecord): readonly Lease[] =>
  listPauseRequests(record).filter(({ at, until }) => until > at);

/** Lists every pause in a run. Renewals count as part of the same pause, and never shorten it. */
export const listPauses = memoisePerRecord((record): readonly Pause[] => {
  const pauses: Pause[] = [];
  for (const { at, until, ...request } of listPauseRequests(record)) {
    const index = pauses.findLastIndex((pause) => isSameShard(pause, request) && pause.region === request.region);
    const last = pauses[index];
    if (last && last.to >= at) pauses[index] = { ...last, to: until > at ? Math.max(last.to, until) : at };
    else if (until > at) pauses.push({ ...request, from: at, to: until });
  }
  return pauses;
});

type Shard = Pick<Pause, 'datastore' | 'shard'>;

export const isSameShard = (a: Shard, b: Shard): boolean => a.datastore === b.datastore && a.shard === b.shard;

/** Finds the primary's pause during which a secondary's pause began. */
export const findEnclosingPause = (pauses: readonly Pause[], secondaryPause: Pause): Pause | undefined =>
  pauses.find(
    (candidate) =>
      !candidate.isSecondary &&
      isSameShard(candidate, secondaryPause) &&
      candidate.from <= secondaryPause.from &&
      candidate.to >= secondaryPause.from,
  );

/** Lists the primary's pauses that a game day used to stage an outage. The first shard represents all shards. */
export const listSimulatedOutages = memoisePerRecord((record): readonly Pause[] => {
  const pauses = listPauses(record);
  return [
    ...new Set(
      pauses.flatMap((pause) => (pause.isSecondary && !pause.shard && findEnclosingPause(pauses, pause)) || []),
    ),
  ];
});
