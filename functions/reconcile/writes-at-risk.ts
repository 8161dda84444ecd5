import { darkMembers } from '../decision/assess.ts';
import { isCallOpen, newestIntent } from '../decision/promoted.ts';
import { hasWritableNode } from '../decision/replication.ts';
import { awaitedRegion } from '../health/demotion.ts';
import { detailOf, pagedProblems } from '../problems/memory.ts';
import type { Problem, ProblemName } from '../problems/problem.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { dateOf, minuteMs } from '../shared/time.ts';
import { highestReadEpoch } from '../state/journal-behind.ts';
import type { Observation } from '../state/observation.ts';
import { localShards, takesWrites } from '../state/own-region.ts';
import { highestPublished, publishedHere } from '../state/published-parameter.ts';
import { standsAlone } from '../state/roles.ts';
import type { Planned } from './pass.ts';

/*
 * Clusters that acknowledge writes which ElastiCache may discard. Their clients see no error, so only a page can save
 * those writes. Once paged, such a problem ends only on proof, and never because something cannot be read.
 */

/** This Region is a secondary by the API, and its nodes take writes all the same. */
export const notDemoted = (planned: Planned): Problem | undefined => {
  const { observation, assessed } = planned;
  const { here, demotions } = observation;
  const { primary = 'the primary', here: role } = assessed.evidence.roles;
  const { writable = [], isDone = isCopy(observation) } = valueIfAnswered(demotions?.get(here)) ?? {};
  if (isDone || role === 'PRIMARY' || standsAlone(observation)) return undefined;
  if (writable.length === 0) return asPaged(planned, 'NotDemoted');
  const what = writable.length < shardCount(observation) ? `shard ${writable.join(', ')}` : 'the cache';
  return {
    reason: 'NotDemoted',
    detail: `${what} in ${here} took a test write, although ElastiCache shows ${here} as a secondary of ${primary}`,
    // A restart helps only once the application finds the new primary.
    todo:
      publishedHere(observation)?.primaryRegion === primary
        ? `Restart the applications that are still connected to the cache in ${here}, so that they write to ${primary}.`
        : `Keep writers away from ${here}. Its parameter does not point to ${primary} yet.`,
  };
};

const shardCount = ({ member }: Observation): number => Math.max(1, valueIfAnswered(member)?.shards.length ?? 1);

const isCopy = (observation: Observation): boolean =>
  localShards(observation.touch).filter(({ role }) => role !== 'unknown').length >= shardCount(observation) &&
  !hasWritableNode(observation);

/** The published primary takes writes, while the promotion of another Region is under way, or may be. */
export const promotionPending = (planned: Planned): Problem | undefined => {
  const { here, groups, incident } = planned.observation;
  const status = valueIfAnswered(groups.get(here))?.status;
  if (status === undefined) return asPaged(planned, 'PromotionPending');
  const { roles } = planned.assessed.evidence;
  const isPublished = highestPublished(planned.observation)?.primaryRegion === here;
  const isUnmoved =
    roles.here === 'PRIMARY' ? isPublished && !isOwnChange(planned) : isCallOpen(newestIntent(incident));
  if (status !== 'modifying' || !isUnmoved) return undefined;
  const found = roles.here === 'PRIMARY' ? unseenChange(planned) : endedPause(planned.observation);
  return found ?? asPaged(planned, 'PromotionPending');
};

/** The Region of a switchover knows of its call. A test write that passes after that call shows that the pause is over. */
const endedPause = ({ here, incident: { intent }, touch, readFrom }: Observation): Problem | undefined =>
  intent?.fence && readFrom > Date.parse(intent.calledAt) && valueIfAnswered(touch)?.remote?.wrote
    ? {
        reason: 'PromotionPending',
        detail: `the switchover to ${here} was called at ${dateOf(intent.calledAt)} and is not done, but ${intent.from} takes writes again`,
        todo: 'Stop the writers until the primary has moved, or keep a copy of what they write.',
      }
    : undefined;

/** The API does not say what a change is. Only the Region that is promoted knows, so its silence is reason enough. */
const unseenChange = ({ observation, memory }: Planned): Problem | undefined => {
  const { here, groups, readAt } = observation;
  const silent = darkMembers(observation).filter(
    (region) => groups.get(region)?.outcome === 'dark' && region !== awaitedRegion(observation),
  );
  // A Region that has read the epoch of its successor pages `RolesUnclear`.
  if (silent.length === 0 || !takesWrites(observation) || highestReadEpoch(observation)?.region !== here)
    return undefined;
  const since = dateOf(memory?.changingSince ?? readAt);
  const detail = `${here} has seen the Global Datastore modifying since ${since}, and cannot ask ${silent.join(' or ')} whether it is being promoted`;
  return { reason: 'PromotionPending', detail };
};

/** A pass sees a change within this time. The scheduler starts it at any second of its minute. */
const seenWithinMs = 2 * minuteMs;

/** Whether the change is the one that made this Region the primary. The status stays `modifying` for minutes after it. */
const isOwnChange = ({ observation: { incident, readAt }, memory }: Planned): boolean => {
  const { intent } = incident;
  if (!intent || intent.kind === 'first') return false;
  return (memory?.changingSince ?? readAt) < Date.parse(intent.publishedAt ?? intent.calledAt) + seenWithinMs;
};

const asPaged = ({ memory }: Planned, reason: ProblemName): Problem | undefined => {
  const paged = pagedProblems(memory?.standing).find((one) => one.reason === reason && one.detail !== undefined);
  return paged && { reason, detail: detailOf(paged) };
};
