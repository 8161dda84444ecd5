import * as z from 'zod';
import { Instant } from './region.ts';

/** An open pager incident that covers the outages of several caches in one Region. */
const GroupedIncident = z.object({
  /** Identifies the incident in its dedup key and in the subjects of its pages. */
  since: Instant,
  /** The `downSince` of each listed cache. A later outage of the same cache is not part of the incident. */
  outages: z.record(z.string(), Instant),
});
export type GroupedIncident = z.infer<typeof GroupedIncident>;

/** The journal record for the caches in one Region, oldest first. It is only read by the Region that writes it. */
export const GroupedIncidents = z.array(GroupedIncident);
