import * as z from 'zod';
import { Instant } from './region.ts';

/** An open incident of the pager that stands for the outages of several caches in one unreachable Region. */
const GroupedIncident = z.object({
  /** Identifies the incident in its dedup key and in the subjects of its pages. */
  since: Instant,
  /** The `downSince` of each listed cache. A later outage of the same cache is not part of the incident. */
  outages: z.record(z.string(), Instant),
});
export type GroupedIncident = z.infer<typeof GroupedIncident>;

/** The journal's note for one other Region, oldest first. Only the Region that writes it reads it. */
export const GroupedIncidents = z.array(GroupedIncident);
