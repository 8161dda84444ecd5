import type { FailoverBlocker, ProbeMemory, ShardMemory } from '../contract/journal.ts';
import type { ShardReading } from '../contract/touch.ts';
import { findShardMemory, probeIntervalMs, rememberShard, shardMovedAt } from '../decision/heartbeat.ts';
import { loadingShards } from '../decision/replication.ts';
import { standbyDown } from '../health/standby.ts';
import type { Finding, ProblemName } from '../problems/problem.ts';
import { formatDateTime, formatDuration, minuteMs } from '../shared/time.ts';
import { localShards } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import { highestPublished } from '../state/published-parameter.ts';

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
  readonly known: readonly FailoverBlocker[];
  /** The primary's shards, if they were read. */
  readonly primaryShards: readonly ShardReading[];
}

/**
 * Checks that every shard has the primary's latest writes, and returns at most one finding. Replication that stalls,
 * does a full resync and then catches up is a single problem and should open a single incident. A finding therefore
 * keeps its original name, and is resolved only when every shard is confirmed to be up to date.
 */
export const replicationFindings = (
  observation: Observation,
  { known, primaryShards }: ReplicationContext,
): readonly FailoverBlocker[] => {
  const { here, probe, touch } = observation;
  if (describePrimary(observation) === here) return [];
  const [shards, before] = [localShards(touch), known.filter(isReplicationProblem)];
  if (!probe || standbyDown(observation)) return before;
  const isRead = shards.length > 0;
  const found =
    findLoading(observation, probe) ??
    (isRead && (findStopped(observation, probe) ?? findLagging(observation, primaryShards)));
  if (found) return [{ ...found, reason: before[0]?.reason ?? found.reason }];
  return isRead && shards.every(({ heartbeat }) => heartbeat) ? [] : before;
};

/**
 * Whether a shard would be lagging if the primary had just written a heartbeat. The primary's heartbeat is read only in
 * that case.
 */
export const seemsBehind = (observation: Observation): boolean =>
  localShards(observation.touch).some(
    (own) => lagMs(observation, { own, newestAt: observation.readAt }) > limitMs(observation),
  );

const limitMs = ({ datastore }: Observation): number => datastore.policy.lossLimit * 1000;

export const formatSince = (at: number): string => `since ${formatDateTime(at)}`;

const describePrimary = (observation: Observation): string =>
  highestPublished(observation)?.primaryRegion ?? 'the primary';

/** A node that is loading has no heartbeat, and its offset proves nothing. */
const findLoading = ({ here, readAt, touch }: Observation, probe: ProbeMemory): Finding | undefined => {
  const late = loadingShards(touch, probe).filter(({ heartbeatMovedAt = 0 }) => readAt - heartbeatMovedAt >= lateMs);
  const detail = `the cache in ${here} is still loading its data`;
  return late.length > 0 ? { reason: 'ReplicationStopped', detail } : undefined;
};

/**
 * Shards that stop together may be detected one check apart, so a single shard counts only after twice the usual time.
 */
const findStopped = (observation: Observation, probe: ProbeMemory): Finding | undefined => {
  const { here, readAt } = observation;
  const nothing = `${here} has received nothing from ${describePrimary(observation)}`;
  const stalledFor = (ms: number): ShardMemory[] =>
    probe.shards.filter((shard) => probe.lookedAt - shardMovedAt(shard) >= ms);
  const isWhole = stalledFor(lateMs).length === probe.shards.length;
  const stoppedAt = probe.stoppedSince ?? (isWhole ? stalledSince(probe.shards) : undefined);
  if (stoppedAt !== undefined && readAt - stoppedAt >= lateMs)
    return { reason: 'ReplicationStopped', detail: `${nothing} ${formatSince(stoppedAt)}` };
  const stalled = stalledFor(2 * lateMs);
  if (isWhole || stalled.length === 0) return undefined;
  const last = stalledSince(stalled);
  const detail = `${nothing} ${formatShards(stalled)} ${last === undefined ? 'yet' : formatSince(last)}`;
  return { reason: 'ShardNotReplicated', detail };
};

const findLagging = (observation: Observation, primaryShards: readonly ShardReading[]): Finding | undefined => {
  const { here, touch, datastore } = observation;
  const { lossLimit } = datastore.policy;
  const all = localShards(touch).map((own) => {
    const newestAt = primaryShards.find(({ shard }) => shard === own.shard)?.heartbeat?.writtenAt;
    return { ...own, ms: lagMs(observation, { own, newestAt }) };
  });
  const late = all.filter(({ ms }) => ms > limitMs(observation));
  if (late.length === 0) return undefined;
  const lag = formatDuration(Math.max(...late.map(({ ms }) => ms)));
  const where = late.length < all.length ? ` ${formatShards(late)}` : '';
  const detail = `${here} is about ${lag} behind ${describePrimary(observation)}${where}, but lossLimit is ${lossLimit} s`;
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
const lagMs = (
  { probe, readAt, datastore }: Observation,
  { own, newestAt }: { readonly own: ShardReading; readonly newestAt: number | undefined },
): number => {
  const memory = findShardMemory(probe, own);
  if (!memory || !own.heartbeat) return 0;
  const shard = rememberShard(memory, own, readAt);
  const dueAt = newestAt === undefined ? (shard.heartbeatMovedAt ?? 0) : newestAt + probeIntervalMs(datastore);
  return Math.min(shardMovedAt(shard), dueAt) - own.heartbeat.writtenAt;
};

const formatShards = (shards: readonly { readonly shard: string }[]): string =>
  `on shard ${shards.map(({ shard }) => shard).join(', ')}`;

/** Undefined if none of the shards has ever received anything. */
const stalledSince = (shards: readonly ShardMemory[]): number | undefined => {
  const moved = shards.map(shardMovedAt).filter((at) => at > 0);
  return moved.length > 0 ? Math.min(...moved) : undefined;
};
