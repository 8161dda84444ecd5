import * as z from 'zod';
import { Epoch } from './epoch.ts';
import { Instant } from './region.ts';

/**
 * A Region's last change to the DNS record of a cache under `backups`, as stored in its journal. Route 53 cannot list
 * changes, and forgets the TTL of a record that was replaced.
 */
export const RecordChange = z.object({
  /** The epoch of the parameter that the change has published. */
  epoch: Epoch,
  changeId: z.string(),
  at: Instant,
  /** The TTL of the record that was replaced, in seconds. Absent if there was none. */
  replacedTtl: z.number().optional(),
});
export type RecordChange = z.infer<typeof RecordChange>;
