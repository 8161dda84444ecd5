import * as z from 'zod';
import { GroupedIncidents, getGroupedAlertKey } from '../contract/grouped-incidents.ts';
import type { EntryChanges, IncidentEntries, IncidentEntry } from '../contract/incident-record.ts';
import { multiCacheKey } from '../contract/page.ts';
import { parseJson } from '../contract/parse-json.ts';
import type { Region } from '../contract/region.ts';
import type { Settings } from '../contract/settings.ts';
import { SharedIncident } from '../contract/shared-incidents.ts';
import { Recovery, TrackedIncident } from '../contract/tracked-incidents.ts';
import { parseDedupKey, toDedupKey } from './incidents.ts';
import { route, toOpenEntry, toResolution } from './route.ts';

/*
 * Up to 0.8.0, open incidents are kept in separate notes. The record takes over what those releases have written, and
 * keeps the notes up to date so that a downgraded Region still resolves its incidents. Everything here is pure.
 */

export interface EarlierNote {
  readonly partition: string;
  readonly key: string;
  /** Returns the entries for the note's incidents that the record lacks. */
  readonly toEntries: (text: string | undefined, entries: IncidentEntries) => EntryChanges;
  /** Returns what the note should contain. */
  readonly fromEntries: (entries: IncidentEntries) => readonly object[];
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
  fromEntries: (entries) =>
    sortByKey(entries).flatMap(([key, { until = [] }]) => {
      const { datastore, alert } = parseDedupKey(key);
      return until
        .filter((cause) => cause.cache === cache)
        .map(({ recovery, pagedAt }) => ({
          key: alert,
          ...(datastore !== cache && { datastore }),
          until: recovery,
          pagedAt,
        }));
    }),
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
  fromEntries: (entries) =>
    listGroups(entries).flatMap(({ region: groupRegion, ...incident }) =>
      groupRegion === remoteRegion ? incident : [],
    ),
});

/** Lists the open incidents of several caches, oldest first. */
export const listGroups = (entries: IncidentEntries): readonly NonNullable<IncidentEntry['group']>[] =>
  sortByKey(entries).flatMap(([, { group }]) => group ?? []);

/** Lists the notes that contain any of these entries. */
export const listNotesOf = (settings: RegionSettings, entries: readonly IncidentEntry[]): readonly EarlierNote[] => {
  const caches = new Set(entries.flatMap(({ until = [] }) => until.map(({ cache }) => cache)));
  const regions = new Set(entries.flatMap(({ group }) => group?.region ?? []));
  return [
    ...[...caches].map((cache) => getTrackedNote(settings, cache)),
    ...[...regions].map((region) => getGroupedNote(settings, region)),
  ];
};

/** This note is only read, because every pass renews its leases. */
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

/** DynamoDB returns attributes in any order. */
const sortByKey = (entries: IncidentEntries): readonly (readonly [string, IncidentEntry])[] =>
  [...entries].toSorted(([a], [b]) => a.localeCompare(b));
