import { getReplicationGroupId } from '../../contract/config-regions.ts';
import type { OutageVerdict } from '../../contract/evidence.ts';
import type { ProbeMemory } from '../../contract/journal.ts';
import { metrics } from '../../contract/names.ts';
import type { TouchResponse } from '../../contract/touch.ts';
import { assessTestWrite } from '../../decision/confirmations.ts';
import { getProbeIntervalMs } from '../../decision/heartbeat.ts';
import { applyCheckResult, wasPrimaryReached } from '../../decision/probe-history.ts';
import { getLatestIntent, withActualRoles } from '../../decision/promoted.ts';
import { assessReplication, isLoadingAfterStop } from '../../decision/replication.ts';
import type { Ports } from '../../ports.ts';
import { repairAnnouncement } from '../../publication/io/announce.ts';
import { attemptOrUnknown, valueOrUndefined } from '../../shared/call-result.ts';
import { recordAddress, verifyPublishedParameter } from '../../state/io/check-published.ts';
import { readRegionParameter } from '../../state/io/read-published.ts';
import { touchCaches } from '../../state/io/touch-caches.ts';
import { resumeReplicas } from '../../state/io/write-pause.ts';
import type { DatastoreContext } from '../../state/observation.ts';
import { findLocalMember, getReportedPrimary, isStandalone } from '../../state/roles.ts';
import { findActivePause, hasNewReplica, hasNoResponse, hasSilentShard } from '../../state/write-pause.ts';
import type { CallResult, GroupView, MemberView } from '../../views.ts';
import { type CheckTrigger, isDuplicateCheck, updateQueueState } from '../check-times.ts';
import { toFailedWrite } from '../failed-write.ts';
import { updateGaps } from '../gaps.ts';
import { findProbeFailureReason, hasIncidentForProbeFailure } from '../probe-failure.ts';

type CheckPorts = Pick<
  Ports,
  'clock' | 'meter' | 'functions' | 'journal' | 'log' | 'parameters' | 'secrets' | 'topology'
>;

/** The result of a check, for a caller that may need to start a run. */
interface CheckResult {
  /** The start of the current series of consecutive failed checks. Undefined if there is none. */
  readonly failingSince: number | undefined;
  /** The published primary could not be reached, although it responded to the previous check's test write. */
  readonly isCutOff: boolean;
}

/**
 * Performs one `Probe` check. While this Region is PRIMARY, the check writes the heartbeat. While it is SECONDARY, the
 * check reads whether data is arriving and whether the primary is reachable. The result is stored in the journal and
 * published as metrics. `ProbeRan` is counted last, and only if the check was complete, because an incomplete check
 * cannot detect an outage. An incomplete check also counts while an incident is open for its cause.
 */
export const checkOnce = async (
  ports: CheckPorts,
  target: DatastoreContext,
  trigger: CheckTrigger,
): Promise<CheckResult> => {
  const { topology, journal, meter, clock } = ports;
  const { localRegion, name, datastore } = target;
  // The heartbeat is written even if the journal fails. Without it, the other Regions would assume that writes are
  // being lost.
  const stateRead = attemptOrUnknown(() => journal.readProbe(name));
  const [group, member] = await Promise.all([
    readRoles(ports, target),
    topology.readMember(localRegion, getReplicationGroupId(datastore, localRegion)),
  ]);
  const localMember = valueOrUndefined(member);
  const role = toProbeRole(findLocalMember(valueOrUndefined(group), target)?.role, localMember);
  const mayBePrimary = role === 'unknown' ? group.outcome !== 'answered' : role === 'PRIMARY' && !localMember;
  const [{ touchResult, failedWrite, isPaused }] = await Promise.all([
    checkCaches(ports, target, { role, localMember }),
    mayBePrimary && writeHeartbeatIfPublished(ports, target, member),
    role === 'PRIMARY' && recordAddress(ports, { name, region: localRegion, member: localMember }),
  ]);
  const readAt = clock.now().getTime();
  const previousState = await stateRead;
  if (previousState.outcome !== 'answered') throw new Error(`the journal cannot be read: ${previousState.detail}`);
  if (hasNewReplica(previousState.value, touchResult)) await resumeReplicas(ports, target, localMember);
  if (isDuplicateCheck(previousState.value, trigger)) return { failingSince: undefined, isCutOff: false };
  const intervalMs = getProbeIntervalMs(datastore);
  const state = applyCheckResult(previousState.value, {
    datastore: name,
    role,
    response: valueOrUndefined(touchResult),
    at: readAt,
    intervalMs,
  });
  const primary = role === 'PRIMARY' ? localRegion : getReportedPrimary(group);
  const gaps = updateGaps(previousState.value?.gaps, { state, response: valueOrUndefined(touchResult), primary });
  await journal.writeProbe(
    {
      ...state,
      ...gaps,
      ...(failedWrite && { failedWrite }),
      ...updateQueueState(previousState.value, { timer: trigger, at: readAt }),
    },
    previousState.value,
  );

  const facts = { localRegion, datastore, touchResult, probe: state, readAt, replicationLag: undefined };
  const dimensions = { [metrics.dimension]: name };
  const { verdict, isDelegated } = assessTestWrite(facts);
  // A missing response does not confirm an outage. However, without a datapoint `primary-reachable` would stay OK, and
  // a Region that is down would page as `replication-broken`.
  const reachability = isDelegated && verdict === 'unknown' ? 'down' : verdict;
  const highResolution = intervalMs < 60_000;
  if (role === 'SECONDARY') {
    const data = isLoadingAfterStop(facts) ? 'down' : verdicts[assessReplication(facts).verdict];
    // After an outage, `replication-broken` would page if the primary's alarm recovered before the data alarm. Data may
    // be observed one check later, and an alarm without datapoints recovers on its first good one.
    const isRecovering = previousState.value?.badSince !== undefined && reachability === 'up';
    const values = [
      ...toDatapoints(metrics.dataArriving, data),
      ...toDatapoints(metrics.primaryReachable, isRecovering ? 'unknown' : reachability),
    ].map((value) => ({ ...value, highResolution }));
    meter.record(values, dimensions);
  }
  const probeFailure = isPaused ? undefined : findProbeFailureReason(role, touchResult);
  if (probeFailure !== undefined) ports.log.warn('check saw nothing', { datastore: name, reason: probeFailure });
  if (probeFailure === undefined || (await isProbeFailureReported(ports, name)))
    meter.count(metrics.probeRan, dimensions);
  // Without a good datapoint after the bad ones, CloudWatch would raise `primary-down` minutes after the promotion.
  if (role === 'PRIMARY' && previousState.value?.role === 'SECONDARY' && probeFailure === undefined)
    meter.record([{ name: metrics.dataArriving, value: 1, highResolution }], dimensions);
  await repairAnnouncement(ports, target, { member: localMember, touchResult });
  const wasReached = previousState.value !== undefined && wasPrimaryReached(previousState.value);
  return { failingSince: state.badSince, isCutOff: role === 'SECONDARY' && reachability === 'down' && wasReached };
};

/** If the journal cannot be read, operators are assumed not to know. */
const isProbeFailureReported = async ({ journal }: CheckPorts, name: string): Promise<boolean> => {
  const [incident, state] = await Promise.all([
    attemptOrUnknown(() => journal.readIncident(name)),
    attemptOrUnknown(() => journal.readReconcile(name)),
  ]);
  return hasIncidentForProbeFailure(valueOrUndefined(incident)?.outage, valueOrUndefined(state)?.standing);
};

/**
 * A cache that is ahead of the API is the primary and needs heartbeats. The intent is only read if that may be the
 * case.
 */
const readRoles = async (
  { clock, journal, topology }: CheckPorts,
  { localRegion, name, datastore }: DatastoreContext,
): Promise<CallResult<GroupView>> => {
  const group = await topology.readGroup(localRegion, datastore.globalReplicationGroupId);
  if (valueOrUndefined(group)?.status !== 'modifying' || getReportedPrimary(group) === localRegion) return group;
  const incident = valueOrUndefined(await attemptOrUnknown(() => journal.readIncident(name)));
  const intent = incident && getLatestIntent(incident);
  return withActualRoles(group, { intent, acceptsWrites: false, now: clock.now().getTime() });
};

/**
 * A cluster that has left its Global Datastore accepts writes as a standalone cluster, so it is treated as a primary.
 */
const toProbeRole = (role: string | undefined, localMember: MemberView | undefined): ProbeMemory['role'] => {
  if (role === 'PRIMARY' || role === 'SECONDARY') return role;
  return localMember && isStandalone(localMember) ? 'PRIMARY' : 'unknown';
};

const verdicts = { arriving: 'up', stopped: 'down', unknown: 'unknown' } as const;

/** An unknown value does not publish a datapoint, because a zero would look like a measurement. */
const toDatapoints = (name: string, verdict: OutageVerdict) =>
  verdict === 'unknown' ? [] : [{ name, value: verdict === 'up' ? 1 : 0 }];

const checkCaches = async (
  ports: CheckPorts,
  { localRegion, name, datastore }: DatastoreContext,
  { role, localMember }: { role: ProbeMemory['role']; localMember: MemberView | undefined },
): Promise<{ touchResult: CallResult<TouchResponse>; isPaused?: true } & Pick<ProbeMemory, 'failedWrite'>> => {
  const parameter =
    role === 'SECONDARY'
      ? valueOrUndefined(await readRegionParameter(ports, { region: localRegion, name }))
      : undefined;
  const touchResult = await touchCaches(ports, {
    localRegion,
    name,
    datastore,
    member: localMember,
    writesHeartbeat: role === 'PRIMARY',
    parameter: parameter && (await verifyPublishedParameter(ports, { name, datastore, parameter, storesHosts: true })),
  });
  const to = role === 'PRIMARY' ? localRegion : parameter?.primaryRegion;
  // The journal is read only after a write has hung, so that a healthy check costs nothing more.
  const { local, remote } = valueOrUndefined(touchResult) ?? {};
  const hasHung = role === 'PRIMARY' ? hasSilentShard(local?.shards) : hasNoResponse(remote);
  if (to === localRegion && hasHung && (await isWritePaused(ports, name))) {
    const readOnlyResult = await touchCaches(ports, { localRegion, name, datastore, member: localMember });
    return { touchResult: readOnlyResult, isPaused: true };
  }
  return { touchResult, failedWrite: toFailedWrite(valueOrUndefined(touchResult), { role, to }) };
};

const isWritePaused = async ({ clock, journal }: CheckPorts, name: string): Promise<boolean> => {
  const incident = valueOrUndefined(await attemptOrUnknown(() => journal.readIncident(name)));
  return incident !== undefined && findActivePause(incident, clock.now().getTime()) !== undefined;
};

/**
 * Writes the heartbeat while the ElastiCache API is failing, if this Region's parameter points to its own cluster. A
 * Region's API may fail minutes before its cache does. Without heartbeats, those minutes would count as lost writes,
 * and `LossAboveLimit` would block the automatic failover.
 *
 * The parameter may be stale, in which case a replica rejects the write. For the same reason, the response is not used
 * as evidence.
 */
const writeHeartbeatIfPublished = async (
  ports: CheckPorts,
  target: DatastoreContext,
  member: CallResult<MemberView>,
): Promise<void> => {
  const { localRegion, name } = target;
  const parameter = valueOrUndefined(await readRegionParameter(ports, { region: localRegion, name }));
  if (parameter?.primaryRegion !== localRegion) return;
  const localParameter = await verifyPublishedParameter(ports, {
    ...target,
    parameter,
    member: Promise.resolve(member),
  });
  await touchCaches(ports, { ...target, localParameter, writesHeartbeat: true });
};
