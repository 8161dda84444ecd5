import { Approval, type ApprovalRequest, type ApprovalTerms, type ApprovedAction } from '../contract/approval.ts';
import type { Epoch } from '../contract/epoch.ts';
import { InvalidRequest, PlanChanged } from '../contract/errors.ts';
import type { Decision, Evidence, GuardViolation } from '../contract/evidence.ts';
import type { Assessment, Run } from '../contract/execution.ts';
import { isPlaceholder } from '../contract/placeholders.ts';
import type { Policy } from '../contract/policy.ts';
import { formatZodIssues } from '../contract/problems.ts';
import { guards } from '../contract/request.ts';
import { getNextEpoch } from '../shared/epoch.ts';
import { formatTime, formatUpperBound } from '../shared/time.ts';
import { checkTwoPersonRule, namePlaceholder, parsePrincipal } from '../state/principal.ts';
import { getReportedLossMs } from './data-loss.ts';
import { dataLosingGuards } from './guards.ts';
import { mayPrimaryBeServing } from './partition.ts';

/** Lists what an approver is asked to accept: every blocking guard, and every waiver that may lose data. */
export const listGuardsToApprove = (decision: Decision): readonly GuardViolation[] => [
  ...decision.objections,
  ...decision.waived.filter(({ guard }) => dataLosingGuards.includes(guard)),
];

/**
 * Builds the approval terms for promoting this Region from one assessment: the next epoch, the guards to waive and the
 * loss bound.
 */
export const proposePromotion = (
  datastore: string,
  { decision, evidence }: Pick<Assessment, 'decision' | 'evidence'>,
): ApprovalTerms => {
  const blockingGuards = new Set(listGuardsToApprove(decision).map(({ guard }) => guard));
  return {
    action: 'promote',
    datastore,
    target: evidence.here,
    epoch: getProposedEpoch(evidence).counter,
    waives: guards.filter((guard) => blockingGuards.has(guard)),
    lossBoundMs: getReportedLossMs(evidence) ?? 'unknown',
  };
};

/**
 * Builds the approval terms for separating this Region, under the epoch of the promotion that did not restore writes.
 * No guard is waived, so `findSeparationBlocker` can still stop the call.
 */
export const proposeSeparation = (
  datastore: string,
  { epoch, evidence }: { epoch: Epoch; evidence: Evidence },
): ApprovalTerms => ({
  action: 'separate',
  datastore,
  target: evidence.here,
  epoch: epoch.counter,
  waives: [],
  lossBoundMs: getReportedLossMs(evidence) ?? 'unknown',
});

/**
 * Sets the loss that an approval allows: the reported loss plus the loss that the policy accepts without approval. The
 * margin is needed because each assessment measures a slightly different loss. If the old primary may accept writes
 * until it is demoted, the loss is `unknown`, and the approver is told so.
 */
export const withLossMargin = (terms: ApprovalTerms, { lossLimit }: Pick<Policy, 'lossLimit'>): ApprovalTerms =>
  terms.lossBoundMs === 'unknown' ? terms : { ...terms, lossBoundMs: terms.lossBoundMs + lossLimit * 1000 };

/** Builds the approval request that is stored in the journal. */
export const buildApprovalRequest = (
  requestedTerms: ApprovalTerms,
  { owner, now, seconds }: { owner: string; now: Date; seconds: number },
): ApprovalRequest => ({
  owner,
  asked: requestedTerms,
  askedAt: now.toISOString(),
  expiresAt: new Date(now.getTime() + seconds * 1000).toISOString(),
});

/**
 * Whether someone other than the run's requester must approve it. A manual run requests approval only for possible data
 * loss, so two people must agree. An automatic run can be approved by anyone with the permission. A manual run that
 * does not waive a data loss guard may have no named requester, but can still request a separation. Anyone who gives a
 * name can approve that request.
 */
export const needsSecondApprover = (
  { trigger, requestedBy }: Pick<Run, 'trigger' | 'requestedBy'>,
  action: ApprovedAction,
): boolean => trigger === 'manual' && (action === 'promote' || !('problem' in parsePrincipal(requestedBy)));

/**
 * Returns the lowest epoch that the promotion can take. An approval is bound to this epoch because it does not depend
 * on the time.
 */
const getProposedEpoch = ({ proposedEpoch, highestEpoch, here }: Evidence): Epoch =>
  proposedEpoch ?? getNextEpoch(highestEpoch, here);

interface ApprovalContext {
  readonly run: Run;
  /** The request as currently stored in the journal. */
  readonly request: ApprovalRequest | undefined;
  /** The change that is about to be made, according to the final assessment. */
  readonly pendingChange: ApprovalTerms;
  readonly now: Date;
}

/**
 * Validates an approval immediately before the change, and returns the matching request. The request must belong to
 * this run, be open and unexpired, and cover exactly the change that is about to be made. Throws `InvalidRequest` if
 * the approval is invalid, or `PlanChanged` if the situation has changed. In both cases, nothing has been changed yet.
 */
export const validateApproval = (
  approval: Approval,
  { run, request, pendingChange, now }: ApprovalContext,
): ApprovalRequest => {
  const approverProblem = needsSecondApprover(run, pendingChange.action)
    ? checkTwoPersonRule(run.requestedBy, approval.approvedBy)
    : checkApproverName(approval);
  if (approverProblem) throw new InvalidRequest(`approval: ${approverProblem}`);
  if (request?.owner !== run.execution.id || request.declinedAt)
    throw new PlanChanged('this run no longer has an open approval request');
  if (request.usedAt)
    throw new PlanChanged(`the approval was already used at ${formatTime(request.usedAt)} and is only valid once`);
  const mismatch = describeMismatch(approval, request.asked);
  if (mismatch)
    throw new InvalidRequest(`approval: ${mismatch}; send the JSON from the page unchanged, except for your name`);
  if (now.getTime() > Date.parse(request.expiresAt))
    throw new PlanChanged(`the approval expired at ${formatTime(request.expiresAt)}`);
  const outdatedReason = checkStillCurrent(request.asked, pendingChange);
  if (outdatedReason) throw new PlanChanged(outdatedReason);
  return request;
};

/**
 * A promotion may be approved with the placeholder instead of a name, because clients are waiting. A separation cannot
 * be undone, so its approval requires a real name.
 */
const checkApproverName = ({ action, approvedBy }: Approval): string | undefined => {
  if (action === 'promote' && approvedBy === namePlaceholder) return undefined;
  const principal = parsePrincipal(approvedBy);
  return 'problem' in principal ? `approvedBy: ${principal.problem}` : undefined;
};

/** Throws `PlanChanged` if an approval without a name would waive a guard while the primary may be serving. */
export const requireEditedApproval = ({ approvedBy, waives }: Approval, evidence: Evidence): void => {
  if (waives.length > 0 && isPlaceholder(approvedBy) && mayPrimaryBeServing(evidence))
    throw new PlanChanged(
      `the primary may be serving its clients, so an approval must have your name in place of ${namePlaceholder}`,
    );
};

const comparedFields = ['action', 'datastore', 'target', 'epoch', 'lossBoundMs'] as const;

/** Describes the first field in which the approval differs from the request. */
const describeMismatch = (approval: ApprovalTerms, requestedTerms: ApprovalTerms): string | undefined => {
  const differingField = comparedFields.find((member) => approval[member] !== requestedTerms[member]);
  if (differingField)
    return `${differingField}: ${approval[differingField]} was approved, but ${requestedTerms[differingField]} was requested`;
  if (haveSameGuards(approval, requestedTerms)) return undefined;
  return `waives: [${approval.waives.join(', ')}] was approved, but [${requestedTerms.waives.join(', ')}] was requested`;
};

const haveSameGuards = (a: Pick<ApprovalTerms, 'waives'>, b: Pick<ApprovalTerms, 'waives'>): boolean =>
  guards.every((guard) => a.waives.includes(guard) === b.waives.includes(guard));

const checkStillCurrent = (requestedTerms: ApprovalTerms, pendingChange: ApprovalTerms): string | undefined => {
  if (
    requestedTerms.action !== pendingChange.action ||
    requestedTerms.target !== pendingChange.target ||
    requestedTerms.datastore !== pendingChange.datastore
  )
    return `the approval is to ${requestedTerms.action} ${requestedTerms.target}, not to ${pendingChange.action} ${pendingChange.target}`;
  if (requestedTerms.epoch !== pendingChange.epoch)
    return 'the highest known epoch has changed since the approval was requested';
  if (requestedTerms.lossBoundMs === 'unknown') return undefined;
  if (pendingChange.lossBoundMs !== 'unknown' && pendingChange.lossBoundMs <= requestedTerms.lossBoundMs)
    return undefined;
  const now = pendingChange.lossBoundMs === 'unknown' ? 'unknown' : formatUpperBound(pendingChange.lossBoundMs);
  return `the approval allows a loss of at most ${formatUpperBound(requestedTerms.lossBoundMs)}, but the possible loss is now ${now}`;
};

/** Whether an approval request can still be answered. */
export const isOpenRequest = (request: ApprovalRequest | undefined, now: number): request is ApprovalRequest =>
  request !== undefined && !request.usedAt && !request.declinedAt && Date.parse(request.expiresAt) > now;

/**
 * Whether a separation request is open. While it is, no other automatic run may promote, because that would repeat the
 * promotion that just failed and invalidate the approval.
 */
export const isSeparationRequested = (request: ApprovalRequest | undefined, now: Date): boolean =>
  isOpenRequest(request, now.getTime()) && request.asked.action === 'separate';

/** Whether a separation was declined so recently that approval should not be requested again yet. */
export const wasSeparationDeclined = (
  request: ApprovalRequest | undefined,
  { seconds, now }: { seconds: number; now: Date },
): boolean =>
  request?.asked.action === 'separate' &&
  request.declinedAt !== undefined &&
  now.getTime() - Date.parse(request.declinedAt) < seconds * 1000;

/**
 * Turns `ask` into `hold` if the same request was declined recently. Approval is requested again after the approval
 * timeout, in a new outage, or as soon as the set of blocking guards changes. A manual run always requests approval.
 */
export const applyRecentDecline = (
  decision: Decision,
  context: {
    request: ApprovalRequest | undefined;
    terms: ApprovalTerms;
    trigger: Run['trigger'];
    failingSince?: number | undefined;
    seconds: number;
    now: Date;
  },
): Decision => {
  const { request, terms, trigger, failingSince = 0, seconds, now } = context;
  if (decision.action !== 'ask' || trigger === 'manual' || !request?.declinedAt) return decision;
  if (failingSince > Date.parse(request.askedAt)) return decision;
  const nextRequestAt = new Date(Date.parse(request.declinedAt) + seconds * 1000);
  const isSameRequest = terms.action === request.asked.action && haveSameGuards(terms, request.asked);
  if (now.getTime() >= nextRequestAt.getTime() || !isSameRequest) return decision;
  const retryNote = `Approval will be requested again after ${formatTime(nextRequestAt.getTime())}, or sooner if the evidence changes`;
  return {
    ...decision,
    action: 'hold',
    reason: `the failover was declined at ${formatTime(request.declinedAt)}. ${retryNote}`,
  };
};

/**
 * Parses the response to an approval request. Throws `InvalidRequest` if it is not the JSON from the command in the
 * page, so that the approver can see what is missing.
 */
export const parseApproval = (approval: unknown): Approval => {
  const parsed = Approval.safeParse(approval);
  if (parsed.success) return parsed.data;
  throw new InvalidRequest(`approval: ${formatZodIssues(parsed.error, 'the task output')}`);
};
