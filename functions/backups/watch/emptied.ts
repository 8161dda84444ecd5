import type { HeldShard } from '../../contract/lineage.ts';

/**
 * Lists the shards that came back empty between two checks. A cache without a standby has no heartbeat, so a restarted
 * node is recognised by a new replication stream and far fewer keys. A failover within the Region changes only the
 * stream.
 */
export const emptiedShards = (before: readonly HeldShard[], now: readonly HeldShard[]): readonly string[] => {
  const ended = before.filter(({ stream }) => !now.some((each) => each.stream === stream));
  const begun = now.filter(({ stream }) => !before.some((each) => each.stream === stream));
  if (namesOf(before) === namesOf(now))
    return begun
      .filter(({ shard, keys }) => ended.some((then) => then.shard === shard && keys < then.keys / 2))
      .map(({ shard }) => shard);
  // Resharding renames shards and moves keys between them, so only the totals are comparable.
  const isLost = ended.length > 0 && keysOf(before) - keysOf(now) > keysOf(ended) / 2;
  return isLost ? begun.map(({ shard }) => shard) : [];
};

/** A small cache can lose half its keys in normal use. */
const minFlushedKeys = 100;

/** Whether the cache lost most of its keys between two checks while every node kept its replication stream. */
export const wasFlushed = (before: readonly HeldShard[], now: readonly HeldShard[]): boolean =>
  before.every(({ stream }) => now.some((each) => each.stream === stream)) &&
  keysOf(before) - keysOf(now) > Math.max(keysOf(now), minFlushedKeys);

const namesOf = (shards: readonly HeldShard[]): string =>
  shards
    .map(({ shard }) => shard)
    .sort()
    .join();

const keysOf = (shards: readonly HeldShard[]): number => shards.reduce((sum, { keys }) => sum + keys, 0);
