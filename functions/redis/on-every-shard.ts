import type { CutShort, Reach, Target } from '../contract/touch.ts';
import type { CacheConnection } from '../middleware/cache-network.ts';
import type { CacheFailure } from '../shared/redis-errors.ts';
import { classifyCacheFailure, isAuthError, refusalOrThrow } from '../shared/redis-errors.ts';
import { type ConnectionContext, type Open, TooSlow, withConnections } from './connections.ts';
import { singleShardTag } from './hash-tags.ts';
import { discoverShards, entryNode, type Shard } from './shards.ts';

export type { ConnectionContext } from './connections.ts';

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
 * `getErrorCode` returns the error code of a rejected command, and saves the server's message for the response's
 * `detail`.
 */
type ShardAction<T> = (node: CacheConnection, tag: string, codeOf: typeof refusalOrThrow) => Promise<T>;

/**
 * Runs the same action on every shard of a cache concurrently. If time runs out, the results so far are returned. Never
 * rejects.
 */
export const onEveryShard = async <T>(
  context: ConnectionContext,
  target: Target,
  action: ShardAction<T>,
): Promise<Results<T>> => {
  let listedShards: readonly Shard[] = [];
  const done = new Map<Shard, ShardResult<T>>();
  try {
    const results = await withConnections(context, async (open) => {
      const entry = await open(entryNode(target), target);
      const shards = await discoverShards(target, entry);
      // In cluster mode, the cache has just listed its shards, which shows that it is responding. A response to PING or
      // AUTH alone does not show that, because a cache that responds to no other command is not serving clients.
      if (target.cluster) listedShards = shards;
      return await Promise.all(
        shards.map(async (shard) => {
          const result = await onShard({ target, entry, open }, shard, action);
          done.set(shard, result);
          return result;
        }),
      );
    });
    return { reach: listedShards.length > 0 ? 'alive' : overallReach(results), results };
  } catch (error) {
    const failure = classifyCacheFailure(error);
    const isTooSlow = error instanceof TooSlow;
    if (listedShards.length === 0) {
      const results = [{ ...(!target.cluster && { tag: singleShardTag }), failure }];
      return { reach: failure.reach, results, ...(isTooSlow && { cutShort: 'working' }) };
    }
    const results = listedShards.map((shard) => done.get(shard) ?? { tag: shard.tag, failure });
    const reach = overallReach(results) === 'alive' ? 'alive' : 'unknown';
    return { reach, results, cutShort: isTooSlow ? 'working' : 'waiting' };
  }
};

const onShard = async <T>(
  { target, entry, open }: { target: Target; entry: CacheConnection; open: Open },
  { tag, node }: Shard,
  action: ShardAction<T>,
): Promise<ShardResult<T>> => {
  let denial: CacheFailure | undefined;
  const codeOf = (error: unknown): string => {
    const code = refusalOrThrow(error);
    if (isAuthError(code) || code === 'ERR') denial ??= classifyCacheFailure(error);
    return code;
  };
  try {
    const connection = target.cluster ? await open(node, target) : entry;
    // Lambda allows 1,024 open files, and each of a request's two caches may have 500 shards.
    return { tag, value: await action(connection, tag, codeOf).finally(connection.close), denial };
  } catch (error) {
    return { tag, failure: classifyCacheFailure(error) };
  }
};

/** Returns `alive` if any shard responded, and `unreachable` only if no shard could be reached. */
const overallReach = (results: readonly ShardResult<unknown>[]): Reach => {
  if (results.some(({ failure }) => !failure || failure.reach === 'alive')) return 'alive';
  return results.every(({ failure }) => failure?.reach === 'unreachable') ? 'unreachable' : 'unknown';
};

/** Describes the failures. Shards that failed in the same way are listed together. */
export const describeShardFailures = (results: readonly ShardResult<unknown>[]): { detail?: string } => {
  const failed = results.flatMap(({ tag, denial, failure = denial }) =>
    failure ? [{ tag, why: failure.detail }] : [],
  );
  const lines = [...Map.groupBy(failed, ({ why }) => why)].map(([why, shards]) => {
    const tags = shards.slice(0, 3).flatMap(({ tag }) => tag ?? []);
    if (tags.length === 0) return why;
    return `shard ${tags.join(', ')}${shards.length > 3 ? ` and ${shards.length - 3} more` : ''}: ${why}`;
  });
  return lines.length > 0 ? { detail: lines.join('; ').slice(0, 1000) } : {};
};
