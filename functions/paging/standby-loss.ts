import type { ActiveAlert, Outage } from '../contract/journal.ts';
import { toProblemName } from '../problems/problem.ts';
import { minuteMs } from '../shared/time.ts';

/*
 * Checks whether another datastore or cache in this Region has already reported the same unresponsive standby Region.
 */

/**
 * Two datastores or caches detect the same loss at most this far apart. Anything earlier or later is a separate event.
 */
const sameOutageWindowMs = 3 * minuteMs;

export const isSameRegionOutage = (first: string, second: string): boolean =>
  Math.abs(Date.parse(first) - Date.parse(second)) <= sameOutageWindowMs;

/**
 * Whether the other entry's primary was in the Region that is down, and its outage opened an incident. A backed-up
 * cache's `ALARM` skips the incident only if a grouped page has already opened one.
 */
export const hasAlertedSince = (
  outage: Outage | undefined,
  { since, isBackedUp }: { readonly since: string; readonly isBackedUp: boolean },
): boolean =>
  outage !== undefined &&
  isSameRegionOutage(outage.since, since) &&
  outage.told.some(({ topic, isQuiet }) => !isQuiet || (isBackedUp && topic === 'began'));

/** Whether the other entry also lost its last standby and still reports that problem. */
export const lacksStandbySince = (
  alerts: readonly ActiveAlert[] | undefined,
  { reason, since }: { readonly reason: string; readonly since: string },
): boolean =>
  (alerts ?? []).some(
    (alert) =>
      toProblemName(alert.reason) === reason &&
      alert.detail !== undefined &&
      isSameRegionOutage(alert.firstSeenAt ?? '', since),
  );
