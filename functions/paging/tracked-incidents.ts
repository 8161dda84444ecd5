import type { Page, RunAlertKey } from '../contract/page.ts';
import type { Recovery, TrackedIncident } from '../contract/tracked-incidents.ts';

/*
 * A run cannot resolve its own incident, because it ends before the cause does. Nor can the check that finds a key
 * loss. Everything here is pure.
 *
 * Invariant: an incident is resolved only if a recovery was observed after the last page for each of its causes.
 */

/** The last time at which each recovery is known to have happened. */
export type Recoveries = Readonly<Partial<Record<Recovery, string | undefined>>>;

/** Adds a page's incident. A repeated page replaces the earlier one. */
export const withIncident = (
  tracked: readonly TrackedIncident[],
  incident: TrackedIncident,
): readonly TrackedIncident[] => [
  ...tracked.filter(({ key, until }) => key !== incident.key || until !== incident.until),
  incident,
];

/** Marks the incidents whose recovery is later than their page. */
export const markEnded = (tracked: readonly TrackedIncident[], recoveries: Recoveries): readonly TrackedIncident[] => {
  const times = new Map(Object.entries(recoveries));
  return tracked.map((incident) =>
    !incident.hasEnded && Date.parse(times.get(incident.until) ?? '') > Date.parse(incident.pagedAt)
      ? { ...incident, hasEnded: true }
      : incident,
  );
};

/** Lists the dedup keys that have no remaining cause. */
export const listEndedKeys = (tracked: readonly TrackedIncident[]): readonly RunAlertKey[] =>
  [...new Set(tracked.map(({ key }) => key))]
    .filter(isRunAlertKey)
    .filter((key) => tracked.every((incident) => incident.key !== key || incident.hasEnded));

const isRunAlertKey = (key: string): key is RunAlertKey =>
  /^(BACKUP|FAILED|RESTORING|DEGRADED|EMPTIED|ALARM)\//.test(key);

/** Only the pager receives this page. */
export const buildCauseEndedPage = (
  { datastore, region }: Pick<Page, 'datastore' | 'region'>,
  resolvesKeys: readonly RunAlertKey[],
): Page => ({
  kind: 'over',
  datastore,
  region,
  runbookSections: ['What wakes you'],
  clients: { state: 'unchecked' },
  summary: 'Resolved: the cause of this incident has ended.',
  facts: [],
  resolvesKeys,
});
