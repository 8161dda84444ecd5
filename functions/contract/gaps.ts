import * as z from 'zod';
import { Region } from './region.ts';

/**
 * The period from a failed check of the primary to the next check that did not fail, as Unix timestamps in
 * milliseconds.
 */
const Gap = z.object({
  from: z.number(),
  /** Absent while the gap is ongoing. */
  to: z.number().optional(),
  /** The first shard that failed, if other shards accepted writes. */
  shard: z.string().optional(),
});
export type Gap = z.infer<typeof Gap>;

/** The recent gaps of one primary, oldest first. Only used for pages. */
export const Gaps = z.object({ primary: Region, times: z.array(Gap) });
export type Gaps = z.infer<typeof Gaps>;
