import type { AvailabilityGap, AvailabilityGaps } from '../contract/gaps.ts';
import type { ProbeMemory } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import type { TouchResponse } from '../contract/touch.ts';
import { hourMs, minuteMs } from '../shared/time.ts';

/*
 * An outage that is shorter than `persistence` leaves no outage record, and `Reconcile` may not observe it at all.
 * `Probe` therefore records each one as a gap, and their total is evaluated. `WatchCaches` does the same.
 */

const retentionMs = hourMs;
/** Short gaps count only within this time, because maintenance causes several of them in an hour. */
const shortWindowMs = 15 * minuteMs;
/** With one check a minute, a node failover fails at most one check, and a gap of this length has failed two. */
const longGapMs = 1.5 * minuteMs;
const minGaps = 3;
const minTotalMs = 2 * minuteMs;
/** The checks miss much of a short gap, so this many gaps are enough regardless of their total length. */
const frequentGapCount = 8;
const maxGaps = 2 * frequentGapCount;

interface Check {
  /** The state that `Probe` stores after this check. */
  readonly state: ProbeMemory;
  readonly response: TouchResponse | undefined;
  /** Undefined if the roles could not be read. */
  readonly primary: Region | undefined;
}

/** Updates the gaps after a check by `Probe`. Pure. */
export const updateGaps = (
  previous: AvailabilityGaps | undefined,
  check: Check,
): { readonly gaps?: AvailabilityGaps } => {
  const { primary = previous?.primary, state } = check;
  return trackGaps(previous, { primary, at: state.lookedAt, failure: findFailure(check) });
};

interface CheckResult extends Pick<Check, 'primary'> {
  readonly at: number;
  readonly failure: Pick<AvailabilityGap, 'shard'> | undefined;
}

/** Opens a gap after a failed check, and closes it after any other. A new primary starts with no gaps. Pure. */
export const trackGaps = (
  previous: AvailabilityGaps | undefined,
  { primary, at, failure }: CheckResult,
): { readonly gaps?: AvailabilityGaps } => {
  const recentGaps = previous && previous.primary === primary ? listRecentGaps(previous.times, at, retentionMs) : [];
  const hasOpenGap = recentGaps.some(({ to }) => to === undefined);
  const times = failure
    ? [...recentGaps, ...(hasOpenGap ? [] : [{ from: at, ...failure }])]
    : recentGaps.map((gap) => ({ ...gap, to: gap.to ?? at }));
  return primary === undefined || times.length === 0 ? {} : { gaps: { primary, times: times.slice(-maxGaps) } };
};

/** The primary Region evaluates its heartbeat. A secondary evaluates its test write and the data that arrives. */
const findFailure = ({ state, response }: Check): Pick<AvailabilityGap, 'shard'> | undefined => {
  const { local, remote } = response ?? {};
  const isPrimary = state.role === 'PRIMARY';
  const isDelegatedWriteLost = remote?.delegatedTo !== undefined && remote.reach === 'unreachable';
  if (isPrimary ? local?.reach === 'unreachable' : state.badSince !== undefined || isDelegatedWriteLost) return {};
  const failedShards = isPrimary
    ? local?.shards.flatMap(({ shard, beat }) => (beat === false ? shard : []))
    : remote?.unwritable;
  if (!failedShards?.length) return undefined;
  return failedShards.length < state.shards.length ? { shard: failedShards[0] } : {};
};

/**
 * Whether the same keys were unavailable often and for a long time, and that has only just happened again. Maintenance,
 * which fails over each shard once or a few times, does not qualify.
 */
export const isFlapping = (times: readonly AvailabilityGap[], now: number): boolean =>
  times.some(({ shard }) => {
    const shardGaps = times.filter((gap) => gap.shard === undefined || gap.shard === shard);
    const recentGaps = listRecentGaps(shardGaps, now, shortWindowMs);
    const longGaps = shardGaps.filter((gap) => sumGapMs([gap]) >= longGapMs);
    return (
      recentGaps.length >= (sumGapMs(recentGaps) >= minTotalMs ? minGaps : frequentGapCount) ||
      (longGaps.length >= minGaps && longGaps.some((gap) => recentGaps.includes(gap)))
    );
  });

const listRecentGaps = (times: readonly AvailabilityGap[], now: number, windowMs: number): readonly AvailabilityGap[] =>
  times.filter(({ to = now }) => now - to < windowMs);

/** Returns the longest time for which the checks passed between two gaps. */
export const getLongestIntervalMs = (times: readonly AvailabilityGap[]): number =>
  Math.max(0, ...times.map(({ from }, index) => from - (times[index - 1]?.to ?? from)));

/** An ongoing gap does not count yet, because it may become an outage with its own page. */
export const sumGapMs = (times: readonly AvailabilityGap[]): number =>
  times.reduce((sum, { from, to = from }) => sum + to - from, 0);

/** Returns the end of the last gap, or 0 if no gap has ended. */
export const getLastGapEnd = (gaps: AvailabilityGaps | undefined): number =>
  Math.max(0, ...(gaps?.times ?? []).map(({ to = 0 }) => to));

/** Returns the last time that a primary that keeps failing was observed to recover. Otherwise 0. */
export const getLastRecoveryTime = (gaps: AvailabilityGaps | undefined, now: number): number =>
  gaps && listRecentGaps(gaps.times, now, shortWindowMs).length > 1 ? getLastGapEnd(gaps) : 0;
