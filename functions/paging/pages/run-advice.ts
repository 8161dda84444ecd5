import type { Facts, Stopped } from '../../advice/facts.ts';
import { factsOfEvidence } from '../../advice/facts-of-evidence.ts';
import { factsOfVerdict } from '../../advice/facts-of-verdict.ts';
import { failoverTarget, insteadOfFailover, nextStep } from '../../advice/next-step.ts';
import type { Step } from '../../advice/step.ts';
import type { ErrorCode } from '../../contract/error-code.ts';
import type { Evidence } from '../../contract/evidence.ts';
import type { Outcome, Run } from '../../contract/execution.ts';
import type { Guard } from '../../contract/request.ts';
import type { Availability } from '../../health/availability.ts';
import { overrideRequest } from './lines.ts';
import type { PageRequest } from './page.ts';

/** A run's outcome, with the code of the error that stopped the run before it changed anything. */
type Ended = Outcome & { readonly stoppedBy: ErrorCode | undefined };

type Asked = Pick<Run, 'mode' | 'trigger'>;

interface Known {
  readonly availability: Availability;
  readonly evidence: Evidence | undefined;
}

interface AfterStop {
  readonly step: Step;
  /** The runs that an operator can start. */
  readonly requests: readonly PageRequest[];
}

export const toMoveAnyway = 'To move anyway (DNS clients will be unable to write until DNS is updated)';

/** Returns the advice for a run that changed nothing. */
export const adviceAfterStop = (outcome: Ended, run: Asked, { availability, evidence }: Known): AfterStop => {
  const stopped = { region: outcome.region, request: requestOf(run), by: causeOf(outcome) };
  // The run's evidence is obsolete if the journal has since recorded the end of the outage.
  const isCurrent = evidence !== undefined && !availability.isDnsUnknown;
  const known = isCurrent
    ? factsOfEvidence({ ...evidence, trigger: run.trigger }, { availability, beside: undefined })
    : factsOfVerdict(availability, undefined);
  const facts = { ...known, stopped };
  const step = nextStep(facts);
  return { step, requests: requestsOf(outcome, { step, facts, evidence }) };
};

const requestOf = ({ mode, trigger }: Asked): Stopped['request'] => {
  if (trigger === 'automatic') return 'automatic';
  return mode === 'switchover' ? 'switchover' : 'failover';
};

const causeOf = ({ heldBy, stoppedBy, objections }: Ended): Stopped['by'] => {
  const has = (name: Guard): boolean => objections.some(({ guard }) => guard === name);
  if (heldBy === 'ClaimRefused') return 'otherRun';
  if (heldBy === 'ClaimLost' || stoppedBy === 'NoLongerNeeded') return 'overtaken';
  if (stoppedBy === 'EvidenceTooOld') return 'slow';
  if (heldBy === 'Unanswered' || heldBy === 'ApprovalDeclined') return 'people';
  if (has('AlreadyPrimary')) return 'alreadyPrimary';
  if (stoppedBy === 'ChangeInProgress' || has('ChangeInProgress')) return 'change';
  return has('DataStillArriving') ? 'arrivingData' : 'guard';
};

const requestsOf = (
  { datastore, region, overrideWith, heldBy }: Ended,
  { step, facts, evidence }: { step: Step; facts: Facts & { stopped: Stopped }; evidence: Evidence | undefined },
): readonly PageRequest[] => {
  const { request, by } = facts.stopped;
  const isOutage = failoverTarget(facts) !== undefined;
  if (step.code === 'Publish')
    return [{ why: `To point clients to ${region}`, purpose: 'PointClients', region, input: { datastore } }];
  if (by === 'overtaken' || facts.leaving || (facts.standby && insteadOfFailover(facts))) return [];
  // Without evidence of an outage, the override is offered only to an operator who has just started this run.
  if (!isOutage && (request === 'automatic' || by === 'people')) return [];
  // The assessment's guards are out of date, so a run that overrides them would still be held.
  if (request === 'automatic' && heldBy === 'PlanChanged')
    return [{ why: 'To see what a failover would require now', region, input: { datastore, mode: 'dry-run' } }];
  if (request === 'switchover' && step.code === 'FailOver')
    return [{ why: `To fail over to ${region}`, purpose: 'EndOutage', region, input: { datastore } }];
  if (!overrideWith) return [];
  if (request === 'switchover') return [{ why: toMoveAnyway, region, input: overrideWith }];
  const switchover = { why: `To move the primary to ${region}`, region, input: { datastore, mode: 'switchover' } };
  return [
    ...(step.code === 'SwitchOverInstead' ? [switchover] : []),
    overrideRequest(region, overrideWith, { isOutage, step: step.code, evidence }),
  ];
};
