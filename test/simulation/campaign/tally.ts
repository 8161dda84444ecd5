import { listAutomaticPromotions, type Promotion } from '../../../sandbox/checkers/reading/roles.ts';
import { listTrueStatesDuring } from '../../../sandbox/checkers/reading/true-state.ts';
import type { GuaranteeId, RunRecord, Violation } from '../../../sandbox/checkers.ts';

/** The three ways in which a failover can do harm, counted separately. */
export interface Tally {
  /** Promotions although the primary was healthy: according to N1 or N2, or to what was truly broken at that time. */
  readonly falsePromotions: number;
  /** N8, N11, N12. */
  readonly duplicatePromotions: number;
  /** N15, N16, N23. */
  readonly wrongEndpoints: number;
}

/** The last reading before a promotion call is at most this old. */
const LATEST_LOOK_MS = 15_000;

/**
 * Counts the harm of a run from the violations that the checkers found. False promotions are also counted from the true
 * state.
 */
export const tallyOf = (record: RunRecord, violations: readonly Violation[]): Tally => {
  const found = (...ids: readonly GuaranteeId[]) => violations.filter(({ id }) => ids.includes(id));
  const untrue = listAutomaticPromotions(record).filter((promotion) => wasHealthy(record, promotion));
  return {
    falsePromotions: new Set([...found('N1', 'N2'), ...untrue].map(({ at }) => at)).size,
    duplicatePromotions: found('N8', 'N11', 'N12').length,
    wrongEndpoints: found('N15', 'N16', 'N23').length,
  };
};

/**
 * Whether the primary was up, served clients and was reachable from outside, from the last possible reading until the
 * call.
 */
const wasHealthy = (record: RunRecord, { at, from, datastoreEntry: { name } }: Promotion): boolean =>
  from !== undefined &&
  listTrueStatesDuring(record, { from: at - LATEST_LOOK_MS, to: at }).every(
    (trueState) =>
      !trueState.isUnreachable(from) &&
      trueState.isServing(from, name) &&
      trueState.canReach('outside', from, 'clients') &&
      !trueState.areClientsFailing(name),
  );
