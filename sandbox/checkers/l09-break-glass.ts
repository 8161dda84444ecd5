import type { Checker } from './checker.ts';
import { getConvergenceStart, wasPaged } from './reading/consistency.ts';
import { formatRunTime, listDatastoreEntries } from './reading/entries.ts';
import { getPublishedEndpointAt } from './reading/publications.ts';
import { getRolesAt, listPromotions, tookEffect } from './reading/roles.ts';

export const l09: Checker = {
  id: 'L9',
  guarantee: 'The break-glass commands in the runbook do not depend on this project. `Reconcile` adopts their result.',
  check: (record) =>
    listDatastoreEntries(record).flatMap((datastoreEntry) => {
      const { endedAt: at } = record.groundTruth;
      const { name } = datastoreEntry;
      const manualPromotion = listPromotions(record).findLast(
        (promotion) =>
          promotion.initiator === 'people' && promotion.datastoreEntry.name === name && tookEffect(record, promotion),
      );
      if (!manualPromotion || getRolesAt(record, name, at).primary !== manualPromotion.to) return [];
      if (
        getConvergenceStart(record, datastoreEntry) === undefined ||
        wasPaged(record, datastoreEntry, manualPromotion.at)
      )
        return [];
      const published = getPublishedEndpointAt(record, { region: manualPromotion.to, datastore: name, at });
      if (published?.primaryRegion === manualPromotion.to) return [];
      const message = `an operator promoted ${manualPromotion.to} for ${name} at ${formatRunTime(record, manualPromotion.at)}; at the end it publishes ${published?.primaryRegion ?? 'nothing'}, and no page was sent`;
      return [{ id: 'L9', at, message, entries: [manualPromotion.entry] }];
    }),
};
