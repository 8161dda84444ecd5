import * as z from 'zod';
import { Region } from './region.ts';

/**
 * Far above any real counter, which tracks the seconds since 2026. A higher counter cannot have been written by this
 * project, and is rejected so that it cannot exhaust the range. The epoch in a TXT record has at most this many digits.
 */
export const maxEpochCounter = 999_999_999_999;

/** Orders everything that is published. Epochs are compared by counter first, then by Region name. */
export const Epoch = z.strictObject({ counter: z.number().int().min(0).max(maxEpochCounter), region: Region });
export type Epoch = z.infer<typeof Epoch>;
