import type { Obstacle, ReconcileMemory, Standing } from '../contract/journal.ts';
import { shortLine } from '../contract/plain-line.ts';
import { ageOf, dayMs, hourMs, minuteMs } from '../shared/time.ts';
import { delayOf, isBlocking, isDaily, nameOf, type Problem, rowOf, withoutRegion } from './problem.ts';

/**
 * The active alerts that the notifier keeps between passes, and the decisions that are based on them. Everything here
 * is pure.
 */

/**
 * A page is repeated at this interval while its cause persists, whether that is an outage, a difference, a failing
 * `Reconcile` or a restore.
 */
export const repeatMs = hourMs;
/**
 * After a problem has been absent for this long, its paging delay starts over. Its incident stays open until it is
 * paged as resolved.
 */
const forgottenMs = 10 * minuteMs;
/** A problem is resolved once it has been absent for three one-minute passes. */
const overMs = 2.5 * minuteMs;
/** DynamoDB bills writes by the kilobyte. */
const longestDetail = 300;

interface Reviewed<T> {
  readonly standing: readonly Standing[];
  /** The problems to page now. Each has separate timestamps and a separate page, so that one cannot hide another. */
  readonly due: readonly T[];
  /** The paged problems that are resolved. They stay in `standing` until the resolution has been paged. */
  readonly over: readonly Standing[];
}

/** Updates the active alerts with the problems that a pass found. */
export const review = <T extends Problem>(
  before: readonly Standing[],
  { found, now }: { readonly found: readonly T[]; readonly now: Date },
): Reviewed<T> => {
  const age = (instant: string): number => ageOf(instant, now.getTime());
  const isRecent = ({ lastSeenAt }: Standing): boolean => age(lastSeenAt) < forgottenMs;
  // The resolution of a paged problem must also be paged, no matter how long ago the last pass ran.
  const needsEnd = ({ lastSeenAt, pagedAt }: Standing): boolean =>
    pagedAt !== undefined && Number.isFinite(age(lastSeenAt));
  const mayReturn = (one: Standing): boolean =>
    age(one.lastSeenAt) < (rowOf(one).returnsWithinMs ?? Number.NEGATIVE_INFINITY);
  // One fault may show up as several differences in turn, so an absent difference keeps its start time while another is
  // present.
  const isTroubled = found.some((problem) => !isDaily(problem));
  const absent = before
    .filter((one) => !found.some((each) => nameOf(each) === one.reason) && (isRecent(one) || needsEnd(one)))
    .map(({ firstSeenAt, detail: _, ...rest }) => ({
      ...rest,
      ...(((isTroubled && !isDaily(rest)) || mayReturn(rest)) && firstSeenAt && { firstSeenAt }),
    }));
  const at = now.toISOString();
  const present = found.map((problem) => {
    const reason = nameOf(problem);
    const known = before.find((one) => one.reason === reason);
    // A problem that an outage has muted may end with that outage, so its paging delay starts over.
    const isAnew = !known || !isRecent(known) || (problem.isMuted && isDaily(problem) && !known.pagedAt);
    const firstSeenAt = (!isAnew && known.firstSeenAt) || at;
    const hasLasted = age(firstSeenAt) >= delayOf(problem);
    const detail = shortLine(problem.detail, longestDetail);
    const pagedAt = rowOf(problem).isEvent && known?.detail !== detail ? undefined : known?.pagedAt;
    const wasPaged = pagedAt !== undefined && age(pagedAt) < (isDaily(problem) ? dayMs : repeatMs);
    const entry = { reason, firstSeenAt, lastSeenAt: at, detail, ...(pagedAt && { pagedAt }) };
    return { problem, entry, isDue: hasLasted && !wasPaged };
  });
  return {
    standing: [...absent, ...present.map(({ entry }) => entry)],
    due: present.flatMap(({ problem, isDue }) => (isDue ? [problem] : [])),
    over: absent.filter((one) => one.pagedAt && age(one.lastSeenAt) >= overMs && !mayReturn(one)),
  };
};

/** Marks a problem as paged, either by the notifier or by a run in its own page. */
export const withPaged = (standing: readonly Standing[], name: string, now: Date): Standing[] => {
  const at = now.toISOString();
  const entry = standing.find(({ reason }) => reason === name) ?? { reason: name, firstSeenAt: at, lastSeenAt: at };
  return [...standing.filter((one) => one !== entry), { ...entry, pagedAt: at }];
};

/**
 * Returns the last time that a problem was paged. Undefined if it has not been paged, or has been paged as resolved.
 */
export const lastPagedAt = (memory: Pick<ReconcileMemory, 'standing'> | undefined, name: string): string | undefined =>
  memory?.standing?.find(({ reason }) => reason === name)?.pagedAt;

/**
 * Whether a problem already had an incident before the given time. Operators have acknowledged that incident, so the
 * next page will not alert anyone.
 */
export const isKnownFromBefore = (
  memory: Pick<ReconcileMemory, 'standing'> | undefined,
  name: string,
  at: number,
): boolean => {
  const { pagedAt, firstSeenAt } = { ...memory?.standing?.find(({ reason }) => reason === name) };
  return pagedAt !== undefined && [firstSeenAt, pagedAt].some((instant) => instant && Date.parse(instant) < at);
};

/** Lists the problems that have been paged and are still ongoing. */
export const pagedProblems = (standing: readonly Standing[] = []): readonly Standing[] =>
  standing.filter((one) => one.pagedAt && goesOn(one));

/** Lists the ongoing problems that have been paged or that currently put writes at risk. */
export const openProblems = (standing: readonly Standing[] = []): readonly Standing[] => standing.filter(isOpen);

/** An intermittent problem keeps its start time while it is absent. */
const goesOn = (one: Standing): boolean =>
  one.firstSeenAt !== undefined && (one.detail !== undefined || rowOf(one).returnsWithinMs === undefined);

const isOpen = (one: Standing): boolean =>
  Boolean(goesOn(one) && (one.pagedAt || (one.detail && rowOf(one).afterLoss)));

/**
 * Lists everything that a Region knows would hinder its next failover, for `gdf ready`, dry runs and game days. This
 * includes the readiness findings and the notifier's other problems. A difference only counts once it is open, because
 * most clear immediately. `checked` is a more recent result of the readiness checks.
 */
export const obstaclesIn = (
  memory: Pick<ReconcileMemory, 'standing' | 'obstacles'> | undefined,
  checked: readonly Obstacle[] = memory?.obstacles ?? [],
): Obstacle[] => {
  const known = [...checked, ...(memory?.obstacles ?? [])].map(({ reason }) => reason);
  const others = (memory?.standing ?? [])
    .filter((one) => isOpen(one) || (goesOn(one) && isDaily(one)))
    .map((one) => ({ reason: withoutRegion(one.reason), detail: detailOf(one) }))
    .filter(({ reason }) => !known.includes(reason));
  return [...others, ...checked].toSorted((a, b) => Number(isBlocking(b)) - Number(isBlocking(a)));
};

/** A Region on release 0.2.0 does not store the detail. */
export const detailOf = (one: Standing): string => one.detail ?? rowOf(one).summary;

/**
 * `Reconcile` checks readiness every hour. If it has missed two checks, either it is not running or it finds that
 * clients cannot write.
 */
export const isCheckOverdue = (checkedAt: string | undefined, now: number): boolean =>
  checkedAt !== undefined && now - Date.parse(checkedAt) > 2 * hourMs;
