import type { Checker } from './checker.ts';
import { clock } from './reading/entries.ts';
import { promotionsOf } from './reading/roles.ts';
import { trueStateAt } from './reading/true-state.ts';

export const n19: Checker = {
  id: 'N19',
  promise: 'A game day moves only datastores that allow game days, and never during an incident.',
  check: (record) =>
    promotionsOf(record).flatMap(({ at, to, named, run, entry }) => {
      if (run?.input.requestedBy !== 'game-day') return [];
      const { gameDays, replicationGroups } = named.datastore;
      const dark = Object.keys(replicationGroups).find((region) => trueStateAt(record, at).isDark(region));
      const why = gameDays ? dark && `${dark} was unreachable` : 'it does not allow game days';
      const what = `a game day moved ${named.name} to ${to} at ${clock(record, at)}, though ${why}`;
      return why ? [{ id: 'N19', at, what, entries: [entry] }] : [];
    }),
};
