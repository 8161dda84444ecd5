import * as z from 'zod';
import { Instant, Region } from './region.ts';

/** What the data of a cache descends from. Unknown members are ignored, so that a Region can read a newer release's. */

/**
 * Stands for the backup of a cluster that was created empty, in its description and in these notes. Its data counts as
 * older than every backup. So every release knows that a restore made the cluster, and passed over all earlier backups.
 */
export const emptyOrigin = 'nothing';
export const emptyDataFrom = '1970-01-01T00:00:00.000Z';

/** A cluster that a restore has made. */
const Restored = z.object({
  region: Region,
  backup: z.string(),
  /** The time of that backup's data. */
  dataFrom: Instant,
  /**
   * Until then, the Region backed up an earlier cluster. That is when the run began. Where a spare lets two clusters
   * stand side by side, it becomes the time of the move.
   */
  openedAt: Instant,
  /** People named the backup while the cluster of the other Region served the clients. That one may hold damage. */
  isRollback: z.boolean().optional(),
  /** When it got the clients. */
  usedAt: Instant.optional(),
});
export type Restored = z.infer<typeof Restored>;

/** The restores of one Region that got the clients. The file lies beside the backups, and S3 copies it as it does them. */
export const UsedRestores = z.array(Restored.required({ usedAt: true }));
export type UsedRestore = z.infer<typeof UsedRestores>[number];

/** A loss of keys that was paged as `DATA LOST`. It happened after `since`, and a check saw it `at` that time. */
const Loss = z.object({ since: Instant, at: Instant, isFlush: z.boolean() });
export type Loss = z.infer<typeof Loss>;

/** What a shard held at a check. */
const HeldShard = z.object({
  shard: z.string(),
  /** The id of its replication stream, or when a cache without nodes was created. */
  stream: z.string(),
  keys: z.number(),
  expiring: z.number().optional(),
  averageTtlMs: z.number().optional(),
});
export type HeldShard = z.infer<typeof HeldShard>;

/** A Region's note on one of its clusters. */
export const Held = z.object({
  /** What the cluster held when clients last used it, under whichever epoch. */
  shards: z.array(HeldShard).readonly(),
  /** When that was. Absent if no key expires, so that the note of an idle cache does not change. */
  at: Instant.optional(),
  /** The last losses since clients came to the cluster, the oldest first. */
  losses: z.array(Loss).readonly().optional(),
  /** Set from the creation of a cluster until it is among the `UsedRestores`. */
  restored: Restored.optional(),
});
export type Held = z.infer<typeof Held>;

/** The file of the `UsedRestores`. No release takes it for a backup, because its name has no time. */
export const restoresKey = (cache: string): string => `${cache}-restores.json`;

const maxLosses = 5;

/** Adds a loss, unless the note has it. */
export const withLoss = ({ losses = [], ...held }: Held, loss: Loss): Held => ({
  ...held,
  losses: [...losses.filter(({ at }) => at !== loss.at), loss].slice(-maxLosses),
});
