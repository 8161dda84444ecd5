import type { Incident, Intent, Outage } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import { detectKeyLoss } from '../decision/candidate.ts';
import { updateShardState } from '../decision/heartbeat.ts';
import { findOpeningError, wasEndPaged } from '../paging/outage-log.ts';
import { buildOutageEndedPage, buildRegionRejoinedPage } from '../paging/pages/outage.ts';
import { buildPromotionCompletedPage, buildWritableAfterFailurePage } from '../paging/pages/problem-pages.ts';
import type { SuppressionReason } from '../paging/suppression.ts';
import { getLastPagedAt } from '../problems/active-alerts.ts';
import { getAlertName, getPagingDelay, getProblemDefinition, isPagedDaily, type Problem } from '../problems/problem.ts';
import { hasStaleDnsClients } from '../publication/dns-advice.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { minuteMs } from '../shared/time.ts';
import { listLocalShards } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import { getHighestEpochParameter } from '../state/published-parameter.ts';
import { areAllResponding } from '../state/roles.ts';
import type { AppliedPass, DuePage } from './pass.ts';
import { findPrimaryToQuery } from './primary-report.ts';
import { listPassTasks } from './remaining.ts';

/** How long clients must have been able to write before the end is paged, because the next check may fail again. */
export const stableRecoveryMs = 30_000;

/** Returns the end-of-outage page and, later, the page for the replaced Region's return. */
export const planRecoveryPage = (
  pass: AppliedPass,
  { outage, until, now }: { outage: Outage; until: string; now: number },
): DuePage | SuppressionReason => {
  if (isDnsCatchingUp(pass)) return 'ChangeUnderWay';
  if (wasEndPaged(outage)) return planRejoinedPage(pass, outage);
  const { observation, assessment, action, problems } = pass;
  const { name: datastore, localRegion: region } = observation;
  const { name: situation, availability } = assessment.health;
  if (now - Date.parse(until) < stableRecoveryMs) return 'NotLasting';
  // After a separation, the published Region may be unreachable from this Region.
  if (availability.state === 'unserved') return 'NotAllServed';
  if (problems.some((entry) => mustPrecedeAllClear(entry) && !getLastPagedAt(pass.state, getAlertName(entry))))
    return 'ProblemComesFirst';
  // This Region's own checks are still failing, so the outage's incident stays open until another replaces it.
  if (findPrimaryToQuery(pass) && !getLastPagedAt(pass.state, 'StandbyDown')) return 'ProblemComesFirst';
  const remainingProblems = listRemainingProblems(pass);
  // A difference that prevents this Region's parameter from being corrected may last a long time, and has already been
  // paged.
  if (availability.misled?.some((entry) => entry !== region || remainingProblems.length === 0)) return 'NotAllServed';
  // A promotion that a failed run requested may still take effect, and clients would then be unable to write.
  const failure = findOpeningError(outage);
  const isSettled = action.kind === 'settled' && problems.every(isPagedDaily) && situation !== 'moving';
  if (failure !== undefined && !isSettled) return 'ChangeUnderWay';

  const failover = findUnpagedFailover(observation.incident, outage);
  if (failover)
    return {
      topic: 'over',
      replaced: failover.from,
      page: {
        ...buildPromotionCompletedPage({ ...observation, dns: availability.dns }, failover),
        outage: outage.since,
      },
    };
  if (failure !== undefined)
    return { topic: 'over', page: buildWritableAfterFailurePage({ datastore, region, availability, failure }) };
  const [cutover, keyLoss] = [
    findCutoverDuringOutage(observation, outage),
    findKeyLossDuringOutage(observation, outage),
  ];
  return {
    topic: 'over',
    page: {
      ...buildOutageEndedPage({
        datastore,
        region,
        outage: outage.since,
        availability,
        until,
        remaining: remainingProblems,
        moved: cutover,
        emptiedPart: keyLoss,
      }),
      tasks: listPassTasks(pass, outage.replaced),
    },
  };
};

/** Never send an all-clear just before a page that reports writes at risk or a DNS record that was not updated. */
const mustPrecedeAllClear = (problem: Problem): boolean => {
  const { dataLossFollowUp, causes } = getProblemDefinition(problem);
  return dataLossFollowUp !== undefined || (causes === 'record' && !problem.isMuted);
};

/** The time allowed for the DNS record to be updated after a change begins. */
const dnsCatchUpMs = 5 * minuteMs;

/**
 * Whether the primary is moving and DNS is about to catch up. Resolution pages wait for that, because they would
 * otherwise give unnecessary DNS advice.
 */
export const isDnsCatchingUp = ({ observation, problems, assessment: { evidence, health } }: AppliedPass): boolean =>
  !problems.some((problem) => getProblemDefinition(problem).causes === 'record') &&
  hasStaleDnsClients(health.availability.dns) &&
  areAllResponding(observation) &&
  evidence.change !== undefined &&
  observation.readAt - evidence.change.since < dnsCatchUpMs;

/**
 * Returns the evidence that this Region's cache has lost its keys since its promotion. A key count that could not be
 * read is not evidence.
 */
export const detectKeyLossSincePromotion = (
  { touchResult, readAt: now }: Observation,
  { calledAt }: Intent,
): string | undefined => {
  const shards = listLocalShards(touchResult);
  const isCounted = shards.length > 0 && shards.every(({ keys }) => keys !== undefined);
  return isCounted ? detectKeyLoss(shards, { calledAt, now }) : undefined;
};

const planRejoinedPage = (
  pass: AppliedPass,
  { replaced, since, told: pagesSent }: Outage,
): DuePage | SuppressionReason => {
  const { observation, assessment } = pass;
  if (replaced === undefined || pagesSent.at(-1)?.topic !== 'over') return 'AlreadyPaged';
  if (!valueOrUndefined(observation.demotions?.get(replaced))?.isDone) return 'NotDemotedYet';
  // A page older than this outage is kept only if the Region was replaced in an earlier outage.
  const outage = pagesSent.some(({ at }) => at < since) ? undefined : since;
  const { name: datastore, localRegion: region } = observation;
  const { availability } = assessment.health;
  const page = buildRegionRejoinedPage({ datastore, region, outage, availability, oldPrimary: replaced });
  return { topic: 'follows', page: { ...page, tasks: listPassTasks(pass, undefined) } };
};

/** Lists the paged problems that an operator still has to resolve. Another difference may hide a separation. */
const listRemainingProblems = ({ problems, assessment, state }: AppliedPass): readonly string[] => {
  const reportedProblems = problems.filter(
    (problem) => getPagingDelay(problem) === 0 || getLastPagedAt(state, getAlertName(problem)),
  );
  return [
    ...new Set([
      ...(assessment.evidence.separated === undefined ? [] : ['Separated']),
      ...reportedProblems.map(getAlertName),
    ]),
  ];
};

/**
 * Returns the part of the cache that lost its keys during the outage. The loss replicates, so every Region detects it.
 * Clients may have written new keys since, so the key count proves nothing. A possible flush is left to the primary
 * Region's page.
 */
const findKeyLossDuringOutage = (
  { touchResult, probe, readAt }: Observation,
  { since }: Outage,
): 'the cache' | 'a part of the cache' | undefined => {
  const losses = listLocalShards(touchResult).map((reading) => {
    const state = probe?.shards.find(({ shard }) => shard === reading.shard);
    const { emptiedAt = 0, flushedAt } = updateShardState(state, reading, readAt);
    return emptiedAt >= Date.parse(since) && emptiedAt !== flushedAt;
  });
  if (!losses.includes(true)) return undefined;
  return losses.includes(false) ? 'a part of the cache' : 'the cache';
};

/**
 * Returns the Region that was promoted during the outage, if that was never paged. It is read from the parameter,
 * because the journal may have lost the promotion.
 */
const findCutoverDuringOutage = (
  observation: Observation,
  { since, told: pagesSent }: Outage,
): { to: Region; at: string } | undefined => {
  const { primaryRegion: to, promotedAt: at } = getHighestEpochParameter(observation) ?? {};
  if (to === undefined || at === undefined || at < since) return undefined;
  return pagesSent.some((page) => page.topic === 'over' && page.at >= at) ? undefined : { to, at };
};

/** Returns the promotion that ended the outage, if its run failed afterwards and it was never paged. */
const findUnpagedFailover = (
  { intent }: Incident,
  { since, told: pagesSent, replaced }: Outage,
): Intent | undefined => {
  // `replaced` is recorded together with the page, so this promotion has already been reported.
  if (replaced !== undefined && replaced === intent?.from) return undefined;
  const { kind, calledAt = '', publishedAt, separateCalledAt } = intent ?? {};
  const belongsToOutage = kind === 'promote' && publishedAt !== undefined && !separateCalledAt && calledAt >= since;
  return belongsToOutage && !pagesSent.some(({ topic, at }) => topic === 'over' && at >= publishedAt)
    ? intent
    : undefined;
};
