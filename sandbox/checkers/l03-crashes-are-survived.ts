import type { Entry } from '../history.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { findDifferencesAt, getConvergenceStart, primarySince, wasPaged } from './reading/agreement.ts';
import { type DatastoreEntry, detailText, formatRunTime, getEntries, listDatastoreEntries } from './reading/entries.ts';

/** Lists the invocations that were killed, exited or timed out. */
const listCrashes = (record: RunRecord): readonly Entry[] =>
  getEntries(record, 'function').filter(
    (entry) =>
      detailText(entry, 'phase') === 'killed' ||
      /Runtime\.ExitError|Sandbox\.Timedout|timed out/.test(detailText(entry, 'error')),
  );

/** Differences that were reported before the crash do not need a new page. */
const getReportedDifferences = (record: RunRecord, named: DatastoreEntry, at: number): readonly string[] =>
  wasPaged(record, named, primarySince(record, named)) ? findDifferencesAt(record, named, at) : [];

export const l03: Checker = {
  id: 'L3',
  promise:
    'If a function crashes at any point, the parameters and DNS still end up pointing to the real primary, or you are paged.',
  check: (record) => {
    const crashes = listCrashes(record);
    const [first] = crashes;
    if (!first) return [];
    const { endedAt } = record.truth;
    return listDatastoreEntries(record).flatMap((named): Violation[] => {
      if (getConvergenceStart(record, named) === undefined || wasPaged(record, named, first.at)) return [];
      const reported = getReportedDifferences(record, named, first.at);
      const unreported = findDifferencesAt(record, named).filter((difference) => !reported.includes(difference));
      const what = `after ${crashes.length} crashes, the first in ${first.name} at ${formatRunTime(record, first.at)}, no page was sent although ${unreported.join('; ')}`;
      return unreported.length > 0 ? [{ id: 'L3', at: endedAt, what, entries: [first] }] : [];
    });
  },
};
