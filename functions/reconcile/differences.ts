import { factsFromEvidence } from '../advice/facts-from-evidence.ts';
import { findFailoverAlternative } from '../advice/next-step.ts';
import { describeStepIfAny } from '../advice/step-text.ts';
import { decide } from '../decision/decide.ts';
import { describeRevertedPromotion, isPromotionReverted, latestIntent } from '../decision/promoted.ts';
import { hasWritableNode } from '../decision/replication.ts';
import { buildOverrideInput } from '../failover/override.ts';
import { findBlindnessReason } from '../health/blindness.ts';
import { listUnreachableStandbys, noStandby, standbyDown } from '../health/standby.ts';
import { guardLine, overrideRequest } from '../paging/pages/lines.ts';
import { failoverImpactLines, reconcileEvidenceLines } from '../paging/pages/unavailable.ts';
import { transientMs } from '../problems/catalogue.ts';
import { hadIncidentBefore, lastPagedAt, repeatMs } from '../problems/memory.ts';
import {
  getAlertName,
  getPagingDelay,
  getProblemDefinition,
  type Problem,
  type ProblemName,
  toProblemName,
} from '../problems/problem.ts';
import { isReplicationProblem } from '../readiness/replication.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { formatDateTime, formatTime, timestampAgeMs } from '../shared/time.ts';
import { findAcknowledgementMistake } from '../state/acknowledgement.ts';
import { isOverdue } from '../state/claim.ts';
import { highestPublished, publishedHere } from '../state/published-parameter.ts';
import { notFollowing } from './not-following.ts';
import type { Causes, PlannedPass } from './pass.ts';
import { describeAutomationOff, resumeAutomationCommands } from './unsettled.ts';
import { notDemoted, promotionPending } from './writes-at-risk.ts';

interface PassResult {
  /** The problem that remains after the pass's action. */
  readonly unsettled: Problem | undefined;
  /** Why the key in the cache does not contain the published epoch. */
  readonly unannounced?: Problem | undefined;
  /** The problems in Regions that are out of sync with this one. */
  readonly obstacles?: Causes['obstacles'];
  readonly now: Date;
}

/** Lists every problem that a pass detects, most urgent first. */
export const listPassProblems = (
  planned: PlannedPass,
  { unsettled, unannounced, obstacles, now }: PassResult,
): readonly Problem[] =>
  [
    undonePromotion(planned),
    unsettled,
    notDemoted(planned),
    promotionPending(planned),
    unannounced,
    overdueRun(planned, now),
    unreadableSwitch(planned),
    ignoredOutage(planned, now),
    notFollowing(planned.observation, obstacles),
    strandedByPause(planned, unsettled),
    ...listFailoverReminders(planned),
  ]
    .filter((problem) => problem !== undefined)
    .filter((problem, index, all) => all.findIndex((each) => getAlertName(each) === getAlertName(problem)) === index)
    .map((problem, _, all) =>
      isReportedElsewhere(problem, planned) || isSymptom(problem, all) ? { ...problem, isMuted: true } : problem,
    );

/** A cache that is down or not demoted does not replicate, and a cache in a full resync is temporarily ineligible. */
const isSymptom = (problem: Problem, all: readonly Problem[]): boolean =>
  isReplicationProblem(problem)
    ? all.some(({ reason }) => reason === 'NotDemoted' || reason === 'StandbyDown')
    : problem.reason === 'StandbyUnfit' && all.some(isReplicationProblem);

/** Whether another page has already reported the problem. */
const isReportedElsewhere = (
  problem: Problem,
  { observation, assessed: { situation, evidence } }: PlannedPass,
): boolean => {
  if (getProblemDefinition(problem).afterLoss !== undefined) return false;
  // During an outage, the outage pages report what is blocking recovery.
  const isCoveredByOutagePage =
    evidence.roles.here !== 'PRIMARY' ||
    (situation.name === 'unserved' && getProblemDefinition(problem).explains === 'nothing');
  if (situation.availability.state !== 'served' && isCoveredByOutagePage && getPagingDelay(problem) > 0) return true;
  // The failover page has already opened an incident and reported that the DNS record was not updated.
  const last = observation.incident.outage?.told.at(-1);
  const hasAlerted = last?.topic === 'over' && !('isQuiet' in last);
  return problem.reason === 'RecordNotChanged' && hasAlerted && timestampAgeMs(last.at, observation.readAt) < repeatMs;
};

/**
 * Detects that this Region's endpoint was published before the API confirmed the promotion, and ElastiCache then kept
 * the old primary.
 */
const undonePromotion = ({ observation }: PlannedPass): Problem | undefined => {
  const { here, groups, incident } = observation;
  const intent = latestIntent(incident);
  if (!intent?.publishedAt || !isPromotionReverted(valueIfAnswered(groups.get(here)), intent)) return undefined;
  // The role change may not have been recorded in this journal. Only a failback republishes the old Region's endpoint
  // without a new `promotedAt`.
  const { primaryRegion, promotedAt = '' } = highestPublished(observation) ?? {};
  if (primaryRegion === intent.from && promotedAt < intent.publishedAt) return undefined;
  const detail = `${describeRevertedPromotion(intent)}. The first write was at about ${formatTime(intent.publishedAt)}`;
  // This is indistinguishable from a stale API response until the local nodes are demoted or the old primary's endpoint
  // is republished.
  const mayBeStaleView = hasWritableNode(observation) && primaryRegion === here;
  return { reason: 'PromotionUndone', detail, ...(mayBeStaleView && { afterMs: transientMs }) };
};

/**
 * Detects a run that has held the lock for longer than any run needs. It blocks everything else, and only an operator
 * may stop it.
 */
const overdueRun = ({ action, observation, isClaimed }: PlannedPass, now: Date): Problem | undefined => {
  const { claim, intent } = observation.incident;
  const isRunInProgress = action.kind === 'hold' && action.reason === 'RunAtWork';
  const awaited = isRunInProgress && intent ? { owner: intent.owner, since: intent.calledAt } : undefined;
  const held = isClaimed ? claim : awaited;
  if (!held || !isOverdue(held, { policy: observation.datastore.policy, now })) return undefined;
  return { reason: 'RunAtWork', detail: `${held.owner} has been running since ${formatDateTime(held.since)}` };
};

/** An unreadable automation switch blocks every automatic run, so it is reported before such a run is needed. */
const unreadableSwitch = ({ observation }: PlannedPass): Problem | undefined => {
  const { automation, name, switchNote = 'not read' } = observation;
  if (automation !== 'unreadable') return undefined;
  const detail = `the automation switch for ${name} is treated as off: ${switchNote}`;
  return { reason: 'SwitchUnreadable', detail, commands: resumeAutomationCommands(observation) };
};

/** Detects an outage for which no run starts because automation is off. Whoever turned it off may have forgotten. */
const ignoredOutage = ({ observation, assessed, isClaimed }: PlannedPass, now: Date): Problem | undefined => {
  const { evidence, situation } = assessed;
  const { name: datastore, here: region, automation } = observation;
  const { policy } = observation.datastore;
  const isLong = evidence.badSince !== undefined && now.getTime() - evidence.badSince >= policy.persistence * 1000;
  if (isClaimed || automation !== 'off' || situation.name !== 'unserved' || !isLong) return undefined;
  // The page shows what a manual run in this Region would find, and includes the request to start it.
  const decided = decide({ ...evidence, trigger: 'manual' }, policy, now.getTime());
  const { objections } = decided;
  const override = buildOverrideInput({ datastore, decision: decided, evidence });
  // A cache that merely could not be read may be healthy, so an operator can still override that guard.
  const isUnable = evidence.isLeaving || evidence.target.faultCodes?.includes('CacheDown');
  const alternative = isUnable && findFailoverAlternative(factsFromEvidence(evidence));
  return {
    reason: 'OutageIgnored',
    detail: `${situation.detail}, but ${describeAutomationOff(observation)}`,
    facts: [...objections.map(guardLine), ...failoverImpactLines(evidence)],
    details: reconcileEvidenceLines(evidence),
    requests: [
      objections.length > 0
        ? overrideRequest(region, override, { isOutage: true })
        : { why: `To fail over to ${region}`, purpose: 'EndOutage', region, input: { datastore } },
    ],
    ...(alternative && { todo: describeStepIfAny(alternative), requests: [] }),
  };
};

/**
 * Detects that the automation switch is keeping clients from a new primary. An `AutomationOff` incident that was opened
 * before the cutover will not page again, so clients stuck on the old primary are reported as a separate problem.
 */
const strandedByPause = (planned: PlannedPass, unsettled: Problem | undefined): Problem | undefined => {
  const move = dueMove(planned);
  if (unsettled?.reason !== 'AutomationOff' || move?.since === undefined) return undefined;
  // The hourly reminder resets the `AutomationOff` timestamp. That must not cause this problem to be resolved.
  const isPaged = lastPagedAt(planned.memory, move.reason) !== undefined;
  return isPaged || hadIncidentBefore(planned.memory, unsettled.reason, Date.parse(move.since))
    ? { ...unsettled, reason: move.reason, todo: getProblemDefinition(unsettled).todo }
    : undefined;
};

/**
 * If the planned action is a cutover, returns the problem to report while the cutover is pending, and its start time.
 */
const dueMove = ({
  action,
  observation,
}: PlannedPass): { reason: ProblemName; since: string | undefined } | undefined => {
  if (action.kind === 'copy' && action.parameter.primaryRegion !== publishedHere(observation)?.primaryRegion)
    return { reason: 'NotFollowing', since: action.parameter.promotedAt };
  const isPublication = action.kind === 'adopt' || action.kind === 'finish';
  return isPublication && highestPublished(observation)?.primaryRegion !== observation.here
    ? { reason: 'PrimaryUnpublished', since: observation.incident.outage?.downSince }
    : undefined;
};

/** Lists everything that would hinder the next failover, so that operators find out in advance. */
export const listFailoverReminders = (planned: PlannedPass): readonly Problem[] => {
  const { action, assessed } = planned;
  // This cluster is excluded from failover, which is reported separately.
  if (assessed.evidence.separated !== undefined || (action.kind === 'hold' && action.reason === 'NotAMember'))
    return [];
  const isMuted = assessed.situation.availability.state !== 'served';
  // During an outage, the outage pages report these problems. A problem that was already paged is not paged again
  // afterwards.
  const failoverProblems = [lostStandby, absentRegions, readinessProblems]
    .flatMap((find) => find(planned))
    .map((problem) => ({ isMuted, ...problem }));
  return [...failoverProblems, ...unknownMember(planned), ...ignoredAcknowledgement(planned)];
};

const lostStandby = ({ observation, assessed }: PlannedPass): Problem[] =>
  assessed.evidence.roles.here === 'SECONDARY' ? toProblems('StandbyDown', standbyDown(observation)) : [];

/** An unreachable Region cannot report that it is down, so the primary reports it. */
const absentRegions = ({ observation, assessed }: PlannedPass): Problem[] => {
  if (assessed.evidence.roles.here !== 'PRIMARY') return [];
  const { here, groups } = observation;
  const noStandbyProblems = toProblems('NoStandby', noStandby(observation));
  // While `NoStandby` is active, no pages are sent for individual Regions. They stay in the list so that they are not
  // reported as resolved.
  const regionProblems = (groups.size > 2 ? listUnreachableStandbys(observation) : []).map((of): Problem => {
    const detail = `${here} cannot reach ElastiCache in ${of}`;
    return { reason: 'StandbyAway', of, detail, ...(noStandbyProblems.length > 0 && { isMuted: true }) };
  });
  return [...noStandbyProblems, ...regionProblems];
};

/**
 * Returns the readiness findings, except those that every pass checks again. Findings of the same kind are merged into
 * one problem.
 */
const readinessProblems = ({ readiness: { obstacles }, observation }: PlannedPass): Problem[] =>
  [...Map.groupBy(obstacles, ({ reason }) => toProblemName(reason))]
    .filter(
      ([reason]) =>
        getProblemDefinition({ reason }).pagedBy !== 'nobody' && reason !== 'NoStandby' && reason !== 'StandbyAway',
    )
    .map(([reason, all]) => ({
      reason,
      detail: all.map(({ detail }) => detail).join('; '),
      // An unreadable shard does not indicate a resync. Page for it before the alarm for failing cache reads fires.
      ...(reason === 'ShardNotReplicated' &&
        findBlindnessReason('SECONDARY', observation.touch) && { afterMs: transientMs }),
    }));

/**
 * A Region that was removed from the configuration keeps running with the old configuration until its stack is
 * destroyed.
 */
const unknownMember = ({ observation: { here, groups, datastore } }: PlannedPass): Problem[] => {
  const members = valueIfAnswered(groups.get(here))?.members ?? [];
  const unknown = members.filter(({ region }) => datastore.replicationGroups[region] === undefined);
  if (unknown.length === 0) return [];
  const detail = `${unknown.map(({ region }) => region).join(', ')}: a member of ${datastore.globalReplicationGroupId} that is not listed in failover.config.ts`;
  return toProblems('UnknownMember', detail);
};

/** Detects an acknowledgement that has no effect, although its author believes that it ended the cooldown. */
const ignoredAcknowledgement = ({ observation, assessed }: PlannedPass): Problem[] => {
  const mistake = findAcknowledgementMistake(observation, assessed.evidence.acknowledgement);
  return toProblems('AcknowledgementIgnored', mistake && `the acknowledgement for ${observation.name} ${mistake}`);
};

const toProblems = (reason: ProblemName, detail: string | undefined): Problem[] =>
  detail === undefined ? [] : [{ reason, detail }];
