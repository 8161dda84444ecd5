import * as z from 'zod';
import { GroupedIncidents, getGroupedAlertKey } from '../contract/grouped-incidents.ts';
import type { EntryChanges, IncidentEntries, IncidentEntry } from '../contract/incident-record.ts';
import { multiCacheKey } from '../contract/page.ts';
import { parseJson } from '../contract/parse-json.ts';
import type { Region } from '../contract/region.ts';
import type { Settings } from '../contract/settings.ts';
import { SharedIncident } from '../contract/shared-incidents.ts';
import { Recovery, TrackedIncident } from '../contract/tracked-incidents.ts';
import { toDedupKey } from './incidents.ts';
import { route, toOpenEntry, toResolution } from './route.ts';

/*
 * The journal may have notes with open incidents: 0.8.0 and older stored them only there, and 0.9.0 stores a copy of
 * the record there. Everything here is pure.
 */

export interface EarlierNote {
  readonly partition: string;
  readonly key: string;
  /** Returns the entries for the note's incidents that the record lacks. */
  readonly toEntries: (text: string | undefined, entries: IncidentEntries) => EntryChanges;
}

type RegionSettings = Pick<Settings, 'config' | 'region'>;

/** The incidents that wait for a recovery of this cache. */
export const getTrackedNote = ({ region }: RegionSettings, cache: string): EarlierNote => ({
  partition: cache,
  key: 'tracked incidents',
  toEntries: (text, entries) => {
    const tracked = z.array(TrackedIncident).safeParse(parseJson(text)).data ?? [];
    const byKey = Map.groupBy(tracked, ({ key, datastore = cache }) => toDedupKey({ datastore, region }, key));
    return keepNewer(
      [...byKey].map(([key, causes]) => [key, toTrackedEntry(cache, causes)]),
      entries,
    );
  },
});

/** The incidents that list several caches in `remoteRegion`. */
export const getGroupedNote = ({ config, region }: RegionSettings, remoteRegion: Region): EarlierNote => ({
  partition: multiCacheKey,
  key: `incidents of ${remoteRegion}`,
  toEntries: (text, entries) =>
    keepNewer(
      (GroupedIncidents.safeParse(parseJson(text)).data ?? []).map((incident) => [
        toDedupKey(
          { datastore: multiCacheKey, region },
          getGroupedAlertKey({ remoteRegion, deployment: config.name }, incident),
        ),
        { ...toOpenEntry(incident.since), group: { ...incident, region: remoteRegion } },
      ]),
      entries,
    ),
});

/** This note is not imported, because its leases expire. */
export const leasesNoteKey = 'shared incidents';

export const parseLeasesNote = (text: string | undefined): readonly SharedIncident[] =>
  z.array(SharedIncident).safeParse(parseJson(text)).data ?? [];

const toTrackedEntry = (cache: string, causes: readonly TrackedIncident[]): IncidentEntry => {
  const lastPagedAt = new Date(Math.max(...causes.map(({ pagedAt }) => Date.parse(pagedAt)))).toISOString();
  const until = causes.flatMap(({ until: recovery, pagedAt, hasEnded }) =>
    hasEnded ? [] : { cache, recovery, pagedAt },
  );
  if (until.length === 0) return route(undefined, toResolution(lastPagedAt));
  return { ...toOpenEntry(lastPagedAt), closedBy: Recovery.catch('backup').parse(until[0]?.recovery), until };
};

const keepNewer = (candidates: readonly (readonly [string, IncidentEntry])[], entries: IncidentEntries): EntryChanges =>
  new Map(candidates.filter(([key, { pagedAt }]) => pagedAt > (entries.get(key)?.pagedAt ?? '')));
