import { withStatement } from '../contract/advice.ts';
import type { Epoch } from '../contract/epoch.ts';
import type { Successor } from '../contract/evidence.ts';
import { redisKeys } from '../contract/names.ts';
import { hasWritableNode } from '../decision/replication.ts';
import type { Problem, ProblemName } from '../problems/problem.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { mayAct } from '../state/automation-switch.ts';
import { getHighestReadEpoch } from '../state/journal-behind.ts';
import type { Observation } from '../state/observation.ts';
import { getLocalParameter } from '../state/published-parameter.ts';
import { describeSuccessor, findSuccessor } from '../state/successor.ts';
import type { PlannedPass } from './pass.ts';
import { describeAutomationOff } from './unresolved.ts';

/**
 * Returns the epoch to write to the key in this Region's cache, if another Region has published its endpoint as the
 * successor.
 */
export const getFencingEpoch = ({
  observation,
  state,
}: Pick<PlannedPass, 'observation' | 'state'>): Epoch | undefined => {
  if (!mayFence(observation)) return undefined;
  const successor = findSuccessor({ ...observation, state });
  return successor?.hearsay ? undefined : successor?.epoch;
};

/**
 * Whether this Region is the published primary, would fence itself for a successor, and cannot reach a Region that
 * could be one.
 */
export const mayBeReplacedUndetected = (observation: Observation): boolean => {
  const { localRegion, published } = observation;
  const isPublishedPrimary =
    getLocalParameter(observation)?.primaryRegion === localRegion &&
    getHighestReadEpoch(observation)?.region === localRegion;
  return (
    mayFence(observation) && isPublishedPrimary && [...published.values()].some(({ outcome }) => outcome === 'dark')
  );
};

const mayFence = ({ datastore, automation }: Observation): boolean => datastore.announcePrimary && mayAct(automation);

/**
 * Returns the successor that must be paged, because this Region's cache may still accept writes and this pass will not
 * stop that.
 */
export const findSuccessorToPage = ({ action, observation, assessment }: PlannedPass): Successor | undefined => {
  const { successor, separated } = assessment.evidence;
  const isUnresolved = action.kind === 'settled' || (action.kind === 'hold' && action.reason !== 'RunAtWork');
  const isWritable = hasWritableNode(observation) || valueOrUndefined(observation.touchResult)?.remote?.wrote === true;
  // The separation page has its own instructions.
  const isReported = separated !== undefined && action.kind === 'settled';
  return isUnresolved && isWritable && !isReported ? successor : undefined;
};

/** The result of a pass. `announced` is the epoch in the key in this Region's cache. */
interface PassResult {
  readonly problems: readonly Problem[];
  readonly announced: Epoch | undefined;
}

/** The problems that a replaced primary may be reported as, depending on what can be read. */
const symptoms: readonly ProblemName[] = ['RolesUnclear', 'Unconfirmed', 'PrimaryUnpublished', 'PrimaryNotAnnounced'];

/**
 * Returns the problems of a pass. If this Region has or may have been replaced, the first problem tells the operator
 * what to do.
 */
export const withSuccessor = (
  pass: PlannedPass,
  { problems, announced: announcedEpoch }: PassResult,
): readonly Problem[] => {
  const { observation, assessment } = pass;
  // A cache that is down may recover and accept writes, and a problem that was already paged would not be paged again
  // at that point.
  const areRolesUnclear =
    assessment.evidence.roles.here === 'PRIMARY' &&
    problems.some(({ reason, isMuted }) => reason === 'RolesUnclear' && !isMuted);
  const successor = areRolesUnclear ? assessment.evidence.successor : findSuccessorToPage(pass);
  // `NotDemoted` is based on what ElastiCache itself reports, and already gives the operator everything they need.
  if (!successor || problems.some(({ reason }) => reason === 'NotDemoted')) return problems;
  const symptom: Problem = problems.find(({ reason }) => symptoms.includes(reason)) ?? {
    reason: 'RolesUnclear',
    detail: describeSuccessor(successor),
  };
  const guidance = successor.hearsay
    ? adviseOnIndirectEvidence(observation, successor)
    : adviseOnPublishedSuccessor(observation, successor, announcedEpoch);
  return [
    { ...symptom, ...guidance, requests: [], isMuted: false },
    ...problems.filter((problem) => problem !== symptom),
  ];
};

type Guidance = Pick<Problem, 'action' | 'facts'>;

const adviseOnPublishedSuccessor = (
  observation: Observation,
  { epoch }: Successor,
  announcedEpoch: Epoch | undefined,
): Guidance => {
  const { localRegion } = observation;
  const { region: successorRegion } = epoch;
  const isParameterStale = getLocalParameter(observation)?.primaryRegion === localRegion;
  return {
    action: withStatement(
      'StrayWrites',
      `Keep writers away from ${localRegion} and point them to ${successorRegion}. Only ${successorRegion} will keep its data.`,
    ),
    facts: [
      `${successorRegion} was promoted after ${localRegion}. When the two Regions reconnect, ${localRegion} will resync from it and lose its own writes.`,
      ...describePrimaryKey(observation, announcedEpoch),
      ...(isParameterStale ? [`The parameter in ${localRegion} still points to ${localRegion}.`] : []),
      `Publish ${localRegion} only if ${successorRegion} is permanently lost. See the runbook for the command.`,
    ],
  };
};

const describePrimaryKey = (observation: Observation, announcedEpoch: Epoch | undefined): string[] => {
  const { localRegion, automation } = observation;
  if (!announcedEpoch) return [];
  const key = `The key ${redisKeys.primary} in ${localRegion}`;
  if (announcedEpoch.region !== localRegion)
    return [`${key} points to ${announcedEpoch.region}, so clients that follow it do not write to ${localRegion}.`];
  return [
    `${key} still points to ${localRegion}${mayAct(automation) ? '' : `, because ${describeAutomationOff(observation)}`}.`,
  ];
};

const adviseOnIndirectEvidence = (
  { localRegion }: Observation,
  { epoch: { region: successorRegion }, hearsay: indirectSource }: Successor,
): Guidance => ({
  action: `Find out whether ${successorRegion} is PRIMARY. If it is, keep writers away from ${localRegion}, because only ${successorRegion} will keep its data.`,
  facts: [
    indirectSource === 'key'
      ? `Clients that follow the key do not write to ${localRegion}.`
      : `Writes to ${localRegion} have not been stopped.`,
    `If ${successorRegion} has not taken over or is permanently lost, follow the steps in the runbook.`,
  ],
});
