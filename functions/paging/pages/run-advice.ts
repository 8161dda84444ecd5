import type { Facts, StoppedRun } from '../../advice/facts.ts';
import { buildFactsFromAvailability } from '../../advice/facts-from-availability.ts';
import { buildFactsFromEvidence } from '../../advice/facts-from-evidence.ts';
import { findFailoverAlternative, getFailoverTarget, getNextStep } from '../../advice/next-step.ts';
import type { Step } from '../../advice/step.ts';
import type { ErrorCode } from '../../contract/error-code.ts';
import type { Evidence } from '../../contract/evidence.ts';
import type { Outcome, Run } from '../../contract/execution.ts';
import type { Guard } from '../../contract/request.ts';
import type { Availability } from '../../health/availability.ts';
import { buildOverrideRequest } from './lines.ts';
import type { PageRequest } from './page.ts';

/** A run's outcome, with the code of the error that stopped the run before it changed anything. */
type StoppedOutcome = Outcome & { readonly stoppedBy: ErrorCode | undefined };

type RunRequest = Pick<Run, 'mode' | 'trigger'>;

interface Observations {
  readonly availability: Availability;
  readonly evidence: Evidence | undefined;
}

interface StopAdvice {
  readonly step: Step;
  /** The runs that an operator can start. */
  readonly requests: readonly PageRequest[];
}

export const moveAnywayLabel = 'To move anyway (DNS clients will be unable to write until DNS is updated)';

/** Returns the advice for a run that changed nothing. */
export const getAdviceAfterStop = (
  outcome: StoppedOutcome,
  run: RunRequest,
  { availability, evidence }: Observations,
): StopAdvice => {
  const stoppedRun = { region: outcome.region, request: getRequestKind(run), cause: getStopCause(outcome) };
  // The run's evidence is obsolete if the journal has since recorded the end of the outage.
  const isCurrent = evidence !== undefined && !availability.isDnsUnknown;
  const baseFacts = isCurrent
    ? buildFactsFromEvidence({ ...evidence, trigger: run.trigger }, { availability, extraObservations: undefined })
    : buildFactsFromAvailability(availability, undefined);
  const declinedTarget = outcome.heldBy === 'ApprovalDeclined' ? outcome.region : undefined;
  const facts = { ...baseFacts, declinedTarget, stopped: stoppedRun };
  const step = getNextStep(facts);
  return { step, requests: listSuggestedRuns(outcome, { step, facts, evidence }) };
};

const getRequestKind = ({ mode, trigger }: RunRequest): StoppedRun['request'] => {
  if (trigger === 'automatic') return 'automatic';
  return mode === 'switchover' ? 'switchover' : 'failover';
};

const getStopCause = ({ heldBy, stoppedBy, objections }: StoppedOutcome): StoppedRun['cause'] => {
  const hasGuard = (name: Guard): boolean => objections.some(({ guard }) => guard === name);
  if (heldBy === 'ClaimRefused') return 'otherRun';
  if (heldBy === 'ClaimLost' || stoppedBy === 'NoLongerNeeded') return 'overtaken';
  if (stoppedBy === 'EvidenceTooOld') return 'slow';
  if (heldBy === 'Unanswered' || heldBy === 'ApprovalDeclined') return 'people';
  if (hasGuard('AlreadyPrimary')) return 'alreadyPrimary';
  if (stoppedBy === 'ChangeInProgress' || hasGuard('ChangeInProgress')) return 'change';
  return hasGuard('DataStillArriving') ? 'arrivingData' : 'guard';
};

const listSuggestedRuns = (
  { datastore, region, overrideWith, heldBy }: StoppedOutcome,
  { step, facts, evidence }: { step: Step; facts: Facts & { stopped: StoppedRun }; evidence: Evidence | undefined },
): readonly PageRequest[] => {
  const { request, cause } = facts.stopped;
  const isOutage = getFailoverTarget(facts) !== undefined;
  if (step.code === 'Publish')
    return [{ label: `To point clients to ${region}`, purpose: 'PointClients', region, input: { datastore } }];
  if (cause === 'overtaken' || facts.detachingRegion || (facts.standby && findFailoverAlternative(facts))) return [];
  // Without evidence of an outage, the override is offered only to an operator who has just started this run.
  if (!isOutage && (request === 'automatic' || cause === 'people')) return [];
  // The assessment's guards are out of date, so a run that overrides them would still be held.
  if (request === 'automatic' && heldBy === 'PlanChanged')
    return [{ label: 'To see what a failover would require now', region, input: { datastore, mode: 'dry-run' } }];
  if (request === 'switchover' && step.code === 'FailOver')
    return [{ label: `To fail over to ${region}`, purpose: 'EndOutage', region, input: { datastore } }];
  if (!overrideWith) return [];
  if (request === 'switchover') return [{ label: moveAnywayLabel, region, input: overrideWith }];
  const switchover = { label: `To move the primary to ${region}`, region, input: { datastore, mode: 'switchover' } };
  return [
    ...(step.code === 'SwitchOverInstead' ? [switchover] : []),
    buildOverrideRequest(region, overrideWith, { isOutage, step: step.code, evidence }),
  ];
};
