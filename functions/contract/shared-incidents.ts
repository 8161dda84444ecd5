import * as z from 'zod';
import { Instant, Region } from './region.ts';

/**
 * An incident that the pager topic has accepted, and that may cover other pages with the same cause. It is a lease:
 * each pass that still finds the cause renews it. Other Regions read it, so the name of a cause must never change.
 */
export const SharedIncident = z.object({
  cause: z.string(),
  /** The datastore or cache whose page opened the incident. */
  cache: z.string(),
  region: Region,
  /** When the cause was first detected. */
  since: Instant,
  expiresAt: Instant,
});
export type SharedIncident = z.infer<typeof SharedIncident>;

/** Whether a page opened its own incident, or relies on another. Absent if it did neither, or cannot share one. */
export const IncidentRole = z.enum(['own', 'shared']);
export type IncidentRole = z.infer<typeof IncidentRole>;
