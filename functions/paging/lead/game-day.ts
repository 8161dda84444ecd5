import type { GameDayPause } from '../../contract/journal.ts';
import { minuteMs, timeOf } from '../../shared/time.ts';

/** The pages about the end of an outage come within this time. */
const afterPauseMs = 3 * minuteMs;

/** Whether a game day pauses writes now. */
export const isPausing = (pause: GameDayPause | undefined, now: number): boolean =>
  pause !== undefined && now < Date.parse(pause.until);

/**
 * What people must know if a game day causes the outage. The note ends with the last confirmed lease, so the line
 * never explains an outage that has become real.
 */
export const gameDayLines = (pause: GameDayPause | undefined, now: number): readonly string[] => {
  if (!pause || now > Date.parse(pause.until) + afterPauseMs) return [];
  const { gameDay, since, until, givesUpAt } = pause;
  const limit = givesUpAt === undefined ? '' : ` It gives up at ${timeOf(givesUpAt)}, unless a failover has begun.`;
  return [
    isPausing(pause, now)
      ? `Game day ${gameDay} causes this outage: it has paused writes since ${timeOf(since)}.${limit} Its verdict says whether writes were lost.`
      : `Game day ${gameDay} paused writes from ${timeOf(since)} to ${timeOf(until)}. Any later outage is real. Its verdict says whether writes were lost, and whether you must move the primary.`,
  ];
};
