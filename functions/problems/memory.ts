import type { ActiveAlert, FailoverBlocker, ReconcileMemory } from '../contract/journal.ts';
import { shortLine } from '../contract/plain-line.ts';
import { dayMs, hourMs, minuteMs, timestampAgeMs } from '../shared/time.ts';
import {
  getAlertName,
  getPagingDelay,
  getProblemDefinition,
  isBlocking,
  isDaily,
  type Problem,
  withoutRegion,
} from './problem.ts';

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
const resolvedAfterMs = 2.5 * minuteMs;
/** DynamoDB bills writes by the kilobyte. */
const maxDetailLength = 300;

interface AlertReview<T> {
  readonly standing: readonly ActiveAlert[];
  /** The problems to page now. Each has separate timestamps and a separate page, so that one cannot hide another. */
  readonly due: readonly T[];
  /** The paged problems that are resolved. They stay in `standing` until the resolution has been paged. */
  readonly over: readonly ActiveAlert[];
}

/** Updates the active alerts with the problems that a pass found. */
export const reviewAlerts = <T extends Problem>(
  before: readonly ActiveAlert[],
  { found, now }: { readonly found: readonly T[]; readonly now: Date },
): AlertReview<T> => {
  const age = (instant: string): number => timestampAgeMs(instant, now.getTime());
  const isRecent = ({ lastSeenAt }: ActiveAlert): boolean => age(lastSeenAt) < forgottenMs;
  // The resolution of a paged problem must also be paged, no matter how long ago the last pass ran.
  const needsResolutionPage = ({ lastSeenAt, pagedAt }: ActiveAlert): boolean =>
    pagedAt !== undefined && Number.isFinite(age(lastSeenAt));
  const mayReturn = (alert: ActiveAlert): boolean =>
    age(alert.lastSeenAt) < (getProblemDefinition(alert).returnsWithinMs ?? Number.NEGATIVE_INFINITY);
  // One fault may appear as several problems in turn, so an absent difference keeps its start time while another is
  // present.
  const hasDifference = found.some((problem) => !isDaily(problem));
  const absent = before
    .filter(
      (alert) =>
        !found.some((each) => getAlertName(each) === alert.reason) && (isRecent(alert) || needsResolutionPage(alert)),
    )
    .map(({ firstSeenAt, detail: _, ...rest }) => ({
      ...rest,
      ...(((hasDifference && !isDaily(rest)) || mayReturn(rest)) && firstSeenAt && { firstSeenAt }),
    }));
  const at = now.toISOString();
  const present = found.map((problem) => {
    const reason = getAlertName(problem);
    const known = before.find((alert) => alert.reason === reason);
    // A problem that an outage has muted may end with that outage, so its paging delay starts over.
    const startsOver = !known || !isRecent(known) || (problem.isMuted && isDaily(problem) && !known.pagedAt);
    const firstSeenAt = (!startsOver && known.firstSeenAt) || at;
    const hasLasted = age(firstSeenAt) >= getPagingDelay(problem);
    const detail = shortLine(problem.detail, maxDetailLength);
    const pagedAt = getProblemDefinition(problem).isEvent && known?.detail !== detail ? undefined : known?.pagedAt;
    const wasPaged = pagedAt !== undefined && age(pagedAt) < (isDaily(problem) ? dayMs : repeatMs);
    const entry = { reason, firstSeenAt, lastSeenAt: at, detail, ...(pagedAt && { pagedAt }) };
    return { problem, entry, isDue: hasLasted && !wasPaged };
  });
  return {
    standing: [...absent, ...present.map(({ entry }) => entry)],
    due: present.flatMap(({ problem, isDue }) => (isDue ? [problem] : [])),
    over: absent.filter((alert) => alert.pagedAt && age(alert.lastSeenAt) >= resolvedAfterMs && !mayReturn(alert)),
  };
};

/** Marks a problem as paged, either by the notifier or by a run in its own page. */
export const withPaged = (standing: readonly ActiveAlert[], name: string, now: Date): ActiveAlert[] => {
  const at = now.toISOString();
  const entry = standing.find(({ reason }) => reason === name) ?? { reason: name, firstSeenAt: at, lastSeenAt: at };
  return [...standing.filter((alert) => alert !== entry), { ...entry, pagedAt: at }];
};

/**
 * Returns the last time that a problem was paged. Undefined if it has not been paged, or has been paged as resolved.
 */
export const lastPagedAt = (memory: Pick<ReconcileMemory, 'standing'> | undefined, name: string): string | undefined =>
  memory?.standing?.find(({ reason }) => reason === name)?.pagedAt;

/**
 * Whether a problem already had an incident before the given time. Operators have acknowledged that incident, so
 * another page will not notify anyone.
 */
export const hadIncidentBefore = (
  memory: Pick<ReconcileMemory, 'standing'> | undefined,
  name: string,
  at: number,
): boolean => {
  const { pagedAt, firstSeenAt } = { ...memory?.standing?.find(({ reason }) => reason === name) };
  return pagedAt !== undefined && [firstSeenAt, pagedAt].some((instant) => instant && Date.parse(instant) < at);
};

/** Lists the problems that have been paged and are still ongoing. */
export const pagedProblems = (standing: readonly ActiveAlert[] = []): readonly ActiveAlert[] =>
  standing.filter((alert) => alert.pagedAt && isOngoing(alert));

/** Lists the ongoing problems that have been paged or that currently put writes at risk. */
export const openProblems = (standing: readonly ActiveAlert[] = []): readonly ActiveAlert[] => standing.filter(isOpen);

/** An intermittent problem keeps its start time while it is absent. */
const isOngoing = (alert: ActiveAlert): boolean =>
  alert.firstSeenAt !== undefined &&
  (alert.detail !== undefined || getProblemDefinition(alert).returnsWithinMs === undefined);

const isOpen = (alert: ActiveAlert): boolean =>
  Boolean(isOngoing(alert) && (alert.pagedAt || (alert.detail && getProblemDefinition(alert).afterLoss)));

/**
 * Lists everything that a Region knows would hinder its next failover, for `gdf ready`, dry runs and game days. This
 * includes the readiness findings and the notifier's other problems. A difference only counts once it is open, because
 * most clear immediately. `latestBlockers` is a more recent result of the readiness checks.
 */
export const listFailoverBlockers = (
  memory: Pick<ReconcileMemory, 'standing' | 'obstacles'> | undefined,
  checked: readonly FailoverBlocker[] = memory?.obstacles ?? [],
): FailoverBlocker[] => {
  const known = [...checked, ...(memory?.obstacles ?? [])].map(({ reason }) => reason);
  const others = (memory?.standing ?? [])
    .filter((alert) => isOpen(alert) || (isOngoing(alert) && isDaily(alert)))
    .map((alert) => ({ reason: withoutRegion(alert.reason), detail: getAlertDetail(alert) }))
    .filter(({ reason }) => !known.includes(reason));
  return [...others, ...checked].toSorted((a, b) => Number(isBlocking(b)) - Number(isBlocking(a)));
};

/** A Region on release 0.2.0 does not store the detail. */
export const getAlertDetail = (alert: ActiveAlert): string => alert.detail ?? getProblemDefinition(alert).summary;

/**
 * `Reconcile` checks readiness every hour. If it has missed two checks, either it is not running or it finds that
 * clients cannot write.
 */
export const isCheckOverdue = (checkedAt: string | undefined, now: number): boolean =>
  checkedAt !== undefined && now - Date.parse(checkedAt) > 2 * hourMs;
