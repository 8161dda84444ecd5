import type { Incident, Intent, Outage } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import { lostKeys } from '../decision/candidate.ts';
import { rememberShard } from '../decision/heartbeat.ts';
import { errorThatOpenedOutage, wasEndPaged } from '../paging/outage-log.ts';
import { finishedPage, runFailedPage } from '../paging/pages/difference.ts';
import { followsPage, overPage } from '../paging/pages/outage.ts';
import type { Silence } from '../paging/silence.ts';
import { lastPagedAt } from '../problems/memory.ts';
import { delayOf, isDaily, nameOf, type Problem, rowOf } from '../problems/problem.ts';
import { areAnyStranded } from '../publication/dns-lines.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { minuteMs } from '../shared/time.ts';
import type { Observation } from '../state/observation.ts';
import { localShards } from '../state/own-region.ts';
import { highestPublished } from '../state/published-parameter.ts';
import { doAllAnswer } from '../state/roles.ts';
import type { Applied, DuePage } from './pass.ts';

/** How long clients must have been served before the end is paged. The next check may fail again. */
export const lastingMs = 30_000;

/** The page about the end of an outage, and later the page about the return of the replaced Region. */
export const onceServed = (
  applied: Applied,
  { outage, until, now }: { outage: Outage; until: string; now: number },
): DuePage | Silence => {
  if (isDnsCatchingUp(applied)) return 'ChangeUnderWay';
  if (wasEndPaged(outage)) return dueFollowsPage(applied, outage);
  const { observation, assessed, action, problems } = applied;
  const { name: datastore, here: region } = observation;
  const { name: situation, availability } = assessed.situation;
  if (now - Date.parse(until) < lastingMs) return 'NotLasting';
  // After a separation, the published Region may not answer here.
  if (availability.state === 'unserved') return 'NotAllServed';
  if (problems.some((each) => comesFirst(each) && !lastPagedAt(applied.memory, nameOf(each))))
    return 'ProblemComesFirst';
  const remaining = remainingIn(applied);
  // A difference that keeps this Region's own parameter from being corrected may last for long. People know of it.
  if (availability.misled?.some((each) => each !== region || remaining.length === 0)) return 'NotAllServed';
  // The promotion that a failed run called for may still take effect, and clients cannot write then.
  const failure = errorThatOpenedOutage(outage);
  const isSettled = action.kind === 'settled' && problems.every(isDaily) && situation !== 'moving';
  if (failure !== undefined && !isSettled) return 'ChangeUnderWay';

  const failover = failoverIn(observation.incident, outage);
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
    page: overPage({ datastore, region, outage: outage.since, availability, until, remaining, moved, emptied }),
  };
};

/** No all-clear comes just before the page that writes are at risk, or that the DNS record does not follow. */
const comesFirst = (problem: Problem): boolean => {
  const { afterLoss, explains } = rowOf(problem);
  return afterLoss !== undefined || (explains === 'record' && !problem.isMuted);
};

/** After the start of a change, the DNS record has this long to follow. */
const catchUpMs = 5 * minuteMs;

/** Whether the primary is being moved, and DNS is about to follow. Good news waits, or it would advise on DNS. */
export const isDnsCatchingUp = ({ observation, problems, assessed: { evidence, situation } }: Applied): boolean =>
  !problems.some((problem) => rowOf(problem).explains === 'record') &&
  areAnyStranded(situation.availability.dns) &&
  doAllAnswer(observation) &&
  evidence.change !== undefined &&
  observation.readAt - evidence.change.since < catchUpMs;

/** What shows that this Region's cache has lost its keys since its promotion. A count that was not read shows nothing. */
export const emptiedSince = ({ touch, readAt: now }: Observation, { calledAt }: Intent): string | undefined => {
  const shards = localShards(touch);
  const isCounted = shards.length > 0 && shards.every(({ keys }) => keys !== undefined);
  return isCounted ? lostKeys(shards, { calledAt, now }) : undefined;
};

const dueFollowsPage = ({ observation, assessed }: Applied, { replaced, since, told }: Outage): DuePage | Silence => {
  if (replaced === undefined || told.at(-1)?.topic !== 'over') return 'AlreadyPaged';
  if (!valueIfAnswered(observation.demotions?.get(replaced))?.isDone) return 'NotDemotedYet';
  // A page that is older than this outage was kept, because the Region had been replaced in an earlier one.
  const outage = told.some(({ at }) => at < since) ? undefined : since;
  const { name: datastore, here: region } = observation;
  const { availability } = assessed.situation;
  return { topic: 'follows', page: followsPage({ datastore, region, outage, availability, old: replaced }) };
};

/** The paged problems that people still have to resolve. Another difference may hide a separation. */
const remainingIn = ({ problems, assessed, memory }: Applied): readonly string[] => {
  const paged = problems.filter((problem) => delayOf(problem) === 0 || lastPagedAt(memory, nameOf(problem)));
  return [...new Set([...(assessed.evidence.separated === undefined ? [] : ['Separated']), ...paged.map(nameOf)])];
};

/**
 * What lost its keys in the outage. The other Regions copy that, so each of them sees it. Clients may have
 * written new keys meanwhile, so the number of keys proves nothing. What may be a flush is left to the primary's page.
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
 * The Region that was promoted during the outage, if nobody paged that. The parameter names that
 * Region, while the journal may have lost the promotion.
 */
const movedDuring = (observation: Observation, { since, told }: Outage): { to: Region; at: string } | undefined => {
  const { primaryRegion: to, promotedAt: at } = highestPublished(observation) ?? {};
  if (to === undefined || at === undefined || at < since) return undefined;
  return told.some((page) => page.topic === 'over' && page.at >= at) ? undefined : { to, at };
};

/** The promotion that ended the outage, if its run failed afterwards and nobody paged it. */
const failoverIn = ({ intent }: Incident, { since, told, replaced }: Outage): Intent | undefined => {
  // `replaced` is noted together with the page. So people know about this promotion.
  if (replaced !== undefined && replaced === intent?.from) return undefined;
  const { kind, calledAt = '', publishedAt, separateCalledAt } = intent ?? {};
  const isOfOutage = kind === 'promote' && publishedAt !== undefined && !separateCalledAt && calledAt >= since;
  return isOfOutage && !told.some(({ topic, at }) => topic === 'over' && at >= publishedAt) ? intent : undefined;
};
