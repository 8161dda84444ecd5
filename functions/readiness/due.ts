import type { ReconcileMemory } from '../contract/journal.ts';
import { getProblemDefinition } from '../problems/problem.ts';
import { epochTime } from '../shared/epoch.ts';
import { hourMs, minuteMs } from '../shared/time.ts';
import type { Observation } from '../state/observation.ts';
import { publishedHere } from '../state/published-parameter.ts';
import { areAllResponding } from '../state/roles.ts';

/** The Route 53 control plane allows only five calls per second per account, so the checks run infrequently. */
const checkEveryMs = hourMs;
const checkSoonMs = 5 * minuteMs;

/**
 * Returns the readiness checks that are due in a pass. A cutover changes what every Region needs, so each Region checks
 * immediately and again once the cutover has settled. The DNS check is skipped until then, because other runs may need
 * the whole Route 53 quota. The immediate check also requires every Region to respond, because a pass must not wait for
 * a Region that is down.
 */
export const checksDue = (
  observation: Observation,
  { checkedAheadAt, obstacles = [] }: Pick<ReconcileMemory, 'checkedAheadAt' | 'obstacles'> = {},
): 'all' | 'allButDns' | 'cheap' => {
  if (checkedAheadAt === undefined) return 'all';
  const [checkedAt, movedAt, { readAt }] = [Date.parse(checkedAheadAt), lastMoveAt(observation), observation];
  const settledAt = movedAt + checkSoonMs;
  if (readAt < settledAt) return checkedAt < movedAt && areAllResponding(observation) ? 'allButDns' : 'cheap';
  const hasBlockers = obstacles.some((obstacle) => getProblemDefinition(obstacle).pagedBy !== 'nobody');
  return checkedAt < settledAt || readAt - checkedAt >= (hasBlockers ? checkSoonMs : checkEveryMs) ? 'all' : 'cheap';
};

/** Only the promoted Region has the intent. The others derive the time from the epoch, unless that is in the future. */
const lastMoveAt = (observation: Observation): number => {
  const { incident, readAt } = observation;
  const epoch = publishedHere(observation)?.epoch;
  const times = [Date.parse(incident.intent?.publishedAt ?? ''), epoch ? epochTime(epoch) : 0];
  return Math.max(0, ...times.filter((at) => at <= readAt));
};
