import { bounds } from './bounds.ts';
import type { Checker, RunRecord } from './checker.ts';
import { wordsOf } from './reading/agreement.ts';
import { clock, datastoresOf, entriesOf, memberRegions, type Named, text, turnsBetween } from './reading/entries.ts';
import { rolesAt } from './reading/roles.ts';
import { intervalsOf } from './reading/true-state.ts';

/** Returns the times of all activity: a run started or ended, or a page was sent. */
const signs = (record: RunRecord, { name }: Named): readonly number[] =>
  [
    ...entriesOf(record, 'execution').filter((entry) => text(entry, 'execution').startsWith(`${name}-`)),
    ...entriesOf(record, 'page').filter((page) => wordsOf(page).includes(name)),
  ]
    .map(({ at }) => at)
    .sort((a, b) => a - b);

interface Silence {
  readonly from: number;
  readonly to: number;
}

const silencesIn = (all: readonly number[], { from, to }: Silence): readonly Silence[] => {
  const marks = [from, ...all.filter((at) => at > from && at < to), to];
  return marks.flatMap((mark, index) => {
    const next = marks[index + 1];
    return next !== undefined && next - mark > bounds.silence ? [{ from: mark, to: next }] : [];
  });
};

/** Whether `Reconcile` ran at least every two minutes in some Region. It must page even if automation is off. */
const wasWatched = (record: RunRecord, named: Named, silence: Silence): boolean =>
  memberRegions(named).some((region) => turnsBetween(record, region, silence) >= (silence.to - silence.from) / 120_000);

export const l08: Checker = {
  id: 'L8',
  promise: 'A problem that persists leads to another action or another page.',
  check: (record) =>
    datastoresOf(record).flatMap((named) => {
      const { name } = named;
      const first = record.truth.primaries[name];
      const outages = intervalsOf(record, ({ serves }) => first !== undefined && !serves(first, name));
      return outages
        .filter(({ to }) => rolesAt(record, name, to).primary === first)
        .flatMap((outage) => silencesIn(signs(record, named), outage))
        .filter((silence) => wasWatched(record, named, silence))
        .map(({ from, to }) => {
          const minutes = Math.round((to - from) / 60_000);
          const what = `the primary of ${name} in ${first} was unavailable, and there was no run or page for ${minutes} minutes from ${clock(record, from)}`;
          return { id: 'L8' as const, at: to, what };
        });
    }),
};
