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

/** The outcome of a run, and the code of the error that stopped the run before any change. */
type Ended = Outcome & { readonly stoppedBy: ErrorCode | undefined };

type Asked = Pick<Run, 'mode' | 'trigger'>;

interface Known {
  readonly availability: Availability;
  readonly evidence: Evidence | undefined;
}

interface AfterStop {
  readonly step: Step;
  /** What people may start. */
  readonly requests: readonly PageRequest[];
}

export const toMoveAnyway = 'To move anyway (clients of DNS cannot write until DNS follows)';

/** What to do after a run that changed nothing. */
export const adviceAfterStop = (outcome: Ended, run: Asked, { availability, evidence }: Known): AfterStop => {
  const stopped = { region: outcome.region, request: requestOf(run), by: causeOf(outcome) };
  // The end of an outage that the journal noted later makes the run's evidence obsolete.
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
  // Without a sign of an outage, only a person who has just asked for this run gets its override.
  if (!isOutage && (request === 'automatic' || by === 'people')) return [];
  // The guards of the assessment are out of date, so an override of them would hold.
  if (request === 'automatic' && heldBy === 'PlanChanged')
    return [{ why: 'To see what a failover needs now', region, input: { datastore, mode: 'dry-run' } }];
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
