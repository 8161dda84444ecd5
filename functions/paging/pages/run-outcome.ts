import { buildFactsFromAvailability } from '../../advice/facts-from-availability.ts';
import { getNextStep } from '../../advice/next-step.ts';
import { describeStepIfAny } from '../../advice/step-text.ts';
import {
  type Advice,
  acknowledgedName,
  advice,
  aws,
  joinAdvice,
  quoted,
  withStatement,
} from '../../contract/advice.ts';
import type { Epoch } from '../../contract/epoch.ts';
import { parseCause } from '../../contract/error-code.ts';
import type { Decision, Evidence, GuardViolation } from '../../contract/evidence.ts';
import type { Outcome, PromotionCheck, Run } from '../../contract/execution.ts';
import type { PageCommand } from '../../contract/message.ts';
import type { PageMove } from '../../contract/page.ts';
import { anonymousApprover } from '../../contract/placeholders.ts';
import type { Region } from '../../contract/region.ts';
import { getLastPromotionCheck, type RunState } from '../../contract/run-state.ts';
import { mayBePartition, mayPrimaryBeServing } from '../../decision/partition.ts';
import { describeIgnoredOverride } from '../../failover/held-run.ts';
import { getLossAtPromotion, hasEvidenceOfLoss } from '../../failover/outcome.ts';
import { buildSwitchoverOverride } from '../../failover/override.ts';
import { type Availability, evaluateAvailability } from '../../health/availability.ts';
import { getPublishedPrimary, getSignalsFromEvidence } from '../../health/signals.ts';
import { isAssessmentOutdated } from '../../health/signals-at-close.ts';
import { formatSituation, getSituationFromEvidence } from '../../health/situation.ts';
import { describeFinding } from '../../problems/problem.ts';
import { formatEpoch } from '../../shared/epoch.ts';
import { rebuildSection } from '../../shared/runbook-link.ts';
import { toSentence, withFullStop } from '../../shared/sentence.ts';
import { formatTime, formatUpperBound, getTimestampAgeMs, hourMs } from '../../shared/time.ts';
import { mayAct } from '../../state/automation-switch.ts';
import { namePlaceholder } from '../../state/principal.ts';
import { formatTaggedDuration, formatTaggedTime } from './figures.ts';
import { gdfCommand } from './gdf-command.ts';
import {
  buildWritableStatus,
  findWriteErrorCode,
  formatEvidence,
  formatExpectedLoss,
  formatGuardViolation,
  formatOverestimateCaveat,
  formatRebuildSteps,
  formatRecoveryPoint,
  formatRisks,
  getChangeHeadline,
  getPromotionMove,
  notifyDataOwnersAdvice,
  unknownLossStatement,
} from './lines.ts';
import type { Page, PageKind } from './page.ts';
import { getAdviceAfterStop } from './run-advice.ts';
import { describeUnconfiguredConfirmation, isUnconfiguredConfirmation } from './unconfigured-confirmation.ts';

export interface OutcomePageInput {
  readonly outcome: Outcome;
  readonly state: RunState;
  /** Whether clients can write, based on the latest information after the run. Shown if the run changed nothing. */
  readonly availability: Availability;
  /** Where DNS points after the run has published. */
  readonly dns?: Availability['dns'];
  /** The other member Regions, which may take over next. */
  readonly otherRegions?: readonly Region[] | undefined;
  readonly outage?: string | undefined;
  readonly cooldownSeconds?: number | undefined;
  readonly fewerWakes?: boolean | 'grouped' | undefined;
  /** A game day is currently pausing writes. */
  readonly isGameDay?: boolean;
  /** How to answer another run's approval request, if one is open. */
  readonly openRequest?: Advice | undefined;
}

/**
 * The page for a finished run: what happened, what is left to do, and the commands to override the guards or end the
 * cooldown.
 */
export const buildRunOutcomePage = (facts: OutcomePageInput): Page => {
  const { outcome, state, otherRegions = [], outage } = facts;
  const { run, assessment } = state;
  const evidence = assessment?.evidence;
  const { datastore, region } = outcome;
  const hasChanged = outcome.outcome !== 'held' && outcome.outcome !== 'planned';
  const kind = getPageKind(outcome, run);
  return {
    kind,
    datastore,
    region,
    outage,
    headline: outcome.outcome === 'held' ? getBlockedHeadline(outcome, evidence) : undefined,
    ...(hasChanged
      ? { ...buildChangedOpening(facts), ...describeChange(outcome, state) }
      : { ...buildStoppedOpening(facts), ...describeStop(facts) }),
    commands: isSuperseded(state) ? [] : listAcknowledgeCommands(outcome, { otherRegions, mode: run.mode }),
    execution: run.execution.id,
    runbookSections: listRunbookSections(outcome, state.run),
    ...(hasEvidenceOfLoss(state) && { opensIncident: true }),
    ...(kind === 'degraded' && { resolvedBy: 'publication' }),
    ...(outcome.heldBy === 'ApprovalDeclined' && getDeclineOverrides(facts)),
  };
};

/**
 * With `fewerWakes`, the approval request's incident represents the outage, so this page does not alert the person who
 * has just declined. Otherwise this page opens an incident that replaces it. In both cases, the next request alerts
 * again.
 *
 * A game day stops after a decline. Replication then resumes, so the failover that this page would suggest would be
 * held.
 */
const getDeclineOverrides = ({ fewerWakes, isGameDay }: OutcomePageInput): Partial<Page> => ({
  ...(fewerWakes ? { opensIncident: false } : { resolvesKeys: ['APPROVE'] }),
  ...(isGameDay && {
    action: 'Wait: the game day will stop and let writes resume.',
    requests: [],
    move: undefined,
    opensIncident: false,
  }),
});

type PageOpening = Pick<Page, 'clients' | 'refusal' | 'action' | 'move' | 'requests' | 'opensIncident'>;

const buildStoppedOpening = ({ outcome, state, availability, openRequest }: OutcomePageInput): PageOpening => {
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

const buildChangedOpening = (facts: OutcomePageInput): PageOpening => {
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
        advice`Restart the applications that are still connected to the cache in ${fence.region}. ${notifyDataOwnersAdvice}`,
      )
    : notifyDataOwnersAdvice;
};

/** "Nothing changed" applies only to this run, so the subject mentions any other change in progress. */
const getBlockedHeadline = ({ heldBy }: Outcome, evidence: Evidence | undefined): string | undefined =>
  heldBy === 'ClaimRefused' || heldBy === 'ClaimLost'
    ? 'another run is active'
    : evidence && getChangeHeadline(evidence);

/** The facts for a run that changed something: first the impact, then the remaining work. */
const describeChange = (outcome: Outcome, state: RunState): Pick<Page, 'facts' | 'details'> => ({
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

/** The facts for a held run or a dry run. */
const describeStop = ({ outcome, state, availability }: OutcomePageInput): Pick<Page, 'facts' | 'details'> => {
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

/** `Reconcile` corrects the DNS record. No other difference affects writes. */
const getFollowUp = (code: 'RecordNotChanged' | undefined, { assessment }: RunState): string => {
  if (code !== 'RecordNotChanged') return 'Writes are not affected. Check this again later.';
  return assessment === undefined || mayAct(assessment.evidence.automation)
    ? 'Reconcile will retry every minute.'
    : 'Reconcile will not retry until automation is turned on.';
};

/** After `PlanChanged`, the assessment's evidence is out of date. */
const isBlockedByEvidence = ({ outcome, heldBy }: Outcome): boolean => outcome === 'held' && heldBy !== 'PlanChanged';

const listCurrentBlockers = ({
  heldBy,
  objections: blockers,
}: Pick<Outcome, 'heldBy' | 'objections'>): readonly GuardViolation[] => (heldBy === 'PlanChanged' ? [] : blockers);

const mayFailOver = (evidence: Evidence): boolean => evidence.roles.here === 'SECONDARY' && !wasWritable(evidence);

/** Whether clients could write at the run's last assessment, before it changed anything. */
export const wasWritable = (evidence: Evidence | undefined): boolean =>
  evidence !== undefined && evaluateAvailability(getSignalsFromEvidence(evidence)).state === 'served';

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

const overriddenPrefix = 'Overridden: ';

const getPageKind = ({ outcome, degraded }: Outcome, { mode }: Pick<Run, 'mode'>): PageKind => {
  if (outcome !== 'lossless' && outcome !== 'lossy') return outcome === 'planned' ? 'dryRun' : outcome;
  if (mode === 'switchover') return 'switchedOver';
  return degraded.length > 0 ? 'degraded' : 'failedOver';
};

/** The page's runbook sections: one for each reason that the run was held, or the section on what to do next. */
const listRunbookSections = (
  { outcome, degraded, objections: blockers, heldBy }: Outcome,
  { mode }: Pick<Run, 'mode'>,
): Page['runbookSections'] => {
  if (outcome === 'separated') return [rebuildSection];
  if (outcome === 'lossless' || outcome === 'lossy' || outcome === 'adopted')
    return degraded.length > 0 ? ['What is left to do', afterOutageSection] : [afterOutageSection];
  const guards = listCurrentBlockers({ heldBy, objections: blockers }).map(({ guard }) => guard);
  const operationSection = mode === 'switchover' ? 'Switch over' : 'Fail over';
  const [first = outcome === 'planned' ? operationSection : 'Holds', ...rest] = [
    ...(heldBy ? [heldBy] : []),
    ...guards,
  ];
  return [first, ...rest];
};

const afterOutageSection = 'After it is over';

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

/** Formats the approval, the overridden guards and the automation switch as page lines. */
const formatOperatorActions = ({ waived = [], approvedBy, switchNote, objections: blockers }: Outcome): Advice[] => [
  ...(approvedBy === undefined ? [] : [quoted(formatApproval(approvedBy))]),
  ...waived.map((entry) => advice`${overriddenPrefix}${formatGuardViolation(entry)}`),
  ...(switchNote === undefined || blockers.some(({ guard }) => guard === 'AutomationOff')
    ? []
    : [quoted(`Automation switch: ${switchNote}.`)]),
];

const formatApproval = (name: string): string =>
  name === namePlaceholder || name === anonymousApprover
    ? 'Approved anonymously.'
    : `Approved by ${name} (name not verified).`;

/** While a higher epoch is published, acknowledging this promotion has no effect. */
const isSuperseded = ({ publication }: RunState): boolean =>
  publication?.some((part) => 'failed' in part && part.failed.Error === 'Superseded') ?? false;

const listAcknowledgeCommands = (
  { outcome, datastore, region, epoch, promotedAt }: Outcome,
  { otherRegions, mode }: { otherRegions: readonly Region[]; mode: Run['mode'] },
): NonNullable<Page['commands']> => {
  // A separation is followed by a rebuild rather than a cooldown, and a switchover does not start a cooldown.
  if (outcome === 'separated' || !epoch || promotedAt === undefined || mode === 'switchover') return [];
  if (otherRegions.length === 0) return [];
  const label = `During the cooldown, automation will not fail over to ${otherRegions.join(' or ')}. If this failover was justified, you can end the cooldown`;
  return [{ label, condition: 'if', ...buildAcknowledgeCommand({ datastore, region, epoch, promotedAt }) }];
};

interface PromotionRef {
  readonly datastore: string;
  readonly region: Region;
  readonly epoch: Epoch;
  readonly promotedAt: string;
}

/**
 * The commands that acknowledge a failover to `region`. That is the only Region known to respond, so the others read
 * the acknowledgement from it.
 */
export const buildAcknowledgeCommand = ({
  datastore,
  region,
  epoch,
  promotedAt,
}: PromotionRef): Omit<PageCommand, 'label'> => {
  const value = JSON.stringify({ epoch: epoch.counter, region: epoch.region, promotedAt, by: 'YOUR NAME' });
  return {
    gdf: gdfCommand('acknowledge', datastore),
    command: advice`${aws('ssm put-parameter')} --region ${region} --name ${acknowledgedName(datastore)} --type String --overwrite --value '${value}'`,
  };
};
