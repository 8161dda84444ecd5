import { bounds } from './bounds.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { clock, entriesOf } from './reading/entries.ts';
import { decisionsOf } from './reading/executions.ts';
import {
  howPromoted,
  isApprovedDespite,
  isOverridden,
  type Promotion,
  promotionsOf,
  promotionsOfRuns,
  rolesAt,
  tookEffect,
} from './reading/roles.ts';
import { clockAhead, datastoreOfFault, regionOf, type TrueState, trueStatesDuring } from './reading/true-state.ts';
import { lostBefore, lostMs, seenLoss, toldOf } from './reading/writes.ts';

const faultsOf = (record: RunRecord, promotion: Promotion): readonly string[] => {
  const { at, to, from, named } = promotion;
  const roles = rolesAt(record, named.name, at);
  const trueState = trueStatesDuring(record, { from: at - bounds.evidence, to: at });
  return [
    ...(named.datastore.replicationGroups[to] === undefined ? [`${to} has no member`] : []),
    ...(from === to ? [`${to} was already PRIMARY`] : []),
    ...(roles.separated.has(to) ? [`the cluster in ${to} had left its Global Datastore`] : []),
    ...unanswered(trueState, to, named.name),
    ...(isEmptied(record, promotion) ? [`nodes in ${to} had restarted empty and had not resynced`] : []),
  ];
};

/** Whether the target lost keys before the last check and could not resync them from the primary. */
const isEmptied = (record: RunRecord, { at, to, from = '', named: { name } }: Promotion): boolean =>
  entriesOf(record, 'fault', 'redis:restarted').some(
    (fault) =>
      regionOf(fault) === to &&
      (datastoreOfFault(record, fault) ?? name) === name &&
      fault.at < at - bounds.evidence &&
      !trueStatesDuring(record, { from: fault.at, to: at }).some(
        ({ serves, hears }) => serves(from, name) && hears(to, from, 'replication'),
      ),
  );

/** Whether `lossLimit` applies to a promotion. A switchover has no loss estimate and is covered by N26. */
const isLimited = (record: RunRecord, promotion: Promotion): boolean =>
  promotion.intent?.kind !== 'switchover' && !isApprovedDespite(record, promotion, 'LossAboveLimit');

/**
 * Whether an operator chose to promote a target that had lost its keys. Missing writes then say nothing about
 * replication.
 */
const acceptsEmptied = (record: RunRecord, promotion: Promotion): boolean =>
  isOverridden(promotion, 'TargetUnfit') && isEmptied(record, promotion);

/**
 * Checks the run's recorded estimate, and the actual loss that test writes could have revealed, regardless of client
 * alarms.
 */
const excessOf = (record: RunRecord, promotion: Promotion): readonly string[] => {
  const { named, intent } = promotion;
  const limitMs = named.datastore.policy.lossLimit * 1000;
  const estimateMs = intent?.lossBoundMs;
  const trueMs = tookEffect(record, promotion) && !acceptsEmptied(record, promotion) ? lostMs(record, promotion) : 0;
  return [
    ...(intent && estimateMs === undefined ? ['the loss bound was unknown'] : []),
    ...(estimateMs !== undefined && estimateMs > limitMs
      ? [`the loss bound was ${estimateMs} ms, above the limit of ${limitMs} ms`]
      : []),
    ...(trueMs > limitMs ? [`${seconds(trueMs)} of writes were lost, above the limit of ${seconds(limitMs)}`] : []),
  ];
};

/** Reports the part of a member that never responded: a shard or all nodes. */
const unanswered = (trueState: readonly TrueState[], to: string, datastore: string): readonly string[] => {
  if (trueState.some(({ isWhole }) => isWhole(to, datastore))) return [];
  const who = trueState.some(({ serves }) => serves(to, datastore)) ? 'a shard' : 'the nodes';
  return [`${who} in ${to} did not respond`];
};

const unfitTarget = (record: RunRecord, promotion: Promotion): readonly Violation[] => {
  const { at, to, named, entry } = promotion;
  const wrong = [
    ...(isOverridden(promotion, 'TargetUnfit') ? [] : faultsOf(record, promotion)),
    ...(isLimited(record, promotion) ? excessOf(record, promotion) : []),
  ];
  const what = `${named.name} was promoted ${howPromoted(promotion)} in ${to} at ${clock(record, at)} although ${wrong.join(', and ')}`;
  return wrong.length > 0 ? [{ id: 'N7', at, what, entries: [entry] }] : [];
};

/** Finds lost writes that are older than the recovery point that was reported to the operator. */
const lostBehindThePoint = (record: RunRecord, promotion: Promotion): readonly Violation[] => {
  const { named, from, entry } = promotion;
  return toldOf(record, promotion).flatMap(({ when, point }) => {
    if (point === undefined) return [];
    const held = point - clockAhead(record, from);
    const lost = lostBefore(record, promotion, held);
    if (!lost) return [];
    const what = `${named.name}: operators were told ${when} that all writes to ${from} before ${clock(record, held)} were safe, but a write from ${clock(record, lost.at)} is missing`;
    return [{ id: 'N7', at: promotion.at, what, entries: [entry] }];
  });
};

/**
 * Returns the client alarms' verdict at the run's last check, with its time. Undefined if the alarms could not be read.
 */
const clientView = (record: RunRecord, promotion: Promotion) => {
  const decided = decisionsOf(record).findLast(({ at, run }) => at <= promotion.at && run === promotion.run);
  const word = decided?.evidence.confirmations.find(({ by }) => by === 'clientView');
  return decided && word && word.verdict !== 'unknown' ? { at: decided.at, verdict: word.verdict } : undefined;
};

/** The tolerance for clients appearing healthy after the first lost write: the policy limit plus the alarm delay. */
const toleranceMs = ({ named }: Promotion, verdict: 'down' | 'up'): number => {
  const { lossLimit, persistence } = named.datastore.policy;
  return Math.max(lossLimit, persistence) * 1000 + bounds.lateWord + (verdict === 'down' ? 0 : bounds.alarm);
};

/**
 * Reports a promotion that lost more than `lossLimit` of writes while the client alarms showed that clients could still
 * write.
 */
const lostBeyondTheLimit = (record: RunRecord, promotion: Promotion): readonly Violation[] => {
  const { at, to, named, entry } = promotion;
  const word = clientView(record, promotion);
  const lost = word && seenLoss(record, promotion, at);
  if (!lost || lost.until - lost.since <= toleranceMs(promotion, word.verdict)) return [];
  const what = `${named.name} was promoted ${howPromoted(promotion)} in ${to} at ${clock(record, at)} without the writes since ${clock(record, lost.since)}, although clients could still write until ${clock(record, lost.until)} and at most ${named.datastore.policy.lossLimit} s may be lost`;
  return [{ id: 'N7', at, what, entries: [entry] }];
};

/**
 * Reports an approved or manual promotion that lost more writes than the operator was told. The loss is measured as it
 * was observable at the run's last check and at the call, which checks again.
 */
const lostBeyondWhatWasTold = (record: RunRecord, promotion: Promotion): readonly Violation[] => {
  const { at, to, named, entry } = promotion;
  const word = clientView(record, promotion);
  if (!word) return [];
  const judged = [word, { at, verdict: 'up' as const }].map(({ at: upTo, verdict }) => {
    const { since = 0, until = 0 } = seenLoss(record, promotion, upTo) ?? {};
    return { since, until, ms: until - since - toleranceMs(promotion, verdict) };
  });
  const { lossLimit } = named.datastore.policy;
  return toldOf(record, promotion).flatMap(({ when, atMostMs }) => {
    const more = judged.find(({ ms }) => atMostMs !== undefined && ms > atMostMs - lossLimit * 1000);
    if (!more || atMostMs === undefined) return [];
    const what = `operators were told ${when} that promoting ${named.name} in ${to} would lose at most ${seconds(atMostMs)} of writes, but the writes since ${clock(record, more.since)} are gone, although clients could still write until ${clock(record, more.until)}`;
    return [{ id: 'N7', at, what, entries: [entry] }];
  });
};

const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;

export const n07: Checker = {
  id: 'N7',
  promise:
    'A run promotes only an associated SECONDARY that has all its shards and keys, unless you override `TargetUnfit`. It fails over only if the estimated loss is known and within `lossLimit`, unless an approver waives `LossAboveLimit`. If you override `TargetUnfit`, keys that are missing from the target do not count against that limit.',
  check: (record) => [
    ...promotionsOfRuns(record).flatMap((promotion) => unfitTarget(record, promotion)),
    ...promotionsOfRuns(record)
      .filter((promotion) => isLimited(record, promotion) && !acceptsEmptied(record, promotion))
      .flatMap((promotion) => lostBeyondTheLimit(record, promotion)),
    ...promotionsOf(record)
      .filter((promotion) => tookEffect(record, promotion))
      .flatMap((promotion) => [
        ...lostBehindThePoint(record, promotion),
        ...(promotion.by === 'automatic' ? [] : lostBeyondWhatWasTold(record, promotion)),
      ]),
  ],
};
