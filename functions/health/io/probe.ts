import type { Config } from '../../contract/config.ts';
import { getReplicationGroupId } from '../../contract/config-regions.ts';
import type { OutageVerdict } from '../../contract/evidence.ts';
import type { ProbeMemory } from '../../contract/journal.ts';
import { metrics } from '../../contract/names.ts';
import type { TouchResponse } from '../../contract/touch.ts';
import { assessTestWrite } from '../../decision/confirmations.ts';
import { probeIntervalMs } from '../../decision/heartbeat.ts';
import { hasReached, rememberCheck } from '../../decision/probe-history.ts';
import { latestIntent, withActualRoles } from '../../decision/promoted.ts';
import { assessReplication, isLoadingAfterStop } from '../../decision/replication.ts';
import type { CallResult, GroupView, MemberView, Ports } from '../../ports.ts';
import { announceIfLost } from '../../publication/io/announce.ts';
import { attemptOrUnknown, valueIfAnswered } from '../../shared/call-result.ts';
import { checkPublished, rememberAddress } from '../../state/io/check-published.ts';
import { readPublishedIn } from '../../state/io/read-published.ts';
import { touchCaches } from '../../state/io/touch-caches.ts';
import type { DatastoreContext } from '../../state/observation.ts';
import { findLocalMember, getReportedPrimary, isStandalone } from '../../state/roles.ts';
import { findBlindnessReason, hasIncidentForBlindness } from '../blindness.ts';
import { isDuplicateCheck, rememberTimer, type Timer } from '../check-times.ts';
import { toFailedWrite } from '../failed-write.ts';
import { rememberGaps } from '../gaps.ts';

type CheckPorts = Pick<
  Ports,
  'clock' | 'meter' | 'functions' | 'journal' | 'log' | 'parameters' | 'secrets' | 'topology'
>;

/** A datastore that `Probe` checks. */
export type ProbeSubject = DatastoreContext & Pick<Config, 'fewerWakes'>;

/** The result of a check, for a caller that may need to start a run. */
interface CheckResult {
  /** The start of the current series of consecutive failed checks. Undefined if there is none. */
  readonly badSince: number | undefined;
  /** The published primary could not be reached, although it responded to the previous check's test write. */
  readonly isCutOff: boolean;
}

/**
 * Performs one `Probe` check. While this Region is PRIMARY, the check writes the heartbeat. While it is SECONDARY, the
 * check reads whether data is arriving and whether the primary is reachable. The result is stored in the journal and
 * published as metrics. `ProbeRan` is counted last, and only if the check was complete, because an incomplete check
 * cannot detect an outage. With `fewerWakes`, an incomplete check also counts while an incident is open for its cause.
 */
export const checkOnce = async (ports: CheckPorts, subject: ProbeSubject, timer: Timer): Promise<CheckResult> => {
  const { topology, journal, meter, clock } = ports;
  const { here, name, datastore } = subject;
  // The heartbeat is written even if the journal fails. Without it, the other Regions would assume that writes are
  // being lost.
  const memoryRead = attemptOrUnknown(() => journal.readProbe(name));
  const [group, member] = await Promise.all([
    readRoles(ports, subject),
    topology.readMember(here, getReplicationGroupId(datastore, here)),
  ]);
  const own = valueIfAnswered(member);
  const role = toProbeRole(findLocalMember(valueIfAnswered(group), subject)?.role, own);
  const mayBeUnreadPrimary = role === 'unknown' ? group.outcome !== 'answered' : role === 'PRIMARY' && !own;
  const [{ touched, failedWrite }] = await Promise.all([
    touch(ports, subject, { role, own }),
    mayBeUnreadPrimary && beatIfPublished(ports, subject, member),
    role === 'PRIMARY' && rememberAddress(ports, { name, region: here, member: own }),
  ]);
  const readAt = clock.now().getTime();
  const memoryBefore = await memoryRead;
  if (memoryBefore.outcome !== 'answered') throw new Error(`the journal cannot be read: ${memoryBefore.detail}`);
  if (isDuplicateCheck(memoryBefore.value, timer)) return { badSince: undefined, isCutOff: false };
  const intervalMs = probeIntervalMs(datastore);
  const memory = rememberCheck(memoryBefore.value, {
    datastore: name,
    role,
    answer: valueIfAnswered(touched),
    at: readAt,
    intervalMs,
  });
  const primary = role === 'PRIMARY' ? here : getReportedPrimary(group);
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
  // A missing response does not confirm an outage. However, without a datapoint `primary-reachable` would stay OK, and
  // a Region that is down would page as `replication-broken`.
  const reach = isDelegated && verdict === 'unknown' ? 'down' : verdict;
  const highResolution = intervalMs < 60_000;
  if (role === 'SECONDARY') {
    const data = isLoadingAfterStop(facts) ? 'down' : verdicts[assessReplication(facts).verdict];
    // After an outage, `replication-broken` would page if the primary's alarm recovered before the data alarm. Data may
    // be observed one check later, and an alarm without datapoints recovers on its first good one.
    const isRecovering = memoryBefore.value?.badSince !== undefined && reach === 'up';
    const values = [
      ...toDatapoints(metrics.dataArriving, data),
      ...toDatapoints(metrics.primaryReachable, isRecovering ? 'unknown' : reach),
    ].map((value) => ({ ...value, highResolution }));
    meter.record(values, dimensions);
  }
  const blindReason = findBlindnessReason(role, touched);
  if (blindReason !== undefined) ports.log.warn('check saw nothing', { datastore: name, reason: blindReason });
  if (blindReason === undefined || (subject.fewerWakes && (await isBlindnessKnown(ports, name))))
    meter.count(metrics.probeRan, dimensions);
  // Without a good datapoint after the bad ones, CloudWatch would raise `primary-down` minutes after the promotion.
  if (role === 'PRIMARY' && memoryBefore.value?.role === 'SECONDARY' && blindReason === undefined)
    meter.record([{ name: metrics.dataArriving, value: 1, highResolution }], dimensions);
  await announceIfLost(ports, subject, { member: own, touch: touched });
  const wasReached = memoryBefore.value !== undefined && hasReached(memoryBefore.value);
  return { badSince: memory.badSince, isCutOff: role === 'SECONDARY' && reach === 'down' && wasReached };
};

/** If the journal cannot be read, operators are assumed not to know. */
const isBlindnessKnown = async ({ journal }: CheckPorts, name: string): Promise<boolean> => {
  const [incident, memory] = await Promise.all([
    attemptOrUnknown(() => journal.readIncident(name)),
    attemptOrUnknown(() => journal.readReconcile(name)),
  ]);
  return hasIncidentForBlindness(valueIfAnswered(incident)?.outage, valueIfAnswered(memory)?.standing);
};

/**
 * A cache that is ahead of the API is the primary and needs heartbeats. The intent is only read if that may be the
 * case.
 */
const readRoles = async (
  { clock, journal, topology }: CheckPorts,
  { here, name, datastore }: DatastoreContext,
): Promise<CallResult<GroupView>> => {
  const group = await topology.readGroup(here, datastore.globalReplicationGroupId);
  if (valueIfAnswered(group)?.status !== 'modifying' || getReportedPrimary(group) === here) return group;
  const incident = valueIfAnswered(await attemptOrUnknown(() => journal.readIncident(name)));
  const intent = incident && latestIntent(incident);
  return withActualRoles(group, { intent, acceptsWrites: false, now: clock.now().getTime() });
};

/**
 * A cluster that has left its Global Datastore accepts writes as a standalone cluster, so it is treated as a primary.
 */
const toProbeRole = (role: string | undefined, own: MemberView | undefined): ProbeMemory['role'] => {
  if (role === 'PRIMARY' || role === 'SECONDARY') return role;
  return own && isStandalone(own) ? 'PRIMARY' : 'unknown';
};

const verdicts = { arriving: 'up', stopped: 'down', unknown: 'unknown' } as const;

/** An unknown value does not publish a datapoint, because a zero would look like a measurement. */
const toDatapoints = (name: string, verdict: OutageVerdict) =>
  verdict === 'unknown' ? [] : [{ name, value: verdict === 'up' ? 1 : 0 }];

const touch = async (
  ports: CheckPorts,
  { here, name, datastore }: DatastoreContext,
  { role, own }: { role: ProbeMemory['role']; own: MemberView | undefined },
): Promise<{ touched: CallResult<TouchResponse> } & Pick<ProbeMemory, 'failedWrite'>> => {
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
  return { touched, failedWrite: toFailedWrite(valueIfAnswered(touched), { role, to }) };
};

/**
 * Writes the heartbeat while the ElastiCache API is failing, if this Region's parameter points to its own cluster. A
 * Region's API may fail minutes before its cache does. Without heartbeats, those minutes would count as lost writes,
 * and `LossAboveLimit` would block the automatic failover.
 *
 * The parameter may be stale, in which case a replica rejects the write. For the same reason, the response is not used
 * as evidence.
 */
const beatIfPublished = async (
  ports: CheckPorts,
  subject: DatastoreContext,
  member: CallResult<MemberView>,
): Promise<void> => {
  const { here, name } = subject;
  const parameter = valueIfAnswered(await readPublishedIn(ports, { region: here, name }));
  if (parameter?.primaryRegion !== here) return;
  const localParameter = await checkPublished(ports, { ...subject, parameter, member: Promise.resolve(member) });
  await touchCaches(ports, { ...subject, localParameter, beat: true });
};
