import type { Availability } from '../contract/availability.ts';
import { dayMs, getTimestampAgeMs, hourMs } from '../shared/time.ts';
import { getProblemDefinition, isBlocking, isPagedDaily, type Problem } from './problem.ts';

/* When the page about a lasting problem is repeated. Everything here is pure. */

/** The shortest and the longest wait for a reminder. */
type WaitRange = readonly [minMs: number, maxMs: number];

export const hourlyToDaily: WaitRange = [hourMs, dayMs];

interface PagedProblem {
  readonly since: string;
  readonly pagedAt: string;
  readonly now: number;
}

/** A reminder waits for half the age that the problem had at its last page, so no count of pages has to be stored. */
export const isReminderDue = ({ since, pagedAt, now }: PagedProblem, [minMs, maxMs]: WaitRange): boolean => {
  const ageMs = Date.parse(pagedAt) - Date.parse(since);
  return getTimestampAgeMs(pagedAt, now) >= Math.min(Math.max(ageMs / 2, minMs), maxMs);
};

/** A difference stays hourly unless all clients are known to be able to write. */
export const getWaitRange = (problem: Problem, availability: Availability | undefined): WaitRange => {
  if (getProblemDefinition(problem).isPagedOnce) return [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY];
  if (isPagedDaily(problem)) return [dayMs, isBlocking(problem) ? dayMs : 7 * dayMs];
  const areAllServed = availability?.state === 'served' && !availability.misled?.length && !availability.dns;
  return areAllServed && getProblemDefinition(problem).allowsWrites ? hourlyToDaily : [hourMs, hourMs];
};
