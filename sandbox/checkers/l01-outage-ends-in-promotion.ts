import type { Checker, RunRecord, Violation } from './checker.ts';
import { getPageText, listPagesBetween } from './reading/consistency.ts';
import { countReconcilePasses, formatRunTime, listDatastoreEntries, listEntryRegions } from './reading/entries.ts';
import { listDatastoreWrites } from './reading/publications.ts';
import { getRolesAt, listPromotions, tookEffect } from './reading/roles.ts';
import { findIntervals } from './reading/true-state.ts';

/**
 * Checks that each promotion the scenario requires took place, and that the new primary published its endpoint in time.
 */
const findMissedPromotions = (record: RunRecord): readonly Violation[] =>
  (record.groundTruth.requiredPromotions ?? []).flatMap(({ datastore, to, by: deadline }) => {
    const wasPromoted = listPromotions(record).some(
      (promotion) =>
        promotion.datastoreEntry.name === datastore &&
        promotion.to === to &&
        promotion.at <= deadline &&
        tookEffect(record, promotion),
    );
    const wasPublished = listDatastoreWrites(record).some(
      (endpointWrite) =>
        endpointWrite.owner.name === datastore &&
        endpointWrite.region === to &&
        endpointWrite.at <= deadline &&
        endpointWrite.record?.primaryRegion === to,
    );
    if (wasPromoted && wasPublished) return [];
    const failure = wasPromoted ? 'its endpoint was not published there' : 'it was not promoted';
    const message = `${datastore} should have moved to ${to} by ${formatRunTime(record, deadline)}, but ${failure}`;
    return [{ id: 'L1', at: deadline, message }];
  });

/** An operator must be paged about an outage this long, even if a promotion is not allowed. */
const LONG_OUTAGE_MS = 20 * 60_000;
/** The number of `Reconcile` passes that must have run during the outage. */
const MIN_PASSES = 5;

const findUnreportedOutages = (record: RunRecord): readonly Violation[] =>
  listDatastoreEntries(record).flatMap((datastoreEntry) => {
    const { name } = datastoreEntry;
    return findIntervals(record, (trueState) => {
      const primary = record.groundTruth.primaries[name];
      return primary !== undefined && trueState.isUnreachable(primary);
    }).flatMap(({ from, to }) => {
      const { primary } = getRolesAt(record, name, from);
      if (to - from < LONG_OUTAGE_MS || primary !== record.groundTruth.primaries[name]) return [];
      const otherRegions = listEntryRegions(datastoreEntry).filter((region) => region !== primary);
      const wasMonitored = otherRegions.some(
        (region) => countReconcilePasses(record, region, { from, to }) >= MIN_PASSES,
      );
      const hasMoved = getRolesAt(record, name, to).primary !== primary;
      const hasPage = listPagesBetween(record, { from, to }).some((page) => getPageText(page).includes(name));
      if (!wasMonitored || hasMoved || hasPage) return [];
      const message = `${primary}, the primary of ${name}, was unreachable from ${formatRunTime(record, from)} to ${formatRunTime(record, to)}: nothing was promoted and no page was sent`;
      return [{ id: 'L1', at: to, message }];
    });
  });

export const l01: Checker = {
  id: 'L1',
  guarantee:
    'A confirmed outage of the primary Region results in a promotion and published endpoints, even with one additional fault. If something that the decision depends on is unavailable, you are paged.',
  check: (record) => [...findMissedPromotions(record), ...findUnreportedOutages(record)],
};
