import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Region } from '../../contract/region.ts';
import { dayMs, minuteMs } from '../../shared/time.ts';

/** A datastore is backed up after a promotion or a separation, because the next apply may delete its new primary. */

/** Spares a new primary while its clients reconnect, and skips a short game day. */
const delayMs = 15 * minuteMs;

/** Returns when this Region became the primary, if a backup is due unless it has taken one since. */
export const findPromotionToBackUp = (
  parameter: PublishedEndpoint | undefined,
  { region, now }: { readonly region: Region; readonly now: Date },
): number | undefined => {
  if (parameter?.primaryRegion !== region || parameter.promotedAt === undefined) return undefined;
  const promotedAt = Date.parse(parameter.promotedAt);
  const ageMs = now.getTime() - promotedAt;
  // After a day, the schedule has taken over.
  return ageMs >= delayMs && ageMs < dayMs ? promotedAt : undefined;
};
