import type { Checker } from './checker.ts';
import { getConvergenceStart, wasPaged } from './reading/agreement.ts';
import { formatRunTime, listDatastoreEntries } from './reading/entries.ts';
import { publishedAt } from './reading/publications.ts';
import { listPromotions, rolesAt, tookEffect } from './reading/roles.ts';

export const l09: Checker = {
  id: 'L9',
  promise: 'The break-glass commands in the runbook do not depend on this project. `Reconcile` adopts their result.',
  check: (record) =>
    listDatastoreEntries(record).flatMap((named) => {
      const { endedAt: at } = record.truth;
      const { name } = named;
      const manualPromotion = listPromotions(record).findLast(
        (each) => each.by === 'people' && each.named.name === name && tookEffect(record, each),
      );
      if (!manualPromotion || rolesAt(record, name, at).primary !== manualPromotion.to) return [];
      if (getConvergenceStart(record, named) === undefined || wasPaged(record, named, manualPromotion.at)) return [];
      const published = publishedAt(record, { region: manualPromotion.to, datastore: name, at });
      if (published?.primaryRegion === manualPromotion.to) return [];
      const what = `an operator promoted ${manualPromotion.to} for ${name} at ${formatRunTime(record, manualPromotion.at)}; at the end it publishes ${published?.primaryRegion ?? 'nothing'}, and no page was sent`;
      return [{ id: 'L9', at, what, entries: [manualPromotion.entry] }];
    }),
};
