import type { Config } from '../../contract/config.ts';
import { groupIdIn } from '../../contract/config-regions.ts';
import type { Verdict } from '../../contract/evidence.ts';
import type { ProbeMemory } from '../../contract/journal.ts';
import { metrics } from '../../contract/names.ts';
import type { TouchAnswer } from '../../contract/touch.ts';
import { assessTestWrite } from '../../decision/confirmations.ts';
import { probeIntervalMs } from '../../decision/heartbeat.ts';
import { hasReached, rememberCheck } from '../../decision/probe-history.ts';
import { newestIntent, withTrueRoles } from '../../decision/promoted.ts';
import { assessReplication, isLoadingAfterStop } from '../../decision/replication.ts';
import type { CallResult, GroupView, MemberView, Ports } from '../../ports.ts';
import { announceIfLost } from '../../publication/io/announce.ts';
import { attemptOrUnknown, valueIfAnswered } from '../../shared/call-result.ts';
import { checkPublished, rememberAddress } from '../../state/io/check-published.ts';
import { readPublishedIn } from '../../state/io/read-published.ts';
import { touchCaches } from '../../state/io/touch-caches.ts';
import type { Subject } from '../../state/observation.ts';
import { isStandalone, memberIn, primaryIn } from '../../state/roles.ts';
import { blindness, hasWokenForBlindness } from '../blindness.ts';
import { isRepeated, rememberTimer, type Timer } from '../check-times.ts';
import { failedWriteOf } from '../failed-write.ts';
import { rememberGaps } from '../gaps.ts';

type CheckPorts = Pick<
  Ports,
  'clock' | 'meter' | 'functions' | 'journal' | 'log' | 'parameters' | 'secrets' | 'topology'
>;

/** A datastore that `Probe` checks. */
export type Checked = Subject & Pick<Config, 'fewerWakes'>;

/** The result of a check, for a caller that may have to start a run. */
interface CheckResult {
  /** When the current, uninterrupted series of bad checks began. Undefined if there is none. */
  readonly badSince: number | undefined;
  /** The published primary was not reached, although it answered the test write of the check before. */
  readonly isCutOff: boolean;
}

/**
 * One check of `Probe`. While this Region is PRIMARY, the check writes the heartbeat. While this Region is
 * SECONDARY, it reads whether data arrives and whether the primary is reachable. The result is stored in the
 * journal and published as metrics. `ProbeRan` is counted last, and only if the check saw something, because a blind
 * observer is as good as none. With `fewerWakes`, a blind check counts too while people have an incident for its cause.
 */
export const checkOnce = async (ports: CheckPorts, subject: Checked, timer: Timer): Promise<CheckResult> => {
  const { topology, journal, meter, clock } = ports;
  const { here, name, datastore } = subject;
  // The heartbeat is written even if the journal fails. Without a heartbeat, the other Regions would assume that writes
  // are lost.
  const remembered = attemptOrUnknown(() => journal.readProbe(name));
  const [group, member] = await Promise.all([
    readRoles(ports, subject),
    topology.readMember(here, groupIdIn(datastore, here)),
  ]);
  const own = valueIfAnswered(member);
  const role = roleOf(memberIn(valueIfAnswered(group), subject)?.role, own);
  const mayBeUnreadPrimary = role === 'unknown' ? group.outcome !== 'answered' : role === 'PRIMARY' && !own;
  const [{ touched, failedWrite }] = await Promise.all([
    touch(ports, subject, { role, own }),
    mayBeUnreadPrimary && beatIfPublished(ports, subject, member),
    role === 'PRIMARY' && rememberAddress(ports, { name, region: here, member: own }),
  ]);
  const readAt = clock.now().getTime();
  const memoryBefore = await remembered;
  if (memoryBefore.outcome !== 'answered') throw new Error(`the journal cannot be read: ${memoryBefore.detail}`);
  if (isRepeated(memoryBefore.value, timer)) return { badSince: undefined, isCutOff: false };
  const intervalMs = probeIntervalMs(datastore);
  const memory = rememberCheck(memoryBefore.value, {
    datastore: name,
    role,
    answer: valueIfAnswered(touched),
    at: readAt,
    intervalMs,
  });
  const primary = role === 'PRIMARY' ? here : primaryIn(group);
  const gaps = rememberGaps(memoryBefore.value?.gaps, { memory, answer: valueIfAnswered(touched), primary });
  await journal.writeProbe(
    {
      ...memory,
      ...gaps,
      ...(failedWrite && { failedWrite }),
      ...rememberTimer(memoryBefore.value, { timer, at: readAt }),
    },
    memoryBefore.value,
  );

  const facts = { here, datastore, touch: touched, probe: memory, readAt, replicationLag: undefined };
  const dimensions = { [metrics.dimension]: name };
  const { verdict, isDelegated } = assessTestWrite(facts);
  // Silence confirms no outage. But without a datapoint `primary-reachable` would stay OK, and a lost Region would page
  // `replication-broken`.
  const reach = isDelegated && verdict === 'unknown' ? 'down' : verdict;
  const highResolution = intervalMs < 60_000;
  if (role === 'SECONDARY') {
    const data = isLoadingAfterStop(facts) ? 'down' : verdicts[assessReplication(facts).verdict];
    // After an outage, `replication-broken` would page if the alarm on the primary recovered before the alarm on the
    // data. Data may be seen one check later, and an alarm without datapoints recovers with its first good one.
    const isRecovering = memoryBefore.value?.badSince !== undefined && reach === 'up';
    const values = [
      ...metricOf(metrics.dataArriving, data),
      ...metricOf(metrics.primaryReachable, isRecovering ? 'unknown' : reach),
    ].map((value) => ({ ...value, highResolution }));
    meter.record(values, dimensions);
  }
  const blind = blindness(role, touched);
  if (blind !== undefined) ports.log.warn('check saw nothing', { datastore: name, reason: blind });
  if (blind === undefined || (subject.fewerWakes && (await isBlindnessKnown(ports, name))))
    meter.count(metrics.probeRan, dimensions);
  // Without a good datapoint after the bad ones, CloudWatch raises `primary-down` minutes after the promotion.
  if (role === 'PRIMARY' && memoryBefore.value?.role === 'SECONDARY' && blind === undefined)
    meter.record([{ name: metrics.dataArriving, value: 1, highResolution }], dimensions);
  await announceIfLost(ports, subject, { member: own, touch: touched });
  const wasReached = memoryBefore.value !== undefined && hasReached(memoryBefore.value);
  return { badSince: memory.badSince, isCutOff: role === 'SECONDARY' && reach === 'down' && wasReached };
};

/** What cannot be read counts as unknown to people. */
const isBlindnessKnown = async ({ journal }: CheckPorts, name: string): Promise<boolean> => {
  const [incident, memory] = await Promise.all([
    attemptOrUnknown(() => journal.readIncident(name)),
    attemptOrUnknown(() => journal.readReconcile(name)),
  ]);
  return hasWokenForBlindness(valueIfAnswered(incident)?.outage, valueIfAnswered(memory)?.standing);
};

/** A cache that is ahead of the API is the primary, and needs heartbeats. Only then is the intent read. */
const readRoles = async (
  { clock, journal, topology }: CheckPorts,
  { here, name, datastore }: Subject,
): Promise<CallResult<GroupView>> => {
  const group = await topology.readGroup(here, datastore.globalReplicationGroupId);
  if (valueIfAnswered(group)?.status !== 'modifying' || primaryIn(group) === here) return group;
  const incident = valueIfAnswered(await attemptOrUnknown(() => journal.readIncident(name)));
  const intent = incident && newestIntent(incident);
  return withTrueRoles(group, { intent, takesWrites: false, now: clock.now().getTime() });
};

/** A cluster that left its Global Datastore takes writes on its own, so it is treated like a primary. */
const roleOf = (role: string | undefined, own: MemberView | undefined): ProbeMemory['role'] => {
  if (role === 'PRIMARY' || role === 'SECONDARY') return role;
  return own && isStandalone(own) ? 'PRIMARY' : 'unknown';
};

const verdicts = { arriving: 'up', stopped: 'down', unknown: 'unknown' } as const;

/** An unknown value publishes no datapoint, because a zero would look like a measurement. */
const metricOf = (name: string, verdict: Verdict) =>
  verdict === 'unknown' ? [] : [{ name, value: verdict === 'up' ? 1 : 0 }];

const touch = async (
  ports: CheckPorts,
  { here, name, datastore }: Subject,
  { role, own }: { role: ProbeMemory['role']; own: MemberView | undefined },
): Promise<{ touched: CallResult<TouchAnswer> } & Pick<ProbeMemory, 'failedWrite'>> => {
  const parameter =
    role === 'SECONDARY' ? valueIfAnswered(await readPublishedIn(ports, { region: here, name })) : undefined;
  const touched = await touchCaches(ports, {
    here,
    name,
    datastore,
    member: own,
    beat: role === 'PRIMARY',
    parameter: parameter && (await checkPublished(ports, { name, datastore, parameter, remember: true })),
  });
  const to = role === 'PRIMARY' ? here : parameter?.primaryRegion;
  return { touched, failedWrite: failedWriteOf(valueIfAnswered(touched), { role, to }) };
};

/**
 * Writes the heartbeat while ElastiCache's API fails, if this Region publishes itself as the primary. A Region may lose
 * its API minutes before its cache. Without heartbeats those minutes would count as lost writes, and `LossAboveLimit`
 * would stop the automatic failover.
 *
 * The parameter may be stale: a replica refuses the write. For the same reason, the answer is not used as evidence.
 */
const beatIfPublished = async (ports: CheckPorts, subject: Subject, member: CallResult<MemberView>): Promise<void> => {
  const { here, name } = subject;
  const parameter = valueIfAnswered(await readPublishedIn(ports, { region: here, name }));
  if (parameter?.primaryRegion !== here) return;
  const ownParameter = await checkPublished(ports, { ...subject, parameter, member: Promise.resolve(member) });
  await touchCaches(ports, { ...subject, ownParameter, beat: true });
};
