import type { Checker } from './checker.ts';
import { formatRunTime } from './reading/entries.ts';
import { listPromotions } from './reading/roles.ts';
import { trueStateAt } from './reading/true-state.ts';

export const n19: Checker = {
  id: 'N19',
  promise: 'A game day moves only datastores that allow game days, and never during an incident.',
  check: (record) =>
    listPromotions(record).flatMap(({ at, to, named, run, entry }) => {
      if (run?.input.requestedBy !== 'game-day') return [];
      const { gameDays, replicationGroups } = named.datastore;
      const unreachable = Object.keys(replicationGroups).find((region) =>
        trueStateAt(record, at).isUnreachable(region),
      );
      const reason = gameDays ? unreachable && `${unreachable} was unreachable` : 'it does not allow game days';
      const what = `a game day moved ${named.name} to ${to} at ${formatRunTime(record, at)}, though ${reason}`;
      return reason ? [{ id: 'N19', at, what, entries: [entry] }] : [];
    }),
};
