import { Approval } from '../contract/approval.ts';
import type { Evidence } from '../contract/evidence.ts';
import { HoldName, isDryRun, type Outcome } from '../contract/execution.ts';
import type { Fence } from '../contract/fence.ts';
import type { ExpectedLoss } from '../contract/journal.ts';
import { anonymous, filledIn } from '../contract/placeholders.ts';
import { lastCheckOf, type RunState } from '../contract/run-state.ts';
import { expectedLoss, maxUnseenMs } from '../decision/data-loss.ts';
import { describeCaught } from '../shared/errors.ts';
import { overrideOf, overrideOfSwitchover } from './override.ts';

/** The outcome of a run that did not fail. Pure: the same state always gives the same outcome. */
export const outcomeOf = (state: RunState, { region, closedAt }: { region: string; closedAt: string }): Outcome => {
  const { run, assessment, check, verification } = state;
  const base = {
    datastore: run.datastore,
    region,
    closedAt,
    degraded: verification?.differences ?? [],
    // If the run waited and then went on, its objections no longer applied.
    objections: verification && assessment?.decision.action === 'wait' ? [] : (assessment?.decision.objections ?? []),
    ...byPeople(state),
  };
  if (verification && check) return promoted(state, { ...base, epoch: check.epoch });
  if (isDryRun(run) && assessment)
    return {
      ...base,
      outcome: 'planned',
      reason: `would ${assessment.decision.action}: ${assessment.decision.reason}`,
      plan: assessment.plan,
      readiness: assessment.readiness,
    };
  const heldBy = holdName(state);
  return {
    ...base,
    outcome: 'held',
    reason: holdReason(state),
    ...(heldBy && { heldBy }),
    overrideWith: overrideFor(state),
  };
};

/** What people contributed: waivers, an approval and the switch, with names as people gave them. */
const byPeople = ({ assessment, approval, promotion, publication, check, separationApproval }: RunState) => {
  const waived = assessment?.decision.waived ?? [];
  const switchNote = assessment?.evidence.switchNote;
  const answer = check?.separated ? separationApproval : approval;
  const approved = promotion ? Approval.safeParse(answer).data : undefined;
  const published = publication?.[0];
  const promotedAt = published && 'record' in published ? published.record.promotedAt : undefined;
  return {
    ...(waived.length > 0 && { waived }),
    ...(approved && { approvedBy: filledIn(approved.approvedBy) ?? anonymous }),
    ...(switchNote !== undefined && { switchNote }),
    ...(promotedAt !== undefined && { promotedAt }),
  };
};

type Base = Pick<Outcome, 'datastore' | 'region' | 'closedAt' | 'degraded' | 'objections' | 'epoch' | 'promotedAt'>;

/**
 * When the clients of this Region's parameter could write again. That is before the run's verification if a switchover
 * went on to wait for ElastiCache's API, or if `Reconcile` published while people were asked about a separation.
 */
export const servedAtOf = (state: Partial<RunState>): string | undefined => {
  if (state.separationError) return state.check?.visibleAt;
  const check = lastCheckOf(state);
  return state.run?.mode === 'switchover' && check?.isAhead ? check.visibleAt : state.verification?.verifiedAt;
};

/**
 * The outcome of a switchover. The interruption began when the fence was raised, or without a fence when ElastiCache
 * was called.
 */
const switchedOver = (state: RunState, base: Base): Outcome => {
  const { run, promotion, verification } = state;
  const servedAt = servedAtOf(state);
  const fence = verification?.fence;
  const since = fence?.raisedAt ?? promotion?.calledAt;
  const from = promotion?.from ?? fence?.region ?? 'the old primary';
  const doubt = run.fence === false ? 'the request asked for no pause of writes' : whyUnproven(fence);
  const point = doubt === undefined || fence?.isMarkLost ? undefined : lossAtCall(state).recoveryPoint;
  return {
    ...base,
    outcome: doubt === undefined ? 'lossless' : 'lossy',
    reason: doubt ?? `all writes that ${from} acknowledged have reached ${base.region}`,
    ...(point !== undefined && { recoveryPoint: new Date(point).toISOString() }),
    // Without a fence, or with a broken one, nobody knows for how long clients could not write.
    ...(since !== undefined &&
      servedAt !== undefined &&
      run.fence !== false &&
      fence?.broken === undefined && { rtoMs: Date.parse(servedAt) - Date.parse(since) }),
  };
};

/** Whether a promotion took so long that the old primary may have served clients unseen. */
export const isLate = (calledAt: string, doneAt: number): boolean => doneAt - Date.parse(calledAt) > maxUnseenMs;

/**
 * Whether a finished switchover has a sign of lost writes. It is `lossy` as well if it only lacks a proof, which may be
 * so every time in some accounts. Whoever asks for no pause accepts the loss of the last seconds, but not of minutes.
 */
export const hasSignOfLoss = ({ run, promotion, verification }: RunState): boolean => {
  if (run.mode !== 'switchover' || !verification) return false;
  const { fence, verifiedAt } = verification;
  if (!fence) return isLate(promotion?.calledAt ?? run.openedAt, Date.parse(verifiedAt));
  const { hasLapsed, isMarkLost, brokenBy, areRolesTrue, changes, demotedAt } = fence;
  const wasOpen = demotedAt === undefined || (brokenBy === 'Count' && changes !== undefined);
  return Boolean(hasLapsed || isMarkLost || brokenBy === 'Replaced' || (areRolesTrue && wasOpen));
};

/** The longest time between two checks of `Probe` in normal operation. */
const apartMs = 120_000;

/**
 * When the outage began: at the last check at which data moved. If replication had stopped well before the outage,
 * the first bad check is closer to the truth. A primary that refuses writes may still send data, so the evidence does
 * not date that outage.
 */
const lastServedAt = ({ badSince, dataArriving: { lastMovedAt }, confirmations }: Evidence): number | undefined => {
  if (badSince === undefined)
    return confirmations.some(({ code }) => code === 'WritesRefused') ? undefined : lastMovedAt;
  return lastMovedAt === undefined || badSince - lastMovedAt > apartMs ? badSince : lastMovedAt;
};

/** The loss as of the last check before the call. A run that began before an upgrade has only its assessment. */
export const lossAtCall = ({ check, assessment }: RunState): ExpectedLoss =>
  check?.loss ?? (assessment ? expectedLoss(assessment.evidence) : {});

const promoted = (state: RunState, base: Base): Outcome => {
  const { run, promotion, assessment, check, verification } = state;
  if (promotion?.outcome === 'already-primary')
    return {
      ...base,
      outcome: 'adopted',
      reason: `${base.region} was the primary already; it is published and verified`,
    };
  if (run.mode === 'switchover') return switchedOver(state, base);
  const evidence = assessment?.evidence;
  const firstSign = evidence && lastServedAt(evidence);
  // If the answer to the call was lost, the parameter still has its time.
  const calledAt = promotion?.calledAt ?? base.promotedAt;
  // After a late promotion the loss is unknown: an old primary that came back meanwhile took writes until it was
  // demoted.
  const isUnbounded = verification && calledAt !== undefined && isLate(calledAt, Date.parse(verification.verifiedAt));
  const { boundMs, recoveryPoint: point } = lossAtCall(state);
  const bound = isUnbounded ? undefined : boundMs;
  // If data was seen to arrive only long after it was written, this Region made no checks in between. Then nobody knows
  // since when clients could not write. If no arrival is remembered, the first bad check takes its place.
  const movedAt = evidence?.dataArriving.lastMovedAt ?? firstSign;
  const isUnseen = movedAt !== undefined && point !== undefined && movedAt - point > maxUnseenMs;
  const servedAt = servedAtOf(state);
  return {
    ...base,
    outcome: check?.separated ? 'separated' : 'lossy',
    reason: check?.detail ?? 'promoted',
    ...(firstSign !== undefined && !isUnseen && servedAt !== undefined && { rtoMs: Date.parse(servedAt) - firstSign }),
    ...(bound !== undefined && { rpoBoundMs: bound }),
    ...(point !== undefined && { recoveryPoint: new Date(point).toISOString() }),
  };
};

const holdReason = ({ run, assessment, unapproved, stopped }: RunState): string => {
  if (stopped) return describeCaught(stopped);
  if (unapproved?.Error === 'States.Timeout') return 'nobody answered the request for approval in time';
  if (unapproved) return `the request was declined: ${filledIn(unapproved.Cause) ?? 'no reason was given'}`;
  if (run.claim === 'refused') return `another run holds the datastore: ${run.claimedBy ?? 'unknown'}`;
  return assessment?.decision.reason ?? 'nothing was assessed';
};

/** The reason for the hold, if it is not a guard. In the workflow, only failures with these names end as a hold. */
const holdName = ({ run, unapproved, stopped }: RunState): HoldName | undefined => {
  if (stopped) return HoldName.safeParse(stopped.Error).data;
  if (unapproved) return unapproved.Error === 'States.Timeout' ? 'Unanswered' : 'ApprovalDeclined';
  return run.claim === 'refused' ? 'ClaimRefused' : undefined;
};

/** The execution input that would override the hold. */
const overrideFor = ({ run, assessment, stopped }: RunState): Record<string, unknown> | undefined => {
  // Another run has taken over and is at work, so there is nothing to override.
  if (!assessment || stopped?.Error === 'ClaimLost') return undefined;
  if (run.mode === 'switchover') return overrideOfSwitchover({ run, assessment });
  return overrideOf({ datastore: run.datastore, ...assessment });
};

/** Why it is not proven that every write that the old primary acknowledged is here. Undefined if it is proven. */
export const whyUnproven = (fence: Fence | undefined): string | undefined => {
  if (!fence) return 'it is not known how long writes were paused';
  return fence.broken ?? (fence.demotedAt === undefined ? `${fence.region} was not seen as a replica yet` : undefined);
};
