import { buildFactsFromEvidence } from '../advice/facts-from-evidence.ts';
import { findFailoverAlternative } from '../advice/next-step.ts';
import { describeStepIfAny } from '../advice/step-text.ts';
import type { Region } from '../contract/region.ts';
import { decide } from '../decision/decide.ts';
import { describeRevertedPromotion, getLatestIntent, isPromotionReverted } from '../decision/promoted.ts';
import { hasWritableNode } from '../decision/replication.ts';
import { buildOverrideInput } from '../failover/override.ts';
import { findProbeFailureReason } from '../health/probe-failure.ts';
import { findNoStandbyReason, findStandbyDownReason, listUnreachableStandbys } from '../health/standby.ts';
import { buildOverrideRequest, formatGuardViolation } from '../paging/pages/lines.ts';
import { formatFailoverImpact, formatReconcileEvidence } from '../paging/pages/unavailable.ts';
import { getLastPagedAt, hadIncidentBefore, repeatMs } from '../problems/active-alerts.ts';
import { transientMs } from '../problems/catalogue.ts';
import {
  getAlertName,
  getPagingDelay,
  getProblemDefinition,
  type Problem,
  type ProblemName,
  toProblemName,
} from '../problems/problem.ts';
import { isReplicationProblem } from '../readiness/replication.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { formatDateTime, formatTime, getTimestampAgeMs } from '../shared/time.ts';
import { validateAcknowledgement } from '../state/acknowledgement.ts';
import { findLostEpoch } from '../state/journal-behind.ts';
import { isOverdue } from '../state/lock.ts';
import { getHighestEpochParameter, getLocalParameter } from '../state/published-parameter.ts';
import { detectOutOfSyncRegions } from './out-of-sync.ts';
import type { Causes, PlannedPass } from './pass.ts';
import { findPrimaryToQuery } from './primary-report.ts';
import { detectTwoPrimaries } from './two-primaries.ts';
import { describeAutomationOff, listResumeCommands } from './unresolved.ts';
import { detectNotDemoted, detectPendingPromotion } from './writes-at-risk.ts';

interface PassResult {
  /** The problem that remains after the pass's action. */
  readonly unresolved: Problem | undefined;
  /** Why the key in the cache does not contain the published epoch. */
  readonly primaryKeyProblem?: Problem | undefined;
  /** The problems in Regions that are out of sync with this one. */
  readonly blockers?: Causes['blockers'];
  /** The replaced Regions that the witness has reached. */
  readonly witnessed?: readonly Region[];
  readonly now: Date;
}

/** Lists every problem that a pass detects, most urgent first. */
export const listPassProblems = (
  pass: PlannedPass,
  { unresolved, primaryKeyProblem, blockers, witnessed, now }: PassResult,
): readonly Problem[] =>
  [
    detectRevertedPromotion(pass),
    unresolved,
    detectNotDemoted(pass),
    ...detectTwoPrimaries(pass, witnessed),
    detectPendingPromotion(pass),
    primaryKeyProblem,
    detectOverdueRun(pass, now),
    detectUnreadableSwitch(pass),
    detectIgnoredOutage(pass, now),
    detectOutOfSyncRegions(pass.observation, blockers),
    detectCutoverBlockedByPause(pass, unresolved),
    ...listReadinessWarnings(pass),
  ]
    .filter((problem) => problem !== undefined)
    .filter(
      (problem, index, problems) =>
        problems.findIndex((other) => getAlertName(other) === getAlertName(problem)) === index,
    )
    .map((problem, _, problems) =>
      isReportedElsewhere(problem, pass) || isSymptom(problem, problems) ? { ...problem, isMuted: true } : problem,
    );

/** A cache that is down or not demoted does not replicate, and a cache in a full resync is temporarily ineligible. */
const isSymptom = (problem: Problem, problems: readonly Problem[]): boolean =>
  isReplicationProblem(problem)
    ? problems.some(({ reason }) => reason === 'NotDemoted' || reason === 'StandbyDown')
    : problem.reason === 'StandbyUnfit' && problems.some(isReplicationProblem);

/** Whether another page has already reported the problem. */
const isReportedElsewhere = (
  problem: Problem,
  { observation, assessment: { health, evidence } }: PlannedPass,
): boolean => {
  if (getProblemDefinition(problem).dataLossFollowUp !== undefined) return false;
  // During an outage, the outage pages report what is blocking recovery.
  const isCoveredByOutagePage =
    evidence.roles.here !== 'PRIMARY' ||
    (health.name === 'unserved' && getProblemDefinition(problem).causes === 'nothing');
  if (health.availability.state !== 'served' && isCoveredByOutagePage && getPagingDelay(problem) > 0) return true;
  // The failover page has already opened an incident and reported that the DNS record was not updated.
  const lastPage = observation.incident.outage?.told.at(-1);
  const hasAlerted = lastPage?.topic === 'over' && !('isQuiet' in lastPage);
  return (
    problem.reason === 'RecordNotChanged' && hasAlerted && getTimestampAgeMs(lastPage.at, observation.readAt) < repeatMs
  );
};

/**
 * Detects that this Region's endpoint was published before the API confirmed the promotion, and ElastiCache then kept
 * the old primary.
 */
const detectRevertedPromotion = ({ observation }: PlannedPass): Problem | undefined => {
  const { localRegion, groups, incident } = observation;
  const intent = getLatestIntent(incident);
  if (!intent?.publishedAt || !isPromotionReverted(valueOrUndefined(groups.get(localRegion)), intent)) return undefined;
  // The role change may not have been recorded in this journal. Only a failback republishes the old Region's endpoint
  // without a new `promotedAt`.
  const parameter = getHighestEpochParameter(observation);
  const { primaryRegion, promotedAt = '' } = parameter ?? {};
  const isFailback = primaryRegion === intent.from && promotedAt < intent.publishedAt;
  if (isFailback && !findLostEpoch(observation, parameter)) return undefined;
  const detail = `${describeRevertedPromotion(intent)}. The first write was at about ${formatTime(intent.publishedAt)}`;
  // This is indistinguishable from a stale API response until the local nodes are demoted or the old primary's endpoint
  // is republished.
  const mayBeStaleView = hasWritableNode(observation) && primaryRegion === localRegion;
  return { reason: 'PromotionUndone', detail, ...(mayBeStaleView && { afterMs: transientMs }) };
};

/**
 * Detects a run that has held the lock for longer than any run needs. It blocks everything else, and only an operator
 * may stop it.
 */
const detectOverdueRun = ({ action, observation, isLocked }: PlannedPass, now: Date): Problem | undefined => {
  const { claim: lock, intent } = observation.incident;
  const isRunInProgress = action.kind === 'hold' && action.reason === 'RunAtWork';
  const pendingRun = isRunInProgress && intent ? { owner: intent.owner, since: intent.calledAt } : undefined;
  const activeRun = isLocked ? lock : pendingRun;
  if (!activeRun || !isOverdue(activeRun, { policy: observation.datastore.policy, now })) return undefined;
  return {
    reason: 'RunAtWork',
    detail: `${activeRun.owner} has been running since ${formatDateTime(activeRun.since)}`,
  };
};

/** An unreadable automation switch blocks every automatic run, so it is reported before such a run is needed. */
const detectUnreadableSwitch = ({ observation }: PlannedPass): Problem | undefined => {
  const { automation, name, switchNote = 'not read' } = observation;
  if (automation !== 'unreadable') return undefined;
  const detail = `the automation switch for ${name} is treated as off: ${switchNote}`;
  return { reason: 'SwitchUnreadable', detail, commands: listResumeCommands(observation) };
};

/** Detects an outage for which no run starts because automation is off. Whoever turned it off may have forgotten. */
const detectIgnoredOutage = ({ observation, assessment, isLocked }: PlannedPass, now: Date): Problem | undefined => {
  const { evidence, health } = assessment;
  const { name: datastore, localRegion: region, automation } = observation;
  const { policy } = observation.datastore;
  const exceedsThreshold =
    evidence.badSince !== undefined && now.getTime() - evidence.badSince >= policy.persistence * 1000;
  if (isLocked || automation !== 'off' || health.name !== 'unserved' || !exceedsThreshold) return undefined;
  // The page shows what a manual run in this Region would find, and includes the request to start it.
  const decision = decide({ ...evidence, trigger: 'manual' }, policy, now.getTime());
  const { objections: guardFailures } = decision;
  const override = buildOverrideInput({ datastore, decision, evidence });
  // A cache that merely could not be read may be healthy, so an operator can still override that guard.
  const cannotTakeOver = evidence.isLeaving || evidence.target.faultCodes?.includes('CacheDown');
  const alternative = cannotTakeOver && findFailoverAlternative(buildFactsFromEvidence(evidence));
  return {
    reason: 'OutageIgnored',
    detail: `${health.detail}, but ${describeAutomationOff(observation)}`,
    facts: [...guardFailures.map(formatGuardViolation), ...formatFailoverImpact(evidence)],
    details: formatReconcileEvidence(evidence),
    requests: [
      guardFailures.length > 0
        ? buildOverrideRequest(region, override, { isOutage: true, evidence })
        : { label: `To fail over to ${region}`, purpose: 'EndOutage', region, input: { datastore } },
    ],
    ...(alternative && { action: describeStepIfAny(alternative), requests: [] }),
  };
};

/**
 * Detects that the automation switch is keeping clients from a new primary. An `AutomationOff` incident that was opened
 * before the cutover will not page again, so clients stuck on the old primary are reported as a separate problem.
 */
const detectCutoverBlockedByPause = (pass: PlannedPass, unresolved: Problem | undefined): Problem | undefined => {
  const cutover = getPendingCutover(pass);
  if (unresolved?.reason !== 'AutomationOff' || cutover?.since === undefined) return undefined;
  // The hourly reminder resets the `AutomationOff` timestamp. That must not cause this problem to be resolved.
  const isPaged = getLastPagedAt(pass.state, cutover.reason) !== undefined;
  return isPaged || hadIncidentBefore(pass.state, unresolved.reason, Date.parse(cutover.since))
    ? { ...unresolved, reason: cutover.reason, action: getProblemDefinition(unresolved).action }
    : undefined;
};

/**
 * If the planned action is a cutover, returns the problem to report while the cutover is pending, and its start time.
 */
const getPendingCutover = ({
  action,
  observation,
}: PlannedPass): { reason: ProblemName; since: string | undefined } | undefined => {
  if (action.kind === 'copy' && action.parameter.primaryRegion !== getLocalParameter(observation)?.primaryRegion)
    return { reason: 'NotFollowing', since: action.parameter.promotedAt };
  const isPublication = action.kind === 'adopt' || action.kind === 'finish';
  return isPublication && getHighestEpochParameter(observation)?.primaryRegion !== observation.localRegion
    ? { reason: 'PrimaryUnpublished', since: observation.incident.outage?.downSince }
    : undefined;
};

/** Lists everything that would hinder the next failover, so that operators find out in advance. */
export const listReadinessWarnings = (pass: PlannedPass): readonly Problem[] => {
  const { action, assessment } = pass;
  // This cluster is excluded from failover, which is reported separately.
  if (assessment.evidence.separated !== undefined || (action.kind === 'hold' && action.reason === 'NotAMember'))
    return [];
  const isMuted = assessment.health.availability.state !== 'served';
  // During an outage, the outage pages report these problems. A problem that was already paged is not paged again
  // afterwards.
  const failoverProblems = [detectStandbyDown, listUnreachableRegionProblems, listReadinessProblems]
    .flatMap((detect) => detect(pass))
    .map((problem) => ({ isMuted, ...problem }));
  return [...failoverProblems, ...detectUnknownMembers(pass), ...detectIgnoredAcknowledgement(pass)];
};

const detectStandbyDown = ({ observation, assessment }: PlannedPass): Problem[] =>
  assessment.evidence.roles.here === 'SECONDARY' ? toProblems('StandbyDown', findStandbyDownReason(observation)) : [];

/** An unreachable Region cannot report that it is down, so the primary reports it. */
const listUnreachableRegionProblems = ({ observation, assessment }: PlannedPass): Problem[] => {
  if (assessment.evidence.roles.here !== 'PRIMARY') return [];
  const { localRegion, groups } = observation;
  const noStandbyProblems = toProblems('NoStandby', findNoStandbyReason(observation));
  // While `NoStandby` is active, no pages are sent for individual Regions. They stay in the list so that they are not
  // reported as resolved.
  const regionProblems = (groups.size > 2 ? listUnreachableStandbys(observation) : []).map((region): Problem => {
    const detail = `${localRegion} cannot reach ElastiCache in ${region}`;
    return { reason: 'StandbyAway', of: region, detail, ...(noStandbyProblems.length > 0 && { isMuted: true }) };
  });
  return [...noStandbyProblems, ...regionProblems];
};

/**
 * Returns the readiness findings, except those that every pass checks again. Findings of the same kind are merged into
 * one problem.
 */
const listReadinessProblems = ({ readiness: { blockers }, observation, assessment }: PlannedPass): Problem[] =>
  [...Map.groupBy(blockers, ({ reason }) => toProblemName(reason))]
    .filter(
      ([reason]) =>
        getProblemDefinition({ reason }).pagedBy !== 'nobody' && reason !== 'NoStandby' && reason !== 'StandbyAway',
    )
    .map(([reason, problems]) => ({
      reason,
      detail: problems.map(({ detail }) => detail).join('; '),
      // An unreadable shard does not indicate a resync. Page for it before the alarm for failing cache reads fires.
      ...(reason === 'ShardNotReplicated' &&
        findProbeFailureReason('SECONDARY', observation.touchResult) && { afterMs: transientMs }),
      // A standby that cannot read its cache does not repeat its checks, so the finding may be out of date.
      ...(findPrimaryToQuery({ observation, assessment }) && { isMuted: true }),
    }));

/**
 * A Region that was removed from the configuration keeps running with the old configuration until its stack is
 * destroyed.
 */
const detectUnknownMembers = ({ observation: { localRegion, groups, datastore } }: PlannedPass): Problem[] => {
  const members = valueOrUndefined(groups.get(localRegion))?.members ?? [];
  const unknownMembers = members.filter(({ region }) => datastore.replicationGroups[region] === undefined);
  if (unknownMembers.length === 0) return [];
  const detail = `${unknownMembers.map(({ region }) => region).join(', ')}: a member of ${datastore.globalReplicationGroupId} that is not listed in failover.config.ts`;
  return toProblems('UnknownMember', detail);
};

/** Detects an acknowledgement that has no effect, although its author believes that it ended the cooldown. */
const detectIgnoredAcknowledgement = ({ observation, assessment }: PlannedPass): Problem[] => {
  const validationError = validateAcknowledgement(observation, assessment.evidence.acknowledgement);
  return toProblems(
    'AcknowledgementIgnored',
    validationError && `the acknowledgement for ${observation.name} ${validationError}`,
  );
};

const toProblems = (reason: ProblemName, detail: string | undefined): Problem[] =>
  detail === undefined ? [] : [{ reason, detail }];
