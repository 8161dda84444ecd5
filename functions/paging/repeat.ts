import type { ReconcileMemory } from '../contract/journal.ts';
import { minuteMs } from '../shared/time.ts';

/** A difference that persists is paged again after this time. */
const againMs = 60 * minuteMs;
/** A reminder of something that people know is repeated after this time. */
const remindAgainMs = 24 * 60 * minuteMs;
/** If a difference was absent for this long, it counts as new when it returns. */
const forgottenMs = 10 * minuteMs;

type Paged = Pick<ReconcileMemory, 'standing'>;

/**
 * The difference that exists now. It is not paged for `unavailableForMs`, because it may disappear by itself, as a failing
 * call often does.
 */
interface Found {
  readonly reason: string;
  readonly pageAfterMs: number;
  readonly isReminder?: boolean;
}

/**
 * Whether to page a difference now, and what to remember before and after the page. A new difference is paged at once,
 * or after its `unavailableForMs` if it may disappear by itself. A persistent one is paged every hour, and a reminder once a
 * day, even if several differences alternate.
 */
export const differencePageDue = (
  before: Paged | undefined,
  { found, now }: { found: Found | undefined; now: Date },
): { readonly page: boolean; readonly memory: Paged; readonly afterPage: Paged } => {
  const at = now.toISOString();
  /**
   * How long ago something was noted. A time in the future is not ours: it counts as infinitely long ago, so that it
   * suppresses no page.
   */
  const past = (instant: string): number => {
    const ms = now.getTime() - Date.parse(instant);
    return ms < -minuteMs ? Number.POSITIVE_INFINITY : ms;
  };
  const standing = before?.standing ?? [];
  const recent = standing.filter(({ lastSeenAt }) => past(lastSeenAt) < forgottenMs);
  // People were paged about this difference. They must also hear that it is over, however long `Reconcile` did not run.
  const isOwed = ({ lastSeenAt, pagedAt }: (typeof standing)[number]): boolean =>
    pagedAt !== undefined && Number.isFinite(past(lastSeenAt));
  const others = standing.filter((one) => one.reason !== found?.reason && (recent.includes(one) || isOwed(one)));
  if (!found) {
    // A run of `Reconcile` without any difference restarts the patience of all remembered ones.
    const memory = remembered(others.map(({ firstSeenAt: _, ...rest }) => rest));
    return { page: false, memory, afterPage: memory };
  }
  const known = recent.find(({ reason }) => reason === found.reason);
  const firstSeenAt = known?.firstSeenAt ?? at;
  const entry = { reason: found.reason, firstSeenAt, lastSeenAt: at };
  const wasPaged = known?.pagedAt !== undefined && past(known.pagedAt) < (found.isReminder ? remindAgainMs : againMs);
  return {
    page: !wasPaged && past(firstSeenAt) >= found.pageAfterMs,
    memory: remembered([...others, { ...entry, ...(known?.pagedAt && { pagedAt: known.pagedAt }) }]),
    afterPage: remembered([...others, { ...entry, pagedAt: at }]),
  };
};

const remembered = (standing: NonNullable<Paged['standing']>): Paged => (standing.length > 0 ? { standing } : {});

/** Three runs of `Reconcile` without a difference that people know: it is over, and they are told that too. */
const overMs = 2.5 * minuteMs;

/** The turn that told of the end may have seen the difference itself. The next turn comes a minute later. */
const wasSeenAfter = (lastSeenAt: string, overToldAt: string): boolean =>
  Date.parse(lastSeenAt) - Date.parse(overToldAt) > minuteMs / 2;

/**
 * The differences that people were told of and that are over. `news`: those whose end is worth a page. A page about a
 * failover, or about the end of an outage, already covers what was told before it, unless a later turn still saw it.
 * `memory`: the remaining differences.
 */
export const endedDifferences = (
  before: Paged,
  { now, overToldAt }: { readonly now: Date; readonly overToldAt: string | undefined },
): { readonly isOver: boolean; readonly news: readonly string[]; readonly memory: Paged } => {
  const standing = before.standing ?? [];
  const isOver = ({ pagedAt, lastSeenAt }: (typeof standing)[number]): boolean =>
    pagedAt !== undefined && now.getTime() - Date.parse(lastSeenAt) >= overMs;
  const ended = standing.filter(isOver);
  return {
    isOver: ended.length > 0,
    news: ended
      .filter(
        ({ lastSeenAt, pagedAt = '' }) =>
          overToldAt === undefined || pagedAt > overToldAt || wasSeenAfter(lastSeenAt, overToldAt),
      )
      .map(({ reason }) => reason),
    memory: remembered(standing.filter((one) => !isOver(one))),
  };
};
