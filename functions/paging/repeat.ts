import type { Outage } from '../contract/journal.ts';
import { repeatMs } from '../problems/memory.ts';
import { ageOf, minuteMs } from '../shared/time.ts';
import type { Topic } from './outage-log.ts';
import { isEnd, isFailure, pagesSinceEnd } from './outage-log.ts';

/** If its guards have changed, a hold is paged again after this shorter time. */
const repeatChangedMs = 10 * minuteMs;

/** Whether a page about an outage is due: its topic is new, or it is time to repeat it. */
export const isPageDue = (outage: Outage | undefined, topic: Topic, now: number): boolean => {
  const last = outage && lastOfKind(outage, topic);
  if (topic === 'over' && last?.topic === 'follows') return false;
  if (!last || kindOf(last.topic) !== kindOf(topic)) return true;
  return ageOf(last.at, now) >= (last.topic === topic ? repeatMs : repeatChangedMs);
};

/** Whether a failed run was paged so recently that it needs no repetition, and the outage has not ended since. */
export const wasFailurePaged = (outage: Outage, now: number): boolean =>
  pagesSinceEnd(outage).some(({ topic, at }) => isFailure(topic) && now - Date.parse(at) < repeatMs);

/** A page that wakes nobody expects the outage to end by itself, within this time. */
const quietMs = 2 * minuteMs;

/** Whether the outage has outlasted a page that woke nobody, and none of its incidents is open. */
export const isWakeOwed = (outage: Outage, now: number): boolean => {
  const last = pagesSinceEnd(outage).at(-1);
  return last?.isQuiet === true && outage.incidents?.length === 0 && ageOf(last.at, now) >= quietMs;
};

/** Each error is a kind of its own, so that another error is paged at once. All holds are one kind. */
const kindOf = (topic: string): string => (isFailure(topic) ? topic : topic.split(':', 1).join());

/**
 * The last page that a page on this topic could repeat, or a later page about the end. Other kinds do not count: failed
 * runs and holds may alternate, and must not make each other new again.
 */
const lastOfKind = ({ told }: Outage, topic: string): Outage['told'][number] | undefined =>
  told.findLast((page) => isEnd(topic) || isEnd(page.topic) || kindOf(page.topic) === kindOf(topic));
