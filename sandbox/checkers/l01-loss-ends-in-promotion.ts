import type { Checker, RunRecord, Violation } from './checker.ts';
import { pagesBetween, wordsOf } from './reading/agreement.ts';
import { clock, datastoresOf, memberRegions, turnsBetween } from './reading/entries.ts';
import { writtenRecords } from './reading/publications.ts';
import { promotionsOf, rolesAt, tookEffect } from './reading/roles.ts';
import { intervalsOf } from './reading/true-state.ts';

/**
 * Checks that each promotion the scenario requires took place, and that the new primary published its endpoint in time.
 */
const demanded = (record: RunRecord): readonly Violation[] =>
  (record.truth.mustPromote ?? []).flatMap(({ datastore, to, by }) => {
    const promoted = promotionsOf(record).some(
      (each) => each.named.name === datastore && each.to === to && each.at <= by && tookEffect(record, each),
    );
    const published = writtenRecords(record).some(
      (written) =>
        written.named.name === datastore &&
        written.region === to &&
        written.at <= by &&
        written.record?.primaryRegion === to,
    );
    if (promoted && published) return [];
    const lacking = promoted ? 'its endpoint was not published there' : 'it was not promoted';
    const what = `${datastore} should have moved to ${to} by ${clock(record, by)}, but ${lacking}`;
    return [{ id: 'L1', at: by, what }];
  });

/** An operator must be paged about an outage this long, even if a promotion is not allowed. */
const LONG_MS = 20 * 60_000;
/** The number of `Reconcile` passes that must have run during the outage. */
const TURNS = 5;

const untold = (record: RunRecord): readonly Violation[] =>
  datastoresOf(record).flatMap((named) => {
    const { name } = named;
    return intervalsOf(record, (trueState) => {
      const primary = record.truth.primaries[name];
      return primary !== undefined && trueState.isDark(primary);
    }).flatMap(({ from, to }) => {
      const { primary } = rolesAt(record, name, from);
      if (to - from < LONG_MS || primary !== record.truth.primaries[name]) return [];
      const others = memberRegions(named).filter((region) => region !== primary);
      const awake = others.some((region) => turnsBetween(record, region, { from, to }) >= TURNS);
      const moved = rolesAt(record, name, to).primary !== primary;
      const told = pagesBetween(record, { from, to }).some((page) => wordsOf(page).includes(name));
      if (!awake || moved || told) return [];
      const what = `${primary}, the primary of ${name}, was unreachable from ${clock(record, from)} to ${clock(record, to)}: nothing was promoted and no page was sent`;
      return [{ id: 'L1', at: to, what }];
    });
  });

export const l01: Checker = {
  id: 'L1',
  promise:
    'A confirmed outage of the primary Region results in a promotion and published endpoints, even with one additional fault. If something that the decision depends on is unavailable, you are paged.',
  check: (record) => [...demanded(record), ...untold(record)],
};
