import { getReplicationGroupId } from '../../contract/config-regions.ts';
import type { NodeState, PauseLimit, WritePause } from '../../contract/write-pause.ts';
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
  findCutover,
  findLocalAddress,
  hasObsoleteRecord,
  isAliveForWitness,
  listReleasedNodes,
  mayNeedPause,
  type PausePlan,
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
  const cutover = findCutover(observed, nodes);
  const plan: PausePlan =
    cutover && (await isAlive(ports, pass, { observation, cutover }))
      ? planPause({ cutover, previous: pause, nodes, at: pause.at, now: ports.clock.now() })
      : { kind: 'resume' };
  if (plan.kind === 'resume')
    return (await resume(ports, observation, { pause, endedBy: plan.limit })) ? undefined : observed;
  await resumeReleasedNodes(ports, observation, { pause, nodes });
  const writePause = await applyLease(ports, observation, { from: pause, to: plan.pause });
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
  const cutover = findCutover(observed, nodes);
  if (!cutover || (stored?.endedBy && stored.cutover === cutover.cutover)) return observed;
  if (!nodes.some(({ primary }) => primary) || !(await isAlive(ports, pass, { observation, cutover }))) return observed;
  const plan = planPause({ cutover, previous: undefined, nodes, at, now: ports.clock.now() });
  if (plan.kind === 'resume') return observed;
  const result = await attemptOrUnknown(() => applyLease(ports, observation, { from: stored, to: plan.pause }));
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

/**
 * Records the lease, pauses the nodes, and then reads again what may have changed since the pass began. A run or an
 * operator may have resumed writes in the meantime, and this renewal must not undo that. Returns the pause that is in
 * effect afterwards.
 */
const applyLease = async (
  ports: ReconcilePorts,
  observation: Observation,
  change: { readonly from: WritePause | undefined; readonly to: WritePause },
): Promise<WritePause | undefined> => {
  const { journal, clock, log } = ports;
  const { name } = observation;
  const { to: pause } = change;
  if (!(await journal.updateWritePause(name, change)))
    return findActivePause(await journal.readIncident(name), clock.now().getTime());
  const { at, until, reason, to } = pause;
  const { nodes, detail } = await invokePause(ports, observation, { at, nodes: pause.nodes, until, act: 'pause' });
  log.info('writes paused', { datastore: name, reason, to, shards: nodes.length, detail });
  // A cache that denies the command is not paused, and the pages must not say that it is.
  const hasFailed = nodes.length === 0 && !getObservedPause(observation);
  const isReleased = listReleasedNodes(pause, nodes).length === pause.nodes.length;
  if (!hasFailed && !isReleased && (await isStillAllowed(ports, observation))) return pause;
  const hasResumed = await resume(ports, observation, { pause });
  if (!hasResumed && hasFailed) await journal.updateWritePause(name, { from: pause, to: undefined });
  return hasResumed || hasFailed ? undefined : pause;
};

/** Whether automation is still on, and no run or pass has since given this Region a new epoch of its own. */
const isStillAllowed = async (
  { journal, parameters, clock }: ReconcilePorts,
  { localRegion, name, datastore, incident }: Observation,
): Promise<boolean> => {
  const [latest, read] = await Promise.all([
    attemptOrUnknown(() => journal.readIncident(name)),
    parameters.readSwitch(localRegion, name),
  ]);
  const { automation } = getEffectiveAutomation(datastore.policy.automation, { read, now: clock.now() });
  if (latest.outcome !== 'answered' || !mayAct(automation)) return false;
  return latest.value.epoch?.region !== localRegion || isSameEpoch(latest.value.epoch, incident.epoch);
};

const resume = async (
  ports: ReconcilePorts,
  observation: Observation,
  end: { readonly pause: WritePause; readonly endedBy?: PauseLimit | undefined },
): Promise<boolean> => {
  const hasResumed = await endPause(ports, observation, end);
  const fields = { datastore: observation.name, limit: end.endedBy };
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
