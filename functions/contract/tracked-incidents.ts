import * as z from 'zod';
import { Instant } from './region.ts';

/**
 * An event that ends the cause of a tracked incident.
 *
 * - `backup`: a good backup in either Region.
 * - `keys`: a good backup of later data, which after a key loss needs an acceptance or a rollback.
 * - `pruning`: a backup run in this Region that has deleted the expired backups.
 * - `restore`: a restore that has created its cluster, or a cutover.
 * - `cutover`: clients are moved to another cluster in either Region.
 * - `cleanup`: a cutover, or this Region has no cluster of the cache left.
 * - `writes`: a cutover, or the end of the outage.
 * - `test`: a passed restore test with the default backup and node type.
 * - `publication`: the DNS record and the key point to the primary.
 */
export const Recovery = z.enum([
  'backup',
  'keys',
  'pruning',
  'restore',
  'cutover',
  'cleanup',
  'writes',
  'test',
  'publication',
]);
export type Recovery = z.infer<typeof Recovery>;

/** The last time at which each recovery is known to have happened. */
export type Recoveries = Readonly<Partial<Record<Recovery, string | undefined>>>;

/** An incident that waits for a recovery, in a note that 0.8.0 or 0.9.0 stored. */
export const TrackedIncident = z.object({
  /** The dedup key, without its cache and Region. */
  key: z.string(),
  /** The datastore in the dedup key, if the incident is tracked under the name of its backups. */
  datastore: z.string().optional(),
  /** A `Recovery`. */
  until: z.string(),
  pagedAt: Instant,
  /** The recovery was observed, but the incident has not been resolved yet. */
  hasEnded: z.boolean().optional(),
});
export type TrackedIncident = z.infer<typeof TrackedIncident>;
