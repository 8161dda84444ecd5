import type { Entry } from '../../history.ts';
import { datastoresOf, entriesOf, memo, object, regionOfCluster, text } from './entries.ts';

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
export const pausesOf = memo((record): readonly Pause[] => {
  const reported = entriesOf(record, 'effect', 'redis:Paused').map((entry) => {
    const named = datastoresOf(record).find((each) => regionOfCluster(each, text(entry, 'cluster')) !== undefined);
    return { entry, order: { ...entry.detail, datastore: named?.name } };
  });
  const answered = entriesOf(record, 'function').flatMap((entry) =>
    entry.detail?.pause ? { entry, order: object(entry.detail.pause) } : [],
  );
  const pauses: Pause[] = [];
  for (const { entry, order } of entriesOf(record, 'redis').length > 0 ? reported : answered) {
    const { datastore, shard, role, until } = object(order);
    const place = { datastore: String(datastore), region: entry.region ?? '', shard: shard as number | undefined };
    const to = Math.max(entry.at, Number(until));
    const index = pauses.findLastIndex((pause) => isSameShard(pause, place) && pause.region === place.region);
    const last = pauses[index];
    if (last && last.to >= entry.at) pauses[index] = { ...last, to };
    else if (to > entry.at) pauses.push({ ...place, isSecondary: role === 'slave', from: entry.at, to, entry });
  }
  return pauses;
});

type Shard = Pick<Pause, 'datastore' | 'shard'>;

export const isSameShard = (a: Shard, b: Shard): boolean => a.datastore === b.datastore && a.shard === b.shard;

/** Finds the primary's pause during which a secondary's pause began. */
export const pauseAround = (pauses: readonly Pause[], held: Pause): Pause | undefined =>
  pauses.find((each) => !each.isSecondary && isSameShard(each, held) && each.from <= held.from && each.to >= held.from);

/** Lists the primary's pauses that a game day used to stage an outage. The first shard represents all shards. */
export const stagedOutagesOf = memo((record): readonly Pause[] => {
  const pauses = pausesOf(record);
  return [...new Set(pauses.flatMap((held) => (held.isSecondary && !held.shard && pauseAround(pauses, held)) || []))];
});
