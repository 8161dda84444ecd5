import type { Evidence } from '../contract/evidence.ts';
import type { ExpectedLoss } from '../contract/journal.ts';
import { minuteMs } from '../shared/time.ts';
import { verdictOf } from './confirmations.ts';

type LossEvidence = Pick<Evidence, 'badSince' | 'confirmations' | 'target'>;

/**
 * The loss that pages report, in milliseconds: how long after the recovery point the old primary may have taken writes.
 * The time ends with the first bad check, or later if the primary may have served clients since. The question to
 * people, the last check of their approval, and the outcome all use this one measure.
 *
 * Undefined means unknown. That is the case if no check was bad, or unless the primary is seen to be gone: it may
 * take writes until it is demoted. It is also the case if this Region made no checks for a long time, for example
 * because it was down itself, or if its cache lost keys or shows no recovery point.
 *
 * The guard `LossAboveLimit` uses `lossBoundMs` instead, which ends at the last check that saw data arrive. It may be
 * close to zero although seconds of writes are lost.
 */
export const reportedLoss = (evidence: LossEvidence): number | undefined => {
  const { badSince, target } = evidence;
  const { lossBoundMs, lossGrows, recoveryPoint, unwritableMs = 0, untestedMs = 0 } = target;
  if (lossBoundMs === undefined || badSince === undefined || lossGrows || !isSeenGone(evidence)) return undefined;
  if (keysGone(target) !== undefined || recoveryPoint === undefined) return undefined;
  const untilGoneMs =
    Math.max(badSince + untestedMs, mayHaveServedUntil(evidence, badSince) ?? 0) - recoveryPoint - unwritableMs;
  return untilGoneMs > lossBoundMs + maxUnseenMs ? undefined : Math.max(lossBoundMs, untilGoneMs);
};

/** The loss to report for a promotion that is called now. */
export const expectedLoss = (evidence: Evidence): ExpectedLoss => {
  const boundMs = reportedLoss(evidence);
  const { recoveryPoint } = evidence.target;
  return {
    ...(boundMs !== undefined && { boundMs }),
    ...(recoveryPoint !== undefined && { recoveryPoint }),
    ...(isOverestimate(evidence) && { isOverestimate: true }),
  };
};

/**
 * When the API of the primary's Region last answered while no data arrived. `Reconcile` remembers this from minute to
 * minute. Undefined while data arrives.
 */
export const rememberPrimaryApi = (evidence: Evidence, before: number | undefined): number | undefined => {
  if (evidence.badSince === undefined) return undefined;
  return verdictOf(evidence, 'primaryApi') === 'up' ? evidence.readFrom : before;
};

/** Two passes of `Reconcile` are at most this far apart. */
const betweenPassesMs = 120_000;

/**
 * Until when the old primary may have served clients although no data arrived: its Region answered until then. A client
 * alarm knows better, and is part of `lossBoundMs`. A failed test write does not, because only the link may be cut.
 */
const mayHaveServedUntil = ({ confirmations, target }: LossEvidence, badSince: number): number | undefined => {
  const seenAt = target.primaryApiSeenAt;
  const isWatched = verdictOf({ confirmations }, 'clientView') === 'down';
  return isWatched || seenAt === undefined || seenAt < badSince ? undefined : seenAt + betweenPassesMs;
};

/**
 * Whether more than a minute of the reported loss is only assumed. That happens if heartbeats stopped before the data
 * did, or if this Region checked late.
 */
export const isOverestimate = (evidence: Evidence): boolean => {
  const { lossBoundMs = 0, assumedMs = 0 } = evidence.target;
  return (reportedLoss(evidence) ?? 0) - (lossBoundMs - assumedMs) > minuteMs;
};

/**
 * The fault by which the target, or a shard of it, has lost its keys. The replication lag does not show such a loss.
 */
export const keysGone = ({ faults, faultCodes }: Evidence['target']): string | undefined =>
  faults.find((_, index) => faultCodes?.[index] === 'NoKeys');

/**
 * The longest unobserved time with which the reported loss is still valid. It applies to the time between the last
 * heartbeat and the first bad check, and to the duration of the promotion.
 */
export const maxUnseenMs = 5 * minuteMs;

/**
 * Whether the old primary is seen to serve nobody: a client alarm is `down`, or the witness confirms that its Region is
 * dark and no test write is answered. A failed test write alone may be a cut link. A client alarm that has not changed
 * yet proves little, because it needs minutes.
 */
const isSeenGone = (evidence: Pick<Evidence, 'confirmations'>): boolean =>
  verdictOf(evidence, 'clientView') === 'down' ||
  (verdictOf(evidence, 'primaryApi') === 'down' && verdictOf(evidence, 'ownReach') !== 'up');
