import type { Outage, ReconcileMemory } from '../contract/journal.ts';
import { dayMs, hourMs, minuteMs } from '../shared/time.ts';
import type { Topic } from './outage-log.ts';
import { guardsOf, isEnd, isFailure, pagesSinceEnd } from './outage-log.ts';

/** A page is repeated after this time while its cause lasts: an outage, a difference, a failing `Reconcile`, a restore. */
export const repeatMs = hourMs;
/** If its guards have changed, a hold is paged again after this shorter time. */
const repeatChangedMs = 10 * minuteMs;
/** A reminder of something that people know is repeated after this time. */
const repeatReminderMs = dayMs;
/** A difference that was absent for this long counts as new when it returns. */
const forgottenMs = 10 * minuteMs;
/** A difference that was absent for three passes of `Reconcile` is over. */
const overMs = 2.5 * minuteMs;

/** Whether a page about an outage is due: its topic is new, or it is time to repeat it. */
export const isPageDue = (outage: Outage | undefined, topic: Topic, now: number): boolean => {
  const last = outage && lastOfKind(outage, topic);
  if (topic === 'over' && last?.topic === 'follows') return false;
  if (!last || kindOf(last.topic) !== kindOf(topic)) return true;
  return ageOf(last.at, now) >= (isSameTopic(last.topic, topic) ? repeatMs : repeatChangedMs);
};

/** Whether a failed run was paged so recently that it needs no repetition, and the outage has not ended since. */
export const wasFailurePaged = (outage: Outage, now: number): boolean =>
  pagesSinceEnd(outage).some(({ topic, at }) => isFailure(topic) && now - Date.parse(at) < repeatMs);

type Paged = Pick<ReconcileMemory, 'standing'>;
type Remembered = NonNullable<Paged['standing']>[number];

/** A difference that exists now. */
interface Found {
  readonly reason: string;
  /** The Region that it is about, if the same reason may apply to several, each at its own time. */
  readonly of?: string;
  /** How long it may last before it is paged, because it may pass by itself. */
  readonly pageAfterMs: number;
  /** People know it already, so it is paged only once a day. */
  readonly isReminder?: boolean;
  /** An alarm sends the first page, so only the reminders and the end are paged here. */
  readonly isAlarmed?: boolean;
}

/** The name under which a difference is remembered, and its end is paged. */
export const nameOf = ({ reason, of }: Pick<Found, 'reason' | 'of'>): string =>
  of === undefined ? reason : `${reason} (${of})`;

/** The reason in the name of a difference. */
export const reasonIn = (name: string): string => name.split(' ', 1).join();

/**
 * The first difference that is due for a page, and what to remember before and after that page. Each difference has its
 * own times and its own page, so none hides another. The next one that is due follows a minute later.
 */
export const differenceDue = <T extends Found>(
  before: Paged | undefined,
  { found, now }: { found: readonly T[]; now: Date },
): { readonly due: T | undefined; readonly memory: Paged; readonly afterPage: Paged } => {
  const at = now.toISOString();
  const age = (instant: string): number => ageOf(instant, now.getTime());
  const all = before?.standing ?? [];
  const isRecent = ({ lastSeenAt }: Remembered): boolean => age(lastSeenAt) < forgottenMs;
  // The end of a paged difference must be paged too, however long `Reconcile` did not run.
  const needsEnd = ({ lastSeenAt, pagedAt }: Remembered): boolean =>
    pagedAt !== undefined && Number.isFinite(age(lastSeenAt));
  // One fault may show as several differences in turn. So an absent one keeps its start while another one is found.
  const isTroubled = found.some(({ isReminder }) => !isReminder);
  const absent = all
    .filter((one) => !found.some((each) => nameOf(each) === one.reason) && (isRecent(one) || needsEnd(one)))
    .map(({ firstSeenAt, ...rest }) => ({ ...rest, ...(isTroubled && firstSeenAt && { firstSeenAt }) }));
  const present = found.map((difference) => {
    const reason = nameOf(difference);
    const { firstSeenAt = at, pagedAt: last } = all.find((one) => one.reason === reason && isRecent(one)) ?? {};
    const hasLasted = age(firstSeenAt) >= difference.pageAfterMs;
    const pagedAt = last ?? (hasLasted && difference.isAlarmed ? at : undefined);
    const wasPaged = pagedAt !== undefined && age(pagedAt) < (difference.isReminder ? repeatReminderMs : repeatMs);
    const entry = { reason, firstSeenAt, lastSeenAt: at, ...(pagedAt && { pagedAt }) };
    return { difference, entry, isDue: hasLasted && !wasPaged };
  });
  const due = present.find(({ isDue }) => isDue);
  const entries = present.map(({ entry }) => entry);
  return {
    due: due?.difference,
    memory: remembered([...absent, ...entries]),
    afterPage: remembered([...absent, ...entries.map((one) => (one === due?.entry ? { ...one, pagedAt: at } : one))]),
  };
};

interface Ended {
  readonly isOver: boolean;
  /** The differences whose end needs a page of its own. */
  readonly news: readonly string[];
  /** Those that ended with an outage, whose last page covers them. */
  readonly covered: readonly string[];
  /** Those that were paged, and go on. */
  readonly remaining: readonly string[];
  readonly memory: Paged;
}

/** The paged differences that are over. `endPagedAt`: when the end of an outage was paged. */
export const endedDifferences = (
  { standing: all = [] }: Paged,
  { now, endPagedAt }: { readonly now: Date; readonly endPagedAt: string | undefined },
): Ended => {
  const ended = all.filter(({ pagedAt, lastSeenAt }) => pagedAt && now.getTime() - Date.parse(lastSeenAt) >= overMs);
  // The pass that paged the end may have seen the difference itself. The next pass comes a minute later.
  const isNews = ({ lastSeenAt, pagedAt }: Remembered): boolean =>
    endPagedAt === undefined ||
    (pagedAt !== undefined && pagedAt > endPagedAt) ||
    Date.parse(lastSeenAt) - Date.parse(endPagedAt) > minuteMs / 2;
  const rest = all.filter((one) => !ended.includes(one));
  return {
    isOver: ended.length > 0,
    news: ended.filter(isNews).map(({ reason }) => reason),
    covered: ended.filter((one) => !isNews(one)).map(({ reason }) => reason),
    remaining: rest.flatMap(({ reason, pagedAt, firstSeenAt }) => (pagedAt && firstSeenAt ? reason : [])),
    memory: remembered(rest),
  };
};

const remembered = (differences: Remembered[]): Paged => (differences.length > 0 ? { standing: differences } : {});

/**
 * Another function may note a time up to a minute after `now`. A later time is wrong: it counts as infinitely old, so
 * that it suppresses no page.
 */
const ageOf = (instant: string, now: number): number => {
  const ms = now - Date.parse(instant);
  return ms < -minuteMs ? Number.POSITIVE_INFINITY : ms;
};

/** Each error is a kind of its own, so that another error is paged at once. All holds are one kind. */
const kindOf = (topic: string): string => (isFailure(topic) ? topic : topic.split(':', 1).join());

/**
 * The last page that a page on this topic could repeat, or a later page about the end. Other kinds do not count: failed
 * runs and holds may alternate, and must not make each other new again.
 */
const lastOfKind = ({ told }: Outage, topic: string): Outage['told'][number] | undefined =>
  told.findLast((page) => isEnd(topic) || isEnd(page.topic) || kindOf(page.topic) === kindOf(topic));

/** For topics of one kind. Only a run can report `TooFewConfirmations`, so that guard makes no difference. */
const isSameTopic = (a: string, b: string): boolean => {
  const guards = (topic: string): string =>
    guardsOf(topic)
      .filter((guard) => guard !== 'TooFewConfirmations')
      .join();
  return guards(a) === guards(b);
};
