import * as z from 'zod';
import { Region } from './region.ts';

/**
 * Far above any real counter, which follows the seconds since 2026. A higher counter was not written by this project,
 * and is rejected, so that it cannot use up the counters. The epoch in a TXT record has at most as many digits.
 */
export const highestCounter = 999_999_999_999;

/** Orders everything that is published. Two epochs are compared by the counter first, then by the Region's name. */
export const Epoch = z.strictObject({ counter: z.number().int().min(0).max(highestCounter), region: Region });
export type Epoch = z.infer<typeof Epoch>;
