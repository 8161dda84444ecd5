import type { Incident, Intent, Outage } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import { rememberShard } from '../health/heartbeat.ts';
import { failureAlone, wasEndPaged } from '../paging/outage-log.ts';
import { finishedPage, runFailedPage } from '../paging/pages/difference.ts';
import { followsPage, overPage } from '../paging/pages/outage.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import type { Observation } from '../state/observation.ts';
import { highestRecord } from '../state/published-record.ts';
import type { News, Pass, Seen } from './pass.ts';
import { runWillPage } from './pass.ts';

/** How long clients must have been served before people are told. The next reading may be bad again. */
const lastingMs = 30_000;

/** The page about the end of an outage, and later the page about the return of the replaced Region. */
export const onceServed = (
  { name, datastore: { policy }, settings: { region } }: Pass,
  { observation, assessed: { situation }, runsNow, remains, isSettled }: Seen,
  { outage, now }: { outage: Outage; now: number },
): News | undefined => {
  if (runWillPage(runsNow, observation.incident, { policy, now })) return undefined;
  const failure = failureAlone(outage);
  const facts = { datastore: name, region, outage: outage.since, service: situation.service };
  const until = outage.servedSince ?? outage.since;
  // The promotion that a failed run called for may still take effect, and clients cannot write then.
  const isChanging = failure !== undefined && (!isSettled || situation.name === 'moving');
  const isLasting = now - Date.parse(until) >= lastingMs;
  if (!wasEndPaged(outage)) {
    // After a separation, the published Region may not answer here.
    const isUnserved = situation.service.state === 'unserved';
    // A difference that keeps this Region's own parameter from being corrected may last for long. People know of it.
    const isMisled = situation.service.misled?.some((each) => each !== region || remains === undefined);
    if (!isLasting || isMisled || isChanging || isUnserved) return undefined;
    const failover = failoverIn(observation.incident, outage);
    if (failover)
      return {
        topic: 'over',
        replaced: failover.from,
        page: { ...finishedPage({ name, settings: { region } }, failover), outage: outage.since },
      };
    const page =
      failure === undefined
        ? overPage({
            ...facts,
            until,
            remains,
            moved: movedDuring(observation, outage),
            isEmptied: isEmptied(observation, outage),
          })
        : runFailedPage({ datastore: name, region, service: situation.service, failure });
    return { topic: 'over', page };
  }
  const { replaced, since, told } = outage;
  if (replaced === undefined || told.at(-1)?.topic !== 'over' || !isFollowing(observation, replaced)) return undefined;
  // A page that is older than this outage was kept, because the Region had been replaced in an earlier one.
  const isEarlier = told.some(({ at }) => at < since);
  const page = followsPage({ ...facts, outage: isEarlier ? undefined : since, old: replaced });
  return { topic: 'follows', page };
};

/**
 * Whether a shard lost its keys in the outage. The other Regions copy that, so each of them sees it. Clients may have
 * written new keys meanwhile, so the number of keys proves nothing.
 */
const isEmptied = ({ touch, probe, readAt }: Observation, { since }: Outage): boolean =>
  (valueIfAnswered(touch)?.local?.shards ?? []).some((look) => {
    const memory = probe?.shards.find(({ shard }) => shard === look.shard);
    return (rememberShard(memory, look, readAt).emptiedAt ?? 0) >= Date.parse(since);
  });

/**
 * The Region that was promoted during the outage, if nobody told people about it. The published record names that
 * Region, while the journal may have lost the promotion.
 */
const movedDuring = (observation: Observation, { since, told }: Outage): { to: Region; at: string } | undefined => {
  const { primaryRegion: to, promotedAt: at } = highestRecord(observation) ?? {};
  if (to === undefined || at === undefined || at < since) return undefined;
  return told.some((page) => page.topic === 'over' && page.at >= at) ? undefined : { to, at };
};

/** The promotion that ended the outage, if its run failed afterwards and nobody told people about it. */
const failoverIn = ({ intent }: Incident, { since, told, replaced }: Outage): Intent | undefined => {
  // `replaced` is noted together with the page. So people know about this promotion.
  if (replaced !== undefined && replaced === intent?.from) return undefined;
  const { kind, calledAt = '', publishedAt, separateCalledAt } = intent ?? {};
  const isOfOutage = kind === 'promote' && publishedAt !== undefined && !separateCalledAt && calledAt >= since;
  return isOfOutage && !told.some(({ topic, at }) => topic === 'over' && at >= publishedAt) ? intent : undefined;
};

/** Whether that Region sees itself as SECONDARY, and publishes this Region as the primary. */
const isFollowing = ({ here, groups, published }: Observation, region: string): boolean => {
  const member = valueIfAnswered(groups.get(region))?.members.find((each) => each.region === region);
  const theirs = valueIfAnswered(published.get(region));
  return member?.role === 'SECONDARY' && theirs?.primaryRegion === here;
};
