import { bounds } from './bounds.ts';
import type { Checker } from './checker.ts';
import { findDifferencesAt, getConvergenceStart, getPrimarySince, wasPaged } from './reading/consistency.ts';
import { listDatastoreEntries } from './reading/entries.ts';

export const l04: Checker = {
  id: 'L4',
  guarantee:
    'Once a fault has cleared, DNS, every parameter and every journal agree with the real primary. Until then, a page reports the difference.',
  check: (record) =>
    listDatastoreEntries(record).flatMap((datastoreEntry) => {
      if (getConvergenceStart(record, datastoreEntry) === undefined) return [];
      const { endedAt } = record.groundTruth;
      const differences = findDifferencesAt(record, datastoreEntry);
      // A persistent difference is paged repeatedly, so an older page must have been about something else.
      const since = Math.max(getPrimarySince(record, datastoreEntry), endedAt - bounds.silence);
      if (differences.length === 0 || wasPaged(record, datastoreEntry, since)) return [];
      return [{ id: 'L4', at: endedAt, message: `unreported differences at the end: ${differences.join('; ')}` }];
    }),
};
