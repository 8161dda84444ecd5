import type { Decision, Evidence, GuardViolation } from '../contract/evidence.ts';
import { type Assessment, isDryRun, type Run } from '../contract/execution.ts';
import type { Policy } from '../contract/policy.ts';
import type { Guard } from '../contract/request.ts';
import { describeJournalBehind } from '../state/journal-behind.ts';
import { listGuardsToApprove } from './approval.ts';
import {
  checkChangeInProgress,
  checkRolesUnclear,
  checkSeparated,
  dataLosingGuards,
  findDnsViolations,
  findGuardViolations,
  guardTable,
} from './guards.ts';

type Consequence = 'hold' | 'wait' | 'ask';

const getConsequence = (guard: Guard, evidence: Evidence, policy: Policy, now: number): Consequence => {
  const { waitWhile, holdWhile, otherwise } = guardTable[guard];
  if (waitWhile?.(evidence, policy, now)) return 'wait';
  // A manual request lists the guards that it waives. Any other guard blocks the run, and the page shows how to waive
  // it.
  if (evidence.trigger === 'manual' || otherwise === 'hold' || holdWhile?.(evidence, policy, now)) return 'hold';
  return otherwise === 'ask' || evidence.automation === 'approve' ? 'ask' : 'hold';
};

const consequencesBySeverity: readonly Consequence[] = ['hold', 'wait', 'ask'];

/**
 * Decides whether the evidence justifies promoting this Region. Pure and total: it performs no I/O and does not read
 * the clock.
 *
 * Any uncertainty prevents a promotion, because an unnecessary failover can lose acknowledged writes, whereas a late
 * failover only costs time. Invariant: replacing a "down" in the evidence with "unknown" never turns a hold into a
 * promotion.
 */
export const decide = (evidence: Evidence, policy: Policy, now: number): Decision => {
  if (evidence.trigger === 'planned') return decideSwitchover(evidence, policy, now);
  if (evidence.roles.here === 'PRIMARY') return decideAdoption(evidence, policy, now);

  const allViolations = findGuardViolations(evidence, policy, now);
  const waived = allViolations.filter(({ guard }) => isWaived(guard, evidence));
  const blockers = allViolations.filter(({ guard }) => !isWaived(guard, evidence));

  for (const action of consequencesBySeverity) {
    const firstBlocker = blockers.find(({ guard }) => getConsequence(guard, evidence, policy, now) === action);
    if (firstBlocker) return { action, ...toReason(firstBlocker), objections: blockers, waived };
  }
  const approvalReason = findApprovalReason(evidence, waived);
  const reason = approvalReason ?? describePromotionReason(waived);
  return { action: approvalReason === undefined ? 'promote' : 'ask', reason, objections: blockers, waived };
};

const describePromotionReason = (waived: readonly GuardViolation[]): string =>
  waived.length === 0
    ? 'no data is arriving, the outage is confirmed, and all checks passed'
    : `the request overrides ${waived.map(({ guard }) => guard).join(' and ')}, and all other checks passed`;

/** A switchover moves a healthy primary and is not urgent, so any guard blocks it. */
const decideSwitchover = (evidence: Evidence, policy: Policy, now: number): Decision => {
  const allViolations = findGuardViolations(evidence, policy, now);
  const alreadyPrimary = allViolations.find(({ guard }) => guard === 'AlreadyPrimary');
  if (alreadyPrimary) return { action: 'hold', ...toReason(alreadyPrimary), objections: [alreadyPrimary], waived: [] };
  const dnsBlockers = findDnsViolations(evidence);
  // The DNS blocker comes last, because the first blocker is reported as the cause of the hold, and an outage matters
  // more.
  const [blockers, waived] = evidence.move?.dns?.isAllowed
    ? [allViolations, dnsBlockers]
    : [[...allViolations, ...dnsBlockers], []];
  const [firstBlocker] = blockers;
  if (firstBlocker) return { action: 'hold', ...toReason(firstBlocker), objections: blockers, waived };
  const reason = `clients can write, data is arriving, and all ${waived.length > 0 ? 'other ' : ''}checks passed`;
  return { action: 'promote', reason, objections: [], waived };
};

/**
 * Whether a switchover is held only because DNS clients could not follow. In that case, `allowStaleDns` lets it
 * proceed.
 */
export const isBlockedOnlyByDns = ({ decision, evidence }: Pick<Assessment, 'decision' | 'evidence'>): boolean =>
  evidence.trigger === 'planned' &&
  decision.code === 'TargetUnfit' &&
  decision.objections.length === 1 &&
  evidence.target.faults.length === 0;

/**
 * Returns the reason why a promotion requires approval even though no guard blocks it. Undefined if no approval is
 * needed.
 */
export const findApprovalReason = (evidence: Evidence, waived: readonly GuardViolation[]): string | undefined => {
  const dataLosingWaiver = waived.find(({ guard }) => dataLosingGuards.includes(guard));
  if (dataLosingWaiver) return `the override of ${dataLosingWaiver.guard} may lose data: ${dataLosingWaiver.reason}`;
  return evidence.trigger === 'automatic' && evidence.automation === 'approve'
    ? 'all checks passed. Automation is set to approve'
    : undefined;
};

const isWaived = (guard: Guard, { trigger, override }: Evidence): boolean =>
  trigger === 'manual' && override.includes(guard);

const toReason = ({ guard, reason }: GuardViolation) => ({ code: guard, reason: `${guard}: ${reason}` });

/**
 * This Region already reports itself as PRIMARY. Nothing is promoted, and at most this Region's endpoint is published.
 */
const decideAdoption = (evidence: Evidence, policy: Policy, now: number): Decision => {
  const { here, trigger } = evidence;
  const allViolations = findAdoptionViolations(evidence);
  // The blocking guards are reported here too, because a manual run would have to waive them.
  if (trigger === 'automatic')
    return {
      action: 'hold',
      code: 'AlreadyPrimary',
      reason: `${here} is already the primary; Reconcile will publish it`,
      objections: allViolations,
      waived: [],
    };
  const waived = allViolations.filter(({ guard }) => isWaived(guard, evidence));
  const blockers = allViolations.filter(({ guard }) => !isWaived(guard, evidence));
  const [firstBlocker] = blockers;
  if (!firstBlocker)
    return { action: 'adopt', reason: `${here} is already the primary: publish and verify it`, objections: [], waived };
  const action = guardTable[firstBlocker.guard].waitWhile?.(evidence, policy, now) ? 'wait' : 'hold';
  return { action, ...toReason(firstBlocker), objections: blockers, waived };
};

const findAdoptionViolations = (evidence: Evidence): GuardViolation[] => {
  const { roles, here, unjournaled } = evidence;
  const changeReason = checkChangeInProgress(evidence);
  const separatedReason = checkSeparated(evidence);
  const violations: GuardViolation[] = [];
  // Another Region may be taking over. Until the change completes, it is unknown which Region will be the primary.
  if (changeReason !== undefined) violations.push({ guard: 'ChangeInProgress', reason: changeReason });
  // If the separated Region is PRIMARY again, an operator has rebuilt the Global Datastore from it. Any other Region
  // has older data.
  if (separatedReason !== undefined && evidence.separated !== here)
    violations.push({ guard: 'Separated', reason: separatedReason });
  const roleConflict = checkRolesUnclear(evidence);
  if (roleConflict !== undefined)
    violations.push({
      guard: 'RolesUnclear',
      reason: `${here} may no longer be the primary: ${roles.disagree.join('; ') || roleConflict}`,
    });
  if (roles.requested !== undefined && roles.requested !== here)
    violations.push({
      guard: 'UnexpectedPrimary',
      reason: `the primary is ${here}, but ${roles.requested} was expected`,
    });
  // The run would take an epoch and wait for writes. That epoch could outrank the failover of another Region.
  if (evidence.target.faultCodes?.includes('CacheDown'))
    violations.push({
      guard: 'TargetUnfit',
      reason: `${here} is the primary, but its cache is not responding to the health checks`,
    });
  if (unjournaled) violations.push({ guard: 'JournalBehind', reason: describeJournalBehind(unjournaled) });
  return violations;
};

/**
 * Returns the workflow's next step after an assessment. A dry run or a hold closes the run without a change.
 * `isAlmostPersistent` means that no approval is needed and the outage only has to last a few seconds longer.
 * `PromoteRegion` waits out those seconds and then reads everything again.
 */
export const chooseNextState = (
  decision: Decision,
  run: Pick<Run, 'mode' | 'claim' | 'dryRun'>,
  isAlmostPersistent = false,
): Assessment['next'] => {
  const { mode, claim: lock } = run;
  if (isDryRun(run)) return 'close';
  if (mode === 'switchover') return decision.action === 'promote' ? 'switch' : 'close';
  // Another run is already waiting or requesting approval. This run is only needed if it would promote.
  if (lock === 'contended' && decision.action !== 'promote') return 'close';
  switch (decision.action) {
    case 'promote':
    case 'adopt':
      return 'promote';
    case 'wait':
      return isAlmostPersistent && decision.objections.every(({ guard }) => timeBasedGuards.includes(guard))
        ? 'promote'
        : 'wait';
    case 'ask':
      return 'ask';
    case 'hold':
      return 'close';
  }
};

/** Guards that only require the outage to last longer. */
const timeBasedGuards: readonly Guard[] = ['NotPersistent', 'DataStillArriving'];

/**
 * Returns the decision for the second assessment, after the first was approved. The approval covers only the guards in
 * the approval request. Any other guard still blocks the run. A waiver that may lose data also blocks it unless it was
 * approved, even if the requester specified it in advance.
 */
export const decideAfterApproval = (secondDecision: Decision, approvedGuards: readonly Guard[]): Decision => {
  if (secondDecision.action !== 'ask') return secondDecision;
  const unapprovedViolation = listGuardsToApprove(secondDecision).find(({ guard }) => !approvedGuards.includes(guard));
  return unapprovedViolation
    ? {
        ...secondDecision,
        action: 'hold',
        code: unapprovedViolation.guard,
        reason: `this was detected after the approval. ${unapprovedViolation.guard}: ${unapprovedViolation.reason}`,
      }
    : { ...secondDecision, action: 'promote', reason: `approved, although ${secondDecision.reason}` };
};
