import type { ReconcileMemory } from '../contract/journal.ts';
import { rowOf } from '../problems/problem.ts';
import { timeOfMove } from '../shared/epoch.ts';
import { hourMs, minuteMs } from '../shared/time.ts';
import type { Observation } from '../state/observation.ts';
import { publishedHere } from '../state/published-parameter.ts';
import { doAllAnswer } from '../state/roles.ts';

/** Route 53's control plane accepts only five calls per second for the whole account, so the checks are rare. */
const checkEveryMs = hourMs;
const checkSoonMs = 5 * minuteMs;

/**
 * Which checks of readiness a pass makes. A move changes what every Region needs, so each checks at once, and again when
 * the move has settled. Until then other runs may need all of Route 53's quota, and no pass may wait for a lost Region.
 */
export const checksDue = (
  observation: Observation,
  { checkedAheadAt, obstacles = [] }: Pick<ReconcileMemory, 'checkedAheadAt' | 'obstacles'> = {},
): 'all' | 'allButDns' | 'cheap' => {
  if (checkedAheadAt === undefined) return 'all';
  const [checkedAt, movedAt, { readAt }] = [Date.parse(checkedAheadAt), lastMoveAt(observation), observation];
  const settledAt = movedAt + checkSoonMs;
  if (readAt < settledAt) return checkedAt < movedAt && doAllAnswer(observation) ? 'allButDns' : 'cheap';
  const isObstructed = obstacles.some((obstacle) => rowOf(obstacle).pagedBy !== 'nobody');
  return checkedAt < settledAt || readAt - checkedAt >= (isObstructed ? checkSoonMs : checkEveryMs) ? 'all' : 'cheap';
};

/** Only the promoted Region has the intent. The others read the time from the epoch, unless that lies in the future. */
const lastMoveAt = (observation: Observation): number => {
  const { incident, readAt } = observation;
  const epoch = publishedHere(observation)?.epoch;
  const times = [Date.parse(incident.intent?.publishedAt ?? ''), epoch ? timeOfMove(epoch) : 0];
  return Math.max(0, ...times.filter((at) => at <= readAt));
};
