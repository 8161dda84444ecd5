import type { Datastore } from '../contract/config.ts';
import type { Evidence } from '../contract/evidence.ts';
import type { ProbeMemory, ShardState } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import type { ShardReading } from '../contract/touch.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { formatDuration } from '../shared/time.ts';
import { describeLocalAuthFailure, listLocalShards } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import { findShardState, getProbeIntervalMs, hasShardProgressed, isLoading, isWritable } from './heartbeat.ts';
import { isWithinDay } from './probe-history.ts';

/** A replication lag below this value shows that data is arriving, if there is no better evidence. */
const lowLagSeconds = 5;

type DataArriving = Evidence['dataArriving'];

/**
 * How long replication must be idle before data counts as stopped, in milliseconds. On an idle cache, only heartbeats
 * advance. The policy's `persistence` is checked separately, starting from the first failed check.
 */
export const getIdleWindowMs = (datastore: Pick<Datastore, 'profile'>): number => 2 * getProbeIntervalMs(datastore);

/**
 * Evaluates whether data is still arriving from the primary. `stopped` requires proof on every shard: the shard can be
 * read now, its heartbeat advanced within a day before the outage, its offset has been observed to advance at some
 * point, and neither has advanced within the window. With less proof the verdict is `unknown`, because the heartbeat
 * also stops if only its writer fails.
 */
export const assessReplication = (
  observation: Pick<Observation, 'datastore' | 'probe' | 'readAt' | 'replicationLag' | 'touchResult'>,
): DataArriving => {
  const { probe, readAt } = observation;
  const shards = listLocalShards(observation.touchResult);
  const authFailure = describeLocalAuthFailure(observation.touchResult);
  const authDetail = authFailure && `this Region's cache ${authFailure}`;
  if (shards.length === 0) return toUnknownVerdict(authDetail ?? "this Region's cache could not be read");
  if (!probe) return toUnknownVerdict('the last Probe check cannot be read');

  // If nothing was ever observed to advance, this is `-Infinity`, which is earlier than any time.
  const lastMovedAt = Math.max(...shards.flatMap((shard) => listProgressTimes(shard, probe, readAt)));
  const windowMs = getIdleWindowMs(observation.datastore);
  if (readAt - lastMovedAt <= windowMs) {
    const arrivingVerdict = { verdict: 'arriving', lastMovedAt } as const;
    if (readAt - probe.lookedAt <= windowMs)
      return {
        ...arrivingVerdict,
        detail: `the last data arrived ${Math.max(0, Math.round((readAt - lastMovedAt) / 1000))} s ago`,
      };
    // If the last check is old, it is unknown when the data arrived. It is treated as new, which delays a promotion.
    const detail = `Probe has not run a check for ${formatDuration(readAt - probe.lookedAt)}, and data arrived at some point since then`;
    return { ...arrivingVerdict, isUndated: true, detail };
  }

  const missingProof = shards
    .map((shard) => findMissingProof(shard, { ...observation, probe }))
    .find((reason) => reason !== undefined);
  const lag = valueOrUndefined(observation.replicationLag);
  if (missingProof !== undefined && lag !== undefined && lag < lowLagSeconds)
    return { verdict: 'arriving', detail: `GlobalDatastoreReplicationLag is ${lag} s` };
  if (missingProof !== undefined) return toUnknownVerdict(authDetail ?? missingProof);
  return { verdict: 'stopped', lastMovedAt, detail: `no data has arrived for ${formatDuration(readAt - lastMovedAt)}` };
};

const toUnknownVerdict = (detail: string): DataArriving => ({ verdict: 'unknown', detail });

/**
 * During a full resync, neither the heartbeat nor the offset advances, although the primary is alive. Undefined if no
 * shard is resyncing.
 */
export const assessFullResync = ({ touchResult }: Pick<Observation, 'touchResult'>): DataArriving | undefined =>
  valueOrUndefined(touchResult)?.local?.shards.some(({ copying }) => copying)
    ? { verdict: 'arriving', detail: 'a full copy of the primary is arriving' }
    : undefined;

/**
 * Returns the stored `Probe` state of the shards that are currently loading. A cluster that is loading may reject the
 * request to list its shards.
 */
export const listLoadingShards = (touch: Observation['touchResult'], probe: ProbeMemory): readonly ShardState[] => {
  const local = valueOrUndefined(touch)?.local;
  if (local && isLoading(local)) return probe.shards;
  return probe.shards.filter(({ shard }) =>
    local?.shards.some((reading) => reading.shard === shard && isLoading(reading)),
  );
};

/**
 * Whether heartbeats had already stopped when this cache began loading a full copy. For the alarm, they count as
 * stopped until the copy can be read. This is not evidence for a promotion.
 */
export const isLoadingAfterStop = ({
  datastore,
  probe,
  touchResult,
}: Pick<Observation, 'datastore' | 'probe' | 'touchResult'>): boolean =>
  probe !== undefined &&
  listLoadingShards(touchResult, probe).length > 0 &&
  probe.shards.every(
    ({ readAt = 0, heartbeatMovedAt = readAt }) => readAt - heartbeatMovedAt > getIdleWindowMs(datastore),
  );

/** Whether any node in this Region accepts writes, regardless of the role that ElastiCache reports. */
export const hasWritableNode = ({ touchResult, probe }: Pick<Observation, 'touchResult' | 'probe'>): boolean =>
  listLocalShards(touchResult).some((shard) => isWritable(findShardState(probe, shard), shard));

/** Whether every shard in this Region accepts writes, regardless of the role that ElastiCache reports. */
export const isEveryShardWritable = ({ touchResult, probe }: Pick<Observation, 'touchResult' | 'probe'>): boolean =>
  hasWritableNode({ touchResult, probe }) &&
  listLocalShards(touchResult).every((shard) => isWritable(findShardState(probe, shard), shard));

/**
 * Adjusts the verdict for a Region that has a writable node but is not reported as PRIMARY, for example during its
 * promotion. Its own writes advance its offsets, so progress there is not evidence of a primary elsewhere.
 */
export const discountLocalWrites = (data: DataArriving, localRegion: Region): DataArriving =>
  data.verdict === 'arriving'
    ? toUnknownVerdict(`a node in ${localRegion} is acting as a primary, so its changes may be local writes`)
    : data;

/** Returns the last times that the shard's heartbeat and offset advanced, including this check. */
const listProgressTimes = (shard: ShardReading, probe: ProbeMemory, readAt: number): number[] => {
  const shardState = findShardState(probe, shard);
  if (!shardState) return [];
  if (hasShardProgressed(shardState, shard, readAt)) return [readAt];
  return [shardState.heartbeatMovedAt, shardState.offsetMovedAt].flatMap((time) => time ?? []);
};

const findMissingProof = (
  shard: ShardReading,
  facts: Pick<Observation, 'datastore' | 'readAt'> & { readonly probe: ProbeMemory },
): string | undefined => {
  const shardState = findShardState(facts.probe, shard);
  if (!shard.heartbeat || !shardState) return `cannot read the heartbeat on shard ${shard.shard}`;
  if (!isWithinDay(shardState.heartbeatMovedAt, facts))
    return `the heartbeat on shard ${shard.shard} has not advanced in the last day`;
  return isOffsetKnown(shard, facts.probe)
    ? undefined
    : `the offset on shard ${shard.shard} has never been observed to advance`;
};

/**
 * Whether a shard's replication offset can be read now and has ever been observed to advance. Otherwise it proves
 * nothing.
 */
export const isOffsetKnown = (shard: ShardReading, probe: ProbeMemory | undefined): boolean =>
  shard.offset !== undefined && findShardState(probe, shard)?.offsetMovedAt !== undefined;

/** The longest time that `PromoteRegion` itself waits for an outage to last long enough. */
export const maxPersistenceWaitMs = 10_000;

/**
 * Returns how much longer the outage must last before it counts, in milliseconds. Infinite if the latest check did not
 * fail.
 */
export const getRemainingPersistenceMs = (
  { badSince, dataArriving }: Evidence,
  datastore: Pick<Datastore, 'policy' | 'profile'>,
  now: number,
): number => {
  if (badSince === undefined) return Number.POSITIVE_INFINITY;
  const persistentAt = badSince + datastore.policy.persistence * 1000;
  const idleAt = (dataArriving.lastMovedAt ?? 0) + getIdleWindowMs(datastore) + 1;
  return Math.max(0, persistentAt - now, idleAt - now);
};
