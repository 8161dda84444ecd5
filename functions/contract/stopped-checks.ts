import * as z from 'zod';
import { Instant } from './region.ts';

/** The journal note about a `checks-stopped` alarm that is firing. It is empty at other times. */
export const StoppedChecksNote = z.object({
  seenAt: Instant,
  /** `pending` is stored before the trigger is sent, so that its incident is resolved even if the sender stops. */
  trigger: z.enum(['pending', 'sent']).optional(),
});
export type StoppedChecksNote = z.infer<typeof StoppedChecksNote>;
