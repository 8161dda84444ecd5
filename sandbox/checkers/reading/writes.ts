import { names } from '../../../functions/contract/names.ts';
import type { Entry } from '../../history.ts';
import { bounds } from '../bounds.ts';
import type { AcknowledgedWrite, RunRecord } from '../checker.ts';
import { asObject, detailText, getEntries, listSuccessfulInvocations, memo, parseJsonOrUndefined } from './entries.ts';
import { findRunByOwner } from './executions.ts';
import { getRoleHistory, groupEffects, listPromotions, type Promotion, rolesAt, tookEffect } from './roles.ts';
import { getFaultDatastore, getFaultRegion, trueStateAt } from './true-state.ts';

const touches = memo((record) => listSuccessfulInvocations(record, 'TouchCache'));

/** The test writes that `TouchCache` makes. Application writes do not count. */
const canaries = memo((record) =>
  getEntries(record, 'redis', 'SET').filter(
    (entry) => detailText(entry, 'outcome') === 'OK' && detailText(entry, 'key').startsWith('failover:canary:'),
  ),
);

/** Returns the time when a Region's cluster last became writable, or undefined if it is not writable. */
export const writableSince = (
  record: RunRecord,
  { region, datastore, at }: { region: string; datastore: string; at: number },
): number | undefined => {
  if (!rolesAt(record, datastore, at).acceptsWrites.has(region)) return undefined;
  const effects = [...groupEffects(record, datastore, 'writable'), ...groupEffects(record, datastore, 'separated')];
  const times = effects.filter((effect) => effect.region === region && effect.at <= at).map((effect) => effect.at);
  return times.length > 0 ? Math.max(...times) : record.truth.startedAt;
};

/**
 * Whether `TouchCache` tested a datastore's cache in a Region. If the servers report writes, every shard must have
 * received a test write.
 */
export const wasTouched = (
  record: RunRecord,
  { region, datastore }: { region: string; datastore: string },
  { from, to }: { from: number; to: number },
): boolean => {
  const isWithin = (entry: Entry): boolean => entry.region === region && entry.at >= from && entry.at <= to;
  if (!touches(record).some((entry) => entry.name === names.touchCache(datastore) && isWithin(entry))) return false;
  if (getEntries(record, 'redis').length === 0) return true;
  const cluster = record.config.datastores[datastore]?.replicationGroups[region];
  const written = canaries(record).filter((entry) => detailText(entry, 'cluster') === cluster && isWithin(entry));
  const shards = new Set(written.map((entry) => detailText(entry, 'shard') || '0'));
  const count = record.truth.shards?.[datastore] ?? 1;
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
export const writesBefore = (record: RunRecord, { at, from, to, named }: Promotion): readonly AcknowledgedWrite[] => {
  const { name } = named;
  if (listPromotions(record).some((later) => later.named.name === name && later.at > at && tookEffect(record, later)))
    return [];
  const roles = getRoleHistory(record, name).filter((each) => each.since <= at);
  const promotedRoles = roles.findLast(({ primary }, index) => primary === from && roles[index - 1]?.primary !== from);
  // A reverted promotion made this primary writable again. Writes lost in that promotion do not count against this one.
  const resumed = groupEffects(record, name, 'writable').findLast((effect) => effect.region === from && effect.at < at);
  const since = Math.max(promotedRoles?.since ?? Number.NEGATIVE_INFINITY, resumed?.at ?? Number.NEGATIVE_INFINITY);
  const takeover = groupEffects(record, name, 'writable').find((effect) => effect.at >= at && effect.region === to);
  const isRelevant = (fault: Entry): boolean => {
    const isOld = getFaultRegion(fault) === from && fault.at >= since && fault.at <= (takeover?.at ?? at);
    // After a reverted promotion, the old primary's data is what remains.
    const survivor = getRoleHistory(record, name).some((roles) => roles.since >= at && roles.primary === to)
      ? to
      : from;
    const isNew = [to, survivor].some((region) => getFaultRegion(fault) === region) && fault.at >= at;
    return (isOld || isNew) && (getFaultDatastore(record, fault) ?? name) === name;
  };
  const restarts = getEntries(record, 'fault', 'redis:restarted').filter(isRelevant);
  const flush = getEntries(record, 'fault', 'redis:flushed').findLast(isRelevant);
  const wasEmptied = (shard: number | undefined): boolean =>
    restarts.some(({ detail }) => {
      const shards = detail?.shards;
      return !Array.isArray(shards) || shard === undefined || shards.includes(shard);
    });
  return (record.truth.writes ?? []).filter(
    (write) =>
      write.datastore === name &&
      write.takenBy === from &&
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
): AcknowledgedWrite | undefined => writesBefore(record, promotion).find(({ at, kept }) => at < instant && !kept);

/**
 * Returns the span from the first lost write to the last successful write that a client alarm could have observed, up
 * to the given time. Undefined if nothing was lost.
 */
export const getObservableLoss = (
  record: RunRecord,
  promotion: Promotion,
  upTo: number,
): { readonly since: number; readonly until: number } | undefined => {
  const { name, datastore } = promotion.named;
  const isObservable = ({ at, from }: AcknowledgedWrite): boolean => {
    const trueState = trueStateAt(record, at);
    return (
      !trueState.clientsFail(name) &&
      datastore.clientAlarms.some(({ region }) => trueState.reaches(from, region, 'api'))
    );
  };
  const writes = writesBefore(record, promotion);
  const oldest = writes.find(({ kept }) => !kept);
  const last = writes.findLast(
    (write) => write.at <= upTo && write.at >= upTo - bounds.alarmHistory && isObservable(write),
  );
  return oldest && last && { since: oldest.at, until: last.at };
};

/** If two lost writes are further apart than this, the primary was not accepting writes for part of the gap. */
const maxGapMs = 60_000;

/**
 * Returns how long the old primary accepted writes that were later lost. A write only counts if a test write from the
 * promoted Region could reach that primary at the time. docs/safety.md lists the other cases as limitations of the
 * estimate.
 */
export const getLostWritesMs = (record: RunRecord, promotion: Promotion): number => {
  const { to, from = '', named } = promotion;
  const path = named.datastore.network[to]?.reachesOthers ? 'cache' : 'api';
  const isObservable = ({ at }: AcknowledgedWrite): boolean => trueStateAt(record, at).reaches(to, from, path);
  const times = writesBefore(record, promotion).flatMap((write) =>
    !write.kept && isObservable(write) ? write.at : [],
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
  const page = getEntries(record, 'page').findLast((each) => {
    const [, execution] = /^Execution: (\S+)$/m.exec(detailText(each, 'message')) ?? [];
    const isApprovalRequest = execution !== undefined && detailText(each, 'message').includes('--task-output');
    return (
      isApprovalRequest &&
      run !== undefined &&
      each.region === region &&
      each.at <= at &&
      findRunByOwner(record, region, execution) === run
    );
  });
  const message = page ? detailText(page, 'message') : '';
  const { action, lossBoundMs } = asObject(parseJsonOrUndefined(/--task-output '([^']*)'/.exec(message)?.[1] ?? ''));
  if (action !== 'promote') return [];
  const time = /All writes before (\d\d:\d\d:\d\d) UTC have reached/.exec(message)?.[1];
  const point = time === undefined ? undefined : resolveTimeOfDay(time, at);
  return [{ when: 'when they were asked', point, atMostMs: asNumber(lossBoundMs) }];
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
const getLossFromOutput = ({ run, named }: Promotion): readonly ReportedLoss[] => {
  const { outcome, rpoBoundMs, recoveryPoint } = asObject(
    parseJsonOrUndefined(run?.ended ? detailText(run.ended, 'output') : ''),
  );
  if (outcome !== 'lossy') return [];
  const bound = asNumber(rpoBoundMs);
  const atMostMs = bound === undefined ? undefined : bound + named.datastore.policy.lossLimit * 1000;
  return [{ when: 'in the end', point: parseTimestamp(recoveryPoint), atMostMs }];
};

const asNumber = (value: unknown): number | undefined => (typeof value === 'number' ? value : undefined);

const parseTimestamp = (value: unknown): number | undefined => {
  const at = typeof value === 'string' ? Date.parse(value) : Number.NaN;
  return Number.isNaN(at) ? undefined : at;
};
