import * as z from 'zod';
import { Instant, type Region } from './region.ts';

/** An open pager incident that covers the outages of several caches in one Region. */
export const GroupedIncident = z.object({
  /** Identifies the incident in its dedup key and in the subjects of its pages. */
  since: Instant,
  /** The `downSince` of each listed cache. A later outage of the same cache is not part of the incident. */
  outages: z.record(z.string(), Instant),
});
export type GroupedIncident = z.infer<typeof GroupedIncident>;

/** The note in which 0.9.0 and older stored the incidents for the caches in one Region, oldest first. */
export const GroupedIncidents = z.array(GroupedIncident);

interface GroupScope {
  /** The Region of the affected caches. */
  readonly remoteRegion: Region;
  /** The deployment's name. Several deployments may share a pager. */
  readonly deployment: string | undefined;
}

export const getGroupedAlertKey = (scope: GroupScope, { since }: GroupedIncident): `ALARM/${string}` =>
  `ALARM/${buildScopedKey(scope, since)}`;

export const buildScopedKey = ({ remoteRegion, deployment }: GroupScope, time: string | undefined): string =>
  [remoteRegion, time, deployment].filter(Boolean).join('/');
