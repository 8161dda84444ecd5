import { isFlapping, lastGapEnd, totalMs } from '../health/gaps.ts';
import { isIsolated } from '../health/standby.ts';
import { relapseMs } from '../paging/outage-log.ts';
import { lastPagedAt } from '../problems/memory.ts';
import type { Problem } from '../problems/problem.ts';
import { formatDuration, formatTime } from '../shared/time.ts';
import { isFirstInLine } from './outage-ongoing.ts';
import type { PlannedPass } from './pass.ts';

/**
 * Detects a primary that fails repeatedly. Once paged, the problem stays open until the primary has been stable for a
 * while, so it opens only one incident.
 */
export const flappingPrimary = (planned: PlannedPass): readonly Problem[] => {
  const { here, probe, incident, readAt } = planned.observation;
  const gaps = probe?.gaps;
  if (!gaps || readAt - lastGapEnd(gaps) >= relapseMs) return [];
  const { primary, times } = gaps;
  const alertedAt = incident.outage?.told.findLast(({ isQuiet }) => !isQuiet)?.at;
  const unreported = times.filter(({ from }) => alertedAt === undefined || from > Date.parse(alertedAt));
  const isNew = isFlapping(unreported) && isReportingRegion(planned);
  if (!isNew && !lastPagedAt(planned.memory, 'PrimaryFlapping')) return [];
  const since = formatTime(Math.min(...times.map(({ from }) => from)));
  const detail = `since ${since}, health checks of ${primary} from ${here} have failed for a total of ${formatDuration(totalMs(times))}. The last gap ended at ${formatTime(lastGapEnd(gaps))}`;
  return [{ reason: 'PrimaryFlapping', detail }];
};

/**
 * Every Region detects the gaps, but only one pages them: the standby that would take over, or a primary without a
 * standby.
 */
const isReportingRegion = ({ observation, assessed: { evidence } }: PlannedPass): boolean => {
  const { here, separated, roles } = evidence;
  if (separated !== undefined) return separated === here;
  return roles.here === 'PRIMARY' ? isIsolated(observation) : isFirstInLine(observation, evidence);
};
