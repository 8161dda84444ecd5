import type { ProbeMemory, ShardState } from '../contract/journal.ts';
import type { ShardReading, TestWrite, TouchResponse } from '../contract/touch.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { isAuthError } from '../shared/redis-errors.ts';
import { dayMs } from '../shared/time.ts';
import type { Observation } from '../state/observation.ts';
import {
  findShardState,
  getLastProgressTime,
  getProbeIntervalMs,
  hasDataArrivedSince,
  hasShardProgressed,
  updateHeartbeatDelay,
  updateNodeState,
} from './heartbeat.ts';

/*
 * `badSince` is the start of the outage, as far as this Region can tell. `persistence` and the loss are measured from
 * it.
 *
 * A check passes if it finds evidence that the primary is alive: data arrived, or the response to the test write shows
 * that the primary may be serving clients. A check fails if it reads every local shard and finds no such evidence, or
 * if a previously working path no longer reaches a primary. Any other check is inconclusive.
 *
 * Invariants, which test/functions/decision/true-loss.test.ts verifies against a simulation that knows the truth:
 *
 * 1. `badSince` is the time of a failed check, and is later than every check that passed.
 * 2. An inconclusive check neither starts nor ends a series. The next complete check shows what arrived in the
 *    meantime.
 * 3. A long time without checks ends the series, and stored state that old is ignored.
 * 4. `untestedMs` is the part of the series in which no test write was attempted. The loss in that time is unknown,
 *    never zero.
 */

/** Returns the state that `Probe` stores after a check. Pure. */
export const applyCheckResult = (
  storedState: ProbeMemory | undefined,
  check: {
    readonly datastore: string;
    readonly role: ProbeMemory['role'];
    readonly response: TouchResponse | undefined;
    readonly at: number;
    /** The check interval, according to the profile. */
    readonly intervalMs: number;
  },
): ProbeMemory => {
  const { datastore, role, response, at, intervalMs } = check;
  const previous = storedState && withRole(storedState, role);
  const shards = response?.local?.shards ?? [];
  const primaryReachedAt = response?.remote?.wrote ? at : previous?.primaryReachedAt;
  const wasDelegated = response?.remote?.wrote ? response.remote.delegatedTo !== undefined : previous?.wasDelegated;
  const verdict = role === 'SECONDARY' ? classifyCheck(previous, check) : role === 'PRIMARY' ? 'good' : 'unknown';
  const isContinuous = previous !== undefined && isSameStreak(at - previous.lookedAt, intervalMs);
  const streak = isContinuous && previous.badSince !== undefined ? previous : undefined;
  const isPathBroken =
    response?.remote?.reach === 'unreachable' && previous !== undefined && wasPathWorking(previous, intervalMs);
  const startsSeries = verdict === 'bad' || (verdict === 'unknown' && role === 'SECONDARY' && isPathBroken);
  const badSince = verdict === 'good' ? undefined : (streak?.badSince ?? (startsSeries ? at : undefined));
  const stoppedSince = previous?.stoppedSince ?? badSince;
  const untestedMs = streak
    ? (streak.untestedMs ?? 0) + (wasAttempted(response?.remote) ? 0 : at - streak.lookedAt)
    : 0;
  return {
    datastore,
    lookedAt: at,
    role,
    shards:
      shards.length > 0
        ? shards.map((shard) => withTestWrite(updateNode(previous, shard, check), check))
        : (previous?.shards ?? []),
    ...(previous && updateHeartbeatDelay(previous, shards, check)),
    ...(primaryReachedAt !== undefined && { primaryReachedAt }),
    ...(wasDelegated && { wasDelegated }),
    ...(badSince !== undefined && { badSince }),
    ...(badSince !== undefined && untestedMs > 0 && { untestedMs }),
    ...(stoppedSince !== undefined && verdict !== 'good' && { stoppedSince }),
  };
};

/**
 * Marks the shards of a Region that has just lost the PRIMARY role, and clears the mark if the Region has that role.
 */
const withRole = (probe: ProbeMemory, role: ProbeMemory['role']): ProbeMemory => ({
  ...probe,
  shards: probe.shards.map(({ wasPrimary = probe.role === 'PRIMARY', ...shard }) => ({
    ...shard,
    ...(wasPrimary && role !== 'PRIMARY' && { wasPrimary }),
  })),
});

const updateNode = (
  previous: ProbeMemory | undefined,
  shard: ShardReading,
  { role, at }: { readonly role: ProbeMemory['role']; readonly at: number },
): ShardState => {
  const shardState = findShardState(previous, shard);
  // If the previous check did not read an old primary, the last heartbeat that it wrote itself may look new.
  const mayBeLocal = shardState?.wasPrimary && shardState.readAt !== previous?.lookedAt;
  const isCopy = role === 'SECONDARY' && previous?.role === 'SECONDARY' && !mayBeLocal;
  return updateNodeState(shardState, shard, { now: at, isCopy });
};

/** A delegated write counts as attempted even if the other Region did not respond. */
const wasAttempted = (write: TestWrite | undefined): boolean =>
  write !== undefined && (write.reach !== 'unknown' || write.delegatedTo !== undefined);

/** Whether the primary accepted the test write, or responded in a way that does not rule out its clients' writes. */
const mayBeServingClients = (write: TestWrite | undefined): boolean =>
  write !== undefined &&
  (write.wrote || isAuthError(write.refusal) || (write.reach === 'alive' && write.cutShort === 'working'));

/**
 * Tracks the series of checks in which a shard of the primary did not accept a test write. The series ends if the shard
 * may have accepted one, and restarts if a heartbeat arrived or there was a gap in the checks. A check that did not
 * reach any shard changes nothing.
 */
const withTestWrite = (
  { unwritable: previous, ...shard }: ShardState,
  { response, at, intervalMs }: { response: TouchResponse | undefined; at: number; intervalMs: number },
): ShardState => {
  const { reach, unwritable = [] } = response?.remote ?? {};
  const openSeries = shard.heartbeatMovedAt === at ? undefined : previous;
  if (reach !== 'alive') return { ...shard, ...(openSeries && { unwritable: openSeries }) };
  if (!unwritable.includes(shard.shard)) return shard;
  const from = openSeries && isSameStreak(at - openSeries.to, intervalMs) ? openSeries.from : at;
  return { ...shard, unwritable: { from, to: at } };
};

/** Whether the primary responded to the last check's test write, even if it did not accept the write. */
export const wasPrimaryReached = (probe: ProbeMemory): boolean =>
  probe.primaryReachedAt === probe.lookedAt || wasWriteRejected(probe);

/** Whether the last check found a shard of the primary that did not accept the test write. */
export const wasWriteRejected = ({ shards, lookedAt }: ProbeMemory): boolean =>
  shards.some(({ unwritable }) => unwritable?.to === lookedAt);

/** Whether a shard of the primary did not accept a test write, and has not been shown to accept writes since. */
export const hasUnwritableShard = (probe: ProbeMemory | undefined): boolean =>
  probe?.shards.some(({ unwritable }) => unwritable !== undefined) ?? false;

const classifyCheck = (
  previous: ProbeMemory | undefined,
  { response, at }: { readonly response: TouchResponse | undefined; readonly at: number },
): 'good' | 'bad' | 'unknown' => {
  if (mayBeServingClients(response?.remote)) return 'good';
  const shards = response?.local?.shards ?? [];
  if (!previous || shards.length === 0 || response?.local?.reach !== 'alive') return 'unknown';
  const verdicts = shards.map((shard) => {
    const shardState = findShardState(previous, shard);
    if (!shardState || hasDataArrivedSince(shardState, shard, { now: at, since: previous.badSince })) return 'good';
    const isShardUnreadable = shard.heartbeat === undefined && shard.offset === undefined;
    return isShardUnreadable || hasShardProgressed(shardState, shard, at) ? 'unknown' : 'bad';
  });
  return verdicts.find((verdict) => verdict === 'good') ?? verdicts.find((verdict) => verdict === 'unknown') ?? 'bad';
};

/**
 * The longest gap, beyond the `Probe` interval, within one series of checks. EventBridge Scheduler may start `Probe` at
 * any second of a minute, so two starts can be two minutes apart. A gap cannot hide anything: an unchanged replication
 * offset proves that nothing arrived in the meantime.
 */
const maxCheckGapMs = 120_000;

/** Whether two checks are close enough to belong to the same series. */
const isSameStreak = (gapMs: number, intervalMs: number): boolean => gapMs <= intervalMs + maxCheckGapMs;

type ProbeReading = Pick<Observation, 'datastore' | 'probe' | 'readAt'>;

/** Returns the state of `Probe` if its last check is recent. Otherwise it is unknown what has happened since. */
const getRecentProbeState = ({ datastore, probe, readAt }: ProbeReading) =>
  probe && isSameStreak(readAt - probe.lookedAt, getProbeIntervalMs(datastore)) ? probe : undefined;

/**
 * Whether the primary accepted writes from this Region until everything stopped. If data kept arriving after the last
 * of those writes, only this network's path to the primary was lost or removed, which is not evidence of an outage.
 */
export const wasPathWorking = (
  { primaryReachedAt, stoppedSince, lookedAt }: ProbeMemory,
  intervalMs: number,
): boolean => primaryReachedAt !== undefined && isSameStreak((stoppedSince ?? lookedAt) - primaryReachedAt, intervalMs);

/**
 * Returns the start of the current series of consecutive failed checks, as a Unix timestamp in milliseconds. The series
 * comes from `Probe` or from the run itself (`previous`), which checks more often. Undefined if this check shows that
 * data arrived or that the primary may be serving clients.
 */
export const computeBadSince = (
  observation: ProbeReading & Pick<Observation, 'readFrom' | 'touchResult'>,
  previous: number | undefined,
): number | undefined => {
  const checkResult = valueOrUndefined(observation.touchResult);
  const probe = getRecentProbeState(observation);
  if (mayBeServingClients(checkResult?.remote) || !probe) return undefined;
  const shards = checkResult?.local?.shards ?? [];
  const isDataArriving = shards.some((shard) => {
    const shardState = findShardState(probe, shard);
    return (
      shardState !== undefined &&
      hasDataArrivedSince(shardState, shard, { now: observation.readAt, since: probe.badSince })
    );
  });
  if (isDataArriving) return undefined;
  const lastAliveAt = Math.max(probe.primaryReachedAt ?? 0, getLastProgressTime(probe));
  const runBadSince = previous !== undefined && previous >= lastAliveAt ? previous : undefined;
  // The primary was reachable before but is not now. This check therefore fails, even if no `Probe` check has failed
  // yet.
  const intervalMs = getProbeIntervalMs(observation.datastore);
  const isPathBroken =
    wasPathWorking(probe, intervalMs) && shards.length > 0 && checkResult?.remote?.reach === 'unreachable';
  return getEarliest(probe.badSince, runBadSince) ?? (isPathBroken ? observation.readFrom : undefined);
};

const getEarliest = (a: number | undefined, b: number | undefined): number | undefined =>
  a === undefined || b === undefined ? (a ?? b) : Math.min(a, b);

/**
 * Whether something was observed at most a day before everything stopped, or before now if nothing has stopped.
 * Measuring from now would make the evidence expire during a long outage. `stoppedSince` takes priority, because
 * `badSince` can restart during an outage, for example after a gap between checks.
 */
export const isWithinDay = (at: number | undefined, facts: ProbeReading): at is number => {
  const probe = getRecentProbeState(facts);
  return at !== undefined && (probe?.stoppedSince ?? probe?.badSince ?? facts.readAt) - at <= dayMs;
};
