import type { Intent, ShardState } from '../contract/journal.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { listLocalShards } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import { findFirstFailureTime, findLastAvailableTime } from './client-alarms.ts';
import { findShardState, getMissedInvocationGapMs, getProbeIntervalMs } from './heartbeat.ts';
import { getIdleWindowMs } from './replication.ts';

/**
 * Returns the write time of the latest replicated heartbeat on the shard that is furthest behind, as a Unix timestamp
 * in milliseconds on the primary Region's clock. Undefined if any shard's heartbeat is unknown.
 *
 * A heartbeat is a write to the primary, and a shard's writes are replicated in order, so every write before the
 * heartbeat has also arrived. A heartbeat with a future timestamp proves nothing.
 */
export const getRecoveryPoint = (observation: Observation): number | undefined => {
  const { member, touchResult, readAt } = observation;
  const shards = valueOrUndefined(touchResult)?.local?.shards;
  const expected = valueOrUndefined(member)?.shards.length;
  if (!shards || expected === undefined || hasLocalHeartbeat(observation)) return undefined;
  const heartbeatTimes = shards.flatMap(({ heartbeat }) => heartbeat?.writtenAt ?? []);
  if (heartbeatTimes.length === 0 || heartbeatTimes.length < Math.max(expected, shards.length)) return undefined;
  return Math.max(...heartbeatTimes) > readAt ? undefined : Math.min(...heartbeatTimes);
};

/**
 * Whether a shard may still contain a heartbeat from when this Region was the primary. That heartbeat was not
 * replicated, so it says nothing about the current primary, which may have been accepting writes at the same time.
 */
const hasLocalHeartbeat = ({ touchResult, probe, incident }: Observation): boolean =>
  listLocalShards(touchResult).some((shard) => {
    const { heartbeat } = shard;
    const lastLocalHeartbeatAt = findShardState(probe, shard)?.beatAt ?? Number.NEGATIVE_INFINITY;
    return (
      heartbeat !== undefined &&
      (heartbeat.writtenAt <= lastLocalHeartbeatAt || isCutoverHeartbeat(heartbeat.writtenAt, incident.intent))
    );
  });

/** A run writes the new primary's first heartbeat within this time after publishing its endpoint. */
const firstHeartbeatWindowMs = 120_000;

/**
 * Whether a heartbeat was written by the run itself. A promotion may be reversed before `Probe` has written a heartbeat
 * in this Region.
 */
const isCutoverHeartbeat = (writtenAt: number, intent: Intent | undefined): boolean =>
  intent?.publishedAt !== undefined &&
  intent.kind === 'promote' &&
  writtenAt >= Date.parse(intent.publishedAt) &&
  writtenAt <= Date.parse(intent.publishedAt) + firstHeartbeatWindowMs;

/**
 * Returns the time after the recovery point during which nothing was lost. Each shard loses the writes that it accepted
 * after its last heartbeat, and it accepted none while every test write to it was failing.
 */
export const getUnwritableMs = (observation: Observation): number => {
  const recoveryTime = getRecoveryPoint(observation);
  const lossStartTimes = listLocalShards(observation.touchResult).flatMap((shard) =>
    shard.heartbeat ? shard.heartbeat.writtenAt + getShardUnwritableMs(findShardState(observation.probe, shard)) : [],
  );
  return recoveryTime === undefined ? 0 : Math.min(...lossStartTimes) - recoveryTime;
};

const hasHeartbeat = (shard: ShardState): shard is ShardState & { heartbeatMovedAt: number } =>
  shard.heartbeatMovedAt !== undefined;

const getShardUnwritableMs = (shard: ShardState | undefined): number =>
  shard?.unwritable ? shard.unwritable.to - shard.unwritable.from : 0;

/** How long replication must be stalled before it counts as an outage, in milliseconds. */
const getStallWindowMs = ({ datastore }: Pick<Observation, 'datastore'>): number =>
  Math.max(datastore.policy.persistence * 1000, getIdleWindowMs(datastore));

/**
 * The possible loss, in milliseconds. `isGrowing` means that the loss increases over time, because clients can still
 * write but nothing is being replicated.
 */
interface LossBound {
  readonly boundMs: number;
  readonly isGrowing: boolean;
  /** The time after the first failed check during which the primary was not monitored. */
  readonly untestedMs?: number;
  /** The part of `boundMs` for which there is no evidence that the primary accepted writes. */
  readonly assumedMs?: number;
}

/**
 * Returns the maximum expected loss, which is the delay of the last heartbeat that arrived. If heartbeats stopped long
 * before the primary was last reached, last served clients or was found to be down, the time in between is added,
 * because the primary may have accepted writes then. Time during which a shard did not accept test writes does not
 * count for that shard.
 *
 * A measurement only counts for the time that it covers. The loss is therefore unknown if `Probe` has not read a shard
 * recently, or has not attempted a test write for a long time while no client alarm shows the outage.
 */
export const getLossBound = (observation: Observation): LossBound | undefined => {
  const { probe, touchResult, readAt } = observation;
  if (probe?.lastDelayMs === undefined || probe.shards.length === 0 || !probe.shards.every(hasHeartbeat))
    return undefined;
  if (hasLocalHeartbeat(observation)) return undefined;
  const oneInvocationMs = getMissedInvocationGapMs(getProbeIntervalMs(observation.datastore));
  // The heartbeats are written by `Probe` in the primary Region, which may miss one invocation. An advancing offset
  // then shows that data was still arriving. After more than one missed invocation, the delay of that data is unknown.
  const movedAt = Math.min(
    ...probe.shards.map((shard) => {
      const { heartbeatMovedAt, offsetMovedAt = 0 } = shard;
      return (
        Math.max(heartbeatMovedAt, Math.min(offsetMovedAt, heartbeatMovedAt + oneInvocationMs)) +
        getShardUnwritableMs(shard)
      );
    }),
  );
  // While some shards were not accepting writes, the other shards were reachable.
  const partlyReachedAt = probe.shards.map(({ unwritable }) => unwritable?.to ?? 0);
  const wroteAt = valueOrUndefined(touchResult)?.remote?.wrote ? readAt : (probe.primaryReachedAt ?? movedAt);
  const reachedAt = Math.max(wroteAt, ...partlyReachedAt);
  const reachedMs = zeroUnlessAbove(getStallWindowMs(observation), reachedAt - movedAt);
  // If this Region ran no checks for a while, for example because it was down itself, the primary may have served
  // clients until they started failing or until it was found to be down.
  const maxGapMs = Math.max(getStallWindowMs(observation), oneInvocationMs);
  const failedAt = findFirstFailureTime(observation, movedAt);
  const outageStartedAt = Math.min(probe.badSince ?? readAt, failedAt ?? Number.POSITIVE_INFINITY);
  const untestedMs = failedAt === undefined ? (probe.untestedMs ?? 0) : 0;
  const isStale = probe.shards.some((shard) => outageStartedAt - (shard.readAt ?? outageStartedAt) > maxGapMs);
  if (isStale || untestedMs > maxGapMs) return undefined;
  const unobservedMs = zeroUnlessAbove(maxGapMs, outageStartedAt + untestedMs - movedAt);
  const availability = getAvailableTimeMs(observation, movedAt);
  // `lastDelayMs` comes from the shards whose heartbeat arrived last. Another shard may be much further behind.
  const delayMs = Math.max(
    probe.lastDelayMs,
    zeroUnlessAbove(probe.lastDelayMs + oneInvocationMs, getLargestDelayMs(observation, outageStartedAt)),
  );
  const observedMs = Math.max(reachedMs, availability.beforeMs, availability.nowMs);
  const assumedMs = (probe.assumedDelayMs ?? 0) + Math.max(0, unobservedMs - observedMs);
  return {
    boundMs: delayMs + Math.max(observedMs, unobservedMs),
    ...(assumedMs > 0 && { assumedMs }),
    isGrowing: availability.nowMs > 0,
    ...(untestedMs > 0 && { untestedMs }),
  };
};

/**
 * Returns the age of the heartbeat on the shard that is furthest behind, at the time that it arrived or that the
 * primary went down.
 */
const getLargestDelayMs = ({ probe, touchResult }: Observation, outageStartedAt: number): number =>
  Math.max(
    0,
    ...listLocalShards(touchResult).map((shard) => {
      const arrivedAt = findShardState(probe, shard)?.heartbeatMovedAt;
      return shard.heartbeat && arrivedAt ? Math.min(arrivedAt, outageStartedAt) - shard.heartbeat.writtenAt : 0;
    }),
  );

/** Returns `ms` if it exceeds the limit, or 0 otherwise, because shorter times are normal in any outage. */
const zeroUnlessAbove = (limitMs: number, ms: number): number => (ms > limitMs ? ms : 0);

/** In an outage, a client alarm changes state within this time. */
const alarmDelayMs = 180_000;

/**
 * Returns how long clients could still write after replication had stopped. Clients notice an outage late, because they
 * wait for responses and some rarely write. The time therefore only counts if it exceeds both the stall window and the
 * policy's `lossLimit`. For an alarm that is still OK, the limit is three minutes higher.
 */
const getAvailableTimeMs = (observation: Observation, since: number): { beforeMs: number; nowMs: number } => {
  const clientDelayMs = Math.max(getStallWindowMs(observation), observation.datastore.policy.lossLimit * 1000);
  const getGapMs = (verdict: 'down' | 'up'): number =>
    (findLastAvailableTime(observation, { since, verdict }) ?? since) - since;
  return {
    beforeMs: zeroUnlessAbove(clientDelayMs, getGapMs('down')),
    nowMs: zeroUnlessAbove(clientDelayMs + alarmDelayMs, getGapMs('up')),
  };
};
