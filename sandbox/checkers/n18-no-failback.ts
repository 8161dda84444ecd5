import { bounds } from './bounds.ts';
import type { Checker, RunRecord } from './checker.ts';
import {
  asObject,
  formatRunTime,
  getDetailString,
  getEntries,
  isCalledBy,
  isFromOrchestrator,
} from './reading/entries.ts';
import { getRoleHistory, listAutomaticPromotions, type Promotion } from './reading/roles.ts';
import { listTrueStatesDuring } from './reading/true-state.ts';

/** Whether the target was primary before and the current primary is healthy. */
const isFailback = (record: RunRecord, { at, to, from, datastoreEntry }: Promotion): boolean => {
  const earlierRoles = getRoleHistory(record, datastoreEntry.name).filter(({ since }) => since <= at);
  const wasPrimary = earlierRoles.some(({ primary }) => primary === to);
  if (!wasPrimary || from === undefined || from === to) return false;
  const trueStates = listTrueStatesDuring(record, { from: at - bounds.evidence, to: at });
  return trueStates.every(
    ({ isServing, canReach, areClientsFailing }) =>
      isServing(from, datastoreEntry.name) && canReach(to, from, 'cache') && !areClientsFailing(datastoreEntry.name),
  );
};

/** Only the `PromoteRegion` and `SwitchOver` steps are allowed to request a promotion. */
const findUnexpectedCallers = (record: RunRecord) =>
  getEntries(record, 'call', 'elasticache:FailoverGlobalReplicationGroup').flatMap((call) => {
    if (!isFromOrchestrator(call) || isCalledBy(call, 'PromoteRegion') || isCalledBy(call, 'SwitchOver')) return [];
    const to = asObject(call.detail?.input).PrimaryRegion;
    const message = `${getDetailString(call, 'function') || getDetailString(call, 'principal')} requested a promotion of ${to} at ${formatRunTime(record, call.at)}; only PromoteRegion and SwitchOver are allowed to`;
    return [{ id: 'N18' as const, at: call.at, message, entries: [call] }];
  });

export const n18: Checker = {
  id: 'N18',
  guarantee: 'Failback is never automatic, except at the end of a game day.',
  check: (record) => [
    ...findUnexpectedCallers(record),
    ...listAutomaticPromotions(record).flatMap((promotion) => {
      if (!isFailback(record, promotion)) return [];
      const { at, to, from, datastoreEntry, entry } = promotion;
      const message = `${datastoreEntry.name} failed back automatically from ${from}, which was healthy, to ${to} at ${formatRunTime(record, at)}`;
      return [{ id: 'N18' as const, at, message, entries: [entry] }];
    }),
  ],
};
