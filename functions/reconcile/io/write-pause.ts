import { getReplicationGroupId } from '../../contract/config-regions.ts';
import type { NodeState, WritePause } from '../../contract/write-pause.ts';
import { assessObservation } from '../../health/assess-observation.ts';
import { attemptOrUnknown, valueOrUndefined } from '../../shared/call-result.ts';
import { isSameEpoch } from '../../shared/epoch.ts';
import { getEffectiveAutomation, mayAct } from '../../state/automation-switch.ts';
import { hasNetworkPath } from '../../state/io/touch-caches.ts';
import { endPause, invokePause } from '../../state/io/write-pause.ts';
import type { Observation } from '../../state/observation.ts';
import { buildLocalTarget } from '../../state/targets.ts';
import { findActivePause, getObservedPause } from '../../state/write-pause.ts';
import type { ObservedPass, Pass, ReconcilePorts } from '../pass.ts';
import {
  type Cutover,
  findLocalAddress,
  getEndedRecord,
  hasObsoleteRecord,
  isAliveForWitness,
  isSharedWithRun,
  listCutovers,
  listReleasedNodes,
  mayNeedPause,
  planPause,
} from '../write-pause.ts';

/**
 * Renews or ends the pause that this Region holds. Returns the pass with the renewed record, or undefined if writes
 * were resumed.
 */
export const reviewPause = async (
  ports: ReconcilePorts,
  pass: Pass,
  observed: ObservedPass,
): Promise<ObservedPass | undefined> => {
  const { observation } = observed;
  const pause = getObservedPause(observation);
  if (hasObsoleteRecord(observed))
    await ports.journal.updateWritePause(pass.name, { from: observation.incident.writePause, to: undefined });
  if (!pause) return observed;
  const { nodes } = await invokePause(ports, observation, { at: pause.at, nodes: pause.nodes, act: 'inspect' });
  const cutover = await findLiveCutover(ports, pass, { observation, cutovers: listCutovers(observed, nodes) });
  const plan = cutover && planPause({ cutover, previous: pause, nodes, at: pause.at, now: ports.clock.now() });
  const isShared = isSharedWithRun(observation, { pause, nodes });
  const limit = plan?.kind === 'resume' ? plan.limit : undefined;
  if (plan?.kind !== 'pause' && (limit || !isShared)) {
    const ended = getEndedRecord(pause, { limit, at: observation.readFrom });
    return (await resume(ports, observation, { pause, ended })) ? undefined : observed;
  }
  await resumeReleasedNodes(ports, observation, { pause, nodes });
  if (plan?.kind !== 'pause') return observed;
  const writePause = await applyLease(ports, observation, { from: pause, to: plan.pause, isShared });
  return writePause && withPause(observed, writePause);
};

/**
 * Pauses this Region's cluster if another Region is replacing it, and returns the pass with the new record. Makes no
 * call unless the observation suggests that. Never rejects, because the pages matter more.
 */
export const startPause = async <T extends ObservedPass>(
  ports: ReconcilePorts,
  pass: Pass,
  observed: T,
): Promise<T> => {
  const { observation } = observed;
  const at = findLocalAddress(observation);
  if (!at || getObservedPause(observation) || !mayNeedPause(observed)) return observed;
  const stored = observation.incident.writePause;
  const { nodes, detail } = await invokePause(ports, observation, { at, nodes: [], act: 'inspect' });
  if (detail !== undefined) ports.log.warn('could not inspect every node', { datastore: pass.name, reason: detail });
  const cutovers = listCutovers(observed, nodes).filter(
    ({ cutover }) => !stored?.endedBy || stored.cutover !== cutover,
  );
  const cutover =
    nodes.some(({ primary }) => primary) && (await findLiveCutover(ports, pass, { observation, cutovers }));
  if (!cutover) return observed;
  const plan = planPause({ cutover, previous: undefined, nodes, at, now: ports.clock.now() });
  if (plan.kind === 'resume') return observed;
  const lease = { from: stored, to: plan.pause, isShared: isSharedWithRun(observation, { pause: plan.pause, nodes }) };
  const result = await attemptOrUnknown(() => applyLease(ports, observation, lease));
  if (result.outcome !== 'answered')
    ports.log.warn('could not record the write pause', { datastore: pass.name, reason: result.detail });
  const writePause = valueOrUndefined(result);
  if (!writePause) return observed;
  // The pages must blame the pause, and not the cache, for a test write that has hung.
  const pausedPass = withPause(observed, writePause);
  return { ...pausedPass, assessment: assessObservation(pausedPass.observation, observed.state) };
};

/** The polling interval and deadline within a pass, as in `await-regions.ts`. */
const pollIntervalMs = 5000;
const pollDeadlineMs = 45_000;

/**
 * Watches the paused nodes until the next pass, and unpauses each as soon as it is demoted. Its waiting clients then get
 * READONLY and look for the new primary. Never extends the lease.
 */
export const awaitDemotion = async (ports: ReconcilePorts, observation: Observation): Promise<void> => {
  const { clock } = ports;
  const pause = getObservedPause(observation);
  let remainingNodes = pause?.nodes ?? [];
  while (pause && clock.now().getTime() - observation.readFrom < pollDeadlineMs) {
    await clock.sleep(pollIntervalMs);
    const { nodes } = await invokePause(ports, observation, { at: pause.at, nodes: remainingNodes, act: 'inspect' });
    const remaining = { ...pause, nodes: remainingNodes };
    if (listReleasedNodes(remaining, nodes).length === remainingNodes.length)
      return void (await resume(ports, observation, { pause: remaining }));
    const releasedNodes = await resumeReleasedNodes(ports, observation, { pause: remaining, nodes });
    remainingNodes = remainingNodes.filter((node) => !releasedNodes.includes(node));
  }
};

const withPause = <T extends ObservedPass>(observed: T, writePause: WritePause): T => ({
  ...observed,
  observation: { ...observed.observation, incident: { ...observed.observation.incident, writePause } },
});

interface Lease {
  readonly from: WritePause | undefined;
  readonly to: WritePause;
  /** A run may be holding the same pause. */
  readonly isShared: boolean;
}

/**
 * Records the lease, pauses the nodes, and then reads again what may have changed since the pass began. A run or an
 * operator may have resumed writes in the meantime, and this renewal must not undo that. Returns the pause that is in
 * effect afterwards.
 */
const applyLease = async (
  ports: ReconcilePorts,
  observation: Observation,
  { from, to: pause, isShared }: Lease,
): Promise<WritePause | undefined> => {
  const { journal, clock, log } = ports;
  const { name } = observation;
  if (!(await journal.updateWritePause(name, { from, to: pause })))
    return findActivePause(await journal.readIncident(name), clock.now().getTime());
  const { at, until, reason, to } = pause;
  const { nodes, detail } = await invokePause(ports, observation, { at, nodes: pause.nodes, until, act: 'pause' });
  const fields = { datastore: name, reason, to, shards: nodes.length, detail };
  if (detail === undefined) log.info('writes paused', fields);
  else log.warn('could not pause every node', fields);
  // A cache that denies the command is not paused, and the pages must not say that it is.
  const hasFailed = nodes.length === 0 && !getObservedPause(observation);
  const { isOverruled, isAllowed } = await readPermission(ports, observation);
  const isReleased = isOverruled || listReleasedNodes(pause, nodes).length === pause.nodes.length;
  if (!isReleased && (isShared || (isAllowed && !hasFailed))) return pause;
  const hasResumed = await resume(ports, observation, { pause });
  if (!hasResumed && hasFailed) await journal.updateWritePause(name, { from: pause, to: undefined });
  return hasResumed || hasFailed ? undefined : pause;
};

/** `isOverruled`: this Region has since taken a new epoch. `isAllowed`: the journal was read, and automation is on. */
const readPermission = async (
  { journal, parameters, clock }: ReconcilePorts,
  { localRegion, name, datastore, incident }: Observation,
): Promise<{ readonly isOverruled: boolean; readonly isAllowed: boolean }> => {
  const [latest, read] = await Promise.all([
    attemptOrUnknown(() => journal.readIncident(name)),
    parameters.readSwitch(localRegion, name),
  ]);
  const { automation } = getEffectiveAutomation(datastore.policy.automation, { read, now: clock.now() });
  const epoch = valueOrUndefined(latest)?.epoch;
  return {
    isOverruled: epoch?.region === localRegion && !isSameEpoch(epoch, incident.epoch),
    isAllowed: latest.outcome === 'answered' && mayAct(automation),
  };
};

const resume = async (
  ports: ReconcilePorts,
  observation: Observation,
  end: { readonly pause: WritePause; readonly ended?: WritePause | undefined },
): Promise<boolean> => {
  const hasResumed = await endPause(ports, observation, end);
  const fields = { datastore: observation.name, limit: end.ended?.endedBy };
  if (hasResumed) ports.log.info('writes resumed', fields);
  else ports.log.warn('could not resume writes', fields);
  return hasResumed;
};

/** Shards are demoted one by one. The others stay paused. */
const resumeReleasedNodes = async (
  ports: ReconcilePorts,
  observation: Observation,
  { pause, nodes }: { readonly pause: WritePause; readonly nodes: readonly NodeState[] },
): Promise<WritePause['nodes']> => {
  const releasedNodes = listReleasedNodes(pause, nodes);
  if (releasedNodes.length > 0)
    await invokePause(ports, observation, { at: pause.at, nodes: releasedNodes, act: 'resume' });
  return releasedNodes;
};

interface LivenessQuery {
  readonly observation: Observation;
  readonly cutover: Cutover;
}

const findLiveCutover = async (
  ports: ReconcilePorts,
  pass: Pass,
  { observation, cutovers }: { readonly observation: Observation; readonly cutovers: readonly Cutover[] },
): Promise<Cutover | undefined> => {
  const results = await Promise.all(cutovers.map((cutover) => isAlive(ports, pass, { observation, cutover })));
  return cutovers.find((_, index) => results[index]);
};

/** Whether the cutover's Region is alive now. Any failure means that it is not. */
const isAlive = async (ports: ReconcilePorts, { settings }: Pass, query: LivenessQuery): Promise<boolean> => {
  const { observation, cutover } = query;
  const { to: region, reason } = cutover;
  const outcome = observation.groups.get(region)?.outcome;
  if (outcome === 'answered')
    return (
      reason === 'switchover' || valueOrUndefined(await attemptOrUnknown(() => acceptsTestWrite(ports, query))) === true
    );
  if (outcome !== 'dark' || settings.config.witness === undefined) return false;
  const replicationGroupId = getReplicationGroupId(observation.datastore, region);
  const request = { region, replicationGroupId, ...(reason === 'replaced' && ({ role: true } as const)) };
  return isAliveForWitness(cutover, valueOrUndefined(await attemptOrUnknown(() => ports.functions.witness(request))));
};

/** An old primary also accepts writes, so the successor's own API must report it as the primary. */
const acceptsTestWrite = async (
  { functions, secrets, topology }: ReconcilePorts,
  { observation: { localRegion, name, datastore }, cutover: { to: region } }: LivenessQuery,
): Promise<boolean> => {
  const member = valueOrUndefined(await topology.readMember(region, getReplicationGroupId(datastore, region)));
  if (member?.role !== 'PRIMARY') return false;
  const target = buildLocalTarget(member, {
    access: datastore.access,
    credentials: secrets.getCached?.(name) ?? (await secrets.credentials(name, region)),
  });
  const delegateRegion = hasNetworkPath(datastore, { from: localRegion, to: region }) ? undefined : region;
  const response =
    target && (await functions.touchCache(name, { datastore: name, remote: { target } }, delegateRegion));
  return response?.remote?.wrote === true;
};
