import type { Obstacle, ProbeMemory, ShardMemory } from '../contract/journal.ts';
import type { ShardReading } from '../contract/touch.ts';
import { memoryOf, probeIntervalMs, rememberShard, shardMovedAt } from '../decision/heartbeat.ts';
import { loadingShards } from '../decision/replication.ts';
import { standbyDown } from '../health/standby.ts';
import type { Finding, ProblemName } from '../problems/problem.ts';
import { dateOf, durationOf, minuteMs } from '../shared/time.ts';
import type { Observation } from '../state/observation.ts';
import { localShards } from '../state/own-region.ts';
import { highestPublished } from '../state/published-parameter.ts';

/** Two heartbeats may be late before replication counts as stopped. */
const lateMs = 2 * minuteMs;

const reasons: readonly string[] = [
  'ReplicationStopped',
  'ShardNotReplicated',
  'ReplicationBehind',
] satisfies ProblemName[];

/** Whether the problem is that a standby lacks the primary's newest writes. */
export const isOfReplication = ({ reason }: Pick<Obstacle, 'reason'>): boolean => reasons.includes(reason);

interface Beside {
  /** The obstacles of the last pass. */
  readonly known: readonly Obstacle[];
  /** The primary's shards, as far as they were read. */
  readonly ofPrimary: readonly ShardReading[];
}

/**
 * Whether every shard has the primary's newest writes: at most one finding. Replication that stalls, loads a full copy
 * and catches up is one problem, and wakes people once. So a finding keeps its first name, and ends only when every shard
 * is seen to be up to date.
 */
export const replicationFindings = (observation: Observation, { known, ofPrimary }: Beside): readonly Obstacle[] => {
  const { here, probe, touch } = observation;
  if (primaryOf(observation) === here) return [];
  const [shards, before] = [localShards(touch), known.filter(isOfReplication)];
  if (!probe || standbyDown(observation)) return before;
  const isRead = shards.length > 0;
  const found =
    loading(observation, probe) ?? (isRead && (stopped(observation, probe) ?? behind(observation, ofPrimary)));
  if (found) return [{ ...found, reason: before[0]?.reason ?? found.reason }];
  return isRead && shards.every(({ heartbeat }) => heartbeat) ? [] : before;
};

/** Whether a shard would be behind if the primary had just written a heartbeat. Only then is it worth a call to read that. */
export const seemsBehind = (observation: Observation): boolean =>
  localShards(observation.touch).some(
    (own) => lagMs(observation, { own, newestAt: observation.readAt }) > limitMs(observation),
  );

const limitMs = ({ datastore }: Observation): number => datastore.policy.lossLimit * 1000;

export const since = (at: number): string => `since ${dateOf(at)}`;

const primaryOf = (observation: Observation): string => highestPublished(observation)?.primaryRegion ?? 'the primary';

/** A node that loads shows no heartbeat, and its offset proves nothing. */
const loading = ({ here, readAt, touch }: Observation, probe: ProbeMemory): Finding | undefined => {
  const late = loadingShards(touch, probe).filter(({ heartbeatMovedAt = 0 }) => readAt - heartbeatMovedAt >= lateMs);
  const detail = `the cache in ${here} is still loading its data`;
  return late.length > 0 ? { reason: 'ReplicationStopped', detail } : undefined;
};

/** Shards that stop together may be seen to stop a check apart, so a single one counts only after twice the time. */
const stopped = (observation: Observation, probe: ProbeMemory): Finding | undefined => {
  const { here, readAt } = observation;
  const nothing = `${here} has received nothing from ${primaryOf(observation)}`;
  const silentFor = (ms: number): ShardMemory[] =>
    probe.shards.filter((shard) => probe.lookedAt - shardMovedAt(shard) >= ms);
  const isWhole = silentFor(lateMs).length === probe.shards.length;
  const stoppedAt = probe.stoppedSince ?? (isWhole ? silentSince(probe.shards) : undefined);
  if (stoppedAt !== undefined && readAt - stoppedAt >= lateMs)
    return { reason: 'ReplicationStopped', detail: `${nothing} ${since(stoppedAt)}` };
  const silent = silentFor(2 * lateMs);
  if (isWhole || silent.length === 0) return undefined;
  const last = silentSince(silent);
  const detail = `${nothing} ${onShards(silent)} ${last === undefined ? 'yet' : since(last)}`;
  return { reason: 'ShardNotReplicated', detail };
};

const behind = (observation: Observation, ofPrimary: readonly ShardReading[]): Finding | undefined => {
  const { here, touch, datastore } = observation;
  const { lossLimit } = datastore.policy;
  const all = localShards(touch).map((own) => {
    const newestAt = ofPrimary.find(({ shard }) => shard === own.shard)?.heartbeat?.writtenAt;
    return { ...own, ms: lagMs(observation, { own, newestAt }) };
  });
  const late = all.filter(({ ms }) => ms > limitMs(observation));
  if (late.length === 0) return undefined;
  const lag = durationOf(Math.max(...late.map(({ ms }) => ms)));
  const where = late.length < all.length ? ` ${onShards(late)}` : '';
  const detail = `${here} is about ${lag} behind ${primaryOf(observation)}${where}, and lossLimit is ${lossLimit} s`;
  return { reason: 'ReplicationBehind', detail };
};

/**
 * How old a shard's heartbeat was when data last arrived. A heartbeat also looks old if the two clocks differ, or if the
 * primary's `Probe` has stopped. The primary's own heartbeat, of `newestAt`, rules out both: one clock has dated the two.
 *
 * Without that one, nothing shows that a newer heartbeat was written. Then only its age on arrival is lag.
 */
const lagMs = (
  { probe, readAt, datastore }: Observation,
  { own, newestAt }: { readonly own: ShardReading; readonly newestAt: number | undefined },
): number => {
  const memory = memoryOf(probe, own);
  if (!memory || !own.heartbeat) return 0;
  const shard = rememberShard(memory, own, readAt);
  const dueAt = newestAt === undefined ? (shard.heartbeatMovedAt ?? 0) : newestAt + probeIntervalMs(datastore);
  return Math.min(shardMovedAt(shard), dueAt) - own.heartbeat.writtenAt;
};

const onShards = (shards: readonly { readonly shard: string }[]): string =>
  `on shard ${shards.map(({ shard }) => shard).join(', ')}`;

/** Undefined if none of the shards ever received anything. */
const silentSince = (shards: readonly ShardMemory[]): number | undefined => {
  const moved = shards.map(shardMovedAt).filter((at) => at > 0);
  return moved.length > 0 ? Math.min(...moved) : undefined;
};
