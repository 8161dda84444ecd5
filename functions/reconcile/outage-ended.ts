import type { Incident, Intent, Outage } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import { detectKeyLoss } from '../decision/candidate.ts';
import { rememberShard } from '../decision/heartbeat.ts';
import { errorThatOpenedOutage, wasEndPaged } from '../paging/outage-log.ts';
import { finishedPage, runFailedPage } from '../paging/pages/difference.ts';
import { outageEndedPage, regionRejoinedPage } from '../paging/pages/outage.ts';
import type { Silence } from '../paging/silence.ts';
import { lastPagedAt } from '../problems/memory.ts';
import { getAlertName, getPagingDelay, getProblemDefinition, isDaily, type Problem } from '../problems/problem.ts';
import { areAnyStranded } from '../publication/dns-lines.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { minuteMs } from '../shared/time.ts';
import { localShards } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import { highestPublished } from '../state/published-parameter.ts';
import { areAllResponding } from '../state/roles.ts';
import type { AppliedPass, DuePage } from './pass.ts';

/** How long clients must have been able to write before the end is paged, because the next check may fail again. */
export const stableRecoveryMs = 30_000;

/** Returns the end-of-outage page and, later, the page for the replaced Region's return. */
export const planRecoveryPage = (
  applied: AppliedPass,
  { outage, until, now }: { outage: Outage; until: string; now: number },
): DuePage | Silence => {
  if (isDnsCatchingUp(applied)) return 'ChangeUnderWay';
  if (wasEndPaged(outage)) return planRejoinedPage(applied, outage);
  const { observation, assessed, action, problems } = applied;
  const { name: datastore, here: region } = observation;
  const { name: situation, availability } = assessed.situation;
  if (now - Date.parse(until) < stableRecoveryMs) return 'NotLasting';
  // After a separation, the published Region may be unreachable from this Region.
  if (availability.state === 'unserved') return 'NotAllServed';
  if (problems.some((each) => precedesAllClear(each) && !lastPagedAt(applied.memory, getAlertName(each))))
    return 'ProblemComesFirst';
  const remaining = listRemainingProblems(applied);
  // A difference that prevents this Region's parameter from being corrected may last a long time, and has already been
  // paged.
  if (availability.misled?.some((each) => each !== region || remaining.length === 0)) return 'NotAllServed';
  // A promotion that a failed run requested may still take effect, and clients would then be unable to write.
  const failure = errorThatOpenedOutage(outage);
  const isSettled = action.kind === 'settled' && problems.every(isDaily) && situation !== 'moving';
  if (failure !== undefined && !isSettled) return 'ChangeUnderWay';

  const failover = findUnpagedFailover(observation.incident, outage);
  if (failover)
    return {
      topic: 'over',
      replaced: failover.from,
      page: { ...finishedPage({ ...observation, dns: availability.dns }, failover), outage: outage.since },
    };
  if (failure !== undefined)
    return { topic: 'over', page: runFailedPage({ datastore, region, availability, failure }) };
  const [moved, emptied] = [movedDuring(observation, outage), emptiedDuring(observation, outage)];
  return {
    topic: 'over',
    page: outageEndedPage({ datastore, region, outage: outage.since, availability, until, remaining, moved, emptied }),
  };
};

/** Never send an all-clear just before a page that reports writes at risk or a DNS record that was not updated. */
const precedesAllClear = (problem: Problem): boolean => {
  const { afterLoss, explains } = getProblemDefinition(problem);
  return afterLoss !== undefined || (explains === 'record' && !problem.isMuted);
};

/** The time allowed for the DNS record to be updated after a change begins. */
const catchUpMs = 5 * minuteMs;

/**
 * Whether the primary is moving and DNS is about to catch up. Resolution pages wait for that, because they would
 * otherwise give unnecessary DNS advice.
 */
export const isDnsCatchingUp = ({ observation, problems, assessed: { evidence, situation } }: AppliedPass): boolean =>
  !problems.some((problem) => getProblemDefinition(problem).explains === 'record') &&
  areAnyStranded(situation.availability.dns) &&
  areAllResponding(observation) &&
  evidence.change !== undefined &&
  observation.readAt - evidence.change.since < catchUpMs;

/**
 * Returns the evidence that this Region's cache has lost its keys since its promotion. A key count that could not be
 * read is not evidence.
 */
export const emptiedSince = ({ touch, readAt: now }: Observation, { calledAt }: Intent): string | undefined => {
  const shards = localShards(touch);
  const isCounted = shards.length > 0 && shards.every(({ keys }) => keys !== undefined);
  return isCounted ? detectKeyLoss(shards, { calledAt, now }) : undefined;
};

const planRejoinedPage = (
  { observation, assessed }: AppliedPass,
  { replaced, since, told }: Outage,
): DuePage | Silence => {
  if (replaced === undefined || told.at(-1)?.topic !== 'over') return 'AlreadyPaged';
  if (!valueIfAnswered(observation.demotions?.get(replaced))?.isDone) return 'NotDemotedYet';
  // A page older than this outage is kept only if the Region was replaced in an earlier outage.
  const outage = told.some(({ at }) => at < since) ? undefined : since;
  const { name: datastore, here: region } = observation;
  const { availability } = assessed.situation;
  return { topic: 'follows', page: regionRejoinedPage({ datastore, region, outage, availability, old: replaced }) };
};

/** Lists the paged problems that an operator still has to resolve. Another difference may hide a separation. */
const listRemainingProblems = ({ problems, assessed, memory }: AppliedPass): readonly string[] => {
  const paged = problems.filter(
    (problem) => getPagingDelay(problem) === 0 || lastPagedAt(memory, getAlertName(problem)),
  );
  return [
    ...new Set([...(assessed.evidence.separated === undefined ? [] : ['Separated']), ...paged.map(getAlertName)]),
  ];
};

/**
 * Returns the part of the cache that lost its keys during the outage. The loss replicates, so every Region detects it.
 * Clients may have written new keys since, so the key count proves nothing. A possible flush is left to the primary
 * Region's page.
 */
const emptiedDuring = (
  { touch, probe, readAt }: Observation,
  { since }: Outage,
): 'the cache' | 'a part of the cache' | undefined => {
  const losses = localShards(touch).map((reading) => {
    const memory = probe?.shards.find(({ shard }) => shard === reading.shard);
    const { emptiedAt = 0, flushedAt } = rememberShard(memory, reading, readAt);
    return emptiedAt >= Date.parse(since) && emptiedAt !== flushedAt;
  });
  if (!losses.includes(true)) return undefined;
  return losses.includes(false) ? 'a part of the cache' : 'the cache';
};

/**
 * Returns the Region that was promoted during the outage, if that was never paged. It is read from the parameter,
 * because the journal may have lost the promotion.
 */
const movedDuring = (observation: Observation, { since, told }: Outage): { to: Region; at: string } | undefined => {
  const { primaryRegion: to, promotedAt: at } = highestPublished(observation) ?? {};
  if (to === undefined || at === undefined || at < since) return undefined;
  return told.some((page) => page.topic === 'over' && page.at >= at) ? undefined : { to, at };
};

/** Returns the promotion that ended the outage, if its run failed afterwards and it was never paged. */
const findUnpagedFailover = ({ intent }: Incident, { since, told, replaced }: Outage): Intent | undefined => {
  // `replaced` is recorded together with the page, so this promotion has already been reported.
  if (replaced !== undefined && replaced === intent?.from) return undefined;
  const { kind, calledAt = '', publishedAt, separateCalledAt } = intent ?? {};
  const belongsToOutage = kind === 'promote' && publishedAt !== undefined && !separateCalledAt && calledAt >= since;
  return belongsToOutage && !told.some(({ topic, at }) => topic === 'over' && at >= publishedAt) ? intent : undefined;
};
