import type { GameDayPause } from '../../contract/journal.ts';
import { minuteMs, timeOf } from '../../shared/time.ts';
import type { Page } from './page.ts';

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

/** A page about an outage, with what it must say of a game day. */
export const withGameDay = (page: Page, pause: GameDayPause | undefined, now: number): Page => {
  const told = { ...page, facts: [...gameDayLines(pause, now), ...page.facts] };
  if (!isPausing(pause, now)) return told;
  // Data arrives again once the secondary is released, and the primary is released later.
  if (page.kind === 'over')
    return {
      ...told,
      clients: { state: 'unserved', line: 'Clients cannot write yet: a game day still pauses their writes.' },
    };
  // For the same reason, the failover that the answer to a decline offers would hold.
  return page.kind === 'held' && page.about[0] === 'ApprovalDeclined'
    ? { ...told, todo: 'Nothing to do: the game day gives up, and lets writes go on.', requests: [], wakes: false }
    : told;
};
