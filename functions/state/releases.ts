import type { ReconcileMemory } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import { hourMs } from '../shared/time.ts';

/*
 * A Region on 0.3.0 or earlier does not derive epochs from the clock. If it misses a clock-based epoch, its own
 * failover cannot outrank that epoch. A Region therefore only uses the clock for a cutover if every other member has
 * reported that it does too. The responses are stored, because a failover cannot query the Region that is down.
 */

export type Releases = Pick<ReconcileMemory, 'datingSeenAt'>;

/** Whether all of these Regions used clock-based epochs when they last responded. */
export const allUseClockEpochs = (releases: Releases | undefined, regions: readonly Region[]): boolean =>
  regions.every((region) => releases?.datingSeenAt?.[region] !== undefined);

/** An upgrade is detected on the next pass, and a rollback within an hour. */
export const isReleaseCheckDue = (seenAt: number | undefined, now: number): boolean =>
  seenAt === undefined || Math.abs(now - seenAt) >= hourMs;
