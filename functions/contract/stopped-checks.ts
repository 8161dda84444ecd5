import * as z from 'zod';
import type { Config } from './config.ts';
import { Instant, type Region } from './region.ts';

/** The journal note about a Region's `checks-stopped` alarm while it is firing. The note is empty at other times. */
export const StoppedChecksNote = z.object({
  seenAt: Instant,
  /** `pending` is stored before the trigger is sent, so that its incident is resolved even if the sender stops. */
  trigger: z.enum(['pending', 'sent']).optional(),
});
export type StoppedChecksNote = z.infer<typeof StoppedChecksNote>;

/**
 * The other Region whose `checks-stopped` alarm this Region reads, in case no function runs there. The Regions form a
 * ring, because each read is billed.
 */
export const getWatchedRegion = ({ regions }: Pick<Config, 'regions'>, region: Region): Region =>
  String(regions[(regions.indexOf(region) + 1) % regions.length]);
