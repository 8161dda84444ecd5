import * as z from 'zod';
import { Region } from './region.ts';

/**
 * An observer's verdict on another Region's ElastiCache API. The observer calls the same API in its own Region at the
 * same time. `dark`: unreachable, because DNS, the connection or TLS failed, the call timed out, or it returned a 5xx.
 * `unknown`: the observer's own API did not respond either.
 */
const ApiVerdict = z.enum(['alive', 'dark', 'unknown']);

/** A request to `Witness` to check whether a Region's API responds, and what it reports about the member there. */
export const WitnessRequest = z.strictObject({
  region: Region,
  replicationGroupId: z.string().min(1),
  /** Requests `role` in the response. A witness on 0.9.0 rejects this, and a Region on 0.9.0 rejects that field. */
  role: z.literal(true).optional(),
});
export type WitnessRequest = z.infer<typeof WitnessRequest>;

export const WitnessResponse = z.strictObject({
  seenAt: z.number(),
  region: Region,
  api: ApiVerdict,
  /** The member's status as reported by its own Region, if that Region responds. */
  status: z.string().optional(),
  /** The member's role in its Global Datastore. Absent if it does not belong to one. */
  role: z.string().optional(),
  detail: z.string(),
});
export type WitnessResponse = z.infer<typeof WitnessResponse>;
