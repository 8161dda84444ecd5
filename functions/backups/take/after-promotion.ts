import type { Intent } from '../../contract/journal.ts';
import type { Region } from '../../contract/region.ts';
import { dayMs, minuteMs } from '../../shared/time.ts';

/** A datastore is backed up after a promotion or a separation, because the next apply may delete its new primary. */

/** Spares a new primary while its clients reconnect, and skips a short game day. */
const delayMs = 15 * minuteMs;

/**
 * Returns when the primary was moved to this Region, if a backup is due unless it has taken one since or lost the role.
 * The parameter's `promotedAt` would miss a switchover.
 */
export const findPromotionToBackUp = (
  intent: Pick<Intent, 'kind' | 'to' | 'calledAt' | 'separateCalledAt'> | undefined,
  { region, now }: { readonly region: Region; readonly now: Date },
): number | undefined => {
  if (intent?.to !== region || intent.kind === 'first') return undefined;
  const promotedAt = Date.parse(intent.separateCalledAt ?? intent.calledAt);
  const ageMs = now.getTime() - promotedAt;
  // After a day, the schedule has taken over.
  return ageMs >= delayMs && ageMs < dayMs ? promotedAt : undefined;
};
