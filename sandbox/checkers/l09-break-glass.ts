import type { Checker } from './checker.ts';
import { expectedSince, wasPaged } from './reading/agreement.ts';
import { clock, datastoresOf } from './reading/entries.ts';
import { publishedAt } from './reading/publications.ts';
import { promotionsOf, rolesAt, tookEffect } from './reading/roles.ts';

export const l09: Checker = {
  id: 'L9',
  promise: 'The break-glass commands in the runbook do not depend on this project. `Reconcile` adopts their result.',
  check: (record) =>
    datastoresOf(record).flatMap((named) => {
      const { endedAt: at } = record.truth;
      const { name } = named;
      const theirs = promotionsOf(record).findLast(
        (each) => each.by === 'people' && each.named.name === name && tookEffect(record, each),
      );
      if (!theirs || rolesAt(record, name, at).primary !== theirs.to) return [];
      if (expectedSince(record, named) === undefined || wasPaged(record, named, theirs.at)) return [];
      const published = publishedAt(record, { region: theirs.to, datastore: name, at });
      if (published?.primaryRegion === theirs.to) return [];
      const what = `an operator promoted ${theirs.to} for ${name} at ${clock(record, theirs.at)}; at the end it publishes ${published?.primaryRegion ?? 'nothing'}, and no page was sent`;
      return [{ id: 'L9', at, what, entries: [theirs.entry] }];
    }),
};
