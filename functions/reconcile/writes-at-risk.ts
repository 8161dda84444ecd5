import { listUnreachableMembers } from '../decision/assess.ts';
import { isCallOpen, latestIntent } from '../decision/promoted.ts';
import { hasWritableNode } from '../decision/replication.ts';
import { awaitedRegion } from '../health/demotion.ts';
import { getAlertDetail, pagedProblems } from '../problems/memory.ts';
import type { Problem, ProblemName } from '../problems/problem.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { formatDateTime, minuteMs } from '../shared/time.ts';
import { highestReadEpoch } from '../state/journal-behind.ts';
import { acceptsWrites, localShards } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import { highestPublished, publishedHere } from '../state/published-parameter.ts';
import { isLocalStandalone } from '../state/roles.ts';
import type { PlannedPass } from './pass.ts';

/*
 * Detects clusters that acknowledge writes that ElastiCache may discard. Their clients see no errors, so paging an
 * operator is the only way to save those writes. Once paged, such a problem is resolved only by positive evidence,
 * never because something cannot be read.
 */

/** Detects that the API reports this Region as a secondary while its nodes still accept writes. */
export const notDemoted = (planned: PlannedPass): Problem | undefined => {
  const { observation, assessed } = planned;
  const { here, demotions } = observation;
  const { primary = 'the primary', here: role } = assessed.evidence.roles;
  const { writable = [], isDone = isReadOnlyReplica(observation) } = valueIfAnswered(demotions?.get(here)) ?? {};
  if (isDone || role === 'PRIMARY' || isLocalStandalone(observation)) return undefined;
  if (writable.length === 0) return keepIfPaged(planned, 'NotDemoted');
  const what = writable.length < shardCount(observation) ? `shard ${writable.join(', ')}` : 'the cache';
  return {
    reason: 'NotDemoted',
    detail: `${what} in ${here} accepted a test write, although ElastiCache reports ${here} as a secondary of ${primary}`,
    // A restart helps only if the application can then find the new primary.
    todo:
      publishedHere(observation)?.primaryRegion === primary
        ? `Restart the applications that are still connected to the cache in ${here}, so that they write to ${primary}.`
        : `Keep writers away from ${here}. Its parameter does not point to ${primary} yet.`,
  };
};

const shardCount = ({ member }: Observation): number => Math.max(1, valueIfAnswered(member)?.shards.length ?? 1);

const isReadOnlyReplica = (observation: Observation): boolean =>
  localShards(observation.touch).filter(({ role }) => role !== 'unknown').length >= shardCount(observation) &&
  !hasWritableNode(observation);

/** Detects that the published primary accepts writes while another Region is or may be being promoted. */
export const promotionPending = (planned: PlannedPass): Problem | undefined => {
  const { here, groups, incident } = planned.observation;
  const status = valueIfAnswered(groups.get(here))?.status;
  if (status === undefined) return keepIfPaged(planned, 'PromotionPending');
  const { roles } = planned.assessed.evidence;
  const isPublished = highestPublished(planned.observation)?.primaryRegion === here;
  const isUnmoved =
    roles.here === 'PRIMARY' ? isPublished && !isOwnChange(planned) : isCallOpen(latestIntent(incident));
  if (status !== 'modifying' || !isUnmoved) return undefined;
  const found = roles.here === 'PRIMARY' ? unexplainedChange(planned) : endedPause(planned.observation);
  return found ?? keepIfPaged(planned, 'PromotionPending');
};

/**
 * The switchover's target Region has a record of the call. A test write that succeeds after that call proves that the
 * write pause has ended.
 */
const endedPause = ({ here, incident: { intent }, touch, readFrom }: Observation): Problem | undefined =>
  intent?.fence && readFrom > Date.parse(intent.calledAt) && valueIfAnswered(touch)?.remote?.wrote
    ? {
        reason: 'PromotionPending',
        detail: `the switchover to ${here} was requested at ${formatDateTime(intent.calledAt)} and has not finished, but ${intent.from} is accepting writes again`,
        todo: 'Stop the writers until the primary has moved, or keep a copy of what they write.',
      }
    : undefined;

/**
 * The API does not report what kind of change is in progress. Only the Region being promoted knows, so an unresponsive
 * Region is reason enough to page.
 */
const unexplainedChange = ({ observation, memory }: PlannedPass): Problem | undefined => {
  const { here, groups, readAt } = observation;
  const unresponsive = listUnreachableMembers(observation).filter(
    (region) => groups.get(region)?.outcome === 'dark' && region !== awaitedRegion(observation),
  );
  // A Region that has read its successor's epoch pages `RolesUnclear` instead.
  if (unresponsive.length === 0 || !acceptsWrites(observation) || highestReadEpoch(observation)?.region !== here)
    return undefined;
  const since = formatDateTime(memory?.changingSince ?? readAt);
  const detail = `the Global Datastore has been modifying since ${since}, and ${here} cannot reach ${unresponsive.join(' or ')} to check whether it is being promoted`;
  return { reason: 'PromotionPending', detail };
};

/** A pass detects a change within this time, because the scheduler can start it at any second of the minute. */
const seenWithinMs = 2 * minuteMs;

/**
 * Whether the current change is the one that made this Region the primary. The status stays `modifying` for minutes
 * afterwards.
 */
const isOwnChange = ({ observation: { incident, readAt }, memory }: PlannedPass): boolean => {
  const { intent } = incident;
  if (!intent || intent.kind === 'first') return false;
  return (memory?.changingSince ?? readAt) < Date.parse(intent.publishedAt ?? intent.calledAt) + seenWithinMs;
};

const keepIfPaged = ({ memory }: PlannedPass, reason: ProblemName): Problem | undefined => {
  const paged = pagedProblems(memory?.standing).find((one) => one.reason === reason && one.detail !== undefined);
  return paged && { reason, detail: getAlertDetail(paged) };
};
