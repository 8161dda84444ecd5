import type { ShardContents } from '../../contract/lineage.ts';

/**
 * Lists the shards that restarted with no data between two checks. A cache without a standby has no heartbeat, so a
 * restarted node is recognised by a new replication stream and far fewer keys. A failover within the Region changes
 * only the stream.
 */
export const emptiedShards = (before: readonly ShardContents[], now: readonly ShardContents[]): readonly string[] => {
  const ended = before.filter(({ stream }) => !now.some((each) => each.stream === stream));
  const started = now.filter(({ stream }) => !before.some((each) => each.stream === stream));
  if (joinShardNames(before) === joinShardNames(now))
    return started
      .filter(({ shard, keys }) => ended.some((previous) => previous.shard === shard && keys < previous.keys / 2))
      .map(({ shard }) => shard);
  // Resharding renames shards and moves keys between them, so only the totals are comparable.
  const isLost = ended.length > 0 && sumKeys(before) - sumKeys(now) > sumKeys(ended) / 2;
  return isLost ? started.map(({ shard }) => shard) : [];
};

/** A small cache can lose half its keys in normal use. */
const minFlushedKeys = 100;

/** Whether the cache lost most of its keys between two checks while every node kept its replication stream. */
export const wasFlushed = (before: readonly ShardContents[], now: readonly ShardContents[]): boolean =>
  before.every(({ stream }) => now.some((each) => each.stream === stream)) &&
  sumKeys(before) - sumKeys(now) > Math.max(sumKeys(now), minFlushedKeys);

const joinShardNames = (shards: readonly ShardContents[]): string =>
  shards
    .map(({ shard }) => shard)
    .sort()
    .join();

const sumKeys = (shards: readonly ShardContents[]): number => shards.reduce((sum, { keys }) => sum + keys, 0);
