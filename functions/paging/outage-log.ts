import type { Outage, ReconcileMemory } from '../contract/journal.ts';
import { rowOf } from '../problems/problem.ts';
import { minuteMs } from '../shared/time.ts';

/** If clients fail again within this time after they were served, it is still the same outage. */
export const relapseMs = 10 * minuteMs;
const maxPages = 8;

/** The subject of a page about an outage. The text after the colon has details, such as the guards that hold a run. */
export type Topic = 'began' | 'difference' | 'question' | 'over' | 'follows' | `held:${string}` | `failed:${string}`;

/** Whether a page on this topic reports the end of an outage. */
export const isEnd = (topic: string | undefined): boolean => topic === 'over' || topic === 'follows';

export const isFailure = (topic: string): boolean => topic.startsWith('failed:');

const instant = (ms: number): string => new Date(ms).toISOString();

interface OutageCheck {
  readonly isServed: boolean;
  /** When the checks began to fail. */
  readonly since: number;
  readonly now: number;
  /** This Region is a secondary again, so it no longer waits for the Region that it had replaced. */
  readonly isReplaced?: boolean;
}

/** The journal's outage after another check. Undefined if there is none to keep. */
export const followOutage = (
  before: Outage | undefined,
  { isServed, since, now, isReplaced }: OutageCheck,
): Outage | undefined => {
  if (!isServed) return before?.downSince && !before.servedSince ? before : begin(before, { since, now });
  // If nobody was paged about this outage, its end needs no page either.
  if (!before || isUnknownToPeople(before)) return undefined;
  if (!before.servedSince) return servedFrom(before, endBeforeRelapse(before) ?? instant(now));
  return hasEnded(before, now) && wasEndPaged(before) && (isReplaced || !awaitsReplaced(before)) ? undefined : before;
};

/** An earlier outage whose end was never paged leaves its incidents to the next one. */
const isUnknownToPeople = ({ told, incidents = [] }: Outage): boolean => told.length + incidents.length === 0;

const servedFrom = (outage: Outage, servedSince: string): Outage =>
  changed(outage, { downSince: undefined, servedBefore: undefined, servedSince });

/** The paged end of an outage, if the relapse after it was never paged. Such a relapse does not move the end. */
const endBeforeRelapse = (outage: Outage): string | undefined =>
  wasEndPaged(outage) ? outage.servedBefore : undefined;

/**
 * The journal's outage during a switchover. Its pause is no outage and no relapse. So one that began after
 * `movingSince` is removed, unless people were paged about it.
 */
export const duringMove = (before: Outage | undefined, movingSince: number): Outage | undefined => {
  if (before?.downSince === undefined || Date.parse(before.downSince) < movingSince) return before;
  if (isUnknownToPeople(before)) return undefined;
  const servedSince = endBeforeRelapse(before);
  return servedSince === undefined ? before : servedFrom(before, servedSince);
};

/** Whether the end of the outage was paged, and the Region that was replaced is not back yet. */
export const awaitsReplaced = ({ replaced, told }: Outage): boolean =>
  replaced !== undefined && told.at(-1)?.topic === 'over';

/** Whether clients have been served for so long that a new failure is another outage. */
export const hasEnded = ({ servedSince }: Outage, now: number): boolean =>
  servedSince !== undefined && now - Date.parse(servedSince) > relapseMs;

/** The name of the error, if the outage was noted only because a run failed, while no check had failed. */
export const errorThatOpenedOutage = ({ since, told }: Outage): string | undefined => {
  // A page from before this outage may have been kept.
  const first = told.find(({ at }) => at >= since);
  return first?.at === since && isFailure(first.topic) ? first.topic.slice('failed:'.length) : undefined;
};

/** The pages that were sent after the last page about an end. */
export const pagesSinceEnd = ({ told }: Outage): Outage['told'] =>
  told.slice(told.findLastIndex(({ topic }) => isEnd(topic)) + 1);

/** Whether the last page said that the outage is over. */
export const wasEndPaged = ({ told }: Outage): boolean => isEnd(told.at(-1)?.topic);

/** Other pages wait at most this long for the page about the end, which a Region that does not follow may delay. */
const endDueMs = 5 * minuteMs;

/** Whether clients are served again, and the page that says so is about to be sent. */
export const isEndPending = (outage: Outage, now: number): boolean =>
  outage.servedSince !== undefined && now - Date.parse(outage.servedSince) < endDueMs && !wasEndPaged(outage);

const begin = (before: Outage | undefined, { since, now }: { since: number; now: number }): Outage => {
  const served = before?.servedSince === undefined ? 0 : now - Date.parse(before.servedSince);
  if (before && served <= relapseMs)
    return changed(before, { downSince: instant(since), servedBefore: before.servedSince, servedSince: undefined });
  return {
    since: instant(since),
    downSince: instant(since),
    // The new outage still waits for a replaced Region that is not back.
    ...(before && awaitsReplaced(before) ? { replaced: before.replaced, told: before.told.slice(-1) } : { told: [] }),
    ...(before?.incidents && { incidents: before.incidents }),
    revision: (before?.revision ?? 0) + 1,
  };
};

const changed = (outage: Outage, parts: Partial<Outage>): Outage => {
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

/** Whether a series of failed checks began after the outage was over: a new outage, or a relapse. */
export const isAfter = (outage: Outage | undefined, since: number | undefined): boolean =>
  outage?.servedSince !== undefined && since !== undefined && since > Date.parse(outage.servedSince);

interface NewPage {
  readonly topic: Topic;
  readonly now: number;
  /** When the checks began to fail. If undefined, the page belongs to the noted outage, unless a run failed. */
  readonly since?: number | undefined;
  readonly replaced?: string | undefined;
  readonly incidents?: Outage['incidents'];
  /** The page opened no incident. */
  readonly isQuiet?: boolean;
}

/** The outage with one more page. If there is none yet, the page begins one. */
export const notePaged = (
  before: Outage | undefined,
  { topic, now, since, replaced, incidents, isQuiet }: NewPage,
): Outage => {
  const beganAt = since ?? (isFailure(topic) ? now : undefined);
  const outage = before && !isAfter(before, beganAt) ? before : begin(before, { since: beganAt ?? now, now });
  const told = [...outage.told, { topic, at: instant(now), ...(isQuiet && { isQuiet }) }].slice(-maxPages);
  const isOver = topic === 'over';
  // That a Region follows is paged once. A later end of the same outage does not wait for it again.
  const hasFollowed = outage.told.findLast((page) => isEnd(page.topic))?.topic === 'follows';
  return changed(outage, {
    told,
    ...(isOver && hasFollowed && { replaced: undefined }),
    ...(isOver && { downSince: undefined, servedSince: outage.servedSince ?? instant(now) }),
    servedBefore: undefined,
    ...(replaced !== undefined && { replaced }),
    ...(incidents && { incidents }),
  });
};

/**
 * Notes the page of a difference, if no other page has reported the outage. Only an outage with a noted page gets a page
 * at its end, with its duration and its loss.
 */
export const noteDifference = (outage: Outage, differences: ReconcileMemory['standing'] = []): Outage => {
  const { downSince } = outage;
  if (downSince === undefined || pagesSinceEnd(outage).length > 0) return outage;
  const paged = differences.find(
    ({ reason, pagedAt = '' }) => rowOf({ reason }).explains === 'outage' && pagedAt > downSince,
  );
  return paged?.pagedAt ? notePaged(outage, { topic: 'difference', now: Date.parse(paged.pagedAt) }) : outage;
};
