import { factsOfEvidence } from '../advice/facts-of-evidence.ts';
import { insteadOfFailover } from '../advice/next-step.ts';
import { todoFor } from '../advice/words.ts';
import { decide } from '../decision/decide.ts';
import { describeUndone, isUndone, newestIntent } from '../decision/promoted.ts';
import { hasWritableNode } from '../decision/replication.ts';
import { overrideOf } from '../failover/override.ts';
import { blindness } from '../health/blindness.ts';
import { noStandby, standbyDown, standbysAway } from '../health/standby.ts';
import { guardLine, overrideRequest } from '../paging/pages/lines.ts';
import { seenLines, stakeLines } from '../paging/pages/unavailable.ts';
import { transientMs } from '../problems/catalogue.ts';
import { isKnownFromBefore, lastPagedAt, repeatMs } from '../problems/memory.ts';
import { delayOf, nameOf, type Problem, type ProblemName, reasonOf, rowOf } from '../problems/problem.ts';
import { isOfReplication } from '../readiness/replication.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { ageOf, dateOf, timeOf } from '../shared/time.ts';
import { mistakenAcknowledgement } from '../state/acknowledgement.ts';
import { isOverdue } from '../state/claim.ts';
import { highestPublished, publishedHere } from '../state/published-parameter.ts';
import { notFollowing } from './not-following.ts';
import type { Causes, Planned } from './pass.ts';
import { switchOn, whyOff } from './unsettled.ts';
import { notDemoted, promotionPending } from './writes-at-risk.ts';

interface Left {
  /** The problem that remains after the pass's action. */
  readonly unsettled: Problem | undefined;
  /** Why the key in the cache does not contain the published epoch. */
  readonly unannounced?: Problem | undefined;
  /** The problems in the Regions that do not follow this Region. */
  readonly obstacles?: Causes['obstacles'];
  readonly now: Date;
}

/** Lists every problem that a pass detects, most urgent first. */
export const problemsOf = (planned: Planned, { unsettled, unannounced, obstacles, now }: Left): readonly Problem[] =>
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
    ...remindersOf(planned),
  ]
    .filter((problem) => problem !== undefined)
    .filter((problem, index, all) => all.findIndex((each) => nameOf(each) === nameOf(problem)) === index)
    .map((problem, _, all) =>
      isToldElsewhere(problem, planned) || isSymptom(problem, all) ? { ...problem, isMuted: true } : problem,
    );

/** A cache that is down or not demoted does not replicate, and a cache in a full resync is temporarily ineligible. */
const isSymptom = (problem: Problem, all: readonly Problem[]): boolean =>
  isOfReplication(problem)
    ? all.some(({ reason }) => reason === 'NotDemoted' || reason === 'StandbyDown')
    : problem.reason === 'StandbyUnfit' && all.some(isOfReplication);

/** Whether another page has already reported the problem. */
const isToldElsewhere = (problem: Problem, { observation, assessed: { situation, evidence } }: Planned): boolean => {
  if (rowOf(problem).afterLoss !== undefined) return false;
  // During an outage, the outage pages report what is blocking recovery.
  const isCoveredByOutagePage =
    evidence.roles.here !== 'PRIMARY' || (situation.name === 'unserved' && rowOf(problem).explains === 'nothing');
  if (situation.availability.state !== 'served' && isCoveredByOutagePage && delayOf(problem) > 0) return true;
  // The failover page has already opened an incident and reported that the DNS record was not updated.
  const last = observation.incident.outage?.told.at(-1);
  const hasWoken = last?.topic === 'over' && !('isQuiet' in last);
  return problem.reason === 'RecordNotChanged' && hasWoken && ageOf(last.at, observation.readAt) < repeatMs;
};

/** Detects that this Region was published ahead of the API, but ElastiCache kept the old primary. */
const undonePromotion = ({ observation }: Planned): Problem | undefined => {
  const { here, groups, incident } = observation;
  const intent = newestIntent(incident);
  if (!intent?.publishedAt || !isUndone(valueIfAnswered(groups.get(here)), intent)) return undefined;
  // This journal may have missed the new roles. Only a switchover back publishes the old Region without a new
  // `promotedAt`.
  const { primaryRegion, promotedAt = '' } = highestPublished(observation) ?? {};
  if (primaryRegion === intent.from && promotedAt < intent.publishedAt) return undefined;
  const detail = `${describeUndone(intent)}. The first write was at about ${timeOf(intent.publishedAt)}`;
  // A single stale API response looks the same, until the local nodes are demoted or the old primary republishes
  // itself.
  const isOnlyView = hasWritableNode(observation) && primaryRegion === here;
  return { reason: 'PromotionUndone', detail, ...(isOnlyView && { afterMs: transientMs }) };
};

/**
 * Detects a run that has held the lock for longer than any run needs. It blocks everything else, and only an operator
 * may stop it.
 */
const overdueRun = ({ action, observation, isClaimed }: Planned, now: Date): Problem | undefined => {
  const { claim, intent } = observation.incident;
  const atWork = action.kind === 'hold' && action.reason === 'RunAtWork';
  const awaited = atWork && intent ? { owner: intent.owner, since: intent.calledAt } : undefined;
  const held = isClaimed ? claim : awaited;
  if (!held || !isOverdue(held, { policy: observation.datastore.policy, now })) return undefined;
  return { reason: 'RunAtWork', detail: `${held.owner} has been running since ${dateOf(held.since)}` };
};

/** An unreadable automation switch blocks every automatic run, so it is reported before such a run is needed. */
const unreadableSwitch = ({ observation }: Planned): Problem | undefined => {
  const { automation, name, switchNote = 'not read' } = observation;
  if (automation !== 'unreadable') return undefined;
  const detail = `the automation switch for ${name} is treated as off: ${switchNote}`;
  return { reason: 'SwitchUnreadable', detail, commands: switchOn(observation) };
};

/** Detects an outage for which no run starts because automation is off. Whoever turned it off may have forgotten. */
const ignoredOutage = ({ observation, assessed, isClaimed }: Planned, now: Date): Problem | undefined => {
  const { evidence, situation } = assessed;
  const { name: datastore, here: region, automation } = observation;
  const { policy } = observation.datastore;
  const isLong = evidence.badSince !== undefined && now.getTime() - evidence.badSince >= policy.persistence * 1000;
  if (isClaimed || automation !== 'off' || situation.name !== 'unserved' || !isLong) return undefined;
  // The page shows what a manual run in this Region would find, and includes the request to start it.
  const decided = decide({ ...evidence, trigger: 'manual' }, policy, now.getTime());
  const { objections } = decided;
  const override = overrideOf({ datastore, decision: decided, evidence });
  // A cache that merely could not be read may be healthy, so an operator can still override that guard.
  const isUnable = evidence.isLeaving || evidence.target.faultCodes?.includes('CacheDown');
  const instead = isUnable && insteadOfFailover(factsOfEvidence(evidence));
  return {
    reason: 'OutageIgnored',
    detail: `${situation.detail}, but ${whyOff(observation)}`,
    facts: [...objections.map(guardLine), ...stakeLines(evidence)],
    details: seenLines(evidence),
    requests: [
      objections.length > 0
        ? overrideRequest(region, override, { isOutage: true })
        : { why: `To fail over to ${region}`, purpose: 'EndOutage', region, input: { datastore } },
    ],
    ...(instead && { todo: todoFor(instead), requests: [] }),
  };
};

/**
 * Detects that the automation switch is keeping clients from a new primary. If `AutomationOff` was already paged for
 * something minor before the cutover, its incident will not alert again, so the stranded clients are reported as a
 * separate problem.
 */
const strandedByPause = (planned: Planned, unsettled: Problem | undefined): Problem | undefined => {
  const move = dueMove(planned);
  if (unsettled?.reason !== 'AutomationOff' || move?.since === undefined) return undefined;
  // The hourly `AutomationOff` page makes that problem look new, which must not resolve this one.
  const isPaged = lastPagedAt(planned.memory, move.reason) !== undefined;
  return isPaged || isKnownFromBefore(planned.memory, unsettled.reason, Date.parse(move.since))
    ? { ...unsettled, reason: move.reason, todo: rowOf(unsettled).todo }
    : undefined;
};

/**
 * If the planned action would move clients, returns the problem that exists until it is applied, and when that problem
 * began.
 */
const dueMove = ({ action, observation }: Planned): { reason: ProblemName; since: string | undefined } | undefined => {
  if (action.kind === 'copy' && action.parameter.primaryRegion !== publishedHere(observation)?.primaryRegion)
    return { reason: 'NotFollowing', since: action.parameter.promotedAt };
  const isPublication = action.kind === 'adopt' || action.kind === 'finish';
  return isPublication && highestPublished(observation)?.primaryRegion !== observation.here
    ? { reason: 'PrimaryUnpublished', since: observation.incident.outage?.downSince }
    : undefined;
};

/** Lists everything that would hinder the next failover, so that operators find out in advance. */
export const remindersOf = (planned: Planned): readonly Problem[] => {
  const { action, assessed } = planned;
  // This cluster is excluded from failover, which is reported separately.
  if (assessed.evidence.separated !== undefined || (action.kind === 'hold' && action.reason === 'NotAMember'))
    return [];
  const isMuted = assessed.situation.availability.state !== 'served';
  // During an outage, the outage pages report these problems. A problem that was already paged is not paged again
  // afterwards.
  const ofFailover = [lostStandby, absentRegions, obstructed]
    .flatMap((find) => find(planned))
    .map((problem) => ({ isMuted, ...problem }));
  return [...ofFailover, ...unknownMember(planned), ...ignoredAcknowledgement(planned)];
};

const lostStandby = ({ observation, assessed }: Planned): Problem[] =>
  assessed.evidence.roles.here === 'SECONDARY' ? found('StandbyDown', standbyDown(observation)) : [];

/** An unreachable Region cannot report its own absence, so the primary does. */
const absentRegions = ({ observation, assessed }: Planned): Problem[] => {
  if (assessed.evidence.roles.here !== 'PRIMARY') return [];
  const { here, groups } = observation;
  const alone = found('NoStandby', noStandby(observation));
  // While `NoStandby` is active, individual Regions are not paged. They stay in the list so that they are not reported
  // as resolved.
  const single = (groups.size > 2 ? standbysAway(observation) : []).map((of): Problem => {
    const detail = `${here} cannot reach ElastiCache in ${of}`;
    return { reason: 'StandbyAway', of, detail, ...(alone.length > 0 && { isMuted: true }) };
  });
  return [...alone, ...single];
};

/**
 * Returns the readiness findings, except those that every pass checks again. Findings of the same kind are merged into
 * one problem.
 */
const obstructed = ({ readiness: { obstacles }, observation }: Planned): Problem[] =>
  [...Map.groupBy(obstacles, ({ reason }) => reasonOf(reason))]
    .filter(([reason]) => rowOf({ reason }).pagedBy !== 'nobody' && reason !== 'NoStandby' && reason !== 'StandbyAway')
    .map(([reason, all]) => ({
      reason,
      detail: all.map(({ detail }) => detail).join('; '),
      // An unreadable shard is not a resync. Its page must arrive before the alarm about checks that cannot read the
      // cache.
      ...(reason === 'ShardNotReplicated' && blindness('SECONDARY', observation.touch) && { afterMs: transientMs }),
    }));

/**
 * A Region that was removed from the configuration keeps running with the old configuration until its stack is
 * destroyed.
 */
const unknownMember = ({ observation: { here, groups, datastore } }: Planned): Problem[] => {
  const members = valueIfAnswered(groups.get(here))?.members ?? [];
  const unknown = members.filter(({ region }) => datastore.replicationGroups[region] === undefined);
  if (unknown.length === 0) return [];
  const detail = `${unknown.map(({ region }) => region).join(', ')}: a member of ${datastore.globalReplicationGroupId} that is not listed in failover.config.ts`;
  return found('UnknownMember', detail);
};

/** Detects an acknowledgement that has no effect, although its author believes that it ended the cooldown. */
const ignoredAcknowledgement = ({ observation, assessed }: Planned): Problem[] => {
  const mistake = mistakenAcknowledgement(observation, assessed.evidence.acknowledgement);
  return found('AcknowledgementIgnored', mistake && `the acknowledgement for ${observation.name} ${mistake}`);
};

const found = (reason: ProblemName, detail: string | undefined): Problem[] =>
  detail === undefined ? [] : [{ reason, detail }];
