import * as z from 'zod';
import { Instant } from './region.ts';

/** How far a Region is with closing the connections to a cache's old clusters, as stored in its journal. */
export const Disconnection = z.object({
  /** The time of the cutover that this is about. */
  movedAt: Instant,
  /** Since when the DNS record has resolved to the new cluster from this Region. */
  resolvedAt: Instant.optional(),
  /** Stored before the command is sent, so it does not prove that any connection was closed. */
  closedAt: Instant.optional(),
});
export type Disconnection = z.infer<typeof Disconnection>;
