import type { ProbeMemory } from '../contract/journal.ts';
import type { ShardReading } from '../contract/touch.ts';
import { hasBeaten } from './shard-memory.ts';

/** Readings count as regular if at most this many intervals lie between two of them. */
const mostMissed = 2;

/**
 * `Probe` starts once a minute, and takes one or more readings in each run. After a lost run, the next run continues.
 */
const RUN_MS = 60_000;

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
