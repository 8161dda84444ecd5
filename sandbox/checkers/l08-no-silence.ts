import { bounds } from './bounds.ts';
import type { Checker, RunRecord } from './checker.ts';
import { getPageText } from './reading/agreement.ts';
import {
  countReconcilePasses,
  type DatastoreEntry,
  detailText,
  formatRunTime,
  getEntries,
  listDatastoreEntries,
  memberRegions,
} from './reading/entries.ts';
import { rolesAt } from './reading/roles.ts';
import { findIntervals } from './reading/true-state.ts';

/** Returns the times of all activity: a run started or ended, or a page was sent. */
const getActivityTimes = (record: RunRecord, { name }: DatastoreEntry): readonly number[] =>
  [
    ...getEntries(record, 'execution').filter((entry) => detailText(entry, 'execution').startsWith(`${name}-`)),
    ...getEntries(record, 'page').filter((page) => getPageText(page).includes(name)),
  ]
    .map(({ at }) => at)
    .sort((a, b) => a - b);

interface Gap {
  readonly from: number;
  readonly to: number;
}

const findGaps = (all: readonly number[], { from, to }: Gap): readonly Gap[] => {
  const marks = [from, ...all.filter((at) => at > from && at < to), to];
  return marks.flatMap((mark, index) => {
    const next = marks[index + 1];
    return next !== undefined && next - mark > bounds.silence ? [{ from: mark, to: next }] : [];
  });
};

/** Whether `Reconcile` ran at least every two minutes in some Region. It must page even if automation is off. */
const wasMonitored = (record: RunRecord, named: DatastoreEntry, gap: Gap): boolean =>
  memberRegions(named).some((region) => countReconcilePasses(record, region, gap) >= (gap.to - gap.from) / 120_000);

export const l08: Checker = {
  id: 'L8',
  promise: 'A problem that persists leads to another action or another page.',
  check: (record) =>
    listDatastoreEntries(record).flatMap((named) => {
      const { name } = named;
      const first = record.truth.primaries[name];
      const outages = findIntervals(record, ({ serves }) => first !== undefined && !serves(first, name));
      return outages
        .filter(({ to }) => rolesAt(record, name, to).primary === first)
        .flatMap((outage) => findGaps(getActivityTimes(record, named), outage))
        .filter((gap) => wasMonitored(record, named, gap))
        .map(({ from, to }) => {
          const minutes = Math.round((to - from) / 60_000);
          const what = `the primary of ${name} in ${first} was unavailable, and there was no run or page for ${minutes} minutes from ${formatRunTime(record, from)}`;
          return { id: 'L8' as const, at: to, what };
        });
    }),
};
