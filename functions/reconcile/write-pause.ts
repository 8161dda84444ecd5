import { getWorkflowName } from '../contract/deployment.ts';
import { type CacheAddress, longLeaseMs } from '../contract/fence.ts';
import { names } from '../contract/names.ts';
import type { Region } from '../contract/region.ts';
import type { WitnessResponse } from '../contract/witness.ts';
import type { FenceRecord, NodeState, PauseLimit, WritePause } from '../contract/write-pause.ts';
import { hasWritableNode } from '../decision/replication.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { formatEpoch } from '../shared/epoch.ts';
import { findPauseLimit } from '../shared/pause-limits.ts';
import { minuteMs } from '../shared/time.ts';
import { mayAct } from '../state/automation-switch.ts';
import { listLocalShards } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import { findLocalMember, isLocalStandalone } from '../state/roles.ts';
import { getSelfReportedRole } from '../state/successor.ts';
import { buildLocalTarget, buildPublishedTarget } from '../state/targets.ts';
import { getObservedPause, hasNoResponse, hasSilentShard } from '../state/write-pause.ts';
import type { ObservedPass } from './pass.ts';
import { getFencingEpoch } from './replaced.ts';

/*
 * Invariant: a cluster is paused only if ElastiCache is about to discard its writes, and only while the Region that
 * replaces it is known to be alive. Each pass proves both again. Missing or stored evidence never starts or renews a
 * pause, because a wrong pause is an outage that we caused.
 */

type PassView = Pick<ObservedPass, 'observation' | 'state'>;

/** The cutover that would discard this cluster's writes. */
export type Cutover = Pick<WritePause, 'reason' | 'to' | 'cutover'>;

/** How long a Region holds a switchover's pause. Clients cannot write anywhere in the meantime. */
export const maxSwitchoverPauseMs = 15 * minuteMs;

/** Whether the nodes are worth inspecting for a new pause. False in every pass of a healthy datastore. */
export const mayNeedPause = (pass: PassView): boolean => {
  const { observation } = pass;
  const { member, touchResult } = observation;
  const isUnread = listLocalShards(touchResult).length === 0 && member.outcome !== 'answered';
  const mayBePrimary = hasWritableNode(observation) || hasHungWrite(observation) || isUnread;
  return (mayBePrimary && findReplacement(pass) !== undefined) || mayHoldSwitchover(observation);
};

/** Whether the journal has a record of a pause that has expired or hit a limit, and whose cutover is over. */
export const hasObsoleteRecord = (pass: PassView & Pick<ObservedPass, 'assessment'>): boolean =>
  pass.observation.incident.writePause !== undefined &&
  getObservedPause(pass.observation) === undefined &&
  pass.assessment.health.name === 'served' &&
  !mayNeedPause(pass);

/**
 * Returns the record to keep after writes have been resumed. A switchover's record stays as an expired lease, because
 * nothing else in this Region shows what the change in progress is.
 */
export const getEndedRecord = (
  pause: WritePause,
  { limit, at }: { readonly limit: PauseLimit | undefined; readonly at: number },
): WritePause | undefined => {
  if (limit) return { ...pause, endedBy: limit };
  return pause.reason === 'switchover' ? { ...pause, until: at } : undefined;
};

/** Returns the address of this Region's cache. A cache may recover before its Region's ElastiCache API. */
export const findLocalAddress = (observation: Observation): CacheAddress | undefined => {
  const { localRegion, member, localParameter, datastore } = observation;
  const auth = { access: datastore.access, credentials: undefined };
  const target =
    member.outcome === 'answered'
      ? buildLocalTarget(member.value, auth)
      : localParameter?.primaryRegion === localRegion && buildPublishedTarget(localParameter, auth);
  return target ? { host: target.host, port: target.port, tls: target.tls, cluster: target.cluster } : undefined;
};

/**
 * Lists the cutovers that justify a pause, provided that their Region is alive. A replacement comes first, because it
 * has no time limit. A switchover's target is published before its API reports it as the primary, so both may apply.
 */
export const listCutovers = (pass: PassView, nodes: readonly NodeState[]): readonly Cutover[] =>
  [findReplacement(pass), findSwitchover(pass.observation, nodes)].filter((cutover) => cutover !== undefined);

/**
 * Whether a run may be holding the same pause. A node has only one, so unpausing it would make that run lose writes. A
 * pause without evidence is then left to expire, unless an operator has asked to resume writes during a partition.
 */
export const isSharedWithRun = (
  observation: Observation,
  { pause, nodes }: { readonly pause: WritePause; readonly nodes: readonly NodeState[] },
): boolean => {
  const { automation, groups } = observation;
  const isTurnedOff = automation !== 'unreadable' && !mayAct(automation);
  if (isTurnedOff && groups.get(pause.to)?.outcome !== 'answered') return false;
  return nodes.length === 0 ? pause.reason === 'switchover' : findRecentFence(observation, nodes) !== undefined;
};

/** A run in this Region overrules any fence that was raised before it. */
const findRecentFence = ({ readAt, incident }: Observation, nodes: readonly NodeState[]): FenceRecord | undefined => {
  const since = Math.max(readAt - maxSwitchoverPauseMs, Date.parse(incident.intent?.calledAt ?? '1970'));
  return nodes.flatMap((node) => node.fence ?? []).find(({ raisedAt }) => raisedAt > since);
};

/** Lists the Regions that have reported themselves as secondaries since this Region became the primary. */
export const listFormerSecondaries = ({ observation, state }: PassView): Region[] => {
  const role = getSelfReportedRole(observation, observation.localRegion);
  return [...observation.groups.keys()].filter(
    (region) =>
      role !== 'SECONDARY' &&
      (state?.secondaries?.includes(region) ||
        (role === 'PRIMARY' && getSelfReportedRole(observation, region) === 'SECONDARY')),
  );
};

/**
 * A higher epoch alone does not show which cluster ElastiCache keeps. An operator can publish an old primary that was
 * never demoted, and after a separation both clusters keep their data.
 */
const findReplacement = (pass: PassView): Cutover | undefined => {
  const { observation } = pass;
  const epoch = getFencingEpoch(pass);
  if (!epoch || isLocalStandalone(observation)) return undefined;
  const wasPromotedLater =
    getSelfReportedRole(observation, observation.localRegion) === 'SECONDARY' ||
    listFormerSecondaries(pass).includes(epoch.region);
  const successorView = valueOrUndefined(observation.groups.get(epoch.region));
  const isSeparated =
    valueOrUndefined(observation.published.get(epoch.region))?.separated === true ||
    (successorView !== undefined && !findLocalMember(successorView, observation));
  return wasPromotedLater && !isSeparated
    ? { reason: 'replaced', to: epoch.region, cutover: formatEpoch(epoch) }
    : undefined;
};

/**
 * A fence is raised before the call, so only this Region's own API shows that the call was made. The fence's record
 * outlives its pause, so a pause that has ended is not started again.
 */
const mayHoldSwitchover = (observation: Observation): boolean => {
  const { localRegion, groups, automation } = observation;
  const isMoving =
    valueOrUndefined(groups.get(localRegion))?.status === 'modifying' ||
    (getSelfReportedRole(observation, localRegion) === 'SECONDARY' && getObservedPause(observation) !== undefined);
  return mayAct(automation) && isMoving && (getObservedPause(observation) !== undefined || hasHungWrite(observation));
};

/** Whether a test write to this Region's cache got no response. */
const hasHungWrite = ({ localRegion, localParameter, touchResult }: Observation): boolean => {
  const remote = localParameter?.primaryRegion === localRegion ? valueOrUndefined(touchResult)?.remote : undefined;
  return hasSilentShard(listLocalShards(touchResult)) || hasNoResponse(remote);
};

const findSwitchover = (observation: Observation, nodes: readonly NodeState[]): Cutover | undefined => {
  const fence = findRecentFence(observation, nodes);
  if (!fence || !mayHoldSwitchover(observation)) return undefined;
  const { groups, localRegion } = observation;
  const to = getSwitchoverTarget(fence);
  return to !== undefined && to !== localRegion && groups.has(to)
    ? { reason: 'switchover', to, cutover: fence.mark }
    : undefined;
};

/** A marker begins with the ARN of its execution, which runs in the target Region. A game day holds its own pause. */
const getSwitchoverTarget = ({ mark }: FenceRecord): Region | undefined => {
  const [, , , region, , , machine = ''] = mark.split(':');
  return getWorkflowName(machine) === names.stateMachine ? region : undefined;
};

/**
 * Whether the witness shows that a Region that this one cannot reach is alive. A successor must also still be the
 * primary: its epoch stays in DNS after ElastiCache has reverted its promotion, and does not show a separation.
 */
export const isAliveForWitness = ({ reason }: Cutover, response: WitnessResponse | undefined): boolean =>
  response?.api === 'alive' && (reason === 'switchover' ? response.status !== undefined : response.role === 'PRIMARY');

/** What to do with the nodes. `limit`: the reason why no node may stay paused. */
export type PausePlan =
  { readonly kind: 'pause'; readonly pause: WritePause } | { readonly kind: 'resume'; readonly limit?: PauseLimit };

interface PauseInput {
  readonly cutover: Cutover;
  /** The pause that is in effect. */
  readonly previous: WritePause | undefined;
  readonly nodes: readonly NodeState[];
  readonly at: CacheAddress;
  readonly now: Date;
}

/** Plans the next lease, once the cutover's Region is known to be alive. */
export const planPause = ({ cutover, previous, nodes, at, now }: PauseInput): PausePlan => {
  const pausedNodes = previous?.nodes ?? [];
  const primaries = nodes.flatMap((node) => {
    const { shard, primary, fence, usedMemory } = node;
    if (!primary || usedMemory === undefined || !isCoveredBy(cutover, node)) return [];
    const startMemory =
      pausedNodes.find(({ process }) => process === primary.process)?.usedMemory ??
      (cutover.reason === 'switchover' ? fence?.usedMemory : undefined) ??
      usedMemory;
    return [{ record: { shard, ...primary, usedMemory: startMemory }, limit: findPauseLimit(node, startMemory) }];
  });
  const [limit] = primaries.flatMap((primary) => primary.limit ?? []);
  if (limit) return { kind: 'resume', limit };
  if (primaries.length === 0) return { kind: 'resume' };
  // A node that did not respond may still be paused, and must be unpaused later.
  const silentNodes = pausedNodes.filter(({ shard }) => !nodes.some((node) => node.shard === shard));
  const since = previous?.since ?? now.toISOString();
  const records = [...primaries.map(({ record }) => record), ...silentNodes];
  return { kind: 'pause', pause: { ...cutover, since, until: now.getTime() + longLeaseMs, at, nodes: records } };
};

/** A run that lowers its fence deletes the fence's record. */
const isCoveredBy = ({ reason, cutover }: Cutover, { fence }: NodeState): boolean =>
  reason === 'replaced' || fence?.mark === cutover;

/** Lists the paused nodes that have since been demoted, replaced or released by their run. */
export const listReleasedNodes = (pause: WritePause, nodes: readonly NodeState[]): WritePause['nodes'] =>
  pause.nodes.filter(({ shard, process, stream }) =>
    nodes.some(
      (node) =>
        node.shard === shard &&
        !(node.primary?.process === process && node.primary.stream === stream && isCoveredBy(pause, node)),
    ),
  );
