import { factsFromAvailability } from '../../advice/facts-from-availability.ts';
import { nextStep } from '../../advice/next-step.ts';
import { describeStepIfAny } from '../../advice/step-text.ts';
import { type Advice, acknowledgedName, advice, aws, gdf, quoted, withStatement } from '../../contract/advice.ts';
import type { Epoch } from '../../contract/epoch.ts';
import { parseCause } from '../../contract/error-code.ts';
import type { Decision, Evidence, GuardViolation } from '../../contract/evidence.ts';
import type { Outcome, PromotionCheck, Run } from '../../contract/execution.ts';
import type { PageCommand } from '../../contract/message.ts';
import type { PageMove } from '../../contract/page.ts';
import { anonymousApprover } from '../../contract/placeholders.ts';
import type { Region } from '../../contract/region.ts';
import { getLastPromotionCheck, type RunState } from '../../contract/run-state.ts';
import { hasEvidenceOfLoss, lossAtCall } from '../../failover/outcome.ts';
import { buildSwitchoverOverride } from '../../failover/override.ts';
import { type Availability, evaluateAvailability } from '../../health/availability.ts';
import { getPublishedPrimary, signalsFromEvidence } from '../../health/signals.ts';
import { isAssessmentOutdated } from '../../health/signals-at-close.ts';
import { situationFromEvidence, situationLines } from '../../health/situation.ts';
import { describeFinding } from '../../problems/problem.ts';
import { formatEpoch } from '../../shared/epoch.ts';
import { rebuildSection } from '../../shared/runbook-link.ts';
import { toSentence, withFullStop } from '../../shared/sentence.ts';
import { formatTime, formatUpperBound, hourMs, timestampAgeMs } from '../../shared/time.ts';
import { mayAct } from '../../state/automation-switch.ts';
import { namePlaceholder } from '../../state/principal.ts';
import { statedSeconds, statedTime } from './figures.ts';
import { gdfCommand } from './gdf-command.ts';
import {
  changeHeadline,
  evidenceLines,
  findWriteRefusal,
  getPromotionMove,
  guardLine,
  lossLines,
  mayBePartition,
  notifyDataOwners,
  overestimateLines,
  rebuildLines,
  recoveryPointLines,
  riskLines,
  servedBy,
  unknownLoss,
} from './lines.ts';
import type { Page, PageKind } from './page.ts';
import { adviceAfterStop } from './run-advice.ts';
import { isStandIn, standInLine } from './stand-in.ts';

export interface OutcomePageInput {
  readonly outcome: Outcome;
  readonly state: RunState;
  /** Whether clients can write, based on the latest information after the run. Shown if the run changed nothing. */
  readonly availability: Availability;
  /** Where DNS points after the run has published. */
  readonly dns?: Availability['dns'];
  /** The other member Regions, which may take over next. */
  readonly others?: readonly Region[] | undefined;
  readonly outage?: string | undefined;
  readonly cooldownSeconds?: number | undefined;
  readonly fewerWakes?: boolean | 'grouped' | undefined;
  /** A game day is currently pausing writes. */
  readonly isGameDay?: boolean;
}

/**
 * The page for a finished run: what happened, what is left to do, and the commands to override the guards or end the
 * cooldown.
 */
export const outcomePage = (facts: OutcomePageInput): Page => {
  const { outcome, state, others = [], outage } = facts;
  const { run, assessment } = state;
  const evidence = assessment?.evidence;
  const { datastore, region } = outcome;
  const isDone = outcome.outcome !== 'held' && outcome.outcome !== 'planned';
  return {
    kind: getPageKind(outcome, run),
    datastore,
    region,
    outage,
    headline: outcome.outcome === 'held' ? getHeldHeadline(outcome, evidence) : undefined,
    ...(isDone
      ? { ...buildChangedLead(facts), ...describeChange(outcome, state) }
      : { ...buildStoppedLead(facts), ...describeStop(facts) }),
    commands: isSuperseded(state) ? [] : acknowledgement(outcome, { others, mode: run.mode }),
    execution: run.execution.id,
    about: listRunbookSections(outcome),
    ...(hasEvidenceOfLoss(state) && { wakes: true }),
    ...(outcome.heldBy === 'ApprovalDeclined' && afterDecline(facts)),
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
const afterDecline = ({ fewerWakes, isGameDay }: OutcomePageInput): Partial<Page> => ({
  ...(fewerWakes ? { wakes: false } : { ends: ['APPROVE'] }),
  ...(isGameDay && {
    todo: 'Wait: the game day will stop and let writes resume.',
    requests: [],
    move: undefined,
    wakes: false,
  }),
});

type Lead = Pick<Page, 'clients' | 'refusal' | 'todo' | 'move' | 'requests' | 'wakes'>;

const buildStoppedLead = ({ outcome, state, availability }: OutcomePageInput): Lead => {
  // A dry run's outcome does not include an override, but its page explains how a switchover can proceed.
  const overrideWith = outcome.overrideWith ?? buildSwitchoverOverride(state);
  const result = { ...outcome, overrideWith, stoppedBy: parseCause(state.stopped).code };
  const { step, requests } = adviceAfterStop(result, state.run, { availability, evidence: state.assessment?.evidence });
  const isDryRun = outcome.outcome === 'planned';
  return {
    clients: availability,
    refusal: findWriteRefusal(state.assessment?.evidence),
    todo: isDryRun && availability.state !== 'unserved' ? dryRunLine : describeStepIfAny(step),
    move: isDryRun || requests.length > 0 ? getPromotionMove('offered', state.assessment?.evidence) : undefined,
    requests,
    ...((step.code === 'Nothing' || step.code === 'SeeStatus') && { wakes: false }),
  };
};

const dryRunLine = 'Nothing was changed. This dry run shows what a real run would do.';

const buildChangedLead = (facts: OutcomePageInput): Lead => {
  const { outcome, state, dns } = facts;
  const clients = servedBy(outcome.region, dns);
  const step = nextStep(factsFromAvailability(clients, outcome.outcome === 'separated' ? outcome.region : undefined));
  const todo = describeStepIfAny(step) ?? getDataLossAdvice(state) ?? getRemainingTask(outcome, state);
  return { clients, todo, move: getCompletedMove(facts), requests: [] };
};

/**
 * A run that only republished the same primary has not moved anything. A separation is followed by a rebuild, not a
 * cooldown.
 */
const getCompletedMove = ({ outcome, state, cooldownSeconds = 0 }: OutcomePageInput): PageMove | undefined => {
  const { region: to, promotedAt, switchNote } = outcome;
  const evidence = state.assessment?.evidence;
  const published = evidence && getPublishedPrimary(evidence.roles);
  const isOld = outcome.outcome === 'adopted' && !isNewPrimary(outcome, state);
  if (isOld && (published ?? to) === to) return undefined;
  const hasCooldown =
    promotedAt !== undefined && !isOld && state.run.mode !== 'switchover' && outcome.outcome !== 'separated';
  return {
    ...(getPromotionMove('done', evidence) ?? { stage: 'done', from: published, to }),
    cooldown: hasCooldown ? { promotedAt, cooldownSeconds } : undefined,
    isPaused: switchNote !== undefined && evidence?.automation === 'off',
  };
};

const getRemainingTask = ({ outcome, degraded }: Outcome, { assessment }: RunState): Advice | undefined => {
  if (degraded.length > 0) return 'Review the steps that this run did not complete, listed below.';
  // In a network partition, the old primary Region may never learn of the failover, so this page is the only warning.
  return outcome === 'lossy' && assessment && mayBePartition(assessment.evidence)
    ? withStatement(
        'StrayWrites',
        advice`Run \`${gdf('status')}\` to check whether the old primary is still accepting writes. If it is, keep writers away from it.`,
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
        advice`Restart the applications that are still connected to the cache in ${fence.region}. ${notifyDataOwners}`,
      )
    : notifyDataOwners;
};

/** "Nothing changed" applies only to this run, so the subject mentions any other change in progress. */
const getHeldHeadline = ({ heldBy }: Outcome, evidence: Evidence | undefined): string | undefined =>
  heldBy === 'ClaimRefused' || heldBy === 'ClaimLost' ? 'another run is active' : evidence && changeHeadline(evidence);

/** The facts for a run that changed something: first the impact, then the remaining work. */
const describeChange = (outcome: Outcome, state: RunState): Pick<Page, 'facts' | 'details'> => ({
  facts: [
    ...(getPageKind(outcome, state.run) === 'switchedOver'
      ? switchoverImpactLines(outcome, state.run)
      : impactLines(outcome, state)),
    ...rolesLines(getLastPromotionCheck(state)),
    ...(outcome.rpoBoundMs !== undefined ? overestimateLines(lossAtCall(state).isOverestimate) : []),
    ...outcome.degraded.map(
      (text, index) => `${toSentence(text)} ${getFollowUp(state.verification?.differenceCodes?.[index], state)}`,
    ),
    ...operatorActionLines(outcome),
    toSentence(outcome.reason),
    ...outcome.objections.map((each) =>
      outcome.approvedBy === undefined ? guardLine(each) : approvedLine(each, state),
    ),
  ],
  details: [
    ...(outcome.epoch ? [`The endpoint was published with epoch ${formatEpoch(outcome.epoch)}.`] : []),
    ...(outcome.outcome === 'separated' ? rebuildLines(outcome) : []),
  ],
});

/**
 * An approval covers a guard regardless of its reason, so the check just before the call may have found a real concern.
 */
const approvedLine = (objection: GuardViolation, { assessment, promotion }: RunState): Advice => {
  if (!assessment || !isStandIn(objection.guard, assessment.evidence))
    return advice`${overridden}${guardLine(objection)}`;
  const { decision, evidence } = promotion?.lastCheck ?? assessment;
  const concern = decision.objections.find(({ guard }) => guard === objection.guard && !isStandIn(guard, evidence));
  return concern
    ? advice`${overridden}${guardLine(concern)}`
    : standInLine(assessment.evidence, 'the approval was used instead');
};

/**
 * A run may publish before ElastiCache reports the new roles. The other Region does not copy the parameter until it
 * does.
 */
const rolesLines = (check: PromotionCheck | undefined): string[] => {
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
  const isOpen = evidence && isHeldByEvidence(outcome) && state.run.mode !== 'switchover' && mayFailOver(evidence);
  const objections = currentObjections(outcome);
  const isUnconfirmed = objections.some(({ guard }) => guard === 'TooFewConfirmations');
  // The ages in this evidence would contradict the first line, and the approval request has already shown it.
  const isOld =
    outcome.heldBy === 'ApprovalDeclined' && isAssessmentOutdated(state.assessment, new Date(outcome.closedAt));
  const isEndedByRun = (reason: string): boolean => reason === 'PromotionUntried' && state.run.mode === 'switchover';
  const loss = isOpen ? lossLines(evidence) : [];
  const why = [...reasonLines(outcome, decision), ...askedAgainLines(outcome, state.run, availability)];
  const evidenceAge = evidenceAgeLine({ outcome, state, availability });
  const found = [
    ...objections.map(guardLine),
    ...(isOpen ? riskLines(evidence) : []),
    ...operatorActionLines(outcome),
    ...(evidence && outcome.outcome === 'planned' ? situationLines(situationFromEvidence(evidence, availability)) : []),
    ...(outcome.readiness ?? []).filter((finding) => !isEndedByRun(finding.reason)).map(describeFinding),
  ];
  const assessed = [...loss, ...found];
  return {
    facts: evidenceAge && assessed.length > 0 ? [...why, evidenceAge, ...assessed] : [...loss, ...why, ...found],
    details: [
      ...(evidence && (isOpen || isUnconfirmed) && !isOld ? evidenceLines(evidence) : []),
      ...(outcome.plan ?? []).map(({ call, before, after }) => `Would call ${call}: ${before} -> ${after}`),
    ],
  };
};

/**
 * Adds a timestamp to the run's evidence if the first line is not based on it. The evidence's ages and tense date from
 * the assessment.
 */
const evidenceAgeLine = ({ outcome, state: { assessment }, availability }: OutcomePageInput): string | undefined => {
  if (!assessment) return undefined;
  const hasRecovered = availability.state === 'served' && !wasServed(assessment.evidence);
  return hasRecovered || outcome.heldBy === 'ClaimLost' || isAssessmentOutdated(assessment, new Date(outcome.closedAt))
    ? `The following is from this run's last check at ${formatTime(assessment.assessedAt)} and may be out of date:`
    : undefined;
};

const askedAgainLines = ({ heldBy, closedAt }: Outcome, { trigger, waits }: Run, { state }: Availability): string[] =>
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
const isHeldByEvidence = ({ outcome, heldBy }: Outcome): boolean => outcome === 'held' && heldBy !== 'PlanChanged';

const currentObjections = ({
  heldBy,
  objections,
}: Pick<Outcome, 'heldBy' | 'objections'>): readonly GuardViolation[] => (heldBy === 'PlanChanged' ? [] : objections);

const mayFailOver = (evidence: Evidence): boolean => evidence.roles.here === 'SECONDARY' && !wasServed(evidence);

/** Whether clients could write at the run's last assessment, before it changed anything. */
export const wasServed = (evidence: Evidence | undefined): boolean =>
  evidence !== undefined && evaluateAvailability(signalsFromEvidence(evidence)).state === 'served';

/**
 * Explains why a run was held, or what it would do. If a guard made the decision, that guard's line gives the reason.
 */
const reasonLines = ({ outcome, reason, objections, heldBy }: Outcome, decision: Decision | undefined): Advice[] => {
  const byGuard =
    heldBy === undefined && objections.some(({ guard }) => guard === decision?.code) ? decision : undefined;
  const verb = byGuard?.action === 'hold' ? 'stop' : byGuard?.action;
  if (outcome === 'planned') return [withFullStop(`A real run ${verb ? `would ${verb}` : reason}`)];
  if (heldBy === 'ApprovalDeclined') return [quoted(toSentence(reason))];
  return byGuard ? [] : [toSentence(reason)];
};

const overridden = 'Overridden: ';

const getPageKind = ({ outcome, degraded }: Outcome, { mode }: Pick<Run, 'mode'>): PageKind => {
  if (outcome !== 'lossless' && outcome !== 'lossy') return outcome === 'planned' ? 'dryRun' : outcome;
  if (mode === 'switchover') return 'switchedOver';
  return degraded.length > 0 ? 'degraded' : 'failedOver';
};

/** The page's runbook sections: one for each reason that the run was held, or the section on what to do next. */
const listRunbookSections = ({ outcome, degraded, objections, heldBy }: Outcome): Page['about'] => {
  if (outcome === 'separated') return [rebuildSection];
  if (outcome === 'lossless' || outcome === 'lossy' || outcome === 'adopted')
    return degraded.length > 0 ? ['What is left to do', afterOutageSection] : [afterOutageSection];
  const guards = currentObjections({ heldBy, objections }).map(({ guard }) => guard);
  const [first = outcome === 'planned' ? afterOutageSection : 'Holds', ...others] = [
    ...(heldBy ? [heldBy] : []),
    ...guards,
  ];
  return [first, ...others];
};

const afterOutageSection = 'After it is over';

/**
 * The run measures downtime at its own Region's parameter. The other parameters, DNS and the takeover flag may be
 * updated later.
 */
const downtimeLine = ({ region, rtoMs }: Outcome, bound: 'at most' | 'about'): Advice => {
  const what =
    bound === 'about'
      ? `As observed from ${region}, writes were unavailable`
      : `For clients that read the parameter in ${region}, writes were interrupted`;
  if (rtoMs === undefined) return `${what} for an unknown time.`;
  return advice`${what} for ${bound} ${bound === 'about' ? statedSeconds('WaitedMs', rtoMs) : formatUpperBound(rtoMs)}.`;
};

const switchoverImpactLines = (result: Outcome, { requestedBy, reason }: Run): Advice[] => [
  downtimeLine(result, 'at most'),
  result.outcome === 'lossless'
    ? 'No acknowledged writes were lost.'
    : withStatement('MayLose', 'Acknowledged writes may be lost. See the reason below.'),
  ...(result.recoveryPoint === undefined
    ? []
    : [
        advice`Writes that the old primary accepted after ${statedTime('LostSince', result.recoveryPoint)} are at risk.`,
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
  promotedAt !== undefined && promotedAt === state.promotion?.calledAt && !isOnlyRestored(state);

/** A missing parameter is also republished with a new `promotedAt`, even though the primary has not changed. */
const isOnlyRestored = ({ assessment }: RunState): boolean => {
  if (!assessment) return false;
  const { here, roles, highestEpoch } = assessment.evidence;
  return getPublishedPrimary(roles) === undefined && (highestEpoch?.region ?? here) === here;
};

/**
 * Describes the data that the promotion before an adoption may have lost. This run's record replaces the one that
 * `Reconcile` uses to report a cutover for an hour, so this page may be the only notice.
 */
const lossBeforeAdoption = (result: Outcome, state: RunState): Advice[] => {
  const { promotedAt, closedAt } = result;
  if (isNewPrimary(result, state)) return [unknownLoss];
  if (promotedAt === undefined || isOnlyRestored(state) || timestampAgeMs(promotedAt, Date.parse(closedAt)) > hourMs)
    return [];
  const when = `The last failover or manual promotion was at ${formatTime(promotedAt)}.`;
  return [withStatement('LossOpen', `${when} Writes that had not replicated by then may be lost.`)];
};

const impactLines = (result: Outcome, state: RunState): Advice[] => {
  const { outcome, rpoBoundMs, recoveryPoint, region } = result;
  if (outcome === 'adopted') return lossBeforeAdoption(result, state);
  return [
    // An old primary that was still available keeps accepting writes until it is demoted, so the measured time is an
    // upper bound.
    downtimeLine(result, wasServed(state.assessment?.evidence) ? 'at most' : 'about'),
    rpoBoundMs === undefined
      ? withStatement('LossOpen', 'An unknown number of acknowledged writes may be lost.')
      : advice`About ${statedSeconds('LostLastMs', rpoBoundMs)} of acknowledged writes may be lost.`,
    ...recoveryPointLines(region, recoveryPoint),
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
const operatorActionLines = ({ waived = [], approvedBy, switchNote, objections }: Outcome): Advice[] => [
  ...(approvedBy === undefined ? [] : [quoted(approvalLine(approvedBy))]),
  ...waived.map((each) => advice`${overridden}${guardLine(each)}`),
  ...(switchNote === undefined || objections.some(({ guard }) => guard === 'AutomationOff')
    ? []
    : [quoted(`Automation switch: ${switchNote}.`)]),
];

const approvalLine = (name: string): string =>
  name === namePlaceholder || name === anonymousApprover
    ? 'Approved anonymously.'
    : `Approved by ${name} (name not verified).`;

/** While a higher epoch is published, acknowledging this promotion has no effect. */
const isSuperseded = ({ publication }: RunState): boolean =>
  publication?.some((part) => 'failed' in part && part.failed.Error === 'Superseded') ?? false;

const acknowledgement = (
  { outcome, datastore, region, epoch, promotedAt }: Outcome,
  { others, mode }: { others: readonly Region[]; mode: Run['mode'] },
): NonNullable<Page['commands']> => {
  // A separation is followed by a rebuild rather than a cooldown, and a switchover does not start a cooldown.
  if (outcome === 'separated' || !epoch || promotedAt === undefined || mode === 'switchover') return [];
  if (others.length === 0) return [];
  const why = `During the cooldown, automation will not fail over to ${others.join(' or ')}. If this failover was justified, you can end the cooldown`;
  return [{ why, condition: 'if', ...acknowledgeCommand({ datastore, region, epoch, promotedAt }) }];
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
export const acknowledgeCommand = ({
  datastore,
  region,
  epoch,
  promotedAt,
}: PromotionRef): Omit<PageCommand, 'why'> => {
  const value = JSON.stringify({ epoch: epoch.counter, region: epoch.region, promotedAt, by: 'YOUR NAME' });
  return {
    gdf: gdfCommand('acknowledge', datastore),
    command: advice`${aws('ssm put-parameter')} --region ${region} --name ${acknowledgedName(datastore)} --type String --overwrite --value '${value}'`,
  };
};
