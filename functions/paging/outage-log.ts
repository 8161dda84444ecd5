import type { Outage, ReconcileMemory } from '../contract/journal.ts';
import { minuteMs } from '../shared/time.ts';

/** If clients fail again within this time after they were served, it is still the same outage. */
const relapseMs = 10 * minuteMs;
/** A page with changed content, but of the same kind, is sent at most this often. */
const changeMs = 10 * minuteMs;
const againMs = 60 * minuteMs;
const mostTold = 8;

/** The subject of a page about an outage. The text after the colon has details, such as the guards that hold a run. */
export type Topic = 'began' | 'difference' | 'question' | 'over' | 'follows' | `held:${string}` | `failed:${string}`;

/** Topics that tell the end of an outage. The next page after them is always news. */
const ends: readonly string[] = ['over', 'follows'];

const instant = (ms: number): string => new Date(ms).toISOString();

/** The note about an outage after another reading. Undefined if there is nothing to note. Pure. */
export const followOutage = (
  before: Outage | undefined,
  {
    isServed,
    since,
    now,
    isReplaced = false,
  }: {
    readonly isServed: boolean;
    readonly since: number;
    readonly now: number;
    /** Another Region is published here by now. This one replaces no other any more, so it awaits none. */
    readonly isReplaced?: boolean;
  },
): Outage | undefined => {
  if (!isServed) return before?.downSince && !before.servedSince ? before : begin(before, { since, now });
  if (!before) return undefined;
  // People were never told of this outage, so they need not hear of its end.
  if (before.told.length === 0) return undefined;
  if (!before.servedSince) return changed(before, { downSince: undefined, servedSince: instant(now) });
  return hasEnded(before, now) && wasEndPaged(before) && (isReplaced || !awaits(before)) ? undefined : before;
};

/** Whether the end of the outage was told, and the Region that was replaced is not back yet. */
const awaits = ({ replaced, told }: Outage): boolean => replaced !== undefined && told.at(-1)?.topic === 'over';

/** Whether clients have been served for so long that a new failure is another outage. */
export const hasEnded = ({ servedSince }: Outage, now: number): boolean =>
  servedSince !== undefined && now - Date.parse(servedSince) > relapseMs;

/**
 * The name of the error, if the outage was noted only because a run failed, without a bad reading. People are told of
 * the end of such a failure too.
 */
export const failureAlone = ({ since, told }: Outage): string | undefined => {
  // A page from before this outage may have been kept.
  const first = told.find(({ at }) => at >= since);
  return first?.at === since && first.topic.startsWith('failed:') ? first.topic.slice('failed:'.length) : undefined;
};

/** Whether people were told within the last hour that a run failed, and not yet that the outage is over. */
export const wasFailurePaged = (outage: Outage, now: number): boolean =>
  toldSinceEnd(outage).some(({ topic, at }) => topic.startsWith('failed:') && now - Date.parse(at) < againMs);

/** The guards of the last hold that people were told of, unless they were told since that the outage is over. */
export const lastHold = (outage: Outage): string | undefined =>
  toldSinceEnd(outage)
    .findLast(({ topic }) => topic.startsWith('held:'))
    ?.topic.slice('held:'.length);

const toldSinceEnd = ({ told }: Outage): Outage['told'] =>
  told.slice(told.findLastIndex(({ topic }) => ends.includes(topic)) + 1);

/** Whether people were told that the outage is over. */
export const wasEndPaged = ({ told }: Outage): boolean => {
  const last = told.at(-1)?.topic;
  return last === 'over' || last === 'follows';
};

/** How long other pages wait for the page about the end. A Region that does not follow may delay that page for long. */
const endDueMs = 5 * minuteMs;

/** Whether clients are served again, and the page that says so is about to be sent. */
export const isEndPending = (outage: Outage, now: number): boolean =>
  outage.servedSince !== undefined && now - Date.parse(outage.servedSince) < endDueMs && !wasEndPaged(outage);

const begin = (before: Outage | undefined, { since, now }: { since: number; now: number }): Outage => {
  const served = before?.servedSince === undefined ? 0 : now - Date.parse(before.servedSince);
  if (before && served <= relapseMs) return changed(before, { downSince: instant(since), servedSince: undefined });
  return {
    since: instant(since),
    downSince: instant(since),
    // A Region that was replaced and is still away stays awaited.
    ...(before && awaits(before) ? { replaced: before.replaced, told: before.told.slice(-1) } : { told: [] }),
    revision: (before?.revision ?? 0) + 1,
  };
};

const changed = (outage: Outage, parts: Partial<Outage>): Outage => {
  const { downSince, servedSince, replaced, ...rest } = { ...outage, ...parts };
  return {
    ...rest,
    ...(downSince !== undefined && { downSince }),
    ...(servedSince !== undefined && { servedSince }),
    ...(replaced !== undefined && { replaced }),
    revision: outage.revision + 1,
  };
};

/** The kind of a topic. Each error is a kind of its own, so that people are told of another error at once. */
const kindOf = (topic: string): string => (topic.startsWith('failed:') ? topic : topic.split(':', 1).join());

/**
 * The last page that can make a page on this topic a repetition. Pages of other kinds do not count, unless they tell
 * the end of the outage: failed runs and holds may alternate, and must not make each other news again.
 */
const lastLike = ({ told }: Outage, topic: string): Outage['told'][number] | undefined =>
  ends.includes(topic)
    ? told.at(-1)
    : told.findLast((each) => kindOf(each.topic) === kindOf(topic) || ends.includes(each.topic));

/** Whether a page on that topic is news for people now. An unchanged situation is paged again every hour. */
export const isPageDue = (outage: Outage | undefined, topic: Topic, now: number): boolean => {
  const last = outage && lastLike(outage, topic);
  if (topic === 'over' && last?.topic === 'follows') return false;
  if (!last || kindOf(last.topic) !== kindOf(topic)) return true;
  const ageMs = now - Date.parse(last.at);
  // Another function may have noted its page a moment after `now`. A later time is not ours, and suppresses no page.
  return ageMs < -minuteMs || ageMs >= (isSame(last.topic, topic) ? againMs : changeMs);
};

/** Only a run can report `TooFewConfirmations`. So topics that differ only in this guard count as equal. */
const isSame = (a: string, b: string): boolean => withoutConfirmations(a) === withoutConfirmations(b);
const withoutConfirmations = (topic: string): string =>
  topic.replace(/,TooFewConfirmations$|TooFewConfirmations,?/, '');

/** Whether a series of bad readings began after the outage was over. Then it is a new outage or a relapse. */
export const isAfter = (outage: Outage | undefined, since: number | undefined): boolean =>
  outage?.servedSince !== undefined && since !== undefined && since > Date.parse(outage.servedSince);

interface NewPage {
  readonly topic: Topic;
  readonly now: number;
  /**
   * When the series of bad readings began. If undefined, the page belongs to the noted outage, unless it reports a new
   * failure.
   */
  readonly since?: number | undefined;
  readonly replaced?: string | undefined;
}

/** The note about the outage with one more page. If there is no note yet, the page begins one. */
export const notePaged = (before: Outage | undefined, { topic, now, since, replaced }: NewPage): Outage => {
  const beganAt = since ?? (topic.startsWith('failed:') ? now : undefined);
  const outage = before && !isAfter(before, beganAt) ? before : begin(before, { since: beganAt ?? now, now });
  const told = [...outage.told, { topic, at: instant(now) }].slice(-mostTold);
  const isOver = topic === 'over';
  // People hear once that a Region follows. A later end of the same outage does not await it again.
  const hasFollowed = outage.told.findLast((page) => ends.includes(page.topic))?.topic === 'follows';
  return changed(outage, {
    told,
    ...(isOver && hasFollowed && { replaced: undefined }),
    ...(isOver && { downSince: undefined, servedSince: outage.servedSince ?? instant(now) }),
    ...(replaced !== undefined && { replaced }),
  });
};

/** The differences whose page reports an outage. */
const outageReasons: readonly string[] = ['OutageIgnored', 'TakesNoWrites'];

/**
 * Notes the page of a difference, if no other page has reported the outage. Only an outage with a noted page gets a page
 * at its end, with its duration and its loss.
 */
export const noteDifference = (outage: Outage, standing: ReconcileMemory['standing'] = []): Outage => {
  const { downSince } = outage;
  if (downSince === undefined || toldSinceEnd(outage).length > 0) return outage;
  const paged = standing.find(({ reason, pagedAt = '' }) => outageReasons.includes(reason) && pagedAt > downSince);
  return paged?.pagedAt ? notePaged(outage, { topic: 'difference', now: Date.parse(paged.pagedAt) }) : outage;
};
