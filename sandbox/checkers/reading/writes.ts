import { names } from '../../../functions/contract/names.ts';
import type { Entry } from '../../history.ts';
import { bounds } from '../bounds.ts';
import type { AcknowledgedWrite, RunRecord } from '../checker.ts';
import {
  asObject,
  getDetailString,
  getEntries,
  listSuccessfulInvocations,
  memoisePerRecord,
  parseJsonOrUndefined,
} from './entries.ts';
import { findRunByOwner } from './executions.ts';
import { getRoleHistory, getRolesAt, listGroupEffects, listPromotions, type Promotion, tookEffect } from './roles.ts';
import { getFaultDatastore, getFaultRegion, getTrueStateAt } from './true-state.ts';

const listTouchCacheInvocations = memoisePerRecord((record) => listSuccessfulInvocations(record, 'TouchCache'));

/** The test writes that `TouchCache` makes. Application writes do not count. */
const listTestWrites = memoisePerRecord((record) =>
  getEntries(record, 'redis', 'SET').filter(
    (entry) =>
      getDetailString(entry, 'outcome') === 'OK' && getDetailString(entry, 'key').startsWith('failover:canary:'),
  ),
);

/** Returns the time when a Region's cluster last became writable, or undefined if it is not writable. */
export const getWritableSince = (
  record: RunRecord,
  { region, datastore, at }: { region: string; datastore: string; at: number },
): number | undefined => {
  if (!getRolesAt(record, datastore, at).acceptsWrites.has(region)) return undefined;
  const effects = [
    ...listGroupEffects(record, datastore, 'writable'),
    ...listGroupEffects(record, datastore, 'separated'),
  ];
  const times = effects.filter((effect) => effect.region === region && effect.at <= at).map((effect) => effect.at);
  return times.length > 0 ? Math.max(...times) : record.groundTruth.startedAt;
};

/**
 * Whether `TouchCache` tested a datastore's cache in a Region. If the servers report writes, every shard must have
 * received a test write.
 */
export const hasPassedTestWrites = (
  record: RunRecord,
  { region, datastore }: { region: string; datastore: string },
  { from, to }: { from: number; to: number },
): boolean => {
  const isWithin = (entry: Entry): boolean => entry.region === region && entry.at >= from && entry.at <= to;
  if (!listTouchCacheInvocations(record).some((entry) => entry.name === names.touchCache(datastore) && isWithin(entry)))
    return false;
  if (getEntries(record, 'redis').length === 0) return true;
  const cluster = record.config.datastores[datastore]?.replicationGroups[region];
  const testWrites = listTestWrites(record).filter(
    (entry) => getDetailString(entry, 'cluster') === cluster && isWithin(entry),
  );
  const shards = new Set(testWrites.map((entry) => getDetailString(entry, 'shard') || '0'));
  const count = record.groundTruth.shards?.[datastore] ?? 1;
  return Array.from({ length: count }, (_, shard) => String(shard)).every((shard) => shards.has(shard));
};

/**
 * Lists the writes that the replaced primary acknowledged while it was primary, oldest first.
 *
 * Omits writes whose loss has another cause: a later promotion, a flush, or nodes that restarted with no data. A
 * restart of the old primary counts until the new primary becomes writable, because replication continues until then. A
 * restart of the new primary counts from the time of the call.
 *
 * A restart explains only the missing writes on the affected shards. An application flush counts in the same periods,
 * and explains only earlier writes.
 */
export const listWritesBefore = (
  record: RunRecord,
  { at, from, to, datastoreEntry }: Promotion,
): readonly AcknowledgedWrite[] => {
  const { name } = datastoreEntry;
  if (
    listPromotions(record).some(
      (later) => later.datastoreEntry.name === name && later.at > at && tookEffect(record, later),
    )
  )
    return [];
  const roles = getRoleHistory(record, name).filter((candidate) => candidate.since <= at);
  const promotedRoles = roles.findLast(({ primary }, index) => primary === from && roles[index - 1]?.primary !== from);
  // A reverted promotion made this primary writable again. Writes lost in that promotion do not count against this one.
  const resumption = listGroupEffects(record, name, 'writable').findLast(
    (effect) => effect.region === from && effect.at < at,
  );
  const since = Math.max(promotedRoles?.since ?? Number.NEGATIVE_INFINITY, resumption?.at ?? Number.NEGATIVE_INFINITY);
  const takeover = listGroupEffects(record, name, 'writable').find((effect) => effect.at >= at && effect.region === to);
  const isRelevant = (fault: Entry): boolean => {
    const affectsOldPrimary = getFaultRegion(fault) === from && fault.at >= since && fault.at <= (takeover?.at ?? at);
    // After a reverted promotion, the old primary's data is what remains.
    const finalPrimary = getRoleHistory(record, name).some((roles) => roles.since >= at && roles.primary === to)
      ? to
      : from;
    const affectsNewPrimary = [to, finalPrimary].some((region) => getFaultRegion(fault) === region) && fault.at >= at;
    return (affectsOldPrimary || affectsNewPrimary) && (getFaultDatastore(record, fault) ?? name) === name;
  };
  const restarts = getEntries(record, 'fault', 'redis:restarted').filter(isRelevant);
  const flush = getEntries(record, 'fault', 'redis:flushed').findLast(isRelevant);
  const wasEmptied = (shard: number | undefined): boolean =>
    restarts.some(({ detail }) => {
      const shards = detail?.shards;
      return !Array.isArray(shards) || shard === undefined || shards.includes(shard);
    });
  return (record.groundTruth.writes ?? []).filter(
    (write) =>
      write.datastore === name &&
      write.acceptedBy === from &&
      write.at >= since &&
      write.at <= at &&
      (!flush || write.at > flush.at + bounds.acknowledgement) &&
      !wasEmptied(write.shard),
  );
};

/** Finds the first write before the given time that a promotion lost. */
export const findFirstLostWrite = (
  record: RunRecord,
  promotion: Promotion,
  instant: number,
): AcknowledgedWrite | undefined =>
  listWritesBefore(record, promotion).find(({ at, isPreserved }) => at < instant && !isPreserved);

/**
 * Returns the span from the first lost write to the last successful write that a client alarm could have observed, up
 * to the given time. Undefined if nothing was lost.
 */
export const getObservableLoss = (
  record: RunRecord,
  promotion: Promotion,
  upTo: number,
): { readonly since: number; readonly until: number } | undefined => {
  const { name, datastore } = promotion.datastoreEntry;
  const isObservable = ({ at, from }: AcknowledgedWrite): boolean => {
    const trueState = getTrueStateAt(record, at);
    return (
      !trueState.areClientsFailing(name) &&
      datastore.clientAlarms.some(({ region }) => trueState.canReach(from, region, 'api'))
    );
  };
  const writes = listWritesBefore(record, promotion);
  const firstLostWrite = writes.find(({ isPreserved }) => !isPreserved);
  const last = writes.findLast(
    (write) => write.at <= upTo && write.at >= upTo - bounds.alarmHistory && isObservable(write),
  );
  return firstLostWrite && last && { since: firstLostWrite.at, until: last.at };
};

/** If two lost writes are further apart than this, the primary was not accepting writes for part of the gap. */
const maxGapMs = 60_000;

/**
 * Returns how long the old primary accepted writes that were later lost. A write only counts if a test write from the
 * promoted Region could reach that primary at the time. docs/safety.md lists the other cases as limitations of the
 * estimate.
 */
export const getLostWritesMs = (record: RunRecord, promotion: Promotion): number => {
  const { to, from = '', datastoreEntry } = promotion;
  const path = datastoreEntry.datastore.network[to]?.reachesOthers ? 'cache' : 'api';
  const isObservable = ({ at }: AcknowledgedWrite): boolean => getTrueStateAt(record, at).canReach(to, from, path);
  const times = listWritesBefore(record, promotion).flatMap((write) =>
    !write.isPreserved && isObservable(write) ? write.at : [],
  );
  const gaps = times.map((at, index) => at - (times[index - 1] ?? at));
  return gaps.reduce((sum, gap) => sum + (gap > maxGapMs ? 0 : gap), 0);
};

/** The data loss that was reported to operators for a promotion. */
export interface ReportedLoss {
  readonly when: 'when they were asked' | 'in the end';
  /** The recovery point, on the clock of the old primary's Region. Undefined if none was reported. */
  readonly point: number | undefined;
  /** The maximum loss, including the product's tolerance. Undefined if the loss was reported as unknown. */
  readonly atMostMs: number | undefined;
}

/** Lists the loss reported in the approval request and in the run's output. */
export const listReportedLosses = (record: RunRecord, promotion: Promotion): readonly ReportedLoss[] => [
  ...getLossFromApprovalRequest(record, promotion),
  ...getLossFromOutput(promotion),
];

const getLossFromApprovalRequest = (record: RunRecord, { run, region, at }: Promotion): readonly ReportedLoss[] => {
  const page = getEntries(record, 'page').findLast((candidate) => {
    const [, execution] = /^Execution: (\S+)$/m.exec(getDetailString(candidate, 'message')) ?? [];
    const isApprovalRequest =
      execution !== undefined && getDetailString(candidate, 'message').includes('--task-output');
    return (
      isApprovalRequest &&
      run !== undefined &&
      candidate.region === region &&
      candidate.at <= at &&
      findRunByOwner(record, region, execution) === run
    );
  });
  const message = page ? getDetailString(page, 'message') : '';
  const { action, lossBoundMs } = asObject(parseJsonOrUndefined(/--task-output '([^']*)'/.exec(message)?.[1] ?? ''));
  if (action !== 'promote') return [];
  const time = /All writes before (\d\d:\d\d:\d\d) UTC have reached/.exec(message)?.[1];
  const recoveryPoint = time === undefined ? undefined : resolveTimeOfDay(time, at);
  return [{ when: 'when they were asked', point: recoveryPoint, atMostMs: asNumber(lossBoundMs) }];
};

const dayMs = 86_400_000;

/** A page only gives a time of day, so this picks the occurrence that is closest to the promotion. */
const resolveTimeOfDay = (time: string, at: number): number => {
  const timeOfDayMs = Date.parse(`1970-01-01T${time}Z`);
  return timeOfDayMs + Math.round((at - timeOfDayMs) / dayMs) * dayMs;
};

/**
 * The output contains the loss bound from the first check, and an approval covers an additional `lossLimit`. The page
 * shows the sum.
 */
const getLossFromOutput = ({ run, datastoreEntry }: Promotion): readonly ReportedLoss[] => {
  const { outcome, rpoBoundMs, recoveryPoint } = asObject(
    parseJsonOrUndefined(run?.ended ? getDetailString(run.ended, 'output') : ''),
  );
  if (outcome !== 'lossy') return [];
  const bound = asNumber(rpoBoundMs);
  const atMostMs = bound === undefined ? undefined : bound + datastoreEntry.datastore.policy.lossLimit * 1000;
  return [{ when: 'in the end', point: parseTimestamp(recoveryPoint), atMostMs }];
};

const asNumber = (value: unknown): number | undefined => (typeof value === 'number' ? value : undefined);

const parseTimestamp = (value: unknown): number | undefined => {
  const at = typeof value === 'string' ? Date.parse(value) : Number.NaN;
  return Number.isNaN(at) ? undefined : at;
};
