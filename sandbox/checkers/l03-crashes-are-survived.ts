import type { Entry } from '../history.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { differencesOf, expectedSince, primarySince, wasPaged } from './reading/agreement.ts';
import { clock, datastoresOf, entriesOf, type Named, text } from './reading/entries.ts';

/** Lists the invocations that were killed, exited or timed out. */
const crashesOf = (record: RunRecord): readonly Entry[] =>
  entriesOf(record, 'function').filter(
    (entry) =>
      text(entry, 'phase') === 'killed' || /Runtime\.ExitError|Sandbox\.Timedout|timed out/.test(text(entry, 'error')),
  );

/** Differences that were reported before the crash do not need a new page. */
const toldBefore = (record: RunRecord, named: Named, at: number): readonly string[] =>
  wasPaged(record, named, primarySince(record, named)) ? differencesOf(record, named, at) : [];

export const l03: Checker = {
  id: 'L3',
  promise:
    'If a function crashes at any point, the parameters and DNS still end up pointing to the real primary, or you are paged.',
  check: (record) => {
    const crashes = crashesOf(record);
    const [first] = crashes;
    if (!first) return [];
    const { endedAt } = record.truth;
    return datastoresOf(record).flatMap((named): Violation[] => {
      if (expectedSince(record, named) === undefined || wasPaged(record, named, first.at)) return [];
      const told = toldBefore(record, named, first.at);
      const wrong = differencesOf(record, named).filter((difference) => !told.includes(difference));
      const what = `after ${crashes.length} crashes, the first in ${first.name} at ${clock(record, first.at)}, no page was sent although ${wrong.join('; ')}`;
      return wrong.length > 0 ? [{ id: 'L3', at: endedAt, what, entries: [first] }] : [];
    });
  },
};
