import { bounds } from './bounds.ts';
import type { Checker, RunRecord } from './checker.ts';
import { asObject, detailText, formatRunTime, getEntries, isCalledBy, isFromProduct } from './reading/entries.ts';
import { automaticPromotions, getRoleHistory, type Promotion } from './reading/roles.ts';
import { trueStatesDuring } from './reading/true-state.ts';

/** Whether the target was primary before and the current primary is healthy. */
const isFailback = (record: RunRecord, { at, to, from, named }: Promotion): boolean => {
  const before = getRoleHistory(record, named.name).filter(({ since }) => since <= at);
  const wasPrimary = before.some(({ primary }) => primary === to);
  if (!wasPrimary || from === undefined || from === to) return false;
  const trueState = trueStatesDuring(record, { from: at - bounds.evidence, to: at });
  return trueState.every(
    ({ serves, reaches, clientsFail }) =>
      serves(from, named.name) && reaches(to, from, 'cache') && !clientsFail(named.name),
  );
};

/** Only the `PromoteRegion` and `SwitchOver` steps are allowed to request a promotion. */
const findUnexpectedCallers = (record: RunRecord) =>
  getEntries(record, 'call', 'elasticache:FailoverGlobalReplicationGroup').flatMap((call) => {
    if (!isFromProduct(call) || isCalledBy(call, 'PromoteRegion') || isCalledBy(call, 'SwitchOver')) return [];
    const to = asObject(call.detail?.input).PrimaryRegion;
    const what = `${detailText(call, 'function') || detailText(call, 'principal')} requested a promotion of ${to} at ${formatRunTime(record, call.at)}; only PromoteRegion and SwitchOver are allowed to`;
    return [{ id: 'N18' as const, at: call.at, what, entries: [call] }];
  });

export const n18: Checker = {
  id: 'N18',
  promise: 'Failback is never automatic, except at the end of a game day.',
  check: (record) => [
    ...findUnexpectedCallers(record),
    ...automaticPromotions(record).flatMap((promotion) => {
      if (!isFailback(record, promotion)) return [];
      const { at, to, from, named, entry } = promotion;
      const what = `${named.name} failed back automatically from ${from}, which was healthy, to ${to} at ${formatRunTime(record, at)}`;
      return [{ id: 'N18' as const, at, what, entries: [entry] }];
    }),
  ],
};
