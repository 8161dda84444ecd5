import type { CutShort, Reach, Target } from '../contract/touch.ts';
import type { CacheConnection } from '../middleware/cache-network.ts';
import type { CacheFailure } from '../shared/redis-errors.ts';
import { cacheFailureOf, isLoginRefusal, refusalOrThrow } from '../shared/redis-errors.ts';
import { type Open, type Surroundings, TooSlow, withConnections } from './connections.ts';
import { onlyTag } from './hash-tags.ts';
import { entryOf, type Shard, shardsOf } from './shards.ts';

export type { Surroundings } from './connections.ts';

/** The result for one shard. A result without a tag explains why the shards could not be reached. */
interface ShardResult<T> {
  readonly tag?: string;
  readonly value?: T;
  readonly failure?: CacheFailure;
  /** The first rejection whose error code does not identify its cause, if the work continued afterwards. */
  readonly denial?: CacheFailure | undefined;
}

interface Results<T> {
  readonly reach: Reach;
  readonly results: readonly ShardResult<T>[];
  readonly cutShort?: CutShort;
}

/**
 * `codeOf` returns the error code of a rejected command, and saves the server's message for the response's `detail`.
 */
type Act<T> = (node: CacheConnection, tag: string, codeOf: typeof refusalOrThrow) => Promise<T>;

/**
 * Runs the same action on every shard of a cache concurrently. If time runs out, the results so far are returned. Never
 * rejects.
 */
export const onEveryShard = async <T>(surroundings: Surroundings, target: Target, act: Act<T>): Promise<Results<T>> => {
  let listed: readonly Shard[] = [];
  const done = new Map<Shard, ShardResult<T>>();
  try {
    const results = await withConnections(surroundings, async (open) => {
      const entry = await open(entryOf(target), target);
      const shards = await shardsOf(target, entry);
      // In cluster mode, the cache has just listed its shards, which counts as a response. Otherwise it has only
      // responded to PING or AUTH, which does not count: if it does not respond to any later command, it is not serving
      // clients.
      if (target.cluster) listed = shards;
      return await Promise.all(
        shards.map(async (shard) => {
          const result = await onShard({ target, entry, open }, shard, act);
          done.set(shard, result);
          return result;
        }),
      );
    });
    return { reach: listed.length > 0 ? 'alive' : reachOf(results), results };
  } catch (error) {
    const failure = cacheFailureOf(error);
    const isOurs = error instanceof TooSlow;
    if (listed.length === 0) {
      const results = [{ ...(!target.cluster && { tag: onlyTag }), failure }];
      return { reach: failure.reach, results, ...(isOurs && { cutShort: 'working' }) };
    }
    const results = listed.map((shard) => done.get(shard) ?? { tag: shard.tag, failure });
    const reach = reachOf(results) === 'alive' ? 'alive' : 'unknown';
    return { reach, results, cutShort: isOurs ? 'working' : 'waiting' };
  }
};

const onShard = async <T>(
  { target, entry, open }: { target: Target; entry: CacheConnection; open: Open },
  { tag, node }: Shard,
  act: Act<T>,
): Promise<ShardResult<T>> => {
  let denial: CacheFailure | undefined;
  const codeOf = (error: unknown): string => {
    const code = refusalOrThrow(error);
    if (isLoginRefusal(code) || code === 'ERR') denial ??= cacheFailureOf(error);
    return code;
  };
  try {
    const connection = target.cluster ? await open(node, target) : entry;
    // Lambda allows 1,024 open files, and each of a request's two caches may have 500 shards.
    return { tag, value: await act(connection, tag, codeOf).finally(connection.close), denial };
  } catch (error) {
    return { tag, failure: cacheFailureOf(error) };
  }
};

/** Returns `alive` if any shard responded, and `unreachable` only if no shard could be reached. */
const reachOf = (results: readonly ShardResult<unknown>[]): Reach => {
  if (results.some(({ failure }) => !failure || failure.reach === 'alive')) return 'alive';
  return results.every(({ failure }) => failure?.reach === 'unreachable') ? 'unreachable' : 'unknown';
};

/** Describes the failures. Shards that failed in the same way are listed together. */
export const detailOf = (results: readonly ShardResult<unknown>[]): { detail?: string } => {
  const failed = results.flatMap(({ tag, denial, failure = denial }) =>
    failure ? [{ tag, why: failure.detail }] : [],
  );
  const lines = [...Map.groupBy(failed, ({ why }) => why)].map(([why, shards]) => {
    const named = shards.slice(0, 3).flatMap(({ tag }) => tag ?? []);
    if (named.length === 0) return why;
    return `shard ${named.join(', ')}${shards.length > 3 ? ` and ${shards.length - 3} more` : ''}: ${why}`;
  });
  return lines.length > 0 ? { detail: lines.join('; ').slice(0, 1000) } : {};
};
