import type { Datastore } from '../contract/config.ts';
import type { Evidence } from '../contract/evidence.ts';
import type { ProbeMemory, ShardMemory } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import type { ShardReading } from '../contract/touch.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { formatDuration } from '../shared/time.ts';
import { describeLocalAuthFailure, localShards } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import { findShardMemory, hasMoved, isLoading, isWritable, probeIntervalMs } from './heartbeat.ts';
import { isWithinDay } from './probe-history.ts';

/** A replication lag below this value shows that data is arriving, if there is no better evidence. */
const lowLagSeconds = 5;

type DataArriving = Evidence['dataArriving'];

/**
 * How long replication must be idle before data counts as stopped, in milliseconds. On an idle cache, only heartbeats
 * advance. The policy's `persistence` is checked separately, starting from the first failed check.
 */
export const quietWindowMs = (datastore: Pick<Datastore, 'profile'>): number => 2 * probeIntervalMs(datastore);

/**
 * Evaluates whether data is still arriving from the primary. `stopped` requires proof on every shard: the shard can be
 * read now, its heartbeat advanced within a day before the outage, its offset has been observed to advance at some
 * point, and neither has advanced within the window. With less proof the verdict is `unknown`, because the heartbeat
 * also stops if only its writer fails.
 */
export const assessReplication = (
  observation: Pick<Observation, 'datastore' | 'probe' | 'readAt' | 'replicationLag' | 'touch'>,
): DataArriving => {
  const { probe, readAt } = observation;
  const shards = localShards(observation.touch);
  const authFailure = describeLocalAuthFailure(observation.touch);
  const authDetail = authFailure && `this Region's cache ${authFailure}`;
  if (shards.length === 0) return unknown(authDetail ?? "this Region's cache could not be read");
  if (!probe) return unknown('the last Probe check cannot be read');

  // If nothing was ever observed to advance, this is `-Infinity`, which is earlier than any time.
  const lastMovedAt = Math.max(...shards.flatMap((shard) => progressTimes(shard, probe, readAt)));
  const windowMs = quietWindowMs(observation.datastore);
  if (readAt - lastMovedAt <= windowMs) {
    const arriving = { verdict: 'arriving', lastMovedAt } as const;
    if (readAt - probe.lookedAt <= windowMs)
      return {
        ...arriving,
        detail: `the last data arrived ${Math.max(0, Math.round((readAt - lastMovedAt) / 1000))} s ago`,
      };
    // If the last check is old, it is unknown when the data arrived. It is treated as new, which delays a promotion.
    const detail = `Probe has not run a check for ${formatDuration(readAt - probe.lookedAt)}, and data arrived at some point since then`;
    return { ...arriving, isUndated: true, detail };
  }

  const missingProof = shards
    .map((shard) => findMissingProof(shard, { ...observation, probe }))
    .find((reason) => reason !== undefined);
  const lag = valueIfAnswered(observation.replicationLag);
  if (missingProof !== undefined && lag !== undefined && lag < lowLagSeconds)
    return { verdict: 'arriving', detail: `GlobalDatastoreReplicationLag is ${lag} s` };
  if (missingProof !== undefined) return unknown(authDetail ?? missingProof);
  return { verdict: 'stopped', lastMovedAt, detail: `no data has arrived for ${formatDuration(readAt - lastMovedAt)}` };
};

const unknown = (detail: string): DataArriving => ({ verdict: 'unknown', detail });

/**
 * During a full resync, neither the heartbeat nor the offset advances, although the primary is alive. Undefined if no
 * shard is resyncing.
 */
export const assessFullResync = ({ touch }: Pick<Observation, 'touch'>): DataArriving | undefined =>
  valueIfAnswered(touch)?.local?.shards.some(({ copying }) => copying)
    ? { verdict: 'arriving', detail: 'a full copy of the primary is arriving' }
    : undefined;

/**
 * Returns the stored `Probe` state of the shards that are currently loading. A cluster that is loading may reject the
 * request to list its shards.
 */
export const loadingShards = (touch: Observation['touch'], probe: ProbeMemory): readonly ShardMemory[] => {
  const local = valueIfAnswered(touch)?.local;
  if (local && isLoading(local)) return probe.shards;
  return probe.shards.filter(({ shard }) => local?.shards.some((read) => read.shard === shard && isLoading(read)));
};

/**
 * Whether heartbeats had already stopped when this cache began loading a full copy. For the alarm, they count as
 * stopped until the copy can be read. This is not evidence for a promotion.
 */
export const isLoadingAfterStop = ({
  datastore,
  probe,
  touch,
}: Pick<Observation, 'datastore' | 'probe' | 'touch'>): boolean =>
  probe !== undefined &&
  loadingShards(touch, probe).length > 0 &&
  probe.shards.every(
    ({ readAt = 0, heartbeatMovedAt = readAt }) => readAt - heartbeatMovedAt > quietWindowMs(datastore),
  );

/** Whether any node in this Region accepts writes, regardless of the role that ElastiCache reports. */
export const hasWritableNode = ({ touch, probe }: Pick<Observation, 'touch' | 'probe'>): boolean =>
  localShards(touch).some((shard) => isWritable(findShardMemory(probe, shard), shard));

/** Whether every shard in this Region accepts writes, regardless of the role that ElastiCache reports. */
export const isEveryShardWritable = ({ touch, probe }: Pick<Observation, 'touch' | 'probe'>): boolean =>
  hasWritableNode({ touch, probe }) &&
  localShards(touch).every((shard) => isWritable(findShardMemory(probe, shard), shard));

/**
 * Adjusts the verdict for a Region that has a writable node but is not reported as PRIMARY, for example during its
 * promotion. Its own writes advance its offsets, so progress there is not evidence of a primary elsewhere.
 */
export const discountLocalWrites = (data: DataArriving, here: Region): DataArriving =>
  data.verdict === 'arriving'
    ? unknown(`a node in ${here} is acting as a primary, so its changes may be local writes`)
    : data;

/** Returns the last times that the shard's heartbeat and offset advanced, including this check. */
const progressTimes = (shard: ShardReading, probe: ProbeMemory, readAt: number): number[] => {
  const memory = findShardMemory(probe, shard);
  if (!memory) return [];
  if (hasMoved(memory, shard, readAt)) return [readAt];
  return [memory.heartbeatMovedAt, memory.offsetMovedAt].flatMap((time) => time ?? []);
};

const findMissingProof = (
  shard: ShardReading,
  facts: Pick<Observation, 'datastore' | 'readAt'> & { readonly probe: ProbeMemory },
): string | undefined => {
  const memory = findShardMemory(facts.probe, shard);
  if (!shard.heartbeat || !memory) return `no heartbeat can be read on shard ${shard.shard}`;
  if (!isWithinDay(memory.heartbeatMovedAt, facts))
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
  shard.offset !== undefined && findShardMemory(probe, shard)?.offsetMovedAt !== undefined;

/** The longest time that `PromoteRegion` itself waits for an outage to last long enough. */
export const maxPersistenceWaitMs = 10_000;

/**
 * Returns how much longer the outage must last before it counts, in milliseconds. Infinite if the latest check did not
 * fail.
 */
export const remainingPersistenceMs = (
  { badSince, dataArriving }: Evidence,
  datastore: Pick<Datastore, 'policy' | 'profile'>,
  now: number,
): number => {
  if (badSince === undefined) return Number.POSITIVE_INFINITY;
  const persistent = badSince + datastore.policy.persistence * 1000;
  const quiet = (dataArriving.lastMovedAt ?? 0) + quietWindowMs(datastore) + 1;
  return Math.max(0, persistent - now, quiet - now);
};
