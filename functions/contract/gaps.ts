import * as z from 'zod';
import { Region } from './region.ts';

/**
 * The period from a failed check of the primary to the next check that did not fail, as Unix timestamps in
 * milliseconds.
 */
const AvailabilityGap = z.object({
  from: z.number(),
  /** Absent while the gap is ongoing. */
  to: z.number().optional(),
  /** The first shard that failed, if other shards accepted writes. */
  shard: z.string().optional(),
});
export type AvailabilityGap = z.infer<typeof AvailabilityGap>;

/** The recent gaps of one primary, oldest first. Only used for pages. */
export const AvailabilityGaps = z.object({ primary: Region, times: z.array(AvailabilityGap) });
export type AvailabilityGaps = z.infer<typeof AvailabilityGaps>;
