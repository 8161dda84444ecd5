import { buildFactsFromAvailability } from '../../advice/facts-from-availability.ts';
import { getNextStep } from '../../advice/next-step.ts';
import { describeStepIfAny } from '../../advice/step-text.ts';
import { type Advice, advice, quoted, withStatement } from '../../contract/advice.ts';
import type { Evidence, GuardViolation } from '../../contract/evidence.ts';
import type { Outcome, PromotionCheck, Run } from '../../contract/execution.ts';
import type { PageMove } from '../../contract/page.ts';
import { getLastPromotionCheck, type RunState } from '../../contract/run-state.ts';
import { mayBePartition, mayPrimaryBeServing } from '../../decision/partition.ts';
import { getLossAtPromotion, hasEvidenceOfLoss, isPauseUnconfirmed } from '../../failover/outcome.ts';
import { getPublishedPrimary } from '../../health/signals.ts';
import { wasWritable } from '../../health/situation.ts';
import { formatEpoch } from '../../shared/epoch.ts';
import { toSentence, withFullStop } from '../../shared/sentence.ts';
import { formatTime, formatUpperBound, getTimestampAgeMs, hourMs } from '../../shared/time.ts';
import { mayAct } from '../../state/automation-switch.ts';
import { formatTaggedDuration, formatTaggedTime } from './figures.ts';
import {
  buildWritableStatus,
  formatGuardViolation,
  formatOverestimateCaveat,
  formatRebuildSteps,
  formatRecoveryPoint,
  getPromotionMove,
  notifyDataOwnersAdvice,
  unknownLossStatement,
} from './lines.ts';
import type { Page } from './page.ts';
import {
  formatOperatorActions,
  getPageKind,
  type OutcomePageInput,
  overriddenPrefix,
  type PageOpening,
} from './run-outcome-parts.ts';
import { describeUnconfiguredConfirmation, isUnconfiguredConfirmation } from './unconfigured-confirmation.ts';

/* The text of the page for a run that has published a primary. */

export const buildChangedOpening = (facts: OutcomePageInput): PageOpening => {
  const { outcome, state, dns } = facts;
  const clients = buildWritableStatus(outcome.region, dns);
  const step = getNextStep(
    buildFactsFromAvailability(clients, outcome.outcome === 'separated' ? outcome.region : undefined),
  );
  const action = describeStepIfAny(step) ?? getDataLossAdvice(state) ?? getRemainingTask(outcome, state);
  return { clients, action, move: getCompletedMove(facts), requests: [] };
};

/**
 * A run that only republished the same primary has not moved anything. A separation is followed by a rebuild, not a
 * cooldown.
 */
const getCompletedMove = ({ outcome, state, cooldownSeconds = 0 }: OutcomePageInput): PageMove | undefined => {
  const { region: to, promotedAt, switchNote } = outcome;
  const evidence = state.assessment?.evidence;
  const published = evidence && getPublishedPrimary(evidence.roles);
  const isStale = outcome.outcome === 'adopted' && !isNewPrimary(outcome, state);
  if (isStale && (published ?? to) === to) return undefined;
  const hasCooldown =
    promotedAt !== undefined && !isStale && state.run.mode !== 'switchover' && outcome.outcome !== 'separated';
  return {
    ...(getPromotionMove('done', evidence) ?? { stage: 'done', from: published, to }),
    cooldown: hasCooldown ? { promotedAt, cooldownSeconds } : undefined,
    isPaused: switchNote !== undefined && evidence?.automation === 'off',
  };
};

const getRemainingTask = ({ outcome, degraded }: Outcome, { assessment }: RunState): Advice | undefined => {
  if (degraded.length > 0) return 'Review the steps that this run did not complete, listed below.';
  // In a network partition, the old primary Region may never learn of the failover, and only a witness could tell.
  return outcome === 'lossy' && assessment && mayBePartition(assessment.evidence)
    ? withStatement(
        'StrayWrites',
        'Check whether applications still write to the old primary: look at its SetTypeCmds metric in the ElastiCache console. If they do, move their traffic to the new primary.',
      )
    : undefined;
};

/**
 * The advice after a switchover that may have lost writes. Until the old primary is demoted, more writes can be lost.
 */
const getDataLossAdvice = (state: RunState): Advice | undefined => {
  if (!hasEvidenceOfLoss(state)) return undefined;
  const fence = state.verification?.fence;
  return fence && fence.demotedAt === undefined
    ? withStatement(
        'StrayWrites',
        advice`Restart the applications that are still connected to the cache in ${fence.region}. ${isPauseUnconfirmed(state) ? unconfirmedPauseAdvice : notifyDataOwnersAdvice}`,
      )
    : notifyDataOwnersAdvice;
};

const unconfirmedPauseAdvice = withStatement(
  'MayLose',
  'This run could not confirm that its writes stay paused until it is demoted. Notify the data owners if its SetTypeCmds metric shows writes before then, because they may be lost.',
);

/** The facts for a run that changed something: first the impact, then the remaining work. */
export const describeChange = (outcome: Outcome, state: RunState): Pick<Page, 'facts' | 'details'> => ({
  facts: [
    ...(getPageKind(outcome, state.run) === 'switchedOver'
      ? formatSwitchoverImpact(outcome, state.run)
      : formatImpact(outcome, state)),
    ...describeRoleDelay(getLastPromotionCheck(state)),
    ...(outcome.rpoBoundMs !== undefined ? formatOverestimateCaveat(getLossAtPromotion(state).isOverestimate) : []),
    ...outcome.degraded.map(
      (text, index) => `${toSentence(text)} ${getFollowUp(state.verification?.differenceCodes?.[index], state)}`,
    ),
    ...formatOperatorActions(outcome),
    toSentence(outcome.reason),
    ...outcome.objections.map((entry) =>
      outcome.approvedBy === undefined ? formatGuardViolation(entry) : formatApprovedGuard(entry, state),
    ),
  ],
  details: [
    ...(outcome.epoch ? [`The endpoint was published with epoch ${formatEpoch(outcome.epoch)}.`] : []),
    ...(outcome.outcome === 'separated' ? formatRebuildSteps(outcome) : []),
  ],
});

/**
 * An approval covers a guard regardless of its reason, so the check just before the call may have found a real concern.
 */
const formatApprovedGuard = (violation: GuardViolation, { assessment, promotion }: RunState): Advice => {
  if (!assessment || !isUnconfiguredConfirmation(violation.guard, assessment.evidence))
    return advice`${overriddenPrefix}${formatGuardViolation(violation)}`;
  const { decision, evidence } = promotion?.lastCheck ?? assessment;
  const realViolation = decision.objections.find(
    ({ guard }) => guard === violation.guard && !isUnconfiguredConfirmation(guard, evidence),
  );
  return realViolation
    ? advice`${overriddenPrefix}${formatGuardViolation(realViolation)}`
    : describeUnconfiguredConfirmation(assessment.evidence, 'the approval was used instead');
};

/**
 * A run may publish before ElastiCache reports the new roles. The other Region does not copy the parameter until it
 * does.
 */
const describeRoleDelay = (check: PromotionCheck | undefined): string[] => {
  if (!check?.isAhead) return [];
  return [
    check.rolesShownAt === undefined
      ? 'ElastiCache does not report the new roles yet. Until it does, the parameter in the other Region points to the old primary.'
      : `ElastiCache reported the new roles at ${formatTime(check.rolesShownAt)}. Clients that read only the parameter in the other Region had to wait until then.`,
  ];
};

/** `Reconcile` corrects the DNS record. No other difference affects writes. */
const getFollowUp = (code: 'RecordNotChanged' | undefined, { assessment }: RunState): string => {
  if (code !== 'RecordNotChanged') return 'Writes are not affected. Check this again later.';
  return assessment === undefined || mayAct(assessment.evidence.automation)
    ? 'Reconcile will retry every minute.'
    : 'Reconcile will not retry until automation is turned on.';
};

/**
 * The run measures downtime at its own Region's parameter. The other parameters, DNS and the takeover flag may be
 * updated later.
 */
const formatDowntime = ({ region, rtoMs }: Outcome, bound: 'at most' | 'about'): Advice => {
  const prefix =
    bound === 'about'
      ? `As observed from ${region}, and excluding application restarts, the cache was unavailable for writes`
      : `For clients that follow the parameter in ${region} without a restart, writes were interrupted`;
  if (rtoMs === undefined) return `${prefix} for an unknown time.`;
  return advice`${prefix} for ${bound} ${bound === 'about' ? formatTaggedDuration('WaitedMs', rtoMs) : formatUpperBound(rtoMs)}.`;
};

const formatSwitchoverImpact = (result: Outcome, { requestedBy, reason }: Run): Advice[] => [
  formatDowntime(result, 'at most'),
  result.outcome === 'lossless'
    ? 'No acknowledged writes were lost.'
    : withStatement('MayLose', 'Acknowledged writes may be lost. See the reason below.'),
  ...(result.recoveryPoint === undefined
    ? []
    : [
        advice`Writes that the old primary accepted after ${formatTaggedTime('LostSince', result.recoveryPoint)} are at risk.`,
      ]),
  quoted(
    withFullStop(
      `This was a planned switchover${requestedBy === undefined ? '' : `, requested by ${requestedBy}`}${reason === undefined ? '' : `: ${reason}`}`,
    ),
  ),
];

/**
 * Whether a run that did not promote anything was the first to publish a new primary. Only then does the run set the
 * promotion time itself.
 */
const isNewPrimary = ({ promotedAt }: Outcome, state: RunState): boolean =>
  promotedAt !== undefined && promotedAt === state.promotion?.calledAt && !wasOnlyRepublished(state);

/** A missing parameter is also republished with a new `promotedAt`, even though the primary has not changed. */
const wasOnlyRepublished = ({ assessment }: RunState): boolean => {
  if (!assessment) return false;
  const { here, roles, highestEpoch } = assessment.evidence;
  return getPublishedPrimary(roles) === undefined && (highestEpoch?.region ?? here) === here;
};

/**
 * Describes the data that the promotion before an adoption may have lost. This run's record replaces the one that
 * `Reconcile` uses to report a cutover for an hour, so this page may be the only notice.
 */
const describeLossBeforeAdoption = (result: Outcome, state: RunState): Advice[] => {
  const { promotedAt, closedAt } = result;
  if (isNewPrimary(result, state)) return [unknownLossStatement];
  if (
    promotedAt === undefined ||
    wasOnlyRepublished(state) ||
    getTimestampAgeMs(promotedAt, Date.parse(closedAt)) > hourMs
  )
    return [];
  const promotionNote = `The last failover or manual promotion was at ${formatTime(promotedAt)}.`;
  return [withStatement('LossOpen', `${promotionNote} Writes that had not replicated by then may be lost.`)];
};

const mayHaveServed = (evidence: Evidence | undefined): boolean =>
  evidence !== undefined && (wasWritable(evidence) || mayPrimaryBeServing(evidence));

const formatImpact = (result: Outcome, state: RunState): Advice[] => {
  const { outcome, rpoBoundMs, recoveryPoint, region } = result;
  if (outcome === 'adopted') return describeLossBeforeAdoption(result, state);
  return [
    // An old primary that was still available keeps accepting writes until it is demoted, so the measured time is an
    // upper bound.
    formatDowntime(result, mayHaveServed(state.assessment?.evidence) ? 'at most' : 'about'),
    rpoBoundMs === undefined
      ? withStatement('LossOpen', 'An unknown number of acknowledged writes may be lost.')
      : advice`About ${formatTaggedDuration('LostLastMs', rpoBoundMs)} of acknowledged writes may be lost.`,
    ...formatRecoveryPoint(region, recoveryPoint),
    // The old primary is unaware of a separation and keeps acting as a primary.
    ...(outcome === 'separated'
      ? [
          `The old primary may still be accepting writes, which will never reach ${region}.`,
          'No other Region can take over until you have rebuilt the Global Datastore.',
        ]
      : ['Any further writes that the old primary accepts before it becomes a secondary may also be lost.']),
  ];
};
