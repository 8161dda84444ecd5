import type { AcknowledgedWrite, Checker, RunRecord } from './checker.ts';
import { clock } from './reading/entries.ts';
import { type Promotion, promotionsOf, tookEffect } from './reading/roles.ts';
import { trueStateAt } from './reading/true-state.ts';
import { toldOf, writesBefore } from './reading/writes.ts';

/** Two lost writes that are further apart have a time between them in which the primary took none. */
const maxGapMs = 60_000;

/**
 * For how long the old primary took writes that are lost. A write counts only if a test write of the promoted Region
 * had a way to that primary then: docs/safety.md names the other cases as limits of the estimate.
 */
const lostMs = (record: RunRecord, promotion: Promotion): number => {
  const { to, from = '', named } = promotion;
  const path = named.datastore.network[to]?.reachesOthers ? 'cache' : 'api';
  const isSeen = ({ at }: AcknowledgedWrite): boolean => trueStateAt(record, at).reaches(to, from, path);
  const times = writesBefore(record, promotion).flatMap((write) => (!write.kept && isSeen(write) ? write.at : []));
  const gaps = times.map((at, index) => at - (times[index - 1] ?? at));
  return gaps.reduce((sum, gap) => sum + (gap > maxGapMs ? 0 : gap), 0);
};

export const n29: Checker = {
  id: 'N29',
  promise: 'An approved failover loses no more than the approval allows, unless the estimate of the loss is too small.',
  check: (record) =>
    promotionsOf(record).flatMap((promotion) => {
      const { at, to, named, entry } = promotion;
      const allowedMs = toldOf(record, promotion).find(({ when }) => when === 'when they were asked')?.atMostMs;
      if (allowedMs === undefined || !tookEffect(record, promotion)) return [];
      const ms = lostMs(record, promotion);
      const what = `an approval for a loss of ${Math.round(allowedMs / 1000)} s promoted ${named.name} in ${to} at ${clock(record, at)}, and the writes of ${Math.round(ms / 1000)} s are lost`;
      return ms > allowedMs ? [{ id: 'N29', at, what, entries: [entry] }] : [];
    }),
};
