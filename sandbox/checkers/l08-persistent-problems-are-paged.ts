import { bounds } from './bounds.ts';
import type { Checker, RunRecord } from './checker.ts';
import { getPageText } from './reading/consistency.ts';
import {
  countReconcilePasses,
  type DatastoreEntry,
  formatRunTime,
  getDetailString,
  getEntries,
  listDatastoreEntries,
  listEntryRegions,
} from './reading/entries.ts';
import { getRolesAt } from './reading/roles.ts';
import { findIntervals } from './reading/true-state.ts';

/** Returns the times of all activity: a run started or ended, or a page was sent. */
const getActivityTimes = (record: RunRecord, { name }: DatastoreEntry): readonly number[] =>
  [
    ...getEntries(record, 'execution').filter((entry) => getDetailString(entry, 'execution').startsWith(`${name}-`)),
    ...getEntries(record, 'page').filter((page) => getPageText(page).includes(name)),
  ]
    .map(({ at }) => at)
    .sort((a, b) => a - b);

interface Gap {
  readonly from: number;
  readonly to: number;
}

const findGaps = (activityTimes: readonly number[], { from, to }: Gap): readonly Gap[] => {
  const boundaries = [from, ...activityTimes.filter((at) => at > from && at < to), to];
  return boundaries.flatMap((boundary, index) => {
    const next = boundaries[index + 1];
    return next !== undefined && next - boundary > bounds.silence ? [{ from: boundary, to: next }] : [];
  });
};

/** Whether `Reconcile` ran at least every two minutes in some Region. It must page even if automation is off. */
const wasMonitored = (record: RunRecord, datastoreEntry: DatastoreEntry, gap: Gap): boolean =>
  listEntryRegions(datastoreEntry).some(
    (region) => countReconcilePasses(record, region, gap) >= (gap.to - gap.from) / 120_000,
  );

export const l08: Checker = {
  id: 'L8',
  guarantee: 'A problem that persists leads to another action or another page.',
  check: (record) =>
    listDatastoreEntries(record).flatMap((datastoreEntry) => {
      const { name } = datastoreEntry;
      const initialPrimary = record.groundTruth.primaries[name];
      const outages = findIntervals(
        record,
        ({ isServing }) => initialPrimary !== undefined && !isServing(initialPrimary, name),
      );
      return outages
        .filter(({ to }) => getRolesAt(record, name, to).primary === initialPrimary)
        .flatMap((outage) => findGaps(getActivityTimes(record, datastoreEntry), outage))
        .filter((gap) => wasMonitored(record, datastoreEntry, gap))
        .map(({ from, to }) => {
          const minutes = Math.round((to - from) / 60_000);
          const message = `the primary of ${name} in ${initialPrimary} was unavailable, and there was no run or page for ${minutes} minutes from ${formatRunTime(record, from)}`;
          return { id: 'L8' as const, at: to, message };
        });
    }),
};
