import { describeStepIfAny } from '../../advice/step-text.ts';
import { type Advice, joinAdvice, quoted } from '../../contract/advice.ts';
import { parseCause } from '../../contract/error-code.ts';
import type { Decision, Evidence, GuardViolation } from '../../contract/evidence.ts';
import type { Outcome, Run } from '../../contract/execution.ts';
import { describeIgnoredOverride } from '../../failover/held-run.ts';
import { buildSwitchoverOverride } from '../../failover/override.ts';
import type { Availability } from '../../health/availability.ts';
import { isAssessmentOutdated } from '../../health/signals-at-close.ts';
import { formatSituation, getSituationFromEvidence, wasWritable } from '../../health/situation.ts';
import { describeFinding } from '../../problems/problem.ts';
import { toSentence, withFullStop } from '../../shared/sentence.ts';
import { formatTime } from '../../shared/time.ts';
import {
  findWriteErrorCode,
  formatEvidence,
  formatExpectedLoss,
  formatGuardViolation,
  formatRisks,
  getChangeHeadline,
  getPromotionMove,
} from './lines.ts';
import type { Page } from './page.ts';
import { getAdviceAfterStop } from './run-advice.ts';
import { formatOperatorActions, type OutcomePageInput, type PageOpening } from './run-outcome-parts.ts';

/* The text of the page for a run that changed nothing: a held run or a dry run. */

export const buildStoppedOpening = ({ outcome, state, availability, openRequest }: OutcomePageInput): PageOpening => {
  // A dry run's outcome does not include an override, but its page explains how a switchover can proceed.
  const overrideWith = outcome.overrideWith ?? buildSwitchoverOverride(state);
  const result = { ...outcome, overrideWith, stoppedBy: parseCause(state.stopped).code };
  const { step, requests } = getAdviceAfterStop(result, state.run, {
    availability,
    evidence: state.assessment?.evidence,
  });
  const isDryRun = outcome.outcome === 'planned';
  const nextStep = isDryRun && availability.state !== 'unserved' ? dryRunLine : describeStepIfAny(step);
  return {
    clients: availability,
    refusal: findWriteErrorCode(state.assessment?.evidence),
    action: openRequest
      ? joinAdvice(
          [openRequest, nextStep].filter((text) => text !== undefined),
          ' ',
        )
      : nextStep,
    move: isDryRun || requests.length > 0 ? getPromotionMove('offered', state.assessment?.evidence) : undefined,
    requests,
    ...((step.code === 'Nothing' || step.code === 'SeeStatus') && { opensIncident: false }),
  };
};

const dryRunLine = 'Nothing was changed. This dry run shows what a real run would do.';

/**
 * The approval request's incident represents the outage, so this page does not alert the person who has just declined.
 * The next request alerts again.
 *
 * A game day stops after a decline. Replication then resumes, so the failover that this page would suggest would be
 * held.
 */
export const getDeclineOverrides = ({ isGameDay }: OutcomePageInput): Partial<Page> => ({
  opensIncident: false,
  ...(isGameDay && {
    action: 'Wait: the game day will stop and let writes resume.',
    requests: [],
    move: undefined,
  }),
});

/** "Nothing changed" applies only to this run, so the subject mentions any other change in progress. */
export const getBlockedHeadline = ({ heldBy }: Outcome, evidence: Evidence | undefined): string | undefined =>
  heldBy === 'ClaimRefused' || heldBy === 'ClaimLost'
    ? 'another run is active'
    : evidence && getChangeHeadline(evidence);

/** The facts for a held run or a dry run. */
export const describeStop = ({ outcome, state, availability }: OutcomePageInput): Pick<Page, 'facts' | 'details'> => {
  const { decision, evidence } = state.assessment ?? {};
  // An operator may have to decide on a failover, and needs to know how much data it would lose.
  const needsFailoverDecision =
    evidence && isBlockedByEvidence(outcome) && state.run.mode !== 'switchover' && mayFailOver(evidence);
  const blockers = listCurrentBlockers(outcome);
  const isUnconfirmed = blockers.some(({ guard }) => guard === 'TooFewConfirmations');
  // The ages in this evidence would contradict the first line, and the approval request has already shown it.
  const isStale =
    outcome.heldBy === 'ApprovalDeclined' && isAssessmentOutdated(state.assessment, new Date(outcome.closedAt));
  const isEndedByRun = (reason: string): boolean => reason === 'PromotionUntried' && state.run.mode === 'switchover';
  const loss = needsFailoverDecision ? formatExpectedLoss(evidence) : [];
  const reasons = [...formatReasons(outcome, decision), ...describeNextRequest(outcome, state.run, availability)];
  const ignoredOverride = describeIgnoredOverride(state) ?? [];
  const evidenceAge = describeEvidenceAge({ outcome, state, availability });
  const findings = [
    ...blockers.map(formatGuardViolation),
    ...(needsFailoverDecision ? formatRisks(evidence) : []),
    ...formatOperatorActions(outcome),
    ...(evidence && outcome.outcome === 'planned'
      ? formatSituation(getSituationFromEvidence(evidence, availability))
      : []),
    ...(outcome.readiness ?? []).filter((finding) => !isEndedByRun(finding.reason)).map(describeFinding),
  ];
  const assessmentFacts = [...loss, ...findings];
  return {
    facts: [
      ignoredOverride,
      evidenceAge && assessmentFacts.length > 0
        ? [...reasons, evidenceAge, ...assessmentFacts]
        : [...loss, ...reasons, ...findings],
    ].flat(),
    details: [
      ...(evidence && (needsFailoverDecision || isUnconfirmed) && !isStale ? formatEvidence(evidence) : []),
      ...(outcome.plan ?? []).map(({ call, before, after }) => `Would call ${call}: ${before} -> ${after}`),
    ],
  };
};

/**
 * Adds a timestamp to the run's evidence if the first line is not based on it. The evidence's ages and tense date from
 * the assessment.
 */
const describeEvidenceAge = ({
  outcome,
  state: { assessment },
  availability,
}: OutcomePageInput): string | undefined => {
  if (!assessment) return undefined;
  const hasRecovered = availability.state === 'served' && !wasWritable(assessment.evidence);
  return hasRecovered || outcome.heldBy === 'ClaimLost' || isAssessmentOutdated(assessment, new Date(outcome.closedAt))
    ? `The following is from this run's last check at ${formatTime(assessment.assessedAt)} and may be out of date:`
    : undefined;
};

const describeNextRequest = (
  { heldBy, closedAt }: Outcome,
  { trigger, waits }: Run,
  { state }: Availability,
): string[] =>
  heldBy === 'ApprovalDeclined' && trigger === 'automatic' && state !== 'served'
    ? [
        `If the outage continues, you will be asked again after ${formatTime(Date.parse(closedAt) + waits.approval * 1000)}.`,
      ]
    : [];

/** After `PlanChanged`, the assessment's evidence is out of date. */
const isBlockedByEvidence = ({ outcome, heldBy }: Outcome): boolean => outcome === 'held' && heldBy !== 'PlanChanged';

export const listCurrentBlockers = ({
  heldBy,
  objections: blockers,
}: Pick<Outcome, 'heldBy' | 'objections'>): readonly GuardViolation[] => (heldBy === 'PlanChanged' ? [] : blockers);

const mayFailOver = (evidence: Evidence): boolean => evidence.roles.here === 'SECONDARY' && !wasWritable(evidence);

/**
 * Explains why a run was held, or what it would do. If a guard made the decision, that guard's line gives the reason.
 */
const formatReasons = (
  { outcome, reason, objections: blockers, heldBy }: Outcome,
  decision: Decision | undefined,
): Advice[] => {
  const guardDecision =
    heldBy === undefined && blockers.some(({ guard }) => guard === decision?.code) ? decision : undefined;
  const verb = guardDecision?.action === 'hold' ? 'stop' : guardDecision?.action;
  if (outcome === 'planned') return [withFullStop(`A real run ${verb ? `would ${verb}` : reason}`)];
  if (heldBy === 'ApprovalDeclined') return [quoted(toSentence(reason))];
  return guardDecision ? [] : [toSentence(reason)];
};
