import { besideEvidence } from '../advice/beside-evidence.ts';
import type { Decision, Evidence } from '../contract/evidence.ts';
import type { Outage } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import { decide } from '../decision/decide.ts';
import { returnedAt } from '../health/gaps.ts';
import { isAlone } from '../health/standby.ts';
import { deadlineOf } from '../paging/deadline.ts';
import { worseSince } from '../paging/gravity.ts';
import { openIncidents } from '../paging/incidents.ts';
import { isPausing } from '../paging/lead/game-day.ts';
import { differencePage } from '../paging/pages/difference.ts';
import { pausedPage, reminderPage } from '../paging/pages/outage.ts';
import { unservedPage } from '../paging/pages/unavailable.ts';
import { isPageDue, isWakeOwed, wasFailurePaged } from '../paging/repeat.ts';
import type { Silence } from '../paging/silence.ts';
import { isKnownFromBefore } from '../problems/memory.ts';
import { delayOf, isDaily, nameOf } from '../problems/problem.ts';
import { minuteMs } from '../shared/time.ts';
import type { Observation } from '../state/observation.ts';
import { highestPublished } from '../state/published-parameter.ts';
import { agreedElsewhere, doAllAnswer, standsAlone } from '../state/roles.ts';
import type { Applied, DuePage, OutageNow } from './pass.ts';
import { pendingQuestion } from './question.ts';
import { successorToPage } from './replaced.ts';
import { isFreshStart } from './retrigger.ts';
import { runRequest } from './unsettled.ts';

/** After the persistence, runs have this long to page first: for the Region that takes over, and for the others. */
export const preferredRegionPagesMs = 2 * minuteMs;
export const otherRegionPagesMs = 4 * minuteMs;

/** While runs here hold, only those of another Region could page first. */
const heldPagesMs = 45_000;

/** How long an outage lasts before `Reconcile` pages it. */
export const pagesAfterMs = (observation: Observation, evidence: Evidence): number =>
  observation.datastore.policy.persistence * 1000 +
  (isFirst(observation, evidence) ? preferredRegionPagesMs : otherRegionPagesMs);

/** A preferred Region that is lost or unable gets no time to page first. */
export const isFirst = (observation: Observation, evidence: Evidence): boolean => {
  const { here, preferred, preferredUnable } = { ...evidence, ...unable(observation, evidence) };
  return [here, undefined].includes(preferred) || preferredUnable !== undefined;
};

/** The page about an outage that lasts, or why this pass sends none. */
export const whileDown = (
  applied: Applied,
  { outage, now, fewerWakes, approveInConsole }: OutageNow,
): DuePage | Silence => {
  const { observation, assessed, memory, retrigger, hasPublished } = applied;
  const { policy } = observation.datastore;
  const decision = decide(assessed.evidence, policy, now);
  const worse = worseSince(outage);
  const since = worse ?? Date.parse(outage.downSince ?? outage.since);
  const isOwn = shouldTakeOver(applied, since);
  const isPrimary =
    assessed.evidence.roles.here === 'PRIMARY' && highestPublished(observation)?.primaryRegion === observation.here;
  // No run pages the outage of a primary, or of a separated Region, while no other Region answers.
  const isLast = (standsAlone(observation) || isPrimary) && isAlone(observation);
  const heldMs = policy.persistence * 1000 + (worse !== undefined || isOwn || isLast ? 0 : heldPagesMs);
  // Either people move a live primary, or another Region already shows that it takes over.
  const isMoving =
    assessed.situation.name === 'moving' && (doAllAnswer(observation) || assessed.evidence.roles.disagree.length > 0);
  // A run that would ask or promote pages that itself, so it gets more time. So does a change that is under way.
  const isHeld = decision.action === 'hold' && (!isMoving || worse !== undefined);
  // Every pass may fall into another short gap, while `Probe` sees the primary return between them.
  const unbrokenMs = now - Math.max(since, returnedAt(observation.probe?.gaps));
  if (unbrokenMs < (isHeld ? heldMs : pagesAfterMs(observation, assessed.evidence))) return 'NotLasting';
  if (isAnotherTakingOver(applied, { outage, now })) return 'ChangeUnderWay';
  // A run that has just been started pages people itself, or starts another pass when it holds.
  const isStarted = isOwn ? retrigger.lastAttemptAt !== memory?.lastAttemptAt : isFreshStart(memory, retrigger);
  if (hasPublished) return 'Publishing';
  if (isStarted) return 'RunWillPage';
  if (successorToPage(applied) || isCoveredByDifference(applied, since)) return 'OtherPageTells';
  const due =
    ofGameDay(applied, { outage, now, fewerWakes }) ?? pageOf(applied, { outage, decision, now, approveInConsole });
  if (typeof due === 'string') return due;
  if (worse !== undefined || (due.page.wakes !== false && isWakeOwed(outage, now))) return { ...due, wakesAgain: true };
  // The page of a failed run already says what to do. That page still applies while a change is under way, if nothing
  // new speaks against another run, or if this Region cannot see its role.
  const isAsBefore =
    assessed.situation.name === 'moving' || decision.action !== 'hold' || assessed.evidence.roles.here === 'unknown';
  if (due.page.kind === 'held' && isAsBefore && wasFailurePaged(outage, now)) return 'FailurePaged';
  if (!isPageDue(outage, due.topic, now)) return 'AlreadyPaged';
  const isQuiet = fewerWakes && due.page.kind === 'held' && awaitsNextRequest(observation, { decision, outage });
  return isQuiet ? { ...due, page: { ...due.page, wakes: false } } : due;
};

/** Whether only a decline holds the failover. Its incident is still open, and the next request wakes people. */
const awaitsNextRequest = (
  { incident: { approval } }: Observation,
  { decision, outage }: { decision: Decision; outage: Outage },
): boolean =>
  decision.action === 'ask' && (approval?.declinedAt ?? '') >= outage.since && openIncidents(outage).length > 0;

/** Whether a change has just begun in the outage, while another Region is first to take over. That one pages it. */
const isAnotherTakingOver = (
  { observation, assessed: { evidence } }: Applied,
  { outage, now }: { outage: Outage; now: number },
): boolean => {
  const { since = 0 } = evidence.change ?? {};
  return !isFirst(observation, evidence) && since > Date.parse(outage.since) && now - since < otherRegionPagesMs;
};

/** Whether this secondary should take over: the primary seems lost, and nobody else has since the outage began. */
const shouldTakeOver = ({ observation, assessed: { evidence, situation } }: Applied, since: number): boolean => {
  // A Region without a cache, or without Probe, has no failed checks.
  const { roles, badSince = since, lastPromotedAt = 0 } = evidence;
  const isDark = observation.groups.get(roles.primary ?? observation.here)?.outcome === 'dark';
  const isLost = situation.availability.state === 'unserved' || isDark;
  const isUntouched = situation.name === 'unserved' && lastPromotedAt < badSince;
  return roles.here === 'SECONDARY' && isFirst(observation, evidence) && isLost && isUntouched;
};

/**
 * The page of a primary whose writes a game day pauses. The Region that holds the game day wakes people. If the outage
 * outlasts the pause, a wake is owed here too.
 */
const ofGameDay = (applied: Applied, { outage, now, fewerWakes }: OutageNow): DuePage | undefined => {
  const { gameDayPause: pause } = applied.causes;
  if (!pause || !isPausing(pause, now)) return undefined;
  const { name: datastore, here: region } = applied.observation;
  const { availability } = applied.assessed.situation;
  const page = pausedPage({ datastore, region, outage: outage.since, availability, gameDay: { pause, now } });
  return { topic: 'held:GameDay', page: fewerWakes ? { ...page, wakes: false } : page };
};

/** What people must know now: the open question, the primary that is not published, or what holds a run here. */
const pageOf = (
  applied: Applied,
  { outage, decision, now, approveInConsole }: OutageNow & { decision: Decision },
): DuePage | Silence => {
  const { observation } = applied;
  const { evidence, situation } = applied.assessed;
  const { name: datastore, here: region, incident } = observation;
  const facts = { datastore, region, outage: outage.since, availability: situation.availability };
  // A run that was stopped could not withdraw its question.
  const question = applied.owner === 'dead' ? undefined : pendingQuestion(incident, now);
  if (question) {
    const expiresAt = deadlineOf(question, incident.gameDayPause, now);
    return {
      topic: 'question',
      page: reminderPage({ ...facts, approveInConsole, question: { ...question, expiresAt } }),
    };
  }
  const { approval, claim } = incident;
  // The question has just expired. Its run is about to end, and the next one asks again.
  if (decision.action === 'ask' && applied.isClaimed && approval && approval.owner === claim?.owner)
    return 'RunWillPage';
  const { primary } = evidence.roles;
  // This pass publishes the primary, or reports a difference that says why it does not.
  if (situation.name === 'unpublished' && primary === region) return 'Publishing';
  const detail = primary && primary !== region ? whyUnpublished(applied, primary) : undefined;
  if (primary && detail) {
    const requests = [runRequest(observation, { region: primary, override: [] })];
    const page = differencePage(facts, { reason: 'PrimaryUnpublished', detail, requests });
    return { topic: 'held:PrimaryUnpublished', page };
  }
  const page = unservedPage({
    ...facts,
    decision,
    evidence: { ...evidence, ...unable(observation, evidence) },
    declinedAt: approval?.declinedAt,
    beside: besideEvidence(observation, applied.assessed),
  });
  return { topic: `held:${decision.objections.map(({ guard }) => guard).join(',')}`, page };
};

/** Whether the page about a difference says all that a page about the outage would say. */
const isCoveredByDifference = ({ problems, assessed, memory }: Applied, since: number): boolean =>
  problems.some((problem) => {
    if (isKnownFromBefore(memory, nameOf(problem), since)) return false;
    const isCause = assessed.evidence.roles.here === 'PRIMARY' && delayOf(problem) === 0 && !isDaily(problem);
    return isCause || problem.reason === 'NotAMember' || problem.reason === 'OutageIgnored';
  });

/** Says that another Region is the primary and is not published. Undefined if a run there is not the remedy. */
const whyUnpublished = ({ observation, assessed }: Applied, primary: Region): string | undefined => {
  // Nobody can start a run in a dark Region.
  if (observation.groups.get(primary)?.outcome === 'dark') return undefined;
  if (assessed.situation.name === 'unpublished') return assessed.situation.detail;
  return assessed.evidence.separated ? undefined : agreedElsewhere(observation, primary);
};

/** A page needs no witness: it is enough that the preferred Region does not answer here. */
const unable = ({ groups }: Observation, { preferred }: Evidence): Pick<Evidence, 'preferredUnable'> =>
  preferred !== undefined && groups.get(preferred)?.outcome === 'dark'
    ? { preferredUnable: 'it does not answer here' }
    : {};
