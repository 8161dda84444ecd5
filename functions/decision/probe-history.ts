import type { ProbeMemory, ShardMemory } from '../contract/journal.ts';
import type { ShardReading, TestWrite, TouchResponse } from '../contract/touch.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { isAuthError } from '../shared/redis-errors.ts';
import { dayMs } from '../shared/time.ts';
import type { Observation } from '../state/observation.ts';
import {
  findShardMemory,
  hasDataArrivedSince,
  hasMoved,
  lastMovedAt,
  probeIntervalMs,
  rememberDelay,
  rememberNode,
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
export const rememberCheck = (
  stored: ProbeMemory | undefined,
  check: {
    readonly datastore: string;
    readonly role: ProbeMemory['role'];
    readonly answer: TouchResponse | undefined;
    readonly at: number;
    /** The check interval, according to the profile. */
    readonly intervalMs: number;
  },
): ProbeMemory => {
  const { datastore, role, answer, at, intervalMs } = check;
  const before = stored && withRole(stored, role);
  const shards = answer?.local?.shards ?? [];
  const primaryReachedAt = answer?.remote?.wrote ? at : before?.primaryReachedAt;
  const wasDelegated = answer?.remote?.wrote ? answer.remote.delegatedTo !== undefined : before?.wasDelegated;
  const verdict = role === 'SECONDARY' ? classifyCheck(before, check) : role === 'PRIMARY' ? 'good' : 'unknown';
  const isUnbroken = before !== undefined && isSameStreak(at - before.lookedAt, intervalMs);
  const streak = isUnbroken && before.badSince !== undefined ? before : undefined;
  const isCutOff = answer?.remote?.reach === 'unreachable' && before !== undefined && wasPathOpen(before, intervalMs);
  const startsSeries = verdict === 'bad' || (verdict === 'unknown' && role === 'SECONDARY' && isCutOff);
  const badSince = verdict === 'good' ? undefined : (streak?.badSince ?? (startsSeries ? at : undefined));
  const stoppedSince = before?.stoppedSince ?? badSince;
  const untestedMs = streak ? (streak.untestedMs ?? 0) + (wasAttempted(answer?.remote) ? 0 : at - streak.lookedAt) : 0;
  return {
    datastore,
    lookedAt: at,
    role,
    shards:
      shards.length > 0
        ? shards.map((shard) => withTestWrite(updateNodeMemory(before, shard, check), check))
        : (before?.shards ?? []),
    ...(before && rememberDelay(before, shards, check)),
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

const updateNodeMemory = (
  before: ProbeMemory | undefined,
  shard: ShardReading,
  { role, at }: { readonly role: ProbeMemory['role']; readonly at: number },
): ShardMemory => {
  const memory = findShardMemory(before, shard);
  // If the previous check did not read an old primary, the last heartbeat that it wrote itself may look new.
  const mayBeLocal = memory?.wasPrimary && memory.readAt !== before?.lookedAt;
  const isCopy = role === 'SECONDARY' && before?.role === 'SECONDARY' && !mayBeLocal;
  return rememberNode(memory, shard, { now: at, isCopy });
};

/** A delegated write counts as attempted even if the other Region did not respond. */
const wasAttempted = (write: TestWrite | undefined): boolean =>
  write !== undefined && (write.reach !== 'unknown' || write.delegatedTo !== undefined);

/** Whether the primary accepted the test write, or responded in a way that does not rule out its clients' writes. */
const mayServe = (write: TestWrite | undefined): boolean =>
  write !== undefined &&
  (write.wrote || isAuthError(write.refusal) || (write.reach === 'alive' && write.cutShort === 'working'));

/**
 * Tracks the series of checks in which a shard of the primary did not accept a test write. The series ends if the shard
 * may have accepted one, and restarts if a heartbeat arrived or there was a gap in the checks. A check that did not
 * reach any shard changes nothing.
 */
const withTestWrite = (
  { unwritable: before, ...shard }: ShardMemory,
  { answer, at, intervalMs }: { answer: TouchResponse | undefined; at: number; intervalMs: number },
): ShardMemory => {
  const { reach, unwritable = [] } = answer?.remote ?? {};
  const open = shard.heartbeatMovedAt === at ? undefined : before;
  if (reach !== 'alive') return { ...shard, ...(open && { unwritable: open }) };
  if (!unwritable.includes(shard.shard)) return shard;
  const from = open && isSameStreak(at - open.to, intervalMs) ? open.from : at;
  return { ...shard, unwritable: { from, to: at } };
};

/** Whether the primary responded to the last check's test write, even if it did not accept the write. */
export const hasReached = (probe: ProbeMemory): boolean =>
  probe.primaryReachedAt === probe.lookedAt || wasWriteRejected(probe);

/** Whether the last check found a shard of the primary that did not accept the test write. */
export const wasWriteRejected = ({ shards, lookedAt }: ProbeMemory): boolean =>
  shards.some(({ unwritable }) => unwritable?.to === lookedAt);

/** Whether a shard of the primary did not accept a test write, and has not been shown to accept writes since. */
export const hasUnwritableShard = (probe: ProbeMemory | undefined): boolean =>
  probe?.shards.some(({ unwritable }) => unwritable !== undefined) ?? false;

const classifyCheck = (
  before: ProbeMemory | undefined,
  { answer, at }: { readonly answer: TouchResponse | undefined; readonly at: number },
): 'good' | 'bad' | 'unknown' => {
  if (mayServe(answer?.remote)) return 'good';
  const shards = answer?.local?.shards ?? [];
  if (!before || shards.length === 0 || answer?.local?.reach !== 'alive') return 'unknown';
  const seen = shards.map((shard) => {
    const memory = findShardMemory(before, shard);
    if (!memory || hasDataArrivedSince(memory, shard, { now: at, since: before.badSince })) return 'good';
    const isUnread = shard.heartbeat === undefined && shard.offset === undefined;
    return isUnread || hasMoved(memory, shard, at) ? 'unknown' : 'bad';
  });
  return seen.find((verdict) => verdict === 'good') ?? seen.find((verdict) => verdict === 'unknown') ?? 'bad';
};

/**
 * The longest gap, beyond the `Probe` interval, within one series of checks. EventBridge Scheduler may start `Probe` at
 * any second of a minute, so two starts can be two minutes apart. A gap cannot hide anything: an unchanged replication
 * offset proves that nothing arrived in the meantime.
 */
const maxCheckGapMs = 120_000;

/** Whether two checks are close enough to belong to the same series. */
const isSameStreak = (apartMs: number, intervalMs: number): boolean => apartMs <= intervalMs + maxCheckGapMs;

type ProbeReading = Pick<Observation, 'datastore' | 'probe' | 'readAt'>;

/** Returns the state of `Probe` if its last check is recent. Otherwise it is unknown what has happened since. */
const liveProbe = ({ datastore, probe, readAt }: ProbeReading) =>
  probe && isSameStreak(readAt - probe.lookedAt, probeIntervalMs(datastore)) ? probe : undefined;

/**
 * Whether the primary accepted writes from this Region until everything stopped. If data kept arriving after the last
 * of those writes, only this network's path to the primary was lost or removed, which is not evidence of an outage.
 */
export const wasPathOpen = ({ primaryReachedAt, stoppedSince, lookedAt }: ProbeMemory, intervalMs: number): boolean =>
  primaryReachedAt !== undefined && isSameStreak((stoppedSince ?? lookedAt) - primaryReachedAt, intervalMs);

/**
 * Returns the start of the current series of consecutive failed checks, as a Unix timestamp in milliseconds. The series
 * comes from `Probe` or from the run itself (`previous`), which checks more often. Undefined if this check shows that
 * data arrived or that the primary may be serving clients.
 */
export const computeBadSince = (
  observation: ProbeReading & Pick<Observation, 'readFrom' | 'touch'>,
  before: number | undefined,
): number | undefined => {
  const seen = valueIfAnswered(observation.touch);
  const probe = liveProbe(observation);
  if (mayServe(seen?.remote) || !probe) return undefined;
  const shards = seen?.local?.shards ?? [];
  const isMoving = shards.some((shard) => {
    const memory = findShardMemory(probe, shard);
    return (
      memory !== undefined && hasDataArrivedSince(memory, shard, { now: observation.readAt, since: probe.badSince })
    );
  });
  if (isMoving) return undefined;
  const lastAliveAt = Math.max(probe.primaryReachedAt ?? 0, lastMovedAt(probe));
  const runBadSince = before !== undefined && before >= lastAliveAt ? before : undefined;
  // The primary was reachable before but is not now. This check therefore fails, even if no `Probe` check has failed
  // yet.
  const intervalMs = probeIntervalMs(observation.datastore);
  const isCutOff = wasPathOpen(probe, intervalMs) && shards.length > 0 && seen?.remote?.reach === 'unreachable';
  return earliest(probe.badSince, runBadSince) ?? (isCutOff ? observation.readFrom : undefined);
};

const earliest = (one: number | undefined, other: number | undefined): number | undefined =>
  one === undefined || other === undefined ? (one ?? other) : Math.min(one, other);

/**
 * Whether something was observed at most a day before everything stopped, or before now if nothing has stopped.
 * Measuring from now would make the evidence expire during a long outage. `stoppedSince` takes priority, because
 * `badSince` can restart during an outage, for example after a gap between checks.
 */
export const isWithinDay = (at: number | undefined, facts: ProbeReading): at is number => {
  const probe = liveProbe(facts);
  return at !== undefined && (probe?.stoppedSince ?? probe?.badSince ?? facts.readAt) - at <= dayMs;
};
