import * as z from 'zod';
import { Epoch } from './epoch.ts';
import { Automation } from './policy.ts';

const by = z.string().min(1).max(200);
const reason = z.string().min(1).max(500);

/** An instant as people write it: with or without milliseconds, in UTC or with an offset. */
const plainInstant = z.iso
  .datetime({
    offset: true,
    error: 'expected a time with its zone, such as 2026-12-31T17:00:00Z',
  })
  .max(64);

/**
 * The runtime switch as JSON. The plain word, such as `off`, is valid too. Any other value is unreadable, which counts
 * as off.
 */
export const Switch = z.strictObject({
  automation: z.preprocess((word) => (typeof word === 'string' ? word.trim().toLowerCase() : word), Automation),
  reason: reason.optional(),
  by: by.optional(),
  /** When the switch expires. From then on, the configured automation applies again. */
  until: plainInstant.optional(),
});
export type Switch = z.infer<typeof Switch>;

/**
 * A person's confirmation that the last promotion was right, which ends its cooldown early. The confirmation names the
 * published promotion by its time, at least to the second. So a confirmation cannot be written in advance, and has no
 * effect on a later promotion. `epoch` and `region` are those of any publication since that promotion.
 */
export const Acknowledgement = z.strictObject({
  epoch: Epoch.shape.counter,
  region: Epoch.shape.region,
  promotedAt: plainInstant,
  by,
  reason: reason.optional(),
});
export type Acknowledgement = z.infer<typeof Acknowledgement>;
