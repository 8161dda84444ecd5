import type { ReconcileMemory } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import { hourMs } from '../shared/time.ts';

/*
 * A Region on 0.3.0 or older takes no epoch from the clock. If it misses a dated epoch, its own failover cannot outrank
 * that epoch. So a Region dates a move only if every other member has said that it does so too. The answers are stored,
 * because a failover cannot ask the Region that is lost.
 */

export type Releases = Pick<ReconcileMemory, 'datingSeenAt'>;

/** Whether each of these Regions dated its moves when it last answered. */
export const doAllDate = (known: Releases | undefined, regions: readonly Region[]): boolean =>
  regions.every((region) => known?.datingSeenAt?.[region] !== undefined);

/** An upgrade is noticed in the next pass, and a rollback within an hour. */
export const isReleaseDue = (seenAt: number | undefined, now: number): boolean =>
  seenAt === undefined || Math.abs(now - seenAt) >= hourMs;
