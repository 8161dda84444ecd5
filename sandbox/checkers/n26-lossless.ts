import type { Checker } from './checker.ts';
import { asObject, formatRunTime, getDetailString, parseJsonOrUndefined } from './reading/entries.ts';
import { listGroupEffects, listPromotions, tookEffect } from './reading/roles.ts';
import { findFirstLostWrite } from './reading/writes.ts';

export const n26: Checker = {
  id: 'N26',
  guarantee: 'After a switchover that ends as `lossless`, no acknowledged writes are missing.',
  check: (record) =>
    listPromotions(record).flatMap((promotion) => {
      const { at, to, datastoreEntry, run, entry } = promotion;
      const { outcome } = asObject(parseJsonOrUndefined(run?.ended ? getDetailString(run.ended, 'output') : ''));
      if (outcome !== 'lossless' || !tookEffect(record, promotion)) return [];
      // The old primary can acknowledge writes until it becomes a replica. Anything later does not violate the
      // guarantee.
      const demotion = listGroupEffects(record, datastoreEntry.name, 'demoted').find((effect) => effect.at >= at);
      const until = demotion?.at ?? record.groundTruth.endedAt;
      const lostWrite = findFirstLostWrite(record, { ...promotion, at: until }, Number.POSITIVE_INFINITY);
      if (!lostWrite) return [];
      const message = `${datastoreEntry.name} was moved to ${to} at ${formatRunTime(record, at)} as lossless, but a write from ${formatRunTime(record, lostWrite.at)} is missing`;
      return [{ id: 'N26', at, message, entries: [entry] }];
    }),
};
