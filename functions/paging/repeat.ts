import type { Outage } from '../contract/journal.ts';
import { repeatMs } from '../problems/active-alerts.ts';
import { hourlyToDaily, isReminderDue } from '../problems/reminders.ts';
import { getTimestampAgeMs, minuteMs } from '../shared/time.ts';
import type { Topic } from './outage-log.ts';
import { isEndTopic, isFailureTopic, listPagesSinceEnd } from './outage-log.ts';

/** A held run is paged again after this shorter interval if its guards have changed. */
const repeatChangedMs = 10 * minuteMs;

/** Whether a page about an outage is due: its topic is new, or it is time to repeat it. */
export const isPageDue = (outage: Outage | undefined, topic: Topic, now: number): boolean => {
  const lastPage = outage && findLastOfKind(outage, topic);
  if (topic === 'over' && lastPage?.topic === 'follows') return false;
  if (!lastPage || getTopicKind(lastPage.topic) !== getTopicKind(topic)) return true;
  return getTimestampAgeMs(lastPage.at, now) >= (lastPage.topic === topic ? repeatMs : repeatChangedMs);
};

/** Whether the page about a deleted datastore is due. It will not recover, so its reminders back off. */
export const isDeletionPageDue = (outage: Outage, topic: Topic, now: number): boolean => {
  const lastPage = findLastOfKind(outage, topic);
  return lastPage?.topic === topic
    ? isReminderDue({ since: outage.since, pagedAt: lastPage.at, now }, hourlyToDaily)
    : isPageDue(outage, topic, now);
};

/** Whether a failed run was paged too recently to be repeated, and the outage has not ended since. */
export const wasFailurePaged = (outage: Outage, now: number): boolean =>
  listPagesSinceEnd(outage).some(({ topic, at }) => isFailureTopic(topic) && now - Date.parse(at) < repeatMs);

/** A non-urgent page assumes that the outage will resolve automatically within this time. */
const escalationDelayMs = 2 * minuteMs;

/** Whether the outage has outlasted a non-urgent page and has no open incident. */
export const isEscalationDue = (outage: Outage, now: number): boolean => {
  const lastPage = listPagesSinceEnd(outage).at(-1);
  return (
    lastPage?.isQuiet === true &&
    outage.incidents?.length === 0 &&
    getTimestampAgeMs(lastPage.at, now) >= escalationDelayMs
  );
};

/** Each error is its own kind, so that a different error is paged immediately. All held runs are one kind. */
const getTopicKind = (topic: string): string => (isFailureTopic(topic) ? topic : topic.split(':', 1).join());

/**
 * Returns the last page of the same kind, or a later end-of-outage page. Other kinds are ignored, because failed and
 * held runs may alternate and must not reset each other's repeat interval.
 */
const findLastOfKind = ({ told: pagesSent }: Outage, topic: string): Outage['told'][number] | undefined =>
  pagesSent.findLast(
    (page) => isEndTopic(topic) || isEndTopic(page.topic) || getTopicKind(page.topic) === getTopicKind(topic),
  );
