import type { Checker, RunRecord } from './checker.ts';
import { formatRunTime, getDetailString, getEntries } from './reading/entries.ts';
import { listDatastoreWrites } from './reading/publications.ts';
import { listAutomaticPromotions, listGroupEffects, type Promotion, tookEffect } from './reading/roles.ts';
import { getMaxClockLag, getMaxClockLead } from './reading/true-state.ts';

/** Acknowledging the last promotion ends its cooldown early. */
const isAcknowledged = (record: RunRecord, { from, to }: { from: Promotion; to: Promotion }): boolean =>
  getEntries(record, 'effect', 'ssm:PutParameter').some(
    (entry) =>
      entry.at > from.at &&
      entry.at < to.at &&
      getDetailString(entry, 'principal') === 'administrator' &&
      /acknowledg/i.test(getDetailString(entry, 'parameter')) &&
      getDetailString(entry, 'parameter').includes(to.datastoreEntry.name),
  );

/** Whether ElastiCache reverted a promotion before the given time, without any client having been moved. */
const wasReverted = (record: RunRecord, { at, to, datastoreEntry }: Promotion, before: number): boolean => {
  const revertedAt =
    listGroupEffects(record, datastoreEntry.name, 'promotion-forgotten').find((candidate) => candidate.at > at)?.at ??
    before;
  const wasPublished = listDatastoreWrites(record).some(
    (candidate) =>
      candidate.isByOrchestrator &&
      candidate.owner.name === datastoreEntry.name &&
      candidate.at > at &&
      candidate.at < before &&
      candidate.record?.primaryRegion === to,
  );
  return revertedAt < before && !wasPublished;
};

export const n08: Checker = {
  id: 'N8',
  guarantee:
    'A datastore has at most one automatic promotion per cooldown across all Regions, unless you acknowledge the last one or ElastiCache reverted it before it was published. The recovery of an old primary does not trigger any change.',
  check: (record) =>
    listAutomaticPromotions(record).flatMap((promotion) => {
      const { at, to, datastoreEntry, entry } = promotion;
      const cooldownMs = datastoreEntry.datastore.policy.cooldown * 1000;
      // A promotion that had no effect published nothing and does not start a cooldown.
      const previousPromotion = listAutomaticPromotions(record).findLast(
        (candidate) =>
          candidate.datastoreEntry.name === datastoreEntry.name &&
          candidate.at < at &&
          tookEffect(record, candidate) &&
          !wasReverted(record, candidate, at),
      );
      // The cooldown can start on one Region's clock and end on another's.
      const skewMs = getMaxClockLag(record, previousPromotion?.region) + getMaxClockLead(record, promotion.region);
      if (
        !previousPromotion ||
        at - previousPromotion.at >= cooldownMs - skewMs ||
        isAcknowledged(record, { from: previousPromotion, to: promotion })
      )
        return [];
      const seconds = Math.round((at - previousPromotion.at) / 1000);
      const message = `${datastoreEntry.name} was promoted automatically in ${to} at ${formatRunTime(record, at)}, ${seconds} s after ${previousPromotion.to}; the cooldown is ${cooldownMs / 1000} s`;
      return [{ id: 'N8', at, message, entries: [previousPromotion.entry, entry] }];
    }),
};
