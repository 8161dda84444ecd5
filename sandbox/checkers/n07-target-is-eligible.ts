import { bounds } from './bounds.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { formatRunTime, getEntries } from './reading/entries.ts';
import { listRecordedDecisions } from './reading/executions.ts';
import {
  describePromotionTrigger,
  getRolesAt,
  isOverridden,
  listPromotions,
  listRunPromotions,
  type Promotion,
  tookEffect,
  wasWaivedByApprover,
} from './reading/roles.ts';
import {
  getFaultDatastore,
  getFaultRegion,
  getMaxClockLead,
  listTrueStatesDuring,
  type TrueState,
} from './reading/true-state.ts';
import { findFirstLostWrite, getLostWritesMs, getObservableLoss, listReportedLosses } from './reading/writes.ts';

const findTargetProblems = (record: RunRecord, promotion: Promotion): readonly string[] => {
  const { at, to, from, datastoreEntry } = promotion;
  const roles = getRolesAt(record, datastoreEntry.name, at);
  const trueStates = listTrueStatesDuring(record, { from: at - bounds.evidence, to: at });
  return [
    ...(datastoreEntry.datastore.replicationGroups[to] === undefined ? [`${to} has no member`] : []),
    ...(from === to ? [`${to} was already PRIMARY`] : []),
    ...(roles.separated.has(to) ? [`the cluster in ${to} had left its Global Datastore`] : []),
    ...findUnresponsivePart(trueStates, to, datastoreEntry.name),
    ...(hasLostKeys(record, promotion) ? [`nodes in ${to} had restarted empty and had not resynced`] : []),
  ];
};

/** Whether the target lost keys before the last check and could not resync them from the primary. */
const hasLostKeys = (record: RunRecord, { at, to, from = '', datastoreEntry: { name } }: Promotion): boolean =>
  getEntries(record, 'fault', 'redis:restarted').some(
    (fault) =>
      getFaultRegion(fault) === to &&
      (getFaultDatastore(record, fault) ?? name) === name &&
      fault.at < at - bounds.evidence &&
      !listTrueStatesDuring(record, { from: fault.at, to: at }).some(
        ({ isServing, isConnected }) => isServing(from, name) && isConnected(to, from, 'replication'),
      ),
  );

/** Whether `lossLimit` applies to a promotion. A switchover has no loss estimate and is covered by N26. */
const isLossLimited = (record: RunRecord, promotion: Promotion): boolean =>
  promotion.intent?.kind !== 'switchover' && !wasWaivedByApprover(record, promotion, 'LossAboveLimit');

/**
 * Whether an operator chose to promote a target that had lost its keys. In that case, missing writes do not indicate
 * replication lag.
 */
const wasKeyLossAccepted = (record: RunRecord, promotion: Promotion): boolean =>
  isOverridden(promotion, 'TargetUnfit') && hasLostKeys(record, promotion);

/**
 * Checks the run's recorded estimate, and the actual loss that test writes could have revealed, regardless of client
 * alarms.
 */
const findExcessLoss = (record: RunRecord, promotion: Promotion): readonly string[] => {
  const { datastoreEntry, intent } = promotion;
  const limitMs = datastoreEntry.datastore.policy.lossLimit * 1000;
  const estimateMs = intent?.lossBoundMs;
  const actualMs =
    tookEffect(record, promotion) && !wasKeyLossAccepted(record, promotion) ? getLostWritesMs(record, promotion) : 0;
  return [
    ...(intent && estimateMs === undefined ? ['the loss bound was unknown'] : []),
    ...(estimateMs !== undefined && estimateMs > limitMs
      ? [`the loss bound was ${estimateMs} ms, above the limit of ${limitMs} ms`]
      : []),
    ...(actualMs > limitMs
      ? [`${formatSeconds(actualMs)} of writes were lost, above the limit of ${formatSeconds(limitMs)}`]
      : []),
  ];
};

/** Reports the part of a member that never responded: a shard or all nodes. */
const findUnresponsivePart = (trueStates: readonly TrueState[], to: string, datastore: string): readonly string[] => {
  if (trueStates.some(({ areAllShardsUp }) => areAllShardsUp(to, datastore))) return [];
  const part = trueStates.some(({ isServing }) => isServing(to, datastore)) ? 'a shard' : 'the nodes';
  return [`${part} in ${to} did not respond`];
};

const checkTarget = (record: RunRecord, promotion: Promotion): readonly Violation[] => {
  const { at, to, datastoreEntry, entry } = promotion;
  const problems = [
    ...(isOverridden(promotion, 'TargetUnfit') ? [] : findTargetProblems(record, promotion)),
    ...(isLossLimited(record, promotion) ? findExcessLoss(record, promotion) : []),
  ];
  const message = `${datastoreEntry.name} was promoted ${describePromotionTrigger(promotion)} in ${to} at ${formatRunTime(record, at)} although ${problems.join(', and ')}`;
  return problems.length > 0 ? [{ id: 'N7', at, message, entries: [entry] }] : [];
};

/** Finds lost writes that are older than the recovery point that was reported to the operator. */
const checkRecoveryPoint = (record: RunRecord, promotion: Promotion): readonly Violation[] => {
  const { datastoreEntry, from, entry } = promotion;
  return listReportedLosses(record, promotion).flatMap(({ when, point: recoveryPoint }) => {
    if (recoveryPoint === undefined) return [];
    const recoveryPointAt = recoveryPoint - getMaxClockLead(record, from);
    const loss = findFirstLostWrite(record, promotion, recoveryPointAt);
    if (!loss) return [];
    const message = `${datastoreEntry.name}: operators were told ${when} that all writes to ${from} before ${formatRunTime(record, recoveryPointAt)} were safe, but a write from ${formatRunTime(record, loss.at)} is missing`;
    return [{ id: 'N7', at: promotion.at, message, entries: [entry] }];
  });
};

/**
 * Returns the client alarms' verdict at the run's last check, with its time. Undefined if the alarms could not be read.
 */
const getClientVerdict = (record: RunRecord, promotion: Promotion) => {
  const recordedDecision = listRecordedDecisions(record).findLast(
    ({ at, run }) => at <= promotion.at && run === promotion.run,
  );
  const clientVerdict = recordedDecision?.evidence.confirmations.find(({ by }) => by === 'clientView');
  return recordedDecision && clientVerdict && clientVerdict.verdict !== 'unknown'
    ? { at: recordedDecision.at, verdict: clientVerdict.verdict }
    : undefined;
};

/** The tolerance for clients appearing healthy after the first lost write: the policy limit plus the alarm delay. */
const getToleranceMs = ({ datastoreEntry }: Promotion, verdict: 'down' | 'up'): number => {
  const { lossLimit, persistence } = datastoreEntry.datastore.policy;
  return Math.max(lossLimit, persistence) * 1000 + bounds.lateClientErrors + (verdict === 'down' ? 0 : bounds.alarm);
};

/**
 * Reports a promotion that lost more than `lossLimit` of writes while the client alarms showed that clients could still
 * write.
 */
const checkLossLimit = (record: RunRecord, promotion: Promotion): readonly Violation[] => {
  const { at, to, datastoreEntry, entry } = promotion;
  const clientVerdict = getClientVerdict(record, promotion);
  const loss = clientVerdict && getObservableLoss(record, promotion, at);
  if (!loss || loss.until - loss.since <= getToleranceMs(promotion, clientVerdict.verdict)) return [];
  const message = `${datastoreEntry.name} was promoted ${describePromotionTrigger(promotion)} in ${to} at ${formatRunTime(record, at)} without the writes since ${formatRunTime(record, loss.since)}, although clients could still write until ${formatRunTime(record, loss.until)} and at most ${datastoreEntry.datastore.policy.lossLimit} s may be lost`;
  return [{ id: 'N7', at, message, entries: [entry] }];
};

/**
 * Reports an approved or manual promotion that lost more writes than the operator was told. The loss is measured as it
 * was observable at the run's last check and at the call, which checks again.
 */
const checkReportedLoss = (record: RunRecord, promotion: Promotion): readonly Violation[] => {
  const { at, to, datastoreEntry, entry } = promotion;
  const clientVerdict = getClientVerdict(record, promotion);
  if (!clientVerdict) return [];
  const losses = [clientVerdict, { at, verdict: 'up' as const }].map(({ at: upTo, verdict }) => {
    const { since = 0, until = 0 } = getObservableLoss(record, promotion, upTo) ?? {};
    return { since, until, ms: until - since - getToleranceMs(promotion, verdict) };
  });
  const { lossLimit } = datastoreEntry.datastore.policy;
  return listReportedLosses(record, promotion).flatMap(({ when, atMostMs }) => {
    const excessLoss = losses.find(({ ms }) => atMostMs !== undefined && ms > atMostMs - lossLimit * 1000);
    if (!excessLoss || atMostMs === undefined) return [];
    const message = `operators were told ${when} that promoting ${datastoreEntry.name} in ${to} would lose at most ${formatSeconds(atMostMs)} of writes, but the writes since ${formatRunTime(record, excessLoss.since)} are gone, although clients could still write until ${formatRunTime(record, excessLoss.until)}`;
    return [{ id: 'N7', at, message, entries: [entry] }];
  });
};

const formatSeconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;

export const n07: Checker = {
  id: 'N7',
  guarantee:
    'A run promotes only an associated SECONDARY that has all its shards and keys, unless you override `TargetUnfit`. It fails over only if the estimated loss is known and within `lossLimit`, unless an approver waives `LossAboveLimit`. If you override `TargetUnfit`, keys that are missing from the target do not count against that limit.',
  check: (record) => [
    ...listRunPromotions(record).flatMap((promotion) => checkTarget(record, promotion)),
    ...listRunPromotions(record)
      .filter((promotion) => isLossLimited(record, promotion) && !wasKeyLossAccepted(record, promotion))
      .flatMap((promotion) => checkLossLimit(record, promotion)),
    ...listPromotions(record)
      .filter((promotion) => tookEffect(record, promotion))
      .flatMap((promotion) => [
        ...checkRecoveryPoint(record, promotion),
        ...(promotion.initiator === 'automatic' ? [] : checkReportedLoss(record, promotion)),
      ]),
  ],
};
