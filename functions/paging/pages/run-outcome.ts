import { factsOfVerdict } from '../../advice/facts-of-verdict.ts';
import { nextStep } from '../../advice/next-step.ts';
import { todoFor } from '../../advice/words.ts';
import { type Advice, acknowledgedName, advice, aws, gdf, quoted, stating } from '../../contract/advice.ts';
import type { Epoch } from '../../contract/epoch.ts';
import { parseCause } from '../../contract/error-code.ts';
import type { Decision, Evidence, Objection } from '../../contract/evidence.ts';
import type { Outcome, PromotionCheck, Run } from '../../contract/execution.ts';
import type { PageCommand } from '../../contract/message.ts';
import type { Move } from '../../contract/page.ts';
import { anonymous } from '../../contract/placeholders.ts';
import type { Region } from '../../contract/region.ts';
import { lastCheckOf, type RunState } from '../../contract/run-state.ts';
import { hasSignOfLoss, lossAtCall } from '../../failover/outcome.ts';
import { overrideOfSwitchover } from '../../failover/override.ts';
import { type Availability, whoCanWrite } from '../../health/availability.ts';
import { publishedIn, signsOf } from '../../health/signs.ts';
import { isOutdated } from '../../health/signs-at-close.ts';
import { situationIn, situationLines } from '../../health/situation.ts';
import { describeFinding } from '../../problems/problem.ts';
import { formatEpoch } from '../../shared/epoch.ts';
import { rebuilding } from '../../shared/runbook-link.ts';
import { ended, sentenceOf } from '../../shared/sentence.ts';
import { ageOf, hourMs, inSeconds, timeOf } from '../../shared/time.ts';
import { mayAct } from '../../state/automation-switch.ts';
import { unnamed } from '../../state/principal.ts';
import { statedSeconds, statedTime } from './figures.ts';
import { gdfCommand } from './gdf-command.ts';
import {
  arrivedLines,
  changeHeadline,
  evidenceLines,
  guardLine,
  lossLines,
  mayBeOnlyCutOff,
  moveOf,
  overestimateLines,
  rebuildLines,
  refusalIn,
  riskLines,
  servedBy,
  tellOwners,
  unknownLoss,
} from './lines.ts';
import type { Page, PageKind } from './page.ts';
import { adviceAfterStop } from './run-advice.ts';
import { isStandIn, standInLine } from './stand-in.ts';

export interface OutcomePageInput {
  readonly outcome: Outcome;
  readonly state: RunState;
  /** Whether clients are served, according to what is known after the run. Shown if the run changed nothing. */
  readonly availability: Availability;
  /** Where DNS points after the run has published. */
  readonly dns?: Availability['dns'];
  /** The other member Regions, which may take over next. */
  readonly others?: readonly Region[] | undefined;
  readonly outage?: string | undefined;
  readonly cooldownSeconds?: number | undefined;
  readonly fewerWakes?: boolean | 'grouped' | undefined;
  /** A game day pauses writes now. */
  readonly isGameDay?: boolean;
}

/**
 * The page about a finished run: what happened, what is left to do, and what to paste to override a hold or to end the
 * cooldown.
 */
export const outcomePage = (facts: OutcomePageInput): Page => {
  const { outcome, state, others = [], outage } = facts;
  const { run, assessment } = state;
  const evidence = assessment?.evidence;
  const { datastore, region } = outcome;
  const isDone = outcome.outcome !== 'held' && outcome.outcome !== 'planned';
  return {
    kind: kindOf(outcome, run),
    datastore,
    region,
    outage,
    headline: outcome.outcome === 'held' ? headlineOfHold(outcome, evidence) : undefined,
    ...(isDone
      ? { ...leadAfterChange(facts), ...whatWasDone(outcome, state) }
      : { ...leadAfterStop(facts), ...whyNot(facts) }),
    commands: isSuperseded(state) ? [] : acknowledgement(outcome, { others, mode: run.mode }),
    execution: run.execution.id,
    about: about(outcome),
    ...(hasSignOfLoss(state) && { wakes: true }),
    ...(outcome.heldBy === 'ApprovalDeclined' && afterDecline(facts)),
  };
};

/**
 * With `fewerWakes`, the incident of the request stands for the outage, and the page does not wake the person who has
 * just declined. Otherwise the page's own incident takes its place. The next request wakes people in both cases.
 *
 * A game day gives up after a decline. Data then arrives again, so the failover that this page offers would hold.
 */
const afterDecline = ({ fewerWakes, isGameDay }: OutcomePageInput): Partial<Page> => ({
  ...(fewerWakes ? { wakes: false } : { ends: ['APPROVE'] }),
  ...(isGameDay && {
    todo: 'Wait: the game day gives up, and lets writes go on.',
    requests: [],
    move: undefined,
    wakes: false,
  }),
});

type Lead = Pick<Page, 'clients' | 'refusal' | 'todo' | 'move' | 'requests' | 'wakes'>;

const leadAfterStop = ({ outcome, state, availability }: OutcomePageInput): Lead => {
  // The outcome of a dry run has no override, but its page says how a switchover can go on.
  const overrideWith = outcome.overrideWith ?? overrideOfSwitchover(state);
  const result = { ...outcome, overrideWith, stoppedBy: parseCause(state.stopped).code };
  const { step, requests } = adviceAfterStop(result, state.run, { availability, evidence: state.assessment?.evidence });
  const isDryRun = outcome.outcome === 'planned';
  return {
    clients: availability,
    refusal: refusalIn(state.assessment?.evidence),
    todo: isDryRun && availability.state !== 'unserved' ? dryRunLine : todoFor(step),
    move: isDryRun || requests.length > 0 ? moveOf('offered', state.assessment?.evidence) : undefined,
    requests,
    ...((step.code === 'Nothing' || step.code === 'SeeStatus') && { wakes: false }),
  };
};

const dryRunLine = 'Nothing was changed. This dry run shows what a real run would do.';

const leadAfterChange = (facts: OutcomePageInput): Lead => {
  const { outcome, state, dns } = facts;
  const clients = servedBy(outcome.region, dns);
  const step = nextStep(factsOfVerdict(clients, outcome.outcome === 'separated' ? outcome.region : undefined));
  const todo = todoFor(step) ?? afterLoss(state) ?? leftUndone(outcome, state);
  return { clients, todo, move: moveDone(facts), requests: [] };
};

/** A run that only published the same primary again has moved nothing. A separation ends with a rebuild, not a cooldown. */
const moveDone = ({ outcome, state, cooldownSeconds = 0 }: OutcomePageInput): Move | undefined => {
  const { region: to, promotedAt, switchNote } = outcome;
  const evidence = state.assessment?.evidence;
  const published = evidence && publishedIn(evidence.roles);
  const isOld = outcome.outcome === 'adopted' && !isNewPrimary(outcome, state);
  if (isOld && (published ?? to) === to) return undefined;
  const hasCooldown =
    promotedAt !== undefined && !isOld && state.run.mode !== 'switchover' && outcome.outcome !== 'separated';
  return {
    ...(moveOf('done', evidence) ?? { stage: 'done', from: published, to }),
    cooldown: hasCooldown ? { promotedAt, cooldownSeconds } : undefined,
    isPaused: switchNote !== undefined && evidence?.automation === 'off',
  };
};

const leftUndone = ({ outcome, degraded }: Outcome, { assessment }: RunState): Advice | undefined => {
  if (degraded.length > 0) return 'Check what this run left undone. It is named below.';
  // Behind a cut link, the old primary's Region may never learn of the failover, so only this page can warn.
  return outcome === 'lossy' && assessment && mayBeOnlyCutOff(assessment.evidence)
    ? stating(
        'StrayWrites',
        advice`Check with \`${gdf('status')}\` whether the old primary still takes writes. If it does, keep writers away from it.`,
      )
    : undefined;
};

/** What to do after a switchover that may have lost writes. An old primary that is not demoted still loses more. */
const afterLoss = (state: RunState): Advice | undefined => {
  if (!hasSignOfLoss(state)) return undefined;
  const fence = state.verification?.fence;
  return fence && fence.demotedAt === undefined
    ? stating(
        'StrayWrites',
        advice`Restart the applications that are still connected to the cache in ${fence.region}. ${tellOwners}`,
      )
    : tellOwners;
};

/** "Nothing changed" is true of this run only. So the subject says what else is at work. */
const headlineOfHold = ({ heldBy }: Outcome, evidence: Evidence | undefined): string | undefined =>
  heldBy === 'ClaimRefused' || heldBy === 'ClaimLost' ? 'another run is at work' : evidence && changeHeadline(evidence);

/** The facts of a run that changed something: first what it cost, then what is left. */
const whatWasDone = (outcome: Outcome, state: RunState): Pick<Page, 'facts' | 'details'> => ({
  facts: [
    ...(kindOf(outcome, state.run) === 'switchedOver'
      ? figuresOfSwitchover(outcome, state.run)
      : figures(outcome, state)),
    ...rolesLines(lastCheckOf(state)),
    ...(outcome.rpoBoundMs !== undefined ? overestimateLines(lossAtCall(state).isOverestimate) : []),
    ...outcome.degraded.map(
      (text, index) => `${sentenceOf(text)} ${followUpOn(state.verification?.differenceCodes?.[index], state)}`,
    ),
    ...byPeople(outcome),
    sentenceOf(outcome.reason),
    ...outcome.objections.map((each) =>
      outcome.approvedBy === undefined ? guardLine(each) : approvedLine(each, state),
    ),
  ],
  details: [
    ...(outcome.epoch ? [`Published under epoch ${formatEpoch(outcome.epoch)}.`] : []),
    ...(outcome.outcome === 'separated' ? rebuildLines(outcome) : []),
  ],
});

/** An approval covers a guard, whatever its reason. So the check right before the call may have found a real doubt. */
const approvedLine = (objection: Objection, { assessment, promotion }: RunState): Advice => {
  if (!assessment || !isStandIn(objection.guard, assessment.evidence))
    return advice`${overridden}${guardLine(objection)}`;
  const { decision, evidence } = promotion?.lastCheck ?? assessment;
  const doubt = decision.objections.find(({ guard }) => guard === objection.guard && !isStandIn(guard, evidence));
  return doubt
    ? advice`${overridden}${guardLine(doubt)}`
    : standInLine(assessment.evidence, 'the approval took its place');
};

/** A run may publish before ElastiCache shows the new roles. The other Region copies the parameter only then. */
const rolesLines = (check: PromotionCheck | undefined): string[] => {
  if (!check?.isAhead) return [];
  return [
    check.rolesShownAt === undefined
      ? 'ElastiCache does not show the new roles yet. Until it does, the parameter of the other Region names the old primary.'
      : `ElastiCache showed the new roles at ${timeOf(check.rolesShownAt)}. Clients that read only the parameter of the other Region waited until then.`,
  ];
};

/** The facts of a hold or a dry run. */
const whyNot = ({ outcome, state, availability }: OutcomePageInput): Pick<Page, 'facts' | 'details'> => {
  const { decision, evidence } = state.assessment ?? {};
  // People may have to decide about a failover, and need to know what it would lose.
  const isOpen = evidence && isHeldByEvidence(outcome) && state.run.mode !== 'switchover' && mayFailOver(evidence);
  const objections = currentObjections(outcome);
  const isUnconfirmed = objections.some(({ guard }) => guard === 'TooFewConfirmations');
  // Its ages would contradict the first line. The request for approval has shown this evidence.
  const isOld = outcome.heldBy === 'ApprovalDeclined' && isOutdated(state.assessment, new Date(outcome.closedAt));
  const isEndedByRun = (reason: string): boolean => reason === 'PromotionUntried' && state.run.mode === 'switchover';
  const loss = isOpen ? lossLines(evidence) : [];
  const why = [...reasonLines(outcome, decision), ...askedAgainLines(outcome, state.run, availability)];
  const dating = datingLine({ outcome, state, availability });
  const found = [
    ...objections.map(guardLine),
    ...(isOpen ? riskLines(evidence) : []),
    ...byPeople(outcome),
    ...(evidence && outcome.outcome === 'planned' ? situationLines(situationIn(evidence, availability)) : []),
    ...(outcome.readiness ?? []).filter((finding) => !isEndedByRun(finding.reason)).map(describeFinding),
  ];
  const assessed = [...loss, ...found];
  return {
    facts: dating && assessed.length > 0 ? [...why, dating, ...assessed] : [...loss, ...why, ...found],
    details: [
      ...(evidence && (isOpen || isUnconfirmed) && !isOld ? evidenceLines(evidence) : []),
      ...(outcome.plan ?? []).map(({ call, before, after }) => `Would call ${call}: ${before} -> ${after}`),
    ],
  };
};

/** Dates the run's evidence if the first line is not based on it. Its ages and its tense are those of the assessment. */
const datingLine = ({ outcome, state: { assessment }, availability }: OutcomePageInput): string | undefined => {
  if (!assessment) return undefined;
  const hasRecovered = availability.state === 'served' && !wasServed(assessment.evidence);
  return hasRecovered || outcome.heldBy === 'ClaimLost' || isOutdated(assessment, new Date(outcome.closedAt))
    ? `The rest is from this run's last check, at ${timeOf(assessment.assessedAt)}, and may be out of date:`
    : undefined;
};

const askedAgainLines = ({ heldBy, closedAt }: Outcome, { trigger, waits }: Run, { state }: Availability): string[] =>
  heldBy === 'ApprovalDeclined' && trigger === 'automatic' && state !== 'served'
    ? [`If the outage lasts, you are asked again after ${timeOf(Date.parse(closedAt) + waits.approval * 1000)}.`]
    : [];

/** `Reconcile` corrects the DNS record. Any other difference does not affect writes. */
const followUpOn = (code: 'RecordNotChanged' | undefined, { assessment }: RunState): string => {
  if (code !== 'RecordNotChanged') return 'Writes work. Check this again later.';
  return assessment === undefined || mayAct(assessment.evidence.automation)
    ? 'Reconcile tries again every minute.'
    : 'Reconcile does not try again until automation is on.';
};

/** After `PlanChanged`, the evidence of the assessment is out of date. */
const isHeldByEvidence = ({ outcome, heldBy }: Outcome): boolean => outcome === 'held' && heldBy !== 'PlanChanged';

const currentObjections = ({ heldBy, objections }: Pick<Outcome, 'heldBy' | 'objections'>): readonly Objection[] =>
  heldBy === 'PlanChanged' ? [] : objections;

const mayFailOver = (evidence: Evidence): boolean => evidence.roles.here === 'SECONDARY' && !wasServed(evidence);

/** Whether clients were served at the run's last assessment, before it changed anything. */
export const wasServed = (evidence: Evidence | undefined): boolean =>
  evidence !== undefined && whoCanWrite(signsOf(evidence)).state === 'served';

/** Why a run held, or what it would do. If a guard decided, the line of that guard has the reason. */
const reasonLines = ({ outcome, reason, objections, heldBy }: Outcome, decision: Decision | undefined): Advice[] => {
  const byGuard =
    heldBy === undefined && objections.some(({ guard }) => guard === decision?.code) ? decision : undefined;
  const verb = byGuard?.action === 'hold' ? 'stop' : byGuard?.action;
  if (outcome === 'planned') return [ended(`A real run ${verb ? `would ${verb}` : reason}`)];
  if (heldBy === 'ApprovalDeclined') return [quoted(sentenceOf(reason))];
  return byGuard ? [] : [sentenceOf(reason)];
};

const overridden = 'Overridden: ';

const kindOf = ({ outcome, degraded }: Outcome, { mode }: Pick<Run, 'mode'>): PageKind => {
  if (outcome !== 'lossless' && outcome !== 'lossy') return outcome === 'planned' ? 'dryRun' : outcome;
  if (mode === 'switchover') return 'switchedOver';
  return degraded.length > 0 ? 'degraded' : 'failedOver';
};

/** The runbook sections for the page: one for each reason of a hold, or the section on what people must do now. */
const about = ({ outcome, degraded, objections, heldBy }: Outcome): Page['about'] => {
  if (outcome === 'separated') return [rebuilding];
  if (outcome === 'lossless' || outcome === 'lossy' || outcome === 'adopted')
    return degraded.length > 0 ? ['What is left to do', over] : [over];
  const guards = currentObjections({ heldBy, objections }).map(({ guard }) => guard);
  const [first = outcome === 'planned' ? over : 'Holds', ...others] = [...(heldBy ? [heldBy] : []), ...guards];
  return [first, ...others];
};

const over = 'After it is over';

/** The run measures the wait at its own Region's parameter. The other parameters, DNS and the flag may follow later. */
const waitLine = ({ region, rtoMs }: Outcome, bound: 'at most' | 'about'): Advice => {
  const what =
    bound === 'about'
      ? `As ${region} saw it, the cache accepted no writes`
      : `Writes through the parameter of ${region} were interrupted`;
  if (rtoMs === undefined) return `${what} for an unknown time.`;
  return advice`${what} for ${bound} ${bound === 'about' ? statedSeconds('WaitedMs', rtoMs) : inSeconds(rtoMs)}.`;
};

const figuresOfSwitchover = (result: Outcome, { requestedBy, reason }: Run): Advice[] => [
  waitLine(result, 'at most'),
  result.outcome === 'lossless'
    ? 'No acknowledged write was lost.'
    : stating('MayLose', 'Acknowledged writes may be lost. The reason is below.'),
  ...(result.recoveryPoint === undefined
    ? []
    : [
        advice`At risk are the writes that the old primary took since ${statedTime('LostSince', result.recoveryPoint)}.`,
      ]),
  quoted(
    ended(
      `The primary was moved on purpose${requestedBy === undefined ? '' : `, by ${requestedBy}`}${reason === undefined ? '' : `: ${reason}`}`,
    ),
  ),
];

/** Whether a run that promoted nothing was the first to publish a move. Only then does it date the promotion itself. */
const isNewPrimary = ({ promotedAt }: Outcome, state: RunState): boolean =>
  promotedAt !== undefined && promotedAt === state.promotion?.calledAt && !isOnlyRestored(state);

/** A missing parameter is published with a new `promotedAt` too, although no other Region was published last. */
const isOnlyRestored = ({ assessment }: RunState): boolean => {
  if (!assessment) return false;
  const { here, roles, highestEpoch } = assessment.evidence;
  return publishedIn(roles) === undefined && (highestEpoch?.region ?? here) === here;
};

/**
 * What the promotion before an adoption may have lost. The run's note replaces the one from which `Reconcile` reports a
 * move for an hour, so this page may be the only one about it.
 */
const lossBeforeAdoption = (result: Outcome, state: RunState): Advice[] => {
  const { promotedAt, closedAt } = result;
  if (isNewPrimary(result, state)) return [unknownLoss];
  if (promotedAt === undefined || isOnlyRestored(state) || ageOf(promotedAt, Date.parse(closedAt)) > hourMs) return [];
  const when = `The last failover, or promotion by hand, was at ${timeOf(promotedAt)}.`;
  return [stating('LossOpen', `${when} Writes that were not replicated by then may be lost.`)];
};

const figures = (result: Outcome, state: RunState): Advice[] => {
  const { outcome, rpoBoundMs, recoveryPoint, region } = result;
  if (outcome === 'adopted') return lossBeforeAdoption(result, state);
  return [
    // An old primary that still served clients takes writes until it is demoted, so the measured time is an upper limit.
    waitLine(result, wasServed(state.assessment?.evidence) ? 'at most' : 'about'),
    rpoBoundMs === undefined
      ? stating('LossOpen', 'Acknowledged writes may be lost. How many is unknown.')
      : advice`Acknowledged writes may be lost: those that the old primary took in about its last ${statedSeconds('LostLastMs', rpoBoundMs)}.`,
    ...arrivedLines(region, recoveryPoint),
    // The old primary does not learn of a separation, and still acts as a primary.
    ...(outcome === 'separated'
      ? [
          `The old primary may still take writes. They never reach ${region}.`,
          'No other Region can take over until you have rebuilt the Global Datastore.',
        ]
      : ['If the old primary takes more writes before it becomes a secondary, those may be lost too.']),
  ];
};

/** The approval, the overridden guards and the switch, as lines of the page. */
const byPeople = ({ waived = [], approvedBy, switchNote, objections }: Outcome): Advice[] => [
  ...(approvedBy === undefined ? [] : [quoted(approvalLine(approvedBy))]),
  ...waived.map((each) => advice`${overridden}${guardLine(each)}`),
  ...(switchNote === undefined || objections.some(({ guard }) => guard === 'AutomationOff')
    ? []
    : [quoted(`The switch: ${switchNote}.`)]),
];

const approvalLine = (name: string): string =>
  name === unnamed || name === anonymous
    ? 'Approved by somebody who gave no name.'
    : `Approved by ${name} (name not verified).`;

/** While a higher epoch is published, no acknowledgement of this promotion counts. */
const isSuperseded = ({ publication }: RunState): boolean =>
  publication?.some((part) => 'failed' in part && part.failed.Error === 'Superseded') ?? false;

const acknowledgement = (
  { outcome, datastore, region, epoch, promotedAt }: Outcome,
  { others, mode }: { others: readonly Region[]; mode: Run['mode'] },
): NonNullable<Page['commands']> => {
  // A separation ends with a rebuild and not with a cooldown, and a switchover starts no cooldown.
  if (outcome === 'separated' || !epoch || promotedAt === undefined || mode === 'switchover') return [];
  if (others.length === 0) return [];
  const why = `During the cooldown, automation does not fail over to ${others.join(' or ')}. If this failover was right, you can end the cooldown`;
  return [{ why, condition: 'if', ...acknowledgeCommand({ datastore, region, epoch, promotedAt }) }];
};

interface Promoted {
  readonly datastore: string;
  readonly region: Region;
  readonly epoch: Epoch;
  readonly promotedAt: string;
}

/** The commands that acknowledge a failover to `region`. Only that Region is known to answer. The others read it there. */
export const acknowledgeCommand = ({ datastore, region, epoch, promotedAt }: Promoted): Omit<PageCommand, 'why'> => {
  const value = JSON.stringify({ epoch: epoch.counter, region: epoch.region, promotedAt, by: 'YOUR NAME' });
  return {
    gdf: gdfCommand('acknowledge', datastore),
    command: advice`${aws('ssm put-parameter')} --region ${region} --name ${acknowledgedName(datastore)} --type String --overwrite --value '${value}'`,
  };
};
