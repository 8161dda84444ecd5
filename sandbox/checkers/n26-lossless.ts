import type { Checker } from './checker.ts';
import { clock, json, object, text } from './reading/entries.ts';
import { groupEffects, promotionsOf, tookEffect } from './reading/roles.ts';
import { lostBefore } from './reading/writes.ts';

export const n26: Checker = {
  id: 'N26',
  promise: 'After a switchover that ends as `lossless`, no acknowledged writes are missing.',
  check: (record) =>
    promotionsOf(record).flatMap((promotion) => {
      const { at, to, named, run, entry } = promotion;
      const { outcome } = object(json(run?.ended ? text(run.ended, 'output') : ''));
      if (outcome !== 'lossless' || !tookEffect(record, promotion)) return [];
      // The old primary can acknowledge writes until it becomes a replica. Anything later does not violate the
      // guarantee.
      const demoted = groupEffects(record, named.name, 'demoted').find((effect) => effect.at >= at);
      const until = demoted?.at ?? record.truth.endedAt;
      const lost = lostBefore(record, { ...promotion, at: until }, Number.POSITIVE_INFINITY);
      if (!lost) return [];
      const what = `${named.name} was moved to ${to} at ${clock(record, at)} as lossless, but a write from ${clock(record, lost.at)} is missing`;
      return [{ id: 'N26', at, what, entries: [entry] }];
    }),
};
