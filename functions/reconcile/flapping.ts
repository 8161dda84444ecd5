import { isFlapping, lastGapEnd, totalMs } from '../health/gaps.ts';
import { isAlone } from '../health/standby.ts';
import { relapseMs } from '../paging/outage-log.ts';
import { lastPagedAt } from '../problems/memory.ts';
import type { Problem } from '../problems/problem.ts';
import { durationOf, timeOf } from '../shared/time.ts';
import { isFirst } from './outage-ongoing.ts';
import type { Planned } from './pass.ts';

/**
 * Detects a primary that fails repeatedly. Once paged, the problem stays open until the primary has been stable for a
 * while, so it opens only one incident.
 */
export const flappingPrimary = (planned: Planned): readonly Problem[] => {
  const { here, probe, incident, readAt } = planned.observation;
  const gaps = probe?.gaps;
  if (!gaps || readAt - lastGapEnd(gaps) >= relapseMs) return [];
  const { primary, times } = gaps;
  const wokenAt = incident.outage?.told.findLast(({ isQuiet }) => !isQuiet)?.at;
  const untold = times.filter(({ from }) => wokenAt === undefined || from > Date.parse(wokenAt));
  const isNew = isFlapping(untold) && isWatcher(planned);
  if (!isNew && !lastPagedAt(planned.memory, 'PrimaryFlapping')) return [];
  const since = timeOf(Math.min(...times.map(({ from }) => from)));
  const detail = `since ${since}, health checks of ${primary} from ${here} have failed for a total of ${durationOf(totalMs(times))}. The last gap ended at ${timeOf(lastGapEnd(gaps))}`;
  return [{ reason: 'PrimaryFlapping', detail }];
};

/**
 * Every Region detects the gaps, but only one pages them: the standby that would take over, or a primary without a
 * standby.
 */
const isWatcher = ({ observation, assessed: { evidence } }: Planned): boolean => {
  const { here, separated, roles } = evidence;
  if (separated !== undefined) return separated === here;
  return roles.here === 'PRIMARY' ? isAlone(observation) : isFirst(observation, evidence);
};
