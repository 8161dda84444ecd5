import type { AvailabilityGaps } from '../contract/gaps.ts';
import type { Outage, ReconcileMemory } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import { getLastGapEnd, getLongestIntervalMs, isFlapping, sumGapMs } from '../health/gaps.ts';
import type { Problem } from '../problems/problem.ts';
import { formatDuration, formatTime, minuteMs } from '../shared/time.ts';
import { recurrenceWindowMs } from './outage-log.ts';

export interface FlappingContext {
  readonly localRegion: Region;
  readonly outage: Outage | undefined;
  readonly state: Pick<ReconcileMemory, 'standing'> | undefined;
  readonly now: number;
}

/** Caches that stall together are not resolved in the same pass, so only a new gap ends their sharing of an incident. */
const newGapMs = 5 * minuteMs;

/**
 * Detects a primary that fails repeatedly. Once paged, the problem stays open until the primary has been stable for
 * twice as long as it was between two gaps, so it opens only one incident.
 */
export const detectFlapping = (
  gaps: AvailabilityGaps | undefined,
  { localRegion, outage, state, now }: FlappingContext,
): readonly Problem[] => {
  if (!gaps) return [];
  const { primary, times } = gaps;
  const stableMs = now - getLastGapEnd(gaps);
  const alert = state?.standing?.find(({ reason }) => reason === 'PrimaryFlapping');
  const alertedAt = outage?.told.findLast(({ isQuiet }) => !isQuiet)?.at;
  const unreportedGaps = times.filter(({ from }) => alertedAt === undefined || from > Date.parse(alertedAt));
  const isOngoing = alert?.pagedAt
    ? stableMs < Math.max(recurrenceWindowMs, 2 * getLongestIntervalMs(times))
    : stableMs < recurrenceWindowMs && isFlapping(unreportedGaps, now);
  if (!isOngoing) return [];
  const since = formatTime(Math.min(...times.map(({ from }) => from)));
  const checks = primary === localRegion ? `in ${primary}` : `of ${primary} from ${localRegion}`;
  const detail = `since ${since}, health checks ${checks} have failed for a total of ${formatDuration(sumGapMs(times))}. The last gap ended at ${formatTime(getLastGapEnd(gaps))}`;
  return [{ reason: 'PrimaryFlapping', detail, isMuted: alert?.incident === 'shared' && stableMs >= newGapMs }];
};
