import type { Datastore } from '../contract/config.ts';
import type { ProbeMemory, ShardMemory } from '../contract/journal.ts';
import { probeIntervalSeconds } from '../contract/policy.ts';
import type { ShardReading } from '../contract/touch.ts';
import { isIdleGrowth } from '../shared/replication-info.ts';
import { minuteMs } from '../shared/time.ts';

/** Checks count as regular if they are at most this many intervals apart. */
const maxMissed = 2;

/**
 * Returns the time between two `Probe` checks. `Probe` is invoked once a minute and performs one or more checks per
 * invocation.
 */
export const probeIntervalMs = ({ profile }: Pick<Datastore, 'profile'>): number =>
  probeIntervalSeconds[profile] * 1000;

/** Returns the longest time between two checks if one `Probe` invocation was missed. */
export const missedInvocationMs = (intervalMs: number): number => minuteMs + maxMissed * intervalMs;

/** Whether a node is loading a full copy. While loading, it reports an offset but no keys. */
export const isLoading = ({ refusal }: Pick<ShardReading, 'refusal'>): boolean => refusal === 'LOADING';

/** Returns the state that `Probe` has stored for a shard. */
export const findShardMemory = (probe: ProbeMemory | undefined, { shard }: ShardReading): ShardMemory | undefined =>
  probe?.shards.find((memory) => memory.shard === shard);

/** Returns the last time that `Probe` observed a shard's heartbeat or offset advance, or 0 if it never has. */
export const shardMovedAt = ({ heartbeatMovedAt = 0, offsetMovedAt = 0 }: ShardMemory): number =>
  Math.max(heartbeatMovedAt, offsetMovedAt);

/** Returns the last time that any shard's heartbeat or offset advanced. */
export const lastMovedAt = ({ shards }: ProbeMemory): number => Math.max(0, ...shards.map(shardMovedAt));

/**
 * Returns the age of a heartbeat when it arrived, in milliseconds. Only the first check that sees the new heartbeat
 * measures its age. Clock skew never makes the age negative.
 *
 * After a gap between checks, a heartbeat appears to be as old as the gap, even if it arrived quickly. With several
 * checks per invocation, one missed invocation is a gap of many intervals. If heartbeats were arriving until the gap
 * began, the delay measured at that time still applies. After a longer gap, it is unknown whether data kept arriving,
 * so the full age counts. With one check per invocation, the full age always counts: a missed invocation only adds one
 * interval, and every loss limit allows for that (`minLossLimitSeconds`).
 */
const heartbeatDelay = (
  before: ProbeMemory | undefined,
  shard: ShardReading,
  { at, intervalMs }: { readonly at: number; readonly intervalMs: number },
): number | undefined => {
  const memory = findShardMemory(before, shard);
  if (!before || !memory || !shard.heartbeat || !heartbeatAdvanced(memory, shard)) return undefined;
  const { writtenAt } = shard.heartbeat;
  const age = Math.max(0, at - writtenAt);
  const { lookedAt, lastDelayMs = age, primaryReachedAt = 0, badSince = 0 } = before;
  const missedMs = maxMissed * intervalMs;
  const lastReadAt = memory.readAt ?? lookedAt;
  const pauseMs = at - lastReadAt;
  if (pauseMs <= missedMs) return age;
  // No check observed the heartbeat arriving, but the primary was reached or found to be down during the gap. Writes
  // after the heartbeat may be lost, but only up to that moment.
  const endedAt = Math.max(primaryReachedAt > lastReadAt ? primaryReachedAt + intervalMs : 0, badSince);
  if (endedAt > lastReadAt) return Math.min(age, Math.max(lastDelayMs, endedAt - writtenAt));
  // The heartbeats are written by `Probe` in the primary Region, which may also have missed an invocation.
  const wasFlowing = lastReadAt - (memory.heartbeatMovedAt ?? 0) <= missedInvocationMs(intervalMs);
  const missedOneInvocation = intervalMs < minuteMs && pauseMs <= missedInvocationMs(intervalMs);
  return wasFlowing && missedOneInvocation ? Math.min(age, lastDelayMs) : age;
};

/**
 * Records the delay of the heartbeats that a check finds, on the slowest shard. Without a new heartbeat, the previous
 * delay is kept.
 */
export const rememberDelay = (
  before: ProbeMemory,
  shards: readonly ShardReading[],
  check: { readonly at: number; readonly intervalMs: number },
): Pick<ProbeMemory, 'lastDelayMs' | 'assumedDelayMs'> => {
  const { lookedAt, primaryReachedAt = 0, lastDelayMs, assumedDelayMs } = before;
  const delays = shards.flatMap((shard) => heartbeatDelay(before, shard, check) ?? []);
  if (delays.length === 0)
    return { ...(lastDelayMs !== undefined && { lastDelayMs }), ...(assumedDelayMs && { assumedDelayMs }) };
  const delayMs = Math.max(...delays);
  const pauseMs = check.at - Math.max(primaryReachedAt, ...before.shards.map(({ readAt = lookedAt }) => readAt));
  const isAssumed = Math.min(delayMs, pauseMs) > missedInvocationMs(check.intervalMs);
  return { lastDelayMs: delayMs, ...(isAssumed && { assumedDelayMs: Math.min(delayMs, pauseMs) }) };
};

/** Whether a shard's heartbeat has advanced since it was last recorded. */
const heartbeatAdvanced = ({ heartbeatCount }: ShardMemory, { heartbeat }: ShardReading): boolean =>
  heartbeat !== undefined && heartbeatCount !== undefined && heartbeat.count !== heartbeatCount;

/**
 * Whether a shard's replication offset has advanced since it was last recorded. An offset from a different stream
 * proves nothing, because positions are not comparable after a promotion or restart.
 *
 * A node can advance its own offset, so timestamps and PINGs only count if the node is known to be hearing from a
 * primary. On an old primary, the same applies to all other bytes, because clients may still be writing to it.
 */
const hasAdvanced = (memory: ShardMemory, reading: ShardReading, now: number): boolean => {
  if (reading.offset === undefined || memory.position === undefined || reading.offset.stream !== memory.stream)
    return false;
  const bytes = reading.offset.position - memory.position;
  const isLinkedToPrimary = heartbeatAdvanced(memory, reading) || (reading.role === 'slave' && !reading.silent);
  const mayBeLocal = memory.wasPrimary || isIdleGrowth(bytes, now - (memory.readAt ?? now));
  return bytes > 0 && (isLinkedToPrimary || !mayBeLocal);
};

/** Whether a shard's heartbeat or offset has advanced between the stored state and a check at `now`. */
export const hasMoved = (memory: ShardMemory, reading: ShardReading, now: number): boolean =>
  heartbeatAdvanced(memory, reading) || hasAdvanced(memory, reading, now);

/**
 * Whether data arrived after `since`. If the shard was last read before `since`, the data may have arrived earlier and
 * does not count.
 */
export const hasDataArrivedSince = (
  memory: ShardMemory,
  reading: ShardReading,
  { now, since = 0 }: { readonly now: number; readonly since?: number | undefined },
): boolean => hasMoved(memory, reading, now) && (memory.readAt ?? since) >= since;

/**
 * Whether a node accepts writes. `role:master` shows this, unless the node also reported that role while replicating
 * from a primary. A promotion starts a new stream, which ends that exception.
 */
export const isWritable = (memory: ShardMemory | undefined, { role, offset, wrote }: ShardReading): boolean =>
  wrote === true || (role === 'master' && (offset === undefined || offset.stream !== memory?.copiedAsMaster));

/**
 * Returns the state to store for a shard after a check at `now`. The first check stores values, but does not record any
 * progress.
 */
export const rememberShard = (memory: ShardMemory | undefined, reading: ShardReading, now: number): ShardMemory => {
  const { keys = 0, heartbeat, offset } = reading;
  return {
    ...memory,
    shard: reading.shard,
    ...(heartbeat && { heartbeatCount: heartbeat.count, readAt: now }),
    ...(memory && heartbeatAdvanced(memory, reading) && { heartbeatMovedAt: now }),
    ...(reading.beat && { beatAt: now }),
    ...(heartbeat && keys > 0 && { keys }),
    ...(heartbeat && offset && { heartbeatStream: offset.stream }),
    ...(memory && recordKeyLoss(memory, reading, now)),
    ...(offset && { stream: offset.stream, position: offset.position }),
    ...(memory && hasAdvanced(memory, reading, now) && { offsetMovedAt: now }),
  };
};

/**
 * Detects a loss of keys, which shows up as a heartbeat count that restarts. The count continues across a promotion. A
 * flush keeps the replication stream, whereas a restart starts a new one. Only the primary's own node can prove a
 * flush, because AWS does not document that a secondary's stream ends when its primary's stream does.
 */
const recordKeyLoss = (
  memory: ShardMemory,
  { heartbeat, offset, keys = 0 }: ShardReading,
  now: number,
): Pick<ShardMemory, 'emptiedAt' | 'flushedAt'> => {
  const { heartbeatCount = 0, heartbeatStream = memory.stream } = memory;
  const isSameStream = offset?.stream === heartbeatStream;
  // Immediately after a flush, the count is too low to drop by half.
  const isRestartedEarly = heartbeat?.count === 1 && memory.flushedAt !== undefined && offset && !isSameStream;
  if (!heartbeat || (heartbeat.count >= heartbeatCount / 2 && !isRestartedEarly)) return {};
  // A full cache may evict just the heartbeat. Its key count then stays about the same.
  if (isSameStream && Math.abs(keys - (memory.keys ?? 0)) < keys / 10) return {};
  if (!isSameStream || memory.heartbeatStream === undefined) return { emptiedAt: now };
  return memory.isWritable ? { flushedAt: now } : { flushedAt: now, emptiedAt: now };
};

/**
 * Like `updateShardState`, but also records what the node's role implies. `isCopy` means that this Region was SECONDARY
 * at both this check and the previous one, so a new heartbeat must have come from another Region.
 */
export const rememberNode = (
  memory: ShardMemory | undefined,
  reading: ShardReading,
  { now, isCopy }: { readonly now: number; readonly isCopy: boolean },
): ShardMemory => {
  const {
    copiedAsMaster: previousCopiedAsMaster,
    isWritable: _,
    wasPrimary,
    ...shard
  } = rememberShard(memory, reading, now);
  const isReplicating =
    isCopy && memory !== undefined && heartbeatAdvanced(memory, reading) && hasAdvanced(memory, reading, now);
  const copiedAsMaster = reading.role === 'master' && isReplicating ? shard.stream : previousCopiedAsMaster;
  const node = { ...shard, ...(copiedAsMaster !== undefined && reading.role !== 'slave' && { copiedAsMaster }) };
  const isDemoted = reading.role === 'slave' || isReplicating;
  return {
    ...node,
    ...(isWritable(node, reading) && { isWritable: true }),
    ...(wasPrimary && !isDemoted && { wasPrimary }),
  };
};
