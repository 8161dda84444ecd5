import type { Entry } from '../history.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { findDifferencesAt, getConvergenceStart, getPrimarySince, wasPaged } from './reading/consistency.ts';
import {
  type DatastoreEntry,
  formatRunTime,
  getDetailString,
  getEntries,
  listDatastoreEntries,
} from './reading/entries.ts';

/** Lists the invocations that were killed, exited or timed out. */
const listCrashes = (record: RunRecord): readonly Entry[] =>
  getEntries(record, 'function').filter(
    (entry) =>
      getDetailString(entry, 'phase') === 'killed' ||
      /Runtime\.ExitError|Sandbox\.Timedout|timed out/.test(getDetailString(entry, 'error')),
  );

/** Differences that were reported before the crash do not need a new page. */
const getReportedDifferences = (record: RunRecord, datastoreEntry: DatastoreEntry, at: number): readonly string[] =>
  wasPaged(record, datastoreEntry, getPrimarySince(record, datastoreEntry))
    ? findDifferencesAt(record, datastoreEntry, at)
    : [];

export const l03: Checker = {
  id: 'L3',
  guarantee:
    'If a function crashes at any point, the parameters and DNS still end up pointing to the real primary, or you are paged.',
  check: (record) => {
    const crashes = listCrashes(record);
    const [firstCrash] = crashes;
    if (!firstCrash) return [];
    const { endedAt } = record.groundTruth;
    return listDatastoreEntries(record).flatMap((datastoreEntry): Violation[] => {
      if (getConvergenceStart(record, datastoreEntry) === undefined || wasPaged(record, datastoreEntry, firstCrash.at))
        return [];
      const reportedDifferences = getReportedDifferences(record, datastoreEntry, firstCrash.at);
      const unreportedDifferences = findDifferencesAt(record, datastoreEntry).filter(
        (difference) => !reportedDifferences.includes(difference),
      );
      const message = `after ${crashes.length} crashes, the first in ${firstCrash.name} at ${formatRunTime(record, firstCrash.at)}, no page was sent although ${unreportedDifferences.join('; ')}`;
      return unreportedDifferences.length > 0 ? [{ id: 'L3', at: endedAt, message, entries: [firstCrash] }] : [];
    });
  },
};
