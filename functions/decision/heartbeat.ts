import type { Datastore } from '../contract/config.ts';
import type { ProbeMemory, ShardState } from '../contract/journal.ts';
import { probeIntervalSeconds } from '../contract/policy.ts';
import type { ShardReading } from '../contract/touch.ts';
import { isIdleGrowth } from '../shared/replication-info.ts';
import { minuteMs } from '../shared/time.ts';

/** Checks count as regular if they are at most this many intervals apart. */
const maxMissedIntervals = 2;

/**
 * Returns the time between two `Probe` checks. `Probe` is invoked once a minute and performs one or more checks per
 * invocation.
 */
export const getProbeIntervalMs = ({ profile }: Pick<Datastore, 'profile'>): number =>
  probeIntervalSeconds[profile] * 1000;

/** Returns the longest time between two checks if one `Probe` invocation was missed. */
export const getMissedInvocationGapMs = (intervalMs: number): number => minuteMs + maxMissedIntervals * intervalMs;

/** Whether a node is loading a full copy. While loading, it reports an offset but no keys. */
export const isLoading = ({ refusal }: Pick<ShardReading, 'refusal'>): boolean => refusal === 'LOADING';

/** Returns the state that `Probe` has stored for a shard. */
export const findShardState = (probe: ProbeMemory | undefined, { shard }: ShardReading): ShardState | undefined =>
  probe?.shards.find((state) => state.shard === shard);

/** Returns the last time that `Probe` observed a shard's heartbeat or offset advance, or 0 if it never has. */
export const getShardProgressTime = ({ heartbeatMovedAt = 0, offsetMovedAt = 0 }: ShardState): number =>
  Math.max(heartbeatMovedAt, offsetMovedAt);

/** Returns the last time that any shard's heartbeat or offset advanced. */
export const getLastProgressTime = ({ shards }: ProbeMemory): number =>
  Math.max(0, ...shards.map(getShardProgressTime));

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
const getHeartbeatDelay = (
  previous: ProbeMemory | undefined,
  shard: ShardReading,
  { at, intervalMs }: { readonly at: number; readonly intervalMs: number },
): number | undefined => {
  const state = findShardState(previous, shard);
  if (!previous || !state || !shard.heartbeat || !hasHeartbeatAdvanced(state, shard)) return undefined;
  const { writtenAt } = shard.heartbeat;
  const ageMs = Math.max(0, at - writtenAt);
  const { lookedAt, lastDelayMs = ageMs, primaryReachedAt = 0, badSince = 0 } = previous;
  const missedMs = maxMissedIntervals * intervalMs;
  const lastReadAt = state.readAt ?? lookedAt;
  const gapMs = at - lastReadAt;
  if (gapMs <= missedMs) return ageMs;
  // No check observed the heartbeat arriving, but the primary was reached or found to be down during the gap. Writes
  // after the heartbeat may be lost, but only up to that moment.
  const endedAt = Math.max(primaryReachedAt > lastReadAt ? primaryReachedAt + intervalMs : 0, badSince);
  if (endedAt > lastReadAt) return Math.min(ageMs, Math.max(lastDelayMs, endedAt - writtenAt));
  // The heartbeats are written by `Probe` in the primary Region, which may also have missed an invocation.
  const wasReplicating = lastReadAt - (state.heartbeatMovedAt ?? 0) <= getMissedInvocationGapMs(intervalMs);
  const missedOneInvocation = intervalMs < minuteMs && gapMs <= getMissedInvocationGapMs(intervalMs);
  return wasReplicating && missedOneInvocation ? Math.min(ageMs, lastDelayMs) : ageMs;
};

/**
 * Records the delay of the heartbeats that a check finds, on the slowest shard. Without a new heartbeat, the previous
 * delay is kept.
 */
export const updateHeartbeatDelay = (
  previous: ProbeMemory,
  shards: readonly ShardReading[],
  check: { readonly at: number; readonly intervalMs: number },
): Pick<ProbeMemory, 'lastDelayMs' | 'assumedDelayMs'> => {
  const { lookedAt, primaryReachedAt = 0, lastDelayMs, assumedDelayMs } = previous;
  const delays = shards.flatMap((shard) => getHeartbeatDelay(previous, shard, check) ?? []);
  if (delays.length === 0)
    return { ...(lastDelayMs !== undefined && { lastDelayMs }), ...(assumedDelayMs && { assumedDelayMs }) };
  const delayMs = Math.max(...delays);
  const gapMs = check.at - Math.max(primaryReachedAt, ...previous.shards.map(({ readAt = lookedAt }) => readAt));
  const isDelayAssumed = Math.min(delayMs, gapMs) > getMissedInvocationGapMs(check.intervalMs);
  return { lastDelayMs: delayMs, ...(isDelayAssumed && { assumedDelayMs: Math.min(delayMs, gapMs) }) };
};

/** Whether a shard's heartbeat has advanced since it was last recorded. */
const hasHeartbeatAdvanced = ({ heartbeatCount }: ShardState, { heartbeat }: ShardReading): boolean =>
  heartbeat !== undefined && heartbeatCount !== undefined && heartbeat.count !== heartbeatCount;

/**
 * Whether a shard's replication offset has advanced since it was last recorded. An offset from a different stream
 * proves nothing, because positions are not comparable after a promotion or restart.
 *
 * A node can advance its own offset, so timestamps and PINGs only count if the node is known to be hearing from a
 * primary. On an old primary, the same applies to all other bytes, because clients may still be writing to it.
 */
const hasOffsetAdvanced = (state: ShardState, reading: ShardReading, now: number): boolean => {
  if (reading.offset === undefined || state.position === undefined || reading.offset.stream !== state.stream)
    return false;
  const bytes = reading.offset.position - state.position;
  const isLinkedToPrimary = hasHeartbeatAdvanced(state, reading) || (reading.role === 'slave' && !reading.silent);
  const mayBeLocalTraffic = state.wasPrimary || isIdleGrowth(bytes, now - (state.readAt ?? now));
  return bytes > 0 && (isLinkedToPrimary || !mayBeLocalTraffic);
};

/** Whether a shard's heartbeat or offset has advanced between the stored state and a check at `now`. */
export const hasShardProgressed = (state: ShardState, reading: ShardReading, now: number): boolean =>
  hasHeartbeatAdvanced(state, reading) || hasOffsetAdvanced(state, reading, now);

/**
 * Whether data arrived after `since`. If the shard was last read before `since`, the data may have arrived earlier and
 * does not count.
 */
export const hasDataArrivedSince = (
  state: ShardState,
  reading: ShardReading,
  { now, since = 0 }: { readonly now: number; readonly since?: number | undefined },
): boolean => hasShardProgressed(state, reading, now) && (state.readAt ?? since) >= since;

/**
 * Whether a node accepts writes. `role:master` shows this, unless the node also reported that role while replicating
 * from a primary. A promotion starts a new stream, which ends that exception.
 */
export const isWritable = (state: ShardState | undefined, { role, offset, wrote }: ShardReading): boolean =>
  wrote === true || (role === 'master' && (offset === undefined || offset.stream !== state?.copiedAsMaster));

/**
 * Returns the state to store for a shard after a check at `now`. The first check stores values, but does not record any
 * progress.
 */
export const updateShardState = (state: ShardState | undefined, reading: ShardReading, now: number): ShardState => {
  const { keys = 0, heartbeat, offset } = reading;
  return {
    ...state,
    shard: reading.shard,
    ...(heartbeat && { heartbeatCount: heartbeat.count, readAt: now }),
    ...(state && hasHeartbeatAdvanced(state, reading) && { heartbeatMovedAt: now }),
    ...(reading.beat && { beatAt: now }),
    ...(heartbeat && keys > 0 && { keys }),
    ...(heartbeat && offset && { heartbeatStream: offset.stream }),
    ...(state && recordKeyLoss(state, reading, now)),
    ...(offset && { stream: offset.stream, position: offset.position }),
    ...(state && hasOffsetAdvanced(state, reading, now) && { offsetMovedAt: now }),
  };
};

/**
 * Detects a loss of keys, which shows up as a heartbeat count that restarts. The count continues across a promotion. A
 * flush keeps the replication stream, whereas a restart starts a new one. Only the primary's own node can prove a
 * flush, because AWS does not document that a secondary's stream ends when its primary's stream does.
 */
const recordKeyLoss = (
  state: ShardState,
  reading: ShardReading,
  now: number,
): Pick<ShardState, 'emptiedAt' | 'flushedAt' | 'heartbeatCount'> => {
  const { heartbeat, offset, keys = 0 } = reading;
  const { heartbeatCount = 0, heartbeatStream = state.stream } = state;
  const isSameStream = offset?.stream === heartbeatStream;
  // A primary that restarts empty and refuses writes never gets a new heartbeat. The count is reset, to report it once.
  if (heartbeatCount > 0 && !isSameStream && hasCopiedEmptyPrimary(state, reading, now))
    return { emptiedAt: now, heartbeatCount: 0 };
  // Immediately after a flush, the count is too low to drop by half.
  const restartedAfterFlush = heartbeat?.count === 1 && state.flushedAt !== undefined && offset && !isSameStream;
  if (!heartbeat || (heartbeat.count >= heartbeatCount / 2 && !restartedAfterFlush)) return {};
  // A full cache may evict just the heartbeat. Its key count then stays about the same.
  if (isSameStream && Math.abs(keys - (state.keys ?? 0)) < keys / 10) return {};
  if (!isSameStream || state.heartbeatStream === undefined) return { emptiedAt: now };
  return state.isWritable ? { flushedAt: now } : { flushedAt: now, emptiedAt: now };
};

/**
 * A replica that has restarted on its own is empty too, but its offset does not advance until it has loaded its
 * primary's data. The one key may be ElastiCache's timestamp.
 */
const hasCopiedEmptyPrimary = (state: ShardState, reading: ShardReading, now: number): boolean => {
  const { role, heartbeat, keys = Number.POSITIVE_INFINITY } = reading;
  return role === 'slave' && !heartbeat && keys <= 1 && hasOffsetAdvanced(state, reading, now);
};

/**
 * Like `updateShardState`, but also records what the node's role implies. `isCopy` means that this Region was SECONDARY
 * at both this check and the previous one, so a new heartbeat must have come from another Region.
 */
export const updateNodeState = (
  state: ShardState | undefined,
  reading: ShardReading,
  { now, isCopy }: { readonly now: number; readonly isCopy: boolean },
): ShardState => {
  const {
    copiedAsMaster: previousCopiedAsMaster,
    isWritable: _,
    wasPrimary,
    ...shard
  } = updateShardState(state, reading, now);
  const isReplicating =
    isCopy && state !== undefined && hasHeartbeatAdvanced(state, reading) && hasOffsetAdvanced(state, reading, now);
  const copiedAsMaster = reading.role === 'master' && isReplicating ? shard.stream : previousCopiedAsMaster;
  const node = { ...shard, ...(copiedAsMaster !== undefined && reading.role !== 'slave' && { copiedAsMaster }) };
  const isDemoted = reading.role === 'slave' || isReplicating;
  return {
    ...node,
    ...(isWritable(node, reading) && { isWritable: true }),
    ...(wasPrimary && !isDemoted && { wasPrimary }),
  };
};
