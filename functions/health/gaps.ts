import type { Gap, Gaps } from '../contract/gaps.ts';
import type { ProbeMemory } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import type { TouchResponse } from '../contract/touch.ts';
import { minuteMs } from '../shared/time.ts';

/*
 * An outage that is shorter than `persistence` leaves no outage record, and `Reconcile` may not observe it at all.
 * `Probe` therefore records each one as a gap, and their total is evaluated.
 */

const windowMs = 15 * minuteMs;
const minGaps = 3;
const minTotalMs = 2 * minuteMs;
/** The checks miss much of a short gap, so this many gaps are enough regardless of their total length. */
const manyGaps = 8;
const maxGaps = 2 * manyGaps;

interface Check {
  /** The state that `Probe` stores after this check. */
  readonly memory: ProbeMemory;
  readonly answer: TouchResponse | undefined;
  /** Undefined if the roles could not be read. */
  readonly primary: Region | undefined;
}

/** Updates the gaps after a check. A new primary starts with no gaps. Pure. */
export const rememberGaps = (before: Gaps | undefined, check: Check): { readonly gaps?: Gaps } => {
  const { primary = before?.primary, memory } = check;
  const at = memory.lookedAt;
  const kept = before && before.primary === primary ? before.times.filter(({ to = at }) => at - to < windowMs) : [];
  const failure = findFailure(check);
  const isOpen = kept.some(({ to }) => to === undefined);
  const times = failure
    ? [...kept, ...(isOpen ? [] : [{ from: at, ...failure }])]
    : kept.map((gap) => ({ ...gap, to: gap.to ?? at }));
  return primary === undefined || times.length === 0 ? {} : { gaps: { primary, times: times.slice(-maxGaps) } };
};

/** The primary Region evaluates its heartbeat. A secondary evaluates its test write and the data that arrives. */
const findFailure = ({ memory, answer }: Check): Pick<Gap, 'shard'> | undefined => {
  const { local, remote } = answer ?? {};
  const isPrimary = memory.role === 'PRIMARY';
  const isDelegatedWriteLost = remote?.delegatedTo !== undefined && remote.reach === 'unreachable';
  if (isPrimary ? local?.reach === 'unreachable' : memory.badSince !== undefined || isDelegatedWriteLost) return {};
  const failed = isPrimary
    ? local?.shards.flatMap(({ shard, beat }) => (beat === false ? shard : []))
    : remote?.unwritable;
  if (!failed?.length) return undefined;
  return failed.length < memory.shards.length ? { shard: failed[0] } : {};
};

/**
 * Whether the same keys were unavailable often and for a long time. Maintenance, which fails over each shard once, does
 * not qualify.
 */
export const isFlapping = (times: readonly Gap[]): boolean =>
  times.some(({ shard }) => {
    const same = times.filter((gap) => gap.shard === undefined || gap.shard === shard);
    return same.length >= (totalMs(same) >= minTotalMs ? minGaps : manyGaps);
  });

/** An ongoing gap does not count yet, because it may become an outage with its own page. */
export const totalMs = (times: readonly Gap[]): number =>
  times.reduce((sum, { from, to = from }) => sum + to - from, 0);

/** Returns the end of the last gap, or 0 if no gap has ended. */
export const lastGapEnd = (gaps: Gaps | undefined): number =>
  Math.max(0, ...(gaps?.times ?? []).map(({ to = 0 }) => to));

/** Returns the last time that a primary that has failed more than once was observed to recover. Otherwise 0. */
export const lastRecoveryAt = (gaps: Gaps | undefined): number =>
  gaps && gaps.times.length > 1 ? lastGapEnd(gaps) : 0;
