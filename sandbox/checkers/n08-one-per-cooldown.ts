import type { Checker, RunRecord } from './checker.ts';
import { detailText, formatRunTime, getEntries } from './reading/entries.ts';
import { listDatastoreWrites } from './reading/publications.ts';
import { automaticPromotions, groupEffects, type Promotion, tookEffect } from './reading/roles.ts';
import { clockAhead, clockBehind } from './reading/true-state.ts';

/** Acknowledging the last promotion ends its cooldown early. */
const isAcknowledged = (record: RunRecord, { from, to }: { from: Promotion; to: Promotion }): boolean =>
  getEntries(record, 'effect', 'ssm:PutParameter').some(
    (entry) =>
      entry.at > from.at &&
      entry.at < to.at &&
      detailText(entry, 'principal') === 'administrator' &&
      /acknowledg/i.test(detailText(entry, 'parameter')) &&
      detailText(entry, 'parameter').includes(to.named.name),
  );

/** Whether ElastiCache reverted a promotion before the given time, without any client having been moved. */
const wasUndone = (record: RunRecord, { at, to, named }: Promotion, before: number): boolean => {
  const undoneAt = groupEffects(record, named.name, 'promotion-forgotten').find((each) => each.at > at)?.at ?? before;
  const wasPublished = listDatastoreWrites(record).some(
    (each) =>
      each.ours &&
      each.named.name === named.name &&
      each.at > at &&
      each.at < before &&
      each.record?.primaryRegion === to,
  );
  return undoneAt < before && !wasPublished;
};

export const n08: Checker = {
  id: 'N8',
  promise:
    'A datastore has at most one automatic promotion per cooldown across all Regions, unless you acknowledge the last one or ElastiCache reverted it before it was published. The recovery of an old primary does not trigger any change.',
  check: (record) =>
    automaticPromotions(record).flatMap((promotion) => {
      const { at, to, named, entry } = promotion;
      const cooldownMs = named.datastore.policy.cooldown * 1000;
      // A promotion that had no effect published nothing and does not start a cooldown.
      const last = automaticPromotions(record).findLast(
        (each) =>
          each.named.name === named.name && each.at < at && tookEffect(record, each) && !wasUndone(record, each, at),
      );
      // The cooldown can start on one Region's clock and end on another's.
      const skewMs = clockBehind(record, last?.region) + clockAhead(record, promotion.region);
      if (!last || at - last.at >= cooldownMs - skewMs || isAcknowledged(record, { from: last, to: promotion }))
        return [];
      const seconds = Math.round((at - last.at) / 1000);
      const what = `${named.name} was promoted automatically in ${to} at ${formatRunTime(record, at)}, ${seconds} s after ${last.to}; the cooldown is ${cooldownMs / 1000} s`;
      return [{ id: 'N8', at, what, entries: [last.entry, entry] }];
    }),
};
