import type { GroupedIncident } from '../../contract/grouped-incidents.ts';
import type { Outage } from '../../contract/journal.ts';

/** A cache whose Region does not answer. */
export interface Unreachable {
  readonly name: string;
  readonly downSince: string;
  /** Its `ALARM` is due in this pass, and has no incident of its own. */
  readonly isDue: boolean;
}

/**
 * The incident that stands for the pages that are due: an open one, or a new one. Undefined if none is due, or if a single
 * cache is affected. People have acknowledged the open incidents, so an outage that none of them lists opens another.
 */
export const incidentFor = (
  caches: readonly Unreachable[],
  { open, now }: { readonly open: readonly GroupedIncident[]; readonly now: Date },
): GroupedIncident | undefined => {
  const listing = caches
    .filter(({ isDue }) => isDue)
    .map(({ name, downSince }) => open.findLast(({ outages }) => outages[name] === downSince));
  if (!listing.includes(undefined)) return listing[0];
  if (caches.length < 2) return undefined;
  // Two passes may overlap, and must choose the same key.
  const latest = new Date(Math.max(...caches.map(({ downSince }) => Date.parse(downSince))));
  return {
    since: (open.length === 0 ? latest : now).toISOString(),
    outages: Object.fromEntries(caches.map(({ name, downSince }) => [name, downSince])),
  };
};

interface Current {
  /** The outage that the journal has of each cache. */
  readonly recorded: ReadonlyMap<string, Outage | undefined>;
  /** The caches that this pass could not reach. The journal may have lost an outage, and recorded it anew. */
  readonly unreachable: readonly string[];
}

/** An incident ends with the last outage that it lists. */
export const isOver = ({ outages }: GroupedIncident, { recorded, unreachable }: Current): boolean =>
  Object.entries(outages).every(
    ([name, downSince]) => recorded.get(name)?.downSince !== downSince && !unreachable.includes(name),
  );
