import type { IncidentEntry } from '../contract/incident-record.ts';
import { type IncidentChange, route, toResolution, withPending } from './route.ts';

/*
 * Updates an entry with the result of sending its messages. Everything here is pure, and has no further effect if it is
 * applied twice, because the response to a write may be lost.
 */

/** One attempt to send an entry's pending messages. */
export interface Attempt {
  /** The entry as it was stored for the attempt. */
  readonly entry: IncidentEntry;
  /** Whether the topic accepted each pending message. */
  readonly accepted: readonly boolean[];
  /** The other topics have received `NOT PAGED`. */
  readonly isReported?: boolean | undefined;
}

/** What happened to one dedup key of a page. */
export interface PageResult extends Omit<Attempt, 'entry'> {
  readonly change: IncidentChange;
  /** Undefined if the page was sent without the record. */
  readonly stored?: { readonly before: IncidentEntry | undefined; readonly entry: IncidentEntry } | undefined;
  /** The page did not reach its recipients, so its sender gets an error and does not record it. */
  readonly hasFailed: boolean;
  /** The sender runs on a schedule, and sends a failed page again for as long as it is true. */
  readonly isScheduled: boolean;
}

/**
 * Returns the entry after an attempt. A message counts only if those before it were accepted too, because a trigger
 * that follows a rejected resolution has joined the old incident.
 */
export const applyAttempt = (
  current: IncidentEntry | undefined,
  { entry, accepted, isReported }: Attempt,
): IncidentEntry | undefined => {
  if (!isSameAttempt(current, entry)) return current;
  const pending = entry.pending.filter((_, index) => accepted.slice(0, index + 1).includes(false));
  const trigger = isReported && entry.trigger ? { ...entry.trigger, reportedAt: entry.sentAt } : entry.trigger;
  return withPending({ ...current, trigger }, pending);
};

/** Returns the entry after a page. A later page has the last word. */
export const applyPage = (current: IncidentEntry | undefined, result: PageResult): IncidentEntry | undefined => {
  const { change, stored } = result;
  if (!stored) return isWithdrawn(result) ? current : applyUnrecordedPage(current, result);
  const { before, entry } = stored;
  const isReversal = (before?.wanted ?? 'resolved') !== change.wanted;
  if (!isReversal || !isWithdrawn(result)) return applyAttempt(current, { ...result, entry });
  if (!isSameAttempt(current, entry)) return current;
  // The message may have arrived all the same, so the earlier state must be sent again. The trigger waits for the
  // repeat, because the next pass normally replaces it with another resolution.
  return before?.wanted === 'open'
    ? { ...before, repeats: true, sentAt: entry.sentAt }
    : route(current, toResolution(entry.pagedAt));
};

/**
 * The sender of a failed page believes that the incident has not changed. It would neither resolve one that the record
 * goes on to open, nor reopen one whose cause returns. A failed approval request cannot be answered.
 */
const isWithdrawn = ({ change, hasFailed, isScheduled }: PageResult): boolean =>
  hasFailed && ((isScheduled && change.closedBy === 'page') || change.trigger?.expiresAt !== undefined);

const applyUnrecordedPage = (
  current: IncidentEntry | undefined,
  { change, accepted, isReported }: PageResult,
): IncidentEntry | undefined => {
  if (current && current.pagedAt > change.pagedAt) return current;
  // The write that timed out may have succeeded.
  const isStored = current?.pagedAt === change.pagedAt && current.wanted === change.wanted;
  const entry = isStored ? current : route(current, change);
  // The page is the last pending message. Those before it were not sent.
  const unsent = entry.pending.slice(0, -1).map(() => false);
  return applyAttempt(entry, { entry, accepted: [...unsent, ...accepted], isReported });
};

/** Whether no later page or attempt has taken over the entry. */
const isSameAttempt = (current: IncidentEntry | undefined, entry: IncidentEntry): current is IncidentEntry =>
  current?.sentAt === entry.sentAt && current.wanted === entry.wanted;
