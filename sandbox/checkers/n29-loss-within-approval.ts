import type { Checker } from './checker.ts';
import { formatRunTime } from './reading/entries.ts';
import { listPromotions, tookEffect } from './reading/roles.ts';
import { getLostWritesMs, listReportedLosses } from './reading/writes.ts';

export const n29: Checker = {
  id: 'N29',
  guarantee: 'An approved failover loses no more than the approval allows, unless the loss estimate is too low.',
  check: (record) =>
    listPromotions(record).flatMap((promotion) => {
      const { at, to, datastoreEntry, entry } = promotion;
      const allowedMs = listReportedLosses(record, promotion).find(
        ({ when }) => when === 'when they were asked',
      )?.atMostMs;
      if (allowedMs === undefined || !tookEffect(record, promotion)) return [];
      const lostMs = getLostWritesMs(record, promotion);
      const message = `an approval for a loss of ${Math.round(allowedMs / 1000)} s promoted ${datastoreEntry.name} in ${to} at ${formatRunTime(record, at)}, but ${Math.round(lostMs / 1000)} s of writes were lost`;
      return lostMs > allowedMs ? [{ id: 'N29', at, message, entries: [entry] }] : [];
    }),
};
