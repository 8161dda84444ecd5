import type { Outage, Standing } from '../contract/journal.ts';
import { reasonOf } from '../problems/problem.ts';
import { minuteMs } from '../shared/time.ts';

/* What another datastore or cache of this Region shows of a standby Region that has not answered since some time. */

/** The passes of two of them notice one loss at most this far apart. An older or newer trouble is another one. */
const sameLossMs = 3 * minuteMs;

export const isSameLoss = (one: string, other: string): boolean =>
  Math.abs(Date.parse(one) - Date.parse(other)) <= sameLossMs;

/**
 * Whether its primary was in that Region, and its outage has woken people. The `ALARM` of a backed-up cache is quiet only
 * if a grouped page has woken them.
 */
export const hasWokenSince = (
  outage: Outage | undefined,
  { since, isBackedUp }: { readonly since: string; readonly isBackedUp: boolean },
): boolean =>
  outage !== undefined &&
  isSameLoss(outage.since, since) &&
  outage.told.some(({ topic, isQuiet }) => !isQuiet || (isBackedUp && topic === 'began'));

/** Whether it has lost its last standby too, and still finds the problem that says so. */
export const missesStandbySince = (
  standing: readonly Standing[] | undefined,
  { reason, since }: { readonly reason: string; readonly since: string },
): boolean =>
  (standing ?? []).some(
    (one) => reasonOf(one.reason) === reason && one.detail !== undefined && isSameLoss(one.firstSeenAt ?? '', since),
  );
