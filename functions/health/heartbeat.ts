import type { ProbeMemory, ShardMemory } from '../contract/journal.ts';
import type { ShardReading } from '../contract/touch.ts';
import { isIdleGrowth } from '../shared/replication-info.ts';
import { minuteMs } from '../shared/time.ts';

/** Readings count as regular if at most this many intervals lie between two of them. */
const mostMissed = 2;

/**
 * `Probe` starts once a minute, and takes one or more readings in each run. After a lost run, the next run continues.
 */
const RUN_MS = minuteMs;

/** The longest time between two readings if one run of `Probe` was lost. */
export const lostRunMs = (intervalMs: number): number => RUN_MS + mostMissed * intervalMs;

/**
 * The age of a heartbeat when it arrived, in milliseconds. Only the reading that first sees the new heartbeat measures
 * the age. Clock skew never makes the age negative.
 *
 * After a pause between readings, a heartbeat seems as old as the pause, even if it arrived quickly. With several
 * readings per run, one lost run is a pause of many intervals. If heartbeats arrived until the pause began, the delay
 * that was measured then still applies. After a longer pause nobody knows whether data kept arriving, so the full age
 * counts. With one reading per run the full age always counts: a lost run adds only one interval, and every loss limit
 * has room for that (`leastLossLimitSeconds`).
 */
export const heartbeatDelay = (
  before: ProbeMemory | undefined,
  shard: ShardReading,
  { at, intervalMs }: { readonly at: number; readonly intervalMs: number },
): number | undefined => {
  if (!before) return undefined;
  const memory = before.shards.find((each) => each.shard === shard.shard);
  if (!memory || !shard.heartbeat || !hasBeaten(memory, shard)) return undefined;
  const { writtenAt } = shard.heartbeat;
  const age = Math.max(0, at - writtenAt);
  const { lookedAt, lastDelayMs = age, primaryReachedAt = 0, badSince = 0 } = before;
  const missedMs = mostMissed * intervalMs;
  const lastReadAt = memory.readAt ?? lookedAt;
  const pauseMs = at - lastReadAt;
  if (pauseMs <= missedMs) return age;
  // No reading saw the heartbeat arrive, and the primary was reached or found bad during the pause. Writes after the
  // heartbeat may be lost, but only until that moment.
  const endedAt = Math.max(primaryReachedAt > lastReadAt ? primaryReachedAt + intervalMs : 0, badSince);
  if (endedAt > lastReadAt) return Math.min(age, Math.max(lastDelayMs, endedAt - writtenAt));
  // The `Probe` in the primary's Region writes the heartbeats, and may have lost a run as well.
  const wasFlowing = lastReadAt - (memory.heartbeatMovedAt ?? 0) <= lostRunMs(intervalMs);
  const lostOneRun = intervalMs < RUN_MS && pauseMs <= lostRunMs(intervalMs);
  return wasFlowing && lostOneRun ? Math.min(age, lastDelayMs) : age;
};

/** Whether the heartbeat of a shard has moved since it was remembered. */
const hasBeaten = ({ heartbeatCount }: ShardMemory, { heartbeat }: ShardReading): boolean =>
  heartbeat !== undefined && heartbeatCount !== undefined && heartbeat.count !== heartbeatCount;

/**
 * Whether the replication offset of a shard has moved since it was remembered. An offset of another stream proves
 * nothing, because positions cannot be compared after a promotion or a restart.
 *
 * A node may move its offset by itself. So timestamps and PINGs count only if it is seen to hear from a primary.
 */
const hasAdvanced = (memory: ShardMemory, look: ShardReading, now: number): boolean => {
  if (look.offset === undefined || memory.position === undefined || look.offset.stream !== memory.stream) return false;
  const bytes = look.offset.position - memory.position;
  const hearsPrimary = hasBeaten(memory, look) || (look.role === 'slave' && !look.silent);
  return bytes > 0 && (hearsPrimary || !isIdleGrowth(bytes, now - (memory.readAt ?? now)));
};

/** Whether the heartbeat or the offset of a shard has moved between its memory and a reading at `now`. */
export const hasMoved = (memory: ShardMemory, look: ShardReading, now: number): boolean =>
  hasBeaten(memory, look) || hasAdvanced(memory, look, now);

/**
 * Whether data arrived after `since`. If the shard was last read before `since`, the data may have arrived before it,
 * and does not count.
 */
export const cameSince = (
  memory: ShardMemory,
  look: ShardReading,
  { now, since = 0 }: { readonly now: number; readonly since?: number | undefined },
): boolean => hasMoved(memory, look, now) && (memory.readAt ?? since) >= since;

/**
 * Whether a node takes writes itself. `role:master` shows that, unless the node said so while it copied a primary. A
 * promotion begins another stream, so that exception ends with it.
 */
export const isWritable = (memory: ShardMemory | undefined, { role, offset, wrote }: ShardReading): boolean =>
  wrote === true || (role === 'master' && (offset === undefined || offset.stream !== memory?.copiedAsMaster));

/** What to remember of a shard after a reading at `now`. The first reading stores values, but no movement. */
export const rememberShard = (memory: ShardMemory | undefined, look: ShardReading, now: number): ShardMemory => {
  // The count continues after a promotion. A node that came back empty begins again at one.
  const isEmptied = look.heartbeat !== undefined && look.heartbeat.count < (memory?.heartbeatCount ?? 0) / 2;
  return {
    ...memory,
    shard: look.shard,
    ...(look.heartbeat && { heartbeatCount: look.heartbeat.count, readAt: now }),
    ...(memory && hasBeaten(memory, look) && { heartbeatMovedAt: now }),
    ...(isEmptied && { emptiedAt: now }),
    ...(look.offset && { stream: look.offset.stream, position: look.offset.position }),
    ...(memory && hasAdvanced(memory, look, now) && { offsetMovedAt: now }),
  };
};

/**
 * Like `rememberShard`, and also what the role of its node means. `isCopy`: this Region was SECONDARY at this reading
 * and at the one before, so a new heartbeat came from another Region.
 */
export const rememberNode = (
  memory: ShardMemory | undefined,
  look: ShardReading,
  { now, isCopy }: { readonly now: number; readonly isCopy: boolean },
): ShardMemory => {
  const { copiedAsMaster: known, isWritable: _, ...shard } = rememberShard(memory, look, now);
  const isFed = isCopy && memory !== undefined && hasBeaten(memory, look) && hasAdvanced(memory, look, now);
  const copiedAsMaster = look.role === 'master' && isFed ? shard.stream : known;
  const node = { ...shard, ...(copiedAsMaster !== undefined && look.role !== 'slave' && { copiedAsMaster }) };
  return { ...node, ...(isWritable(node, look) && { isWritable: true }) };
};
