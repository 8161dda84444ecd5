import type { Outage } from '../contract/journal.ts';
import type { Availability } from '../health/availability.ts';
import { minuteMs } from '../shared/time.ts';
import { listPagesSinceEnd, recurrenceWindowMs } from './outage-log.ts';

/**
 * An outage that gets worse always opens a new incident. An operator may acknowledge a page that says "unknown" and
 * leave it until morning, so the outage record tracks its severity, and an escalation is paged like a new outage.
 */

/**
 * Rates severity from 0 (clients can write) to 4 (no client can write). `isUnreachable` means that the primary Region is
 * unreachable.
 */
export const getOutageSeverity = (
  { state, where }: Availability,
  { isUnreachable }: { readonly isUnreachable: boolean },
): number => {
  if (state === 'unserved') return where === undefined ? 4 : 3;
  if (state === 'unknown') return isUnreachable ? 2 : 1;
  return 0;
};

/**
 * Updates the outage's severity after a check. Severity drops only after several minutes, so that a flapping link is
 * paged only once.
 */
export const trackOutageSeverity = (outage: Outage, { severity, now }: { severity: number; now: number }): Outage => {
  const { worst } = outage;
  const at = new Date(now).toISOString();
  const withSeverity = (next: Outage['worst']): Outage => ({ ...outage, worst: next, revision: outage.revision + 1 });
  if (!worst) return withSeverity({ gravity: severity, since: outage.since });
  if (severity > worst.gravity) return withSeverity({ gravity: severity, since: at });
  if (severity === worst.gravity)
    return worst.easedSince ? withSeverity({ gravity: severity, since: worst.since }) : outage;
  if (!worst.easedSince) return withSeverity({ ...worst, easedSince: at });
  return now - Date.parse(worst.easedSince) > recurrenceWindowMs
    ? withSeverity({ gravity: severity, since: outage.since })
    : outage;
};

/** A run detects an escalation up to one pass before `Reconcile` does, so the run's page already covers it. */
const runHeadStartMs = 1.5 * minuteMs;

/** Returns when the outage escalated, or undefined if it has not escalated since its last page. */
export const getEscalationTime = (outage: Outage): number | undefined => {
  const { worst } = outage;
  const lastPage = listPagesSinceEnd(outage).at(-1);
  if (!worst || worst.easedSince || !lastPage) return undefined;
  const coveredUntil = Date.parse(lastPage.at) + (lastPage.topic.startsWith('held:') ? 0 : runHeadStartMs);
  return Date.parse(worst.since) > coveredUntil ? Date.parse(worst.since) : undefined;
};
