import type { Checker, RunRecord, Violation } from './checker.ts';
import { getPageText, pagesBetween } from './reading/agreement.ts';
import { countReconcilePasses, formatRunTime, listDatastoreEntries, memberRegions } from './reading/entries.ts';
import { listDatastoreWrites } from './reading/publications.ts';
import { listPromotions, rolesAt, tookEffect } from './reading/roles.ts';
import { findIntervals } from './reading/true-state.ts';

/**
 * Checks that each promotion the scenario requires took place, and that the new primary published its endpoint in time.
 */
const findMissedPromotions = (record: RunRecord): readonly Violation[] =>
  (record.truth.mustPromote ?? []).flatMap(({ datastore, to, by }) => {
    const promoted = listPromotions(record).some(
      (each) => each.named.name === datastore && each.to === to && each.at <= by && tookEffect(record, each),
    );
    const published = listDatastoreWrites(record).some(
      (written) =>
        written.named.name === datastore &&
        written.region === to &&
        written.at <= by &&
        written.record?.primaryRegion === to,
    );
    if (promoted && published) return [];
    const failure = promoted ? 'its endpoint was not published there' : 'it was not promoted';
    const what = `${datastore} should have moved to ${to} by ${formatRunTime(record, by)}, but ${failure}`;
    return [{ id: 'L1', at: by, what }];
  });

/** An operator must be paged about an outage this long, even if a promotion is not allowed. */
const LONG_OUTAGE_MS = 20 * 60_000;
/** The number of `Reconcile` passes that must have run during the outage. */
const MIN_PASSES = 5;

const findUnreportedOutages = (record: RunRecord): readonly Violation[] =>
  listDatastoreEntries(record).flatMap((named) => {
    const { name } = named;
    return findIntervals(record, (trueState) => {
      const primary = record.truth.primaries[name];
      return primary !== undefined && trueState.isUnreachable(primary);
    }).flatMap(({ from, to }) => {
      const { primary } = rolesAt(record, name, from);
      if (to - from < LONG_OUTAGE_MS || primary !== record.truth.primaries[name]) return [];
      const others = memberRegions(named).filter((region) => region !== primary);
      const wasMonitored = others.some((region) => countReconcilePasses(record, region, { from, to }) >= MIN_PASSES);
      const moved = rolesAt(record, name, to).primary !== primary;
      const paged = pagesBetween(record, { from, to }).some((page) => getPageText(page).includes(name));
      if (!wasMonitored || moved || paged) return [];
      const what = `${primary}, the primary of ${name}, was unreachable from ${formatRunTime(record, from)} to ${formatRunTime(record, to)}: nothing was promoted and no page was sent`;
      return [{ id: 'L1', at: to, what }];
    });
  });

export const l01: Checker = {
  id: 'L1',
  promise:
    'A confirmed outage of the primary Region results in a promotion and published endpoints, even with one additional fault. If something that the decision depends on is unavailable, you are paged.',
  check: (record) => [...findMissedPromotions(record), ...findUnreportedOutages(record)],
};
