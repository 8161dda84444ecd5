import type { Outage, ReconcileMemory } from '../contract/journal.ts';
import { getProblemDefinition } from '../problems/problem.ts';
import { minuteMs } from '../shared/time.ts';

/** A failure within this time after recovery counts as the same outage. */
export const relapseMs = 10 * minuteMs;
const maxPages = 8;

/** The topic of an outage page. The text after the colon adds details, such as the guards that block a run. */
export type Topic = 'began' | 'difference' | 'question' | 'over' | 'follows' | `held:${string}` | `failed:${string}`;

/** Whether a page on this topic reports the end of an outage. */
export const isEnd = (topic: string | undefined): boolean => topic === 'over' || topic === 'follows';

export const isFailure = (topic: string): boolean => topic.startsWith('failed:');

const toIsoString = (ms: number): string => new Date(ms).toISOString();

interface OutageCheck {
  readonly isServed: boolean;
  /** When the checks began to fail. */
  readonly since: number;
  readonly now: number;
  /** This Region is a secondary again, so it no longer waits for the Region that it replaced. */
  readonly isReplaced?: boolean;
}

/** Returns the outage record after another check, or undefined if there is nothing to keep. */
export const trackOutage = (
  before: Outage | undefined,
  { isServed, since, now, isReplaced }: OutageCheck,
): Outage | undefined => {
  if (!isServed) return before?.downSince && !before.servedSince ? before : beginOutage(before, { since, now });
  // If the outage was never paged, its end does not need a page either.
  if (!before || wasNeverPaged(before)) return undefined;
  if (!before.servedSince) return markRecovered(before, endBeforeRelapse(before) ?? toIsoString(now));
  return hasEnded(before, now) && wasEndPaged(before) && (isReplaced || !awaitsReplaced(before)) ? undefined : before;
};

/** If the end of an earlier outage was never paged, the next outage inherits its incidents. */
const wasNeverPaged = ({ told, incidents = [] }: Outage): boolean => told.length + incidents.length === 0;

const markRecovered = (outage: Outage, servedSince: string): Outage =>
  updateOutage(outage, { downSince: undefined, servedBefore: undefined, servedSince });

/**
 * Returns the end time that was already paged, if the relapse after it was never paged. Such a relapse does not change
 * the end time.
 */
const endBeforeRelapse = (outage: Outage): string | undefined =>
  wasEndPaged(outage) ? outage.servedBefore : undefined;

/**
 * Returns the outage record during a switchover. The write pause is neither an outage nor a relapse, so a failure that
 * began after `movingSince` is removed, unless it was already paged.
 */
export const excludeSwitchoverPause = (before: Outage | undefined, movingSince: number): Outage | undefined => {
  if (before?.downSince === undefined || Date.parse(before.downSince) < movingSince) return before;
  if (wasNeverPaged(before)) return undefined;
  const servedSince = endBeforeRelapse(before);
  return servedSince === undefined ? before : markRecovered(before, servedSince);
};

/** Whether the end of the outage was paged but the replaced Region has not returned yet. */
export const awaitsReplaced = ({ replaced, told }: Outage): boolean =>
  replaced !== undefined && told.at(-1)?.topic === 'over';

/** Whether clients have been able to write for long enough that a new failure counts as a new outage. */
export const hasEnded = ({ servedSince }: Outage, now: number): boolean =>
  servedSince !== undefined && now - Date.parse(servedSince) > relapseMs;

/** Returns the error name if the outage was recorded only because a run failed, without any failed check. */
export const errorThatOpenedOutage = ({ since, told }: Outage): string | undefined => {
  // The record may still contain a page from before this outage.
  const first = told.find(({ at }) => at >= since);
  return first?.at === since && isFailure(first.topic) ? first.topic.slice('failed:'.length) : undefined;
};

/** Returns the pages sent since the last end-of-outage page. */
export const pagesSinceEnd = ({ told }: Outage): Outage['told'] =>
  told.slice(told.findLastIndex(({ topic }) => isEnd(topic)) + 1);

/** Whether the latest page reported the end of the outage. */
export const wasEndPaged = ({ told }: Outage): boolean => isEnd(told.at(-1)?.topic);

/**
 * The longest that other pages wait for the end-of-outage page, which a Region that has not picked up the new primary
 * can delay.
 */
const endDueMs = 5 * minuteMs;

/** Whether clients can write again and the end-of-outage page is about to be sent. */
export const isEndPending = (outage: Outage, now: number): boolean =>
  outage.servedSince !== undefined && now - Date.parse(outage.servedSince) < endDueMs && !wasEndPaged(outage);

const beginOutage = (before: Outage | undefined, { since, now }: { since: number; now: number }): Outage => {
  const served = before?.servedSince === undefined ? 0 : now - Date.parse(before.servedSince);
  if (before && served <= relapseMs)
    return updateOutage(before, {
      downSince: toIsoString(since),
      servedBefore: before.servedSince,
      servedSince: undefined,
    });
  return {
    since: toIsoString(since),
    downSince: toIsoString(since),
    // The new outage keeps waiting for a replaced Region that has not returned.
    ...(before && awaitsReplaced(before) ? { replaced: before.replaced, told: before.told.slice(-1) } : { told: [] }),
    ...(before?.incidents && { incidents: before.incidents }),
    revision: (before?.revision ?? 0) + 1,
  };
};

const updateOutage = (outage: Outage, parts: Partial<Outage>): Outage => {
  const { downSince, servedSince, servedBefore, replaced, ...rest } = { ...outage, ...parts };
  return {
    ...rest,
    ...(downSince !== undefined && { downSince }),
    ...(servedSince !== undefined && { servedSince }),
    ...(servedBefore !== undefined && { servedBefore }),
    ...(replaced !== undefined && { replaced }),
    revision: outage.revision + 1,
  };
};

/** Whether a series of failed checks began after the outage ended, which makes it a new outage or a relapse. */
export const beganAfterRecovery = (outage: Outage | undefined, since: number | undefined): boolean =>
  outage?.servedSince !== undefined && since !== undefined && since > Date.parse(outage.servedSince);

interface NewPage {
  readonly topic: Topic;
  readonly now: number;
  /** When the checks began to fail. If undefined, the page belongs to the recorded outage, unless a run failed. */
  readonly since?: number | undefined;
  readonly replaced?: string | undefined;
  readonly incidents?: Outage['incidents'];
  /** The page did not open an incident. */
  readonly isQuiet?: boolean;
}

/** Adds a page to the outage record, and starts a new record if there is none. */
export const recordOutagePage = (
  before: Outage | undefined,
  { topic, now, since, replaced, incidents, isQuiet }: NewPage,
): Outage => {
  const beganAt = since ?? (isFailure(topic) ? now : undefined);
  const outage =
    before && !beganAfterRecovery(before, beganAt) ? before : beginOutage(before, { since: beganAt ?? now, now });
  const told = [...outage.told, { topic, at: toIsoString(now), ...(isQuiet && { isQuiet }) }].slice(-maxPages);
  const isOver = topic === 'over';
  // The old Region's return is paged only once. If the same outage ends again later, it does not wait for that Region.
  const hasFollowed = outage.told.findLast((page) => isEnd(page.topic))?.topic === 'follows';
  return updateOutage(outage, {
    told,
    ...(isOver && hasFollowed && { replaced: undefined }),
    ...(isOver && { downSince: undefined, servedSince: outage.servedSince ?? toIsoString(now) }),
    servedBefore: undefined,
    ...(replaced !== undefined && { replaced }),
    ...(incidents && { incidents }),
  });
};

/**
 * Records a difference page in the outage if no other page has reported it. Only an outage with a recorded page gets a
 * final page with its duration and data loss.
 */
export const recordDifferencePage = (outage: Outage, differences: ReconcileMemory['standing'] = []): Outage => {
  const { downSince } = outage;
  if (downSince === undefined || pagesSinceEnd(outage).length > 0) return outage;
  const paged = differences.find(
    ({ reason, pagedAt = '' }) => getProblemDefinition({ reason }).explains === 'outage' && pagedAt > downSince,
  );
  return paged?.pagedAt ? recordOutagePage(outage, { topic: 'difference', now: Date.parse(paged.pagedAt) }) : outage;
};
