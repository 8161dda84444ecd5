import type { Checker } from './checker.ts';
import { asObject, detailText, formatRunTime, parseJsonOrUndefined } from './reading/entries.ts';
import { groupEffects, listPromotions, tookEffect } from './reading/roles.ts';
import { findFirstLostWrite } from './reading/writes.ts';

export const n26: Checker = {
  id: 'N26',
  promise: 'After a switchover that ends as `lossless`, no acknowledged writes are missing.',
  check: (record) =>
    listPromotions(record).flatMap((promotion) => {
      const { at, to, named, run, entry } = promotion;
      const { outcome } = asObject(parseJsonOrUndefined(run?.ended ? detailText(run.ended, 'output') : ''));
      if (outcome !== 'lossless' || !tookEffect(record, promotion)) return [];
      // The old primary can acknowledge writes until it becomes a replica. Anything later does not violate the
      // guarantee.
      const demoted = groupEffects(record, named.name, 'demoted').find((effect) => effect.at >= at);
      const until = demoted?.at ?? record.truth.endedAt;
      const lost = findFirstLostWrite(record, { ...promotion, at: until }, Number.POSITIVE_INFINITY);
      if (!lost) return [];
      const what = `${named.name} was moved to ${to} at ${formatRunTime(record, at)} as lossless, but a write from ${formatRunTime(record, lost.at)} is missing`;
      return [{ id: 'N26', at, what, entries: [entry] }];
    }),
};
