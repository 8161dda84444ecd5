import type { ReconcileMemory } from '../contract/journal.ts';
import { getProblemDefinition } from '../problems/problem.ts';
import { getEpochTime } from '../shared/epoch.ts';
import { hourMs, minuteMs } from '../shared/time.ts';
import type { Observation } from '../state/observation.ts';
import { getLocalParameter } from '../state/published-parameter.ts';
import { areAllResponding } from '../state/roles.ts';

/** The Route 53 control plane allows only five calls per second per account, so the checks run infrequently. */
const checkIntervalMs = hourMs;
const recheckIntervalMs = 5 * minuteMs;

/**
 * Returns the readiness checks that are due in a pass. A cutover changes what every Region needs, so each Region checks
 * immediately and again once the cutover has settled. The DNS check is skipped until then, because other runs may need
 * the whole Route 53 quota. The immediate check also requires every Region to respond, because a pass must not wait for
 * a Region that is down.
 */
export const getDueChecks = (
  observation: Observation,
  { checkedAheadAt, obstacles: blockers = [] }: Pick<ReconcileMemory, 'checkedAheadAt' | 'obstacles'> = {},
): 'all' | 'allButDns' | 'cheap' => {
  if (checkedAheadAt === undefined) return 'all';
  const [checkedAt, movedAt, { readAt }] = [Date.parse(checkedAheadAt), getLastCutoverTime(observation), observation];
  const settledAt = movedAt + recheckIntervalMs;
  if (readAt < settledAt) return checkedAt < movedAt && areAllResponding(observation) ? 'allButDns' : 'cheap';
  const hasBlockers = blockers.some((blocker) => getProblemDefinition(blocker).pagedBy !== 'nobody');
  return checkedAt < settledAt || readAt - checkedAt >= (hasBlockers ? recheckIntervalMs : checkIntervalMs)
    ? 'all'
    : 'cheap';
};

/** Only the promoted Region has the intent. The others derive the time from the epoch, unless that is in the future. */
const getLastCutoverTime = (observation: Observation): number => {
  const { incident, readAt } = observation;
  const epoch = getLocalParameter(observation)?.epoch;
  const times = [Date.parse(incident.intent?.publishedAt ?? ''), epoch ? getEpochTime(epoch) : 0];
  return Math.max(0, ...times.filter((at) => at <= readAt));
};
