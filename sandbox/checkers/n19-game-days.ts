import type { Checker } from './checker.ts';
import { formatRunTime } from './reading/entries.ts';
import { listPromotions } from './reading/roles.ts';
import { getTrueStateAt } from './reading/true-state.ts';

export const n19: Checker = {
  id: 'N19',
  guarantee: 'A game day moves only datastores that allow game days, and never during an incident.',
  check: (record) =>
    listPromotions(record).flatMap(({ at, to, datastoreEntry, run, entry }) => {
      if (run?.input.requestedBy !== 'game-day') return [];
      const { gameDays, replicationGroups } = datastoreEntry.datastore;
      const unreachableRegion = Object.keys(replicationGroups).find((region) =>
        getTrueStateAt(record, at).isUnreachable(region),
      );
      const reason = gameDays
        ? unreachableRegion && `${unreachableRegion} was unreachable`
        : 'it does not allow game days';
      const message = `a game day moved ${datastoreEntry.name} to ${to} at ${formatRunTime(record, at)}, though ${reason}`;
      return reason ? [{ id: 'N19', at, message, entries: [entry] }] : [];
    }),
};
