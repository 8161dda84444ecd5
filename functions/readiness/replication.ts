import type { FailoverBlocker, ProbeMemory, ShardState } from '../contract/journal.ts';
import type { ShardReading } from '../contract/touch.ts';
import { findShardState, getProbeIntervalMs, getShardProgressTime, updateShardState } from '../decision/heartbeat.ts';
import { listLoadingShards } from '../decision/replication.ts';
import { findStandbyDownReason } from '../health/standby.ts';
import type { Finding, ProblemName } from '../problems/problem.ts';
import { formatDateTime, formatDuration, minuteMs } from '../shared/time.ts';
import { listLocalShards } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import { getHighestEpochParameter } from '../state/published-parameter.ts';

/** Two heartbeats may be late before replication counts as stopped. */
const lateMs = 2 * minuteMs;

const reasons: readonly string[] = [
  'ReplicationStopped',
  'ShardNotReplicated',
  'ReplicationBehind',
] satisfies ProblemName[];

/** Whether the problem is that a standby is missing the primary's latest writes. */
export const isReplicationProblem = ({ reason }: Pick<FailoverBlocker, 'reason'>): boolean => reasons.includes(reason);

interface ReplicationContext {
  /** The findings from the last pass. */
  readonly previousBlockers: readonly FailoverBlocker[];
  /** The primary's shards, if they were read. */
  readonly primaryShards: readonly ShardReading[];
}

/**
 * Checks that every shard has the primary's latest writes, and returns at most one finding. Replication that stalls,
 * does a full resync and then catches up is a single problem and should open a single incident. A finding therefore
 * keeps its original name, and is resolved only when every shard is confirmed to be up to date.
 */
export const listReplicationFindings = (
  observation: Observation,
  { previousBlockers, primaryShards }: ReplicationContext,
): readonly FailoverBlocker[] => {
  const { localRegion, probe, touchResult } = observation;
  if (describePrimary(observation) === localRegion) return [];
  const [shards, previousFindings] = [listLocalShards(touchResult), previousBlockers.filter(isReplicationProblem)];
  if (!probe || findStandbyDownReason(observation)) return previousFindings;
  const hasShards = shards.length > 0;
  const currentFinding =
    findLoading(observation, probe) ??
    (hasShards && (findStopped(observation, probe) ?? findLagging(observation, primaryShards)));
  if (currentFinding) return [{ ...currentFinding, reason: previousFindings[0]?.reason ?? currentFinding.reason }];
  return hasShards && shards.every(({ heartbeat }) => heartbeat) ? [] : previousFindings;
};

/**
 * Whether a shard would be lagging if the primary had just written a heartbeat. The primary's heartbeat is read only in
 * that case.
 */
export const mayBeLagging = (observation: Observation): boolean =>
  listLocalShards(observation.touchResult).some(
    (localShard) => getLagMs(observation, { localShard, newestAt: observation.readAt }) > getLossLimitMs(observation),
  );

const getLossLimitMs = ({ datastore }: Observation): number => datastore.policy.lossLimit * 1000;

export const formatSince = (at: number): string => `since ${formatDateTime(at)}`;

const describePrimary = (observation: Observation): string =>
  getHighestEpochParameter(observation)?.primaryRegion ?? 'the primary';

/** A node that is loading has no heartbeat, and its offset proves nothing. */
const findLoading = ({ localRegion, readAt, touchResult }: Observation, probe: ProbeMemory): Finding | undefined => {
  const lateShards = listLoadingShards(touchResult, probe).filter(
    ({ heartbeatMovedAt = 0 }) => readAt - heartbeatMovedAt >= lateMs,
  );
  const detail = `the cache in ${localRegion} is still loading its data`;
  return lateShards.length > 0 ? { reason: 'ReplicationStopped', detail } : undefined;
};

/**
 * Shards that stop together may be detected one check apart, so a single shard counts only after twice the usual time.
 */
const findStopped = (observation: Observation, probe: ProbeMemory): Finding | undefined => {
  const { localRegion, readAt } = observation;
  const messagePrefix = `${localRegion} has received nothing from ${describePrimary(observation)}`;
  const listStalledShards = (ms: number): ShardState[] =>
    probe.shards.filter((shard) => probe.lookedAt - getShardProgressTime(shard) >= ms);
  const areAllStalled = listStalledShards(lateMs).length === probe.shards.length;
  const stoppedAt = probe.stoppedSince ?? (areAllStalled ? getStallStart(probe.shards) : undefined);
  if (stoppedAt !== undefined && readAt - stoppedAt >= lateMs)
    return { reason: 'ReplicationStopped', detail: `${messagePrefix} ${formatSince(stoppedAt)}` };
  const stalledShards = listStalledShards(2 * lateMs);
  if (areAllStalled || stalledShards.length === 0) return undefined;
  const stalledAt = getStallStart(stalledShards);
  const detail = `${messagePrefix} ${formatShards(stalledShards)} ${stalledAt === undefined ? 'yet' : formatSince(stalledAt)}`;
  return { reason: 'ShardNotReplicated', detail };
};

const findLagging = (observation: Observation, primaryShards: readonly ShardReading[]): Finding | undefined => {
  const { localRegion, touchResult, datastore } = observation;
  const { lossLimit } = datastore.policy;
  const shardLags = listLocalShards(touchResult).map((localShard) => {
    const newestAt = primaryShards.find(({ shard }) => shard === localShard.shard)?.heartbeat?.writtenAt;
    return { ...localShard, ms: getLagMs(observation, { localShard, newestAt }) };
  });
  const lateShards = shardLags.filter(({ ms }) => ms > getLossLimitMs(observation));
  if (lateShards.length === 0) return undefined;
  const lag = formatDuration(Math.max(...lateShards.map(({ ms }) => ms)));
  const shardSuffix = lateShards.length < shardLags.length ? ` ${formatShards(lateShards)}` : '';
  const detail = `${localRegion} is about ${lag} behind ${describePrimary(observation)}${shardSuffix}, but lossLimit is ${lossLimit} s`;
  return { reason: 'ReplicationBehind', detail };
};

/**
 * Returns the age of a shard's heartbeat when data last arrived. A heartbeat also looks old if the clocks differ or the
 * primary's `Probe` has stopped. Comparing it with the primary's own heartbeat (`newestAt`) rules out both, because the
 * same clock produced both timestamps.
 *
 * Without the primary's heartbeat, there is no evidence that a newer one was written, so only the age on arrival counts
 * as lag.
 */
const getLagMs = (
  { probe, readAt, datastore }: Observation,
  { localShard, newestAt }: { readonly localShard: ShardReading; readonly newestAt: number | undefined },
): number => {
  const shardState = findShardState(probe, localShard);
  if (!shardState || !localShard.heartbeat) return 0;
  const shard = updateShardState(shardState, localShard, readAt);
  const dueAt = newestAt === undefined ? (shard.heartbeatMovedAt ?? 0) : newestAt + getProbeIntervalMs(datastore);
  return Math.min(getShardProgressTime(shard), dueAt) - localShard.heartbeat.writtenAt;
};

const formatShards = (shards: readonly { readonly shard: string }[]): string =>
  `on shard ${shards.map(({ shard }) => shard).join(', ')}`;

/** Undefined if none of the shards has ever received anything. */
const getStallStart = (shards: readonly ShardState[]): number | undefined => {
  const updateTimes = shards.map(getShardProgressTime).filter((at) => at > 0);
  return updateTimes.length > 0 ? Math.min(...updateTimes) : undefined;
};
