import { getLastGapEnd, isFlapping, sumGapMs } from '../health/gaps.ts';
import { isIsolated } from '../health/standby.ts';
import { recurrenceWindowMs } from '../paging/outage-log.ts';
import { getLastPagedAt } from '../problems/active-alerts.ts';
import type { Problem } from '../problems/problem.ts';
import { formatDuration, formatTime } from '../shared/time.ts';
import { isPreferredStandby } from './outage-ongoing.ts';
import type { PlannedPass } from './pass.ts';

/**
 * Detects a primary that fails repeatedly. Once paged, the problem stays open until the primary has been stable for a
 * while, so it opens only one incident.
 */
export const detectFlappingPrimary = (pass: PlannedPass): readonly Problem[] => {
  const { localRegion, probe, incident, readAt } = pass.observation;
  const gaps = probe?.gaps;
  if (!gaps || readAt - getLastGapEnd(gaps) >= recurrenceWindowMs) return [];
  const { primary, times } = gaps;
  const alertedAt = incident.outage?.told.findLast(({ isQuiet }) => !isQuiet)?.at;
  const unreportedGaps = times.filter(({ from }) => alertedAt === undefined || from > Date.parse(alertedAt));
  const isNewProblem = isFlapping(unreportedGaps) && isReportingRegion(pass);
  if (!isNewProblem && !getLastPagedAt(pass.state, 'PrimaryFlapping')) return [];
  const since = formatTime(Math.min(...times.map(({ from }) => from)));
  const detail = `since ${since}, health checks of ${primary} from ${localRegion} have failed for a total of ${formatDuration(sumGapMs(times))}. The last gap ended at ${formatTime(getLastGapEnd(gaps))}`;
  return [{ reason: 'PrimaryFlapping', detail }];
};

/**
 * Every Region detects the gaps, but only one pages them: the standby that would take over, or a primary without a
 * standby.
 */
const isReportingRegion = ({ observation, assessment: { evidence } }: PlannedPass): boolean => {
  const { here, separated, roles } = evidence;
  if (separated !== undefined) return separated === here;
  return roles.here === 'PRIMARY' ? isIsolated(observation) : isPreferredStandby(observation, evidence);
};
