import type { ErrorCode } from '../../contract/error-code.ts';
import type { Evidence } from '../../contract/evidence.ts';
import type { Outcome, Run } from '../../contract/execution.ts';
import type { Availability } from '../../health/availability.ts';
import { rebuild } from '../../problems/catalogue.ts';
import { dnsTodo } from '../../publication/dns-lines.ts';
import {
  decideOn,
  deferToPreferred,
  insteadOfFailover,
  mayBeOnlyCutOff,
  overrideRequest,
  waitForChange,
} from './lines.ts';
import type { PageRequest } from './page.ts';

/** The outcome of a run, and the code of the error that stopped the run before any change. */
type Ended = Outcome & { readonly stoppedBy: ErrorCode | undefined };

type Asked = Pick<Run, 'mode' | 'trigger'>;

interface Known {
  readonly availability: Availability;
  readonly evidence: Evidence | undefined;
}

/** What to do after a run, in one sentence. */
export const todoOf = (outcome: Ended, run: Asked, { availability, evidence }: Known): string => {
  const { region, degraded, overrideWith } = outcome;
  if (outcome.outcome === 'separated') return rebuild;
  if (outcome.outcome === 'planned') return 'Nothing was changed. This dry run shows what a real run would do.';
  if (isAlreadyPrimary(outcome))
    return availability.state === 'served'
      ? `Nothing was changed: ${region} is the primary already. To move it, start the switchover in the Region that should take over.`
      : `Check again in a minute. If ${region} is still the primary, point clients to it with the command below.`;
  if (outcome.outcome !== 'held')
    return degraded.length > 0 ? 'Check what this run left undone. It is named below.' : afterMove(outcome, evidence);
  const instead = evidence && insteadOfFailover(evidence, availability);
  if (isSwitchoverInOutage(outcome, availability))
    return instead ?? `${decideOn(region)} A switchover cannot move a lost primary.`;
  if (run.mode === 'switchover')
    return isChanging(outcome)
      ? 'The primary was not moved. Start the switchover again in some minutes, when the Global Datastore is available.'
      : 'The primary was not moved. Remove the cause below, and start the switchover again.';
  if (isNeedless(run, availability)) return dnsTodo(availability.dns) ?? 'Nothing to do: this run changed nothing.';
  if (isUnapprovedMove(outcome, availability))
    return dnsTodo(availability.dns) ?? 'Nothing to do: this run was not approved, and changed nothing.';
  if (outcome.heldBy === 'ClaimRefused')
    return 'Wait for the other run, which is named below. If it asks for approval, answer it.';
  if (outcome.heldBy === 'ClaimLost') return 'Follow the other pages about this datastore: this run no longer counts.';
  if (!overrideWith)
    return 'This run changed nothing. If clients cannot write, check with `gdf status` whether another run needs your approval.';
  if (isOvertaken(outcome))
    return 'Nothing to do now: the situation changed before the promotion. The next page says who can write.';
  if (instead) return instead;
  if (needsFailover(outcome, run, availability)) return whatToDecide(outcome, run, evidence);
  return isMovable(outcome, availability)
    ? 'No failover was made, because data still arrives from the primary. If you want to move the primary, start the switchover below.'
    : 'This run changed nothing. Override the guards below only if you know that they are wrong.';
};

const whatToDecide = (outcome: Ended, { trigger }: Asked, evidence: Evidence | undefined): string => {
  if (isChanging(outcome)) return waitForChange;
  // Whoever starts a run has chosen the Region already.
  const deferral = trigger === 'automatic' && evidence ? deferToPreferred(evidence) : undefined;
  if (deferral !== undefined) return deferral;
  if (outcome.heldBy === 'ApprovalDeclined')
    return `The failover was declined. To fail over to ${outcome.region} all the same, use the command below.`;
  return `${decideOn(outcome.region)} If an APPROVE? page is still open, answer that instead.`;
};

/** Behind a cut link, the old primary's Region may never learn of the failover, so only this page can warn. */
const afterMove = ({ outcome }: Ended, evidence: Evidence | undefined): string =>
  outcome === 'lossy' && evidence && mayBeOnlyCutOff(evidence)
    ? 'Check with `gdf status` whether the old primary still takes writes. If it does, keep writers away from it.'
    : 'Nothing to do now.';

export const toMoveAnyway = 'To move anyway (clients of DNS cannot write until DNS follows)';

/** What people may start after a run. */
export const requestsOf = (outcome: Ended, run: Asked, { availability, evidence }: Known): readonly PageRequest[] => {
  const { datastore, region, overrideWith } = outcome;
  if (evidence?.roles.here === 'SECONDARY' && insteadOfFailover(evidence, availability)) return [];
  if (outcome.outcome === 'held' && (isNeedless(run, availability) || isUnapprovedMove(outcome, availability)))
    return [];
  // The request would belong to the situation before that change. The next run or page has one that fits.
  if (run.trigger === 'automatic' && isOvertaken(outcome)) return [];
  // The guards of the assessment are out of date, so an override of them would hold.
  if (run.trigger === 'automatic' && outcome.heldBy === 'PlanChanged')
    return [{ why: 'To see what a failover needs now', region, input: { datastore, mode: 'dry-run' } }];
  if (isSwitchoverInOutage(outcome, availability))
    return [{ why: `To fail over to ${region}`, region, input: { datastore } }];
  if (overrideWith && run.mode === 'switchover') return [{ why: toMoveAnyway, region, input: overrideWith }];
  if (overrideWith) {
    const isOutage = needsFailover(outcome, run, availability);
    return [
      ...(isMovable(outcome, availability)
        ? [{ why: `To move the primary to ${region}`, region, input: { datastore, mode: 'switchover' } }]
        : []),
      overrideRequest(region, overrideWith, { isOutage, evidence }),
    ];
  }
  return isAlreadyPrimary(outcome) && availability.state !== 'served'
    ? [{ why: `To point clients to ${region}`, region, input: { datastore } }]
    : [];
};

/** Whether the run was started for an outage that is over. */
const isNeedless = ({ trigger }: Asked, { state }: Availability): boolean =>
  trigger === 'automatic' && state === 'served';

/**
 * Whether a request for approval expired or was declined, and nobody waits for it. The primary may have moved since.
 */
const isUnapprovedMove = ({ heldBy }: Ended, { state }: Availability): boolean =>
  state === 'served' && (heldBy === 'Unanswered' || heldBy === 'ApprovalDeclined');

const isAlreadyPrimary = ({ objections }: Ended): boolean => objections.some(({ guard }) => guard === 'AlreadyPrimary');

/** Whether an outage held a switchover. Waiting does not help then, unless a change is under way. */
const isSwitchoverInOutage = (outcome: Ended, { state }: Availability): boolean =>
  outcome.outcome === 'held' &&
  state === 'unserved' &&
  outcome.objections.some(({ guard }) => guard === 'OutageInProgress') &&
  !isChanging(outcome);

/**
 * Whether somebody asked for a failover although the primary serves clients. A switchover is better: it holds writes
 * back, and a failover would lose them.
 */
const isMovable = ({ outcome, objections }: Ended, { state }: Availability): boolean =>
  outcome === 'held' && state === 'served' && objections.some(({ guard }) => guard === 'DataStillArriving');

/** Whether a change is in progress. Clients may be served once it has ended. */
const isChanging = ({ objections, stoppedBy }: Ended): boolean =>
  stoppedBy === 'ChangeInProgress' || objections.some(({ guard }) => guard === 'ChangeInProgress');

/**
 * Whether the last check before the promotion found the primary back, or a Region promoted already. Line 1 of the
 * page is older than that check.
 */
const isOvertaken = ({ stoppedBy }: Ended): boolean => stoppedBy === 'NoLongerNeeded';

/** Whether clients wait for a failover, or may be waiting for one. */
const needsFailover = (outcome: Ended, { trigger }: Asked, { state }: Availability): boolean =>
  outcome.outcome === 'held' &&
  !isOvertaken(outcome) &&
  (state === 'unserved' || (state === 'unknown' && trigger === 'automatic'));
