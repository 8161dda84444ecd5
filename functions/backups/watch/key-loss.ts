import type { ShardContents } from '../../contract/lineage.ts';

/**
 * Lists the shards that restarted with no data between two checks. A cache without a standby has no heartbeat, so a
 * restarted node is recognised by a new replication stream and far fewer keys. A failover within the Region changes
 * only the stream.
 */
export const findEmptiedShards = (
  before: readonly ShardContents[],
  after: readonly ShardContents[],
): readonly string[] => {
  const endedStreams = before.filter(({ stream }) => !after.some((current) => current.stream === stream));
  const newStreams = after.filter(({ stream }) => !before.some((previous) => previous.stream === stream));
  if (joinShardNames(before) === joinShardNames(after))
    return newStreams
      .filter(({ shard, keys }) =>
        endedStreams.some((previous) => previous.shard === shard && keys < previous.keys / 2),
      )
      .map(({ shard }) => shard);
  // Resharding renames shards and moves keys between them, so only the totals are comparable.
  const hasLostKeys = endedStreams.length > 0 && sumKeys(before) - sumKeys(after) > sumKeys(endedStreams) / 2;
  return hasLostKeys ? newStreams.map(({ shard }) => shard) : [];
};

/** A small cache can lose half its keys in normal use. */
const minFlushedKeys = 100;

/** Whether the cache lost most of its keys between two checks while every node kept its replication stream. */
export const wasFlushed = (before: readonly ShardContents[], after: readonly ShardContents[]): boolean =>
  before.every(({ stream }) => after.some((current) => current.stream === stream)) &&
  sumKeys(before) - sumKeys(after) > Math.max(sumKeys(after), minFlushedKeys);

/** Clients have had up to a minute to write new keys. */
const maxShareAfterFlush = 0.1;

export const hasLostNearlyAllKeys = (before: readonly ShardContents[], after: readonly ShardContents[]): boolean =>
  sumKeys(after) <= sumKeys(before) * maxShareAfterFlush;

const joinShardNames = (shards: readonly ShardContents[]): string =>
  shards
    .map(({ shard }) => shard)
    .sort()
    .join();

const sumKeys = (shards: readonly ShardContents[]): number => shards.reduce((sum, { keys }) => sum + keys, 0);
