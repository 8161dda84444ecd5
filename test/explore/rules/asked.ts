import { isA } from '../events.ts';
import { isAboutOutage, isAlarm } from '../readings/pages.ts';
import { defers } from '../readings/statements.ts';
import { type Finding, faultsBetween, formatStoryTime, MINUTE_MS, type Story, snapshotsBetween } from '../story.ts';

/**
 * If every Region but one has lost its cache, that Region must not wait for the others. Within `persistence` plus five
 * minutes, it acts, requests approval or reports what is blocking it. An alarm is not enough, because it does not offer
 * a decision.
 */
export const survivorActs = (story: Story): readonly Finding[] => {
  const losses = story.isCache ? [] : story.events.filter((event) => isA(event, 'cacheLost'));
  return losses.flatMap(({ at: from }) => {
    const dueAt = from + story.policy.persistence * 1000 + 5 * MINUTE_MS;
    const region = survivorOf(story, from, dueAt);
    const isDown = snapshotsBetween(story, from + MINUTE_MS, dueAt).every(({ down }) =>
      down.includes('the parameters'),
    );
    const isMoving = story.promotions.some(({ at, until }) => at < dueAt && until > from);
    if (region === undefined || !isDown || isMoving || dueAt > story.healedAt) return [];
    // An earlier page from the same outage still counts.
    const servedAt = story.looks.findLast(({ at, down }) => at < from && !down.includes('the parameters'))?.at ?? from;
    const since = Math.min(servedAt, from - 10 * MINUTE_MS);
    const hasPaged = story.pages
      .filter((page) => page.region === region && page.at > since && page.at <= dueAt && !isAlarm(page))
      .some((page) => isAboutOutage(page) && !defers(page));
    const text = `only ${region} can take over from ${formatStoryTime(story, from)} on, and has not asked by ${formatStoryTime(story, dueAt)}`;
    return hasPaged ? [] : { kind: 'the last Region waits for a lost one', text };
  });
};

/** Returns the only Region with a cache, if all the others have none throughout and nothing else is wrong. */
const survivorOf = (story: Story, from: number, to: number): string | undefined => {
  const faults = faultsBetween(story, from, to);
  const lost = faults.map((fault) =>
    isA(fault, 'cacheLost') && fault.at <= from && Number(fault.until) >= to ? fault.region : undefined,
  );
  const left = story.regions.filter((region) => !lost.includes(region));
  return left.length === 1 && !lost.includes(undefined) ? left[0] : undefined;
};
