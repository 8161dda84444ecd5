import type { Evidence } from '../contract/evidence.ts';
import type { ExpectedLoss } from '../contract/journal.ts';
import { minuteMs } from '../shared/time.ts';

/**
 * The loss that people are told, in milliseconds: how long after the recovery point the old primary may have taken
 * writes. The time ends with the first bad reading, or later if the primary may have served clients since. The question
 * to people, the last check of their approval, and the outcome all use this one measure.
 *
 * Undefined means unknown. That is the case if no reading was bad, or if somebody still finds the primary up: it then
 * takes writes until it is demoted. It is also the case if this Region took no readings for a long time, for example
 * because it was down itself, or if its cache lost keys.
 *
 * The guard `LossAboveLimit` uses `lossBoundMs` instead, which ends at the last reading that saw data arrive. It may be close to zero
 * although seconds of writes are lost.
 */
export const reportedLoss = (evidence: Pick<Evidence, 'badSince' | 'confirmations' | 'target'>): number | undefined => {
  const { badSince, target } = evidence;
  const { lossBoundMs, lossGrows, recoveryPoint } = target;
  if (lossBoundMs === undefined || badSince === undefined || lossGrows || mayServe(evidence)) return undefined;
  if (keysGone(target) !== undefined) return undefined;
  if (recoveryPoint === undefined) return lossBoundMs;
  const untilGoneMs = Math.max(badSince, mayHaveServedUntil(evidence) ?? 0) - recoveryPoint;
  return untilGoneMs > lossBoundMs + maxUnseenMs ? undefined : Math.max(lossBoundMs, untilGoneMs);
};

/** All that people are told about the loss of a promotion that is called now. */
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
export const rememberPrimaryApi = (
  { badSince, confirmations, readFrom }: Evidence,
  before: number | undefined,
): number | undefined => {
  if (badSince === undefined) return undefined;
  return confirmations.some(({ by, verdict }) => by === 'primaryApi' && verdict === 'up') ? readFrom : before;
};

/** Two turns of `Reconcile` are at most this far apart. */
const betweenTurnsMs = 120_000;

/**
 * Until when the old primary may have served clients although no data arrived: its Region answered until then. A test
 * write or a client alarm knows better, and is part of `lossBoundMs`.
 */
const mayHaveServedUntil = ({
  badSince,
  confirmations,
  target: { primaryApiSeenAt: seenAt },
}: Pick<Evidence, 'badSince' | 'confirmations' | 'target'>): number | undefined => {
  const isWatched = confirmations.some(({ by, verdict }) => by !== 'primaryApi' && verdict === 'down');
  return isWatched || seenAt === undefined || seenAt < (badSince ?? 0) ? undefined : seenAt + betweenTurnsMs;
};

/**
 * Whether more than a minute of the reported loss is only assumed. That happens if heartbeats stopped before the data
 * did, or if this Region checked late.
 */
export const isOverestimate = (evidence: Evidence): boolean =>
  (reportedLoss(evidence) ?? 0) - (evidence.target.lossBoundMs ?? 0) > minuteMs;

/** What says that the target lost its keys, or those of a shard. The delay of replication tells nothing about them. */
export const keysGone = ({ faults, faultCodes }: Evidence['target']): string | undefined =>
  faults.find((_, index) => faultCodes?.[index] === 'NoKeys');

/**
 * The longest unobserved time with which the reported loss is still valid. It applies to the time between the last
 * heartbeat and the first bad reading, and to the duration of the promotion.
 */
export const maxUnseenMs = 5 * minuteMs;

/**
 * Whether the old primary may still serve clients: it or its Region answers somebody, and no client alarm is `down`. A
 * client alarm that has not changed yet proves little, because it needs minutes.
 */
const mayServe = ({ confirmations }: Pick<Evidence, 'confirmations'>): boolean =>
  confirmations.some(({ by, verdict }) => by !== 'clientView' && verdict === 'up') &&
  !confirmations.some(({ by, verdict }) => by === 'clientView' && verdict === 'down');
