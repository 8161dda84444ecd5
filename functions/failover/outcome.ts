import { Approval } from '../contract/approval.ts';
import type { Evidence } from '../contract/evidence.ts';
import { BlockReason, isDryRun, type Outcome } from '../contract/execution.ts';
import type { Fence } from '../contract/fence.ts';
import type { ExpectedLoss } from '../contract/journal.ts';
import { anonymousApprover, discardPlaceholder } from '../contract/placeholders.ts';
import { getLastPromotionCheck, type RunState } from '../contract/run-state.ts';
import { getSourceVerdict } from '../decision/confirmations.ts';
import { getExpectedLoss, maxUnobservedMs } from '../decision/data-loss.ts';
import { describeCaughtError } from '../shared/errors.ts';
import { buildOverrideInput, buildSwitchoverOverride } from './override.ts';

/** Builds the outcome of a run that did not fail. Pure: the same state always produces the same outcome. */
export const buildRunOutcome = (
  state: RunState,
  { region, closedAt }: { region: string; closedAt: string },
): Outcome => {
  const { run, assessment, check, verification } = state;
  const base = {
    datastore: run.datastore,
    region,
    closedAt,
    degraded: verification?.differences ?? [],
    // If the run waited and then proceeded, its guards no longer applied.
    objections: verification && assessment?.decision.action === 'wait' ? [] : (assessment?.decision.objections ?? []),
    ...getOperatorInput(state),
  };
  if (verification && check) return buildPromotionOutcome(state, { ...base, epoch: check.epoch });
  if (isDryRun(run) && assessment)
    return {
      ...base,
      outcome: 'planned',
      reason: `would ${assessment.decision.action}: ${assessment.decision.reason}`,
      plan: assessment.plan,
      readiness: assessment.readiness,
    };
  const blockedBy = getBlockReason(state);
  return {
    ...base,
    outcome: 'held',
    reason: describeBlockReason(state),
    ...(blockedBy && { heldBy: blockedBy }),
    overrideWith: buildOverride(state),
  };
};

/**
 * Collects the operators' input: waivers, the approval and the automation switch, with names exactly as they were
 * entered.
 */
const getOperatorInput = ({ assessment, approval, promotion, publication, check, separationApproval }: RunState) => {
  const waived = assessment?.decision.waived ?? [];
  const switchNote = assessment?.evidence.switchNote;
  const response = check?.separated ? separationApproval : approval;
  const parsedApproval = promotion ? Approval.safeParse(response).data : undefined;
  const published = publication?.[0];
  const promotedAt = published && 'record' in published ? published.record.promotedAt : undefined;
  return {
    ...(waived.length > 0 && { waived }),
    ...(parsedApproval && { approvedBy: discardPlaceholder(parsedApproval.approvedBy) ?? anonymousApprover }),
    ...(switchNote !== undefined && { switchNote }),
    ...(promotedAt !== undefined && { promotedAt }),
  };
};

type BaseOutcome = Pick<
  Outcome,
  'datastore' | 'region' | 'closedAt' | 'degraded' | 'objections' | 'epoch' | 'promotedAt'
>;

/**
 * Returns the time at which clients that read this Region's parameter could write again. This precedes the run's
 * verification if a switchover kept waiting for the ElastiCache API, or if `Reconcile` published while a separation
 * request was open.
 */
export const getWritableAt = (state: Partial<RunState>): string | undefined => {
  if (state.separationError) return state.check?.visibleAt;
  const check = getLastPromotionCheck(state);
  return state.run?.mode === 'switchover' && check?.isAhead ? check.visibleAt : state.verification?.verifiedAt;
};

/**
 * Builds the outcome of a switchover. The interruption began when the fence was raised or, without a fence, when
 * ElastiCache was called.
 */
const buildSwitchoverOutcome = (state: RunState, base: BaseOutcome): Outcome => {
  const { run, promotion, verification } = state;
  const writableAt = getWritableAt(state);
  const fence = verification?.fence;
  const since = fence?.raisedAt ?? promotion?.calledAt;
  const from = promotion?.from ?? fence?.region ?? 'the old primary';
  const unprovenReason =
    run.fence === false ? 'the request specified that writes should not be paused' : findUnprovenReason(fence);
  const recoveryPoint =
    unprovenReason === undefined || fence?.isMarkLost ? undefined : getLossAtPromotion(state).recoveryPoint;
  return {
    ...base,
    outcome: unprovenReason === undefined ? 'lossless' : 'lossy',
    reason: unprovenReason ?? `all writes that ${from} acknowledged have reached ${base.region}`,
    ...(recoveryPoint !== undefined && { recoveryPoint: new Date(recoveryPoint).toISOString() }),
    // If there was no fence or it broke, it is unknown how long clients could not write.
    ...(since !== undefined &&
      writableAt !== undefined &&
      run.fence !== false &&
      fence?.broken === undefined && { rtoMs: Date.parse(writableAt) - Date.parse(since) }),
  };
};

/** Whether a promotion took so long that the old primary may have served clients unobserved. */
export const isPromotionLate = (calledAt: string, doneAt: number): boolean =>
  doneAt - Date.parse(calledAt) > maxUnobservedMs;

/**
 * Whether a completed switchover shows evidence of lost writes. A switchover is also `lossy` if it merely lacks proof,
 * which in some accounts may happen every time. An operator who disables the fence accepts losing the last few seconds,
 * but not minutes.
 */
export const hasEvidenceOfLoss = ({ run, promotion, verification }: RunState): boolean => {
  if (run.mode !== 'switchover' || !verification) return false;
  const { fence, verifiedAt } = verification;
  if (!fence) return isPromotionLate(promotion?.calledAt ?? run.openedAt, Date.parse(verifiedAt));
  const { hasLapsed, isMarkLost, brokenBy, areRolesTrue, changes, demotedAt } = fence;
  const wasUnfenced = demotedAt === undefined || (brokenBy === 'Count' && changes !== undefined);
  return Boolean(hasLapsed || isMarkLost || brokenBy === 'Replaced' || (areRolesTrue && wasUnfenced));
};

/**
 * Whether a switchover's pause was intact when its run ended, but the old primary had not been demoted. No write is
 * known to be lost, and none is unless the pause ends first, which the run will never see.
 */
export const isPauseUnconfirmed = ({ verification }: RunState): boolean => {
  const fence = verification?.fence;
  return fence !== undefined && fence.broken === undefined && fence.demotedAt === undefined;
};

/** The longest time between two `Probe` checks in normal operation. */
const maxCheckIntervalMs = 120_000;

/**
 * Returns the start of the outage, which is the last check at which data advanced. If replication stopped well before
 * the outage, the first failed check is more accurate. A primary that rejects writes may still send data, so the
 * evidence cannot date that kind of outage.
 */
const getOutageStart = ({ badSince, dataArriving: { lastMovedAt }, confirmations }: Evidence): number | undefined => {
  if (badSince === undefined)
    return confirmations.some(({ code }) => code === 'WritesRefused') ? undefined : lastMovedAt;
  return lastMovedAt === undefined || badSince - lastMovedAt > maxCheckIntervalMs ? badSince : lastMovedAt;
};

/**
 * Returns the evidence that dates the downtime, and its start. An outage includes the wait for approval, but a primary
 * that was working when the run assessed it may have served clients until the final check.
 */
const findDowntimeStart = ({
  assessment,
  approval,
  promotion,
}: RunState): { readonly evidence?: Evidence; readonly since?: number | undefined } => {
  const [first, last] = [assessment?.evidence, promotion?.lastCheck?.evidence];
  if (first && (approval === undefined || showsFailure(first)))
    return { evidence: first, since: getOutageStart(first) };
  if (!last) return {};
  const isWritable = !showsFailure(last) && getSourceVerdict(last, 'ownReach') === 'up';
  return { evidence: last, since: isWritable ? last.readFrom : getOutageStart(last) };
};

const showsFailure = ({ badSince, hasUnwritableShard, confirmations }: Evidence): boolean =>
  badSince !== undefined ||
  hasUnwritableShard === true ||
  getSourceVerdict({ confirmations }, 'clientView') === 'down' ||
  confirmations.some(({ code }) => code === 'WritesRefused');

/**
 * Returns the loss as of the final check before the call. A stored run may have only its assessment.
 */
export const getLossAtPromotion = ({ check, assessment }: RunState): ExpectedLoss =>
  check?.loss ?? (assessment ? getExpectedLoss(assessment.evidence) : {});

const buildPromotionOutcome = (state: RunState, base: BaseOutcome): Outcome => {
  const { run, promotion, check, verification } = state;
  if (promotion?.outcome === 'already-primary')
    return {
      ...base,
      outcome: 'adopted',
      reason: `${base.region} was already the primary. Its endpoint has been published and verified`,
    };
  if (run.mode === 'switchover') return buildSwitchoverOutcome(state, base);
  const { evidence, since: outageStart } = findDowntimeStart(state);
  // If the response to the call was lost, the parameter still has its time.
  const calledAt = promotion?.calledAt ?? base.promotedAt;
  // After a slow promotion, the loss is unknown: an old primary that recovered in the meantime accepted writes until it
  // was demoted.
  const isLossUnknown =
    verification && calledAt !== undefined && isPromotionLate(calledAt, Date.parse(verification.verifiedAt));
  const { boundMs, recoveryPoint } = getLossAtPromotion(state);
  const bound = isLossUnknown ? undefined : boundMs;
  // If data was only observed long after it was written, this Region ran no checks in between, so it is unknown when
  // clients stopped being able to write. If no arrival was recorded, the first failed check is used instead.
  const movedAt = evidence?.dataArriving.lastMovedAt ?? outageStart;
  const hasMonitoringGap =
    movedAt !== undefined && recoveryPoint !== undefined && movedAt - recoveryPoint > maxUnobservedMs;
  const writableAt = getWritableAt(state);
  return {
    ...base,
    outcome: check?.separated ? 'separated' : 'lossy',
    reason: check?.detail ?? 'promoted',
    ...(outageStart !== undefined &&
      !hasMonitoringGap &&
      writableAt !== undefined && { rtoMs: Date.parse(writableAt) - outageStart }),
    ...(bound !== undefined && { rpoBoundMs: bound }),
    ...(recoveryPoint !== undefined && { recoveryPoint: new Date(recoveryPoint).toISOString() }),
  };
};

const describeBlockReason = ({ run, assessment, unapproved, stopped }: RunState): string => {
  if (stopped) return describeCaughtError(stopped);
  if (unapproved?.Error === 'States.Timeout') return 'the approval request was not answered in time';
  if (unapproved) return `the request was declined: ${discardPlaceholder(unapproved.Cause) ?? 'no reason was given'}`;
  if (run.claim === 'refused') return `another run holds the lock: ${run.claimedBy ?? 'unknown'}`;
  return assessment?.decision.reason ?? 'nothing was assessed';
};

/**
 * Returns the reason that the run was blocked, if it is not a guard. In the workflow, only errors with these names end
 * the run as `held`.
 */
const getBlockReason = ({ run, unapproved, stopped }: RunState): BlockReason | undefined => {
  if (stopped) return BlockReason.safeParse(stopped.Error).data;
  if (unapproved) return unapproved.Error === 'States.Timeout' ? 'Unanswered' : 'ApprovalDeclined';
  return run.claim === 'refused' ? 'ClaimRefused' : undefined;
};

/** Builds the execution input that would override the hold. */
const buildOverride = ({ run, assessment, stopped }: RunState): Record<string, unknown> | undefined => {
  // Another run has taken over and is in progress, so there is nothing to override.
  if (!assessment || stopped?.Error === 'ClaimLost') return undefined;
  if (run.mode === 'switchover') return buildSwitchoverOverride({ run, assessment });
  return buildOverrideInput({ datastore: run.datastore, ...assessment });
};

/**
 * Returns the reason why it cannot be proven that every write acknowledged by the old primary was replicated. Undefined
 * if it is proven.
 */
export const findUnprovenReason = (fence: Fence | undefined): string | undefined => {
  if (!fence) return 'it is unknown how long writes were paused';
  return (
    fence.broken ??
    (fence.demotedAt === undefined ? `${fence.region} has not yet been observed as a replica` : undefined)
  );
};
