import * as z from 'zod';
import { Region } from './region.ts';

/** From a failed check of the primary to the next one that did not fail, as Unix times in milliseconds. */
const Gap = z.object({
  from: z.number(),
  /** Absent while it lasts. */
  to: z.number().optional(),
  /** The first shard that failed, if others took writes. */
  shard: z.string().optional(),
});
export type Gap = z.infer<typeof Gap>;

/** The recent gaps of one primary, newest last. Used only for pages. */
export const Gaps = z.object({ primary: Region, times: z.array(Gap) });
export type Gaps = z.infer<typeof Gaps>;
