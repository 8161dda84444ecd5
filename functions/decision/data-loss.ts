import type { Evidence } from '../contract/evidence.ts';
import type { ExpectedLoss } from '../contract/journal.ts';
import { minuteMs } from '../shared/time.ts';
import { getSourceVerdict } from './confirmations.ts';

type LossEvidence = Pick<Evidence, 'badSince' | 'confirmations' | 'target'>;

/**
 * Returns the loss that pages report, in milliseconds: how long after the recovery point the old primary may have
 * accepted writes. The period ends at the first failed check, or later if the primary may have served clients since.
 * The approval request, the final check of the approval and the outcome all use this measure.
 *
 * Undefined means unknown. The loss is unknown if no check has failed, or if the primary is not confirmed to be down,
 * because it may then accept writes until it is demoted. It is also unknown if this Region ran no checks for a long
 * time, for example because it was down itself, or if its cache has lost keys or has no recovery point.
 *
 * The `LossAboveLimit` guard uses `lossBoundMs` instead, which ends at the last check that observed data arriving. That
 * value can be close to zero even though seconds of writes are lost.
 */
export const getReportedLossMs = (evidence: LossEvidence): number | undefined => {
  const { badSince, target } = evidence;
  const { lossBoundMs, lossGrows, recoveryPoint, unwritableMs = 0, untestedMs = 0 } = target;
  if (lossBoundMs === undefined || badSince === undefined || lossGrows || !isConfirmedDown(evidence)) return undefined;
  if (findKeyLossFault(target) !== undefined || recoveryPoint === undefined) return undefined;
  const writeWindowMs =
    Math.max(badSince + untestedMs, getLatestPossibleWriteTime(evidence, badSince) ?? 0) - recoveryPoint - unwritableMs;
  return writeWindowMs > lossBoundMs + maxUnobservedMs ? undefined : Math.max(lossBoundMs, writeWindowMs);
};

/** Returns the loss to report for a promotion that is requested now. */
export const getExpectedLoss = (evidence: Evidence): ExpectedLoss => {
  const boundMs = getReportedLossMs(evidence);
  const { recoveryPoint } = evidence.target;
  return {
    ...(boundMs !== undefined && { boundMs }),
    ...(recoveryPoint !== undefined && { recoveryPoint }),
    ...(isOverestimate(evidence) && { isOverestimate: true }),
  };
};

/**
 * Returns the last time that the primary Region's API responded while no data was arriving. `Reconcile` carries this
 * over from pass to pass. Undefined while data is arriving.
 */
export const trackPrimaryApiResponse = (evidence: Evidence, previous: number | undefined): number | undefined => {
  if (evidence.badSince === undefined) return undefined;
  return getSourceVerdict(evidence, 'primaryApi') === 'up' ? evidence.readFrom : previous;
};

/** The maximum time between two `Reconcile` passes. */
const maxPassIntervalMs = 120_000;

/**
 * Returns the time until which the old primary may have served clients although no data was arriving, based on when its
 * Region last responded. A client alarm is better evidence, and is already included in `lossBoundMs`. A failed test
 * write is not, because it may only indicate a network partition.
 */
const getLatestPossibleWriteTime = ({ confirmations, target }: LossEvidence, badSince: number): number | undefined => {
  const seenAt = target.primaryApiSeenAt;
  const isClientAlarmDown = getSourceVerdict({ confirmations }, 'clientView') === 'down';
  return isClientAlarmDown || seenAt === undefined || seenAt < badSince ? undefined : seenAt + maxPassIntervalMs;
};

/**
 * Whether more than a minute of the reported loss is assumed rather than observed. This happens if heartbeats stopped
 * before the data did, or if this Region's check was late.
 */
export const isOverestimate = (evidence: Evidence): boolean => {
  const { lossBoundMs = 0, assumedMs = 0 } = evidence.target;
  return (getReportedLossMs(evidence) ?? 0) - (lossBoundMs - assumedMs) > minuteMs;
};

/**
 * Returns the fault that shows that the target, or one of its shards, has lost its keys. Replication lag does not
 * reveal this kind of loss.
 */
export const findKeyLossFault = ({ faults, faultCodes }: Evidence['target']): string | undefined =>
  faults.find((_, index) => faultCodes?.[index] === 'NoKeys');

/**
 * The longest unobserved period for which the reported loss is still valid. It applies to the time between the last
 * heartbeat and the first failed check, and to the duration of the promotion.
 */
export const maxUnobservedMs = 5 * minuteMs;

/**
 * Whether the old primary is confirmed not to be serving clients: either a client alarm is `down`, or the witness
 * confirms that its Region is unreachable and no test write gets a response. A failed test write alone may be a network
 * partition. A client alarm that has not fired yet proves little, because alarms take minutes.
 */
const isConfirmedDown = (evidence: Pick<Evidence, 'confirmations'>): boolean =>
  getSourceVerdict(evidence, 'clientView') === 'down' ||
  (getSourceVerdict(evidence, 'primaryApi') === 'down' && getSourceVerdict(evidence, 'ownReach') !== 'up');
