import type { Entry } from '../../history.ts';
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

/** Lists every pause in a run. Renewals count as part of the same pause. */
export const listPauses = memoisePerRecord((record): readonly Pause[] => {
  const serverPauses = getEntries(record, 'effect', 'redis:Paused').map((entry) => {
    const datastoreEntry = listDatastoreEntries(record).find(
      (candidate) => findClusterRegion(candidate, getDetailString(entry, 'cluster')) !== undefined,
    );
    return { entry, order: { ...entry.detail, datastore: datastoreEntry?.name } };
  });
  const functionPauses = getEntries(record, 'function').flatMap((entry) =>
    entry.detail?.pause ? { entry, order: asObject(entry.detail.pause) } : [],
  );
  const pauses: Pause[] = [];
  for (const { entry, order: request } of getEntries(record, 'redis').length > 0 ? serverPauses : functionPauses) {
    const { datastore, shard, role, until } = asObject(request);
    const location = { datastore: String(datastore), region: entry.region ?? '', shard: shard as number | undefined };
    const to = Math.max(entry.at, Number(until));
    const index = pauses.findLastIndex((pause) => isSameShard(pause, location) && pause.region === location.region);
    const last = pauses[index];
    if (last && last.to >= entry.at) pauses[index] = { ...last, to };
    else if (to > entry.at) pauses.push({ ...location, isSecondary: role === 'slave', from: entry.at, to, entry });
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
