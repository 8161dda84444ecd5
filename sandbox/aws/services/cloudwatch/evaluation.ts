import { type AlarmState, comparisons, type MetricAlarm, type RegionState } from './alarm.ts';
import { buildStateReasonData, formatStateReason } from './metric-alarm-plan.ts';
import { aggregateDatapoints } from './metric-store.ts';
import type { CloudwatchDelays, CloudwatchDependencies } from './ports.ts';
import type { Transitions } from './transitions.ts';

export interface Evaluation {
  readonly start: () => void;
  readonly stop: () => void;
  readonly evaluateNow: (region?: string) => void;
}

interface EvaluationDependencies extends Pick<CloudwatchDependencies, 'clock' | 'isUnreachable'> {
  readonly delays: CloudwatchDelays;
  readonly regions: () => Iterable<RegionState>;
  readonly transitions: Transitions;
}

const isHighResolution = ({ plan }: MetricAlarm): boolean => plan.periodMs < 60_000;

/** Evaluates alarms at whole multiples of their interval, except in unreachable Regions. */
export const createEvaluation = ({
  clock,
  isUnreachable = () => false,
  delays,
  regions,
  transitions,
}: EvaluationDependencies): Evaluation => {
  const cancelTimers = new Set<() => void>();

  const evaluate = (regionState: RegionState, isDue: (alarm: MetricAlarm) => boolean): void => {
    if (isUnreachable(regionState.region)) return;
    for (const alarm of [...regionState.alarms.values()]) {
      // An earlier alarm's action may have deleted or replaced this alarm.
      if (regionState.alarms.get(alarm.name) !== alarm) continue;
      if (alarm.kind === 'composite') transitions.release(regionState, alarm);
      if (alarm.kind !== 'metric' || !isDue(alarm)) continue;
      const context = { metrics: regionState.metrics, now: clock.now(), delays };
      if (isWarmingUp(alarm, context)) continue;
      alarm.warmUpDeadline = undefined;
      const newState = evaluateMetricAlarm(alarm, context);
      if (newState) transitions.enter(regionState, alarm, newState);
    }
  };

  const scheduleEvery = (ms: number, isDue: (alarm: MetricAlarm) => boolean): void => {
    if (ms <= 0) return;
    const cancel = clock.after(ms - (clock.now() % ms), () => {
      cancelTimers.delete(cancel);
      scheduleEvery(ms, isDue);
      for (const regionState of regions()) evaluate(regionState, isDue);
    });
    cancelTimers.add(cancel);
  };

  return {
    start: () => {
      if (cancelTimers.size > 0) return;
      scheduleEvery(delays.standardEvaluationMs, (alarm) => !isHighResolution(alarm));
      scheduleEvery(delays.highResolutionEvaluationMs, isHighResolution);
    },
    stop: () => {
      for (const cancel of cancelTimers) cancel();
      cancelTimers.clear();
    },
    evaluateNow: (region) => {
      for (const regionState of regions())
        if (region === undefined || regionState.region === region) evaluate(regionState, () => true);
    },
  };
};

type NewAlarmState = Pick<AlarmState, 'value' | 'reason' | 'reasonData'>;

interface EvaluationContext {
  readonly metrics: RegionState['metrics'];
  readonly now: number;
  readonly delays: Pick<CloudwatchDelays, 'visibilityMs' | 'extraPeriods'>;
}

/**
 * Returns the start of each period in the evaluation range, oldest first. Only complete periods count, and only after
 * their data has had time to become visible.
 */
const listPeriods = (alarm: MetricAlarm, { now, delays }: EvaluationContext): number[] => {
  const { periodMs, n } = alarm.plan;
  const end = Math.floor((now - delays.visibilityMs) / periodMs) * periodMs;
  const count = n + delays.extraPeriods;
  return Array.from({ length: count }, (_, index) => end - (count - index) * periodMs);
};

const getSeries = ({ plan }: MetricAlarm, periods: readonly number[], { metrics, now }: EvaluationContext) => {
  const from = periods[0] ?? 0;
  const window = { from, to: from + periods.length * plan.periodMs, seenAt: now };
  return aggregateDatapoints(metrics, { ...plan.watched, window });
};

/**
 * A warm-up ends early once data fills the evaluation window, unless the alarm is configured otherwise.
 * https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/alarm-warm-up.html
 */
const isWarmingUp = (alarm: MetricAlarm, context: EvaluationContext): boolean => {
  if (context.now >= (alarm.warmUpDeadline ?? 0)) return false;
  const mayEndEarly = !alarm.settings.WarmUpConfiguration?.OnlyStartEvaluatingAfterWarmUpPeriodEnds;
  return !mayEndEarly || getSeries(alarm, listPeriods(alarm, context), context).size < alarm.plan.n;
};

/**
 * Returns the new state for the alarm's current data, or undefined if the state does not change. Has no side effects.
 */
const evaluateMetricAlarm = (alarm: MetricAlarm, context: EvaluationContext): NewAlarmState | undefined => {
  const { plan } = alarm;
  const periods = listPeriods(alarm, context);
  const series = getSeries(alarm, periods, context);

  const isBreaching = (at: number): boolean | undefined => {
    const point = series.get(at);
    return point && comparisons[plan.comparison].breaches(point.value, plan.threshold);
  };
  const { state, filled: filledCount } = evaluateRange(periods.map(isBreaching), plan);
  if (state === 'keep' || state === alarm.state.value) return undefined;

  const points = periods
    .flatMap((at) => {
      const point = series.get(at);
      return point ? [{ at, value: point.value }] : [];
    })
    .slice(-plan.n);
  const facts = { state, points, filled: filledCount, now: context.now };
  return { value: state, reason: formatStateReason(plan, facts), reasonData: buildStateReasonData(plan, facts) };
};

export type StateValue = 'OK' | 'ALARM' | 'INSUFFICIENT_DATA';
export type TreatMissingData = 'missing' | 'ignore' | 'breaching' | 'notBreaching';

interface RangeResult {
  /** `keep` retains the current state. */
  readonly state: StateValue | 'keep';
  /**
   * The number of missing periods that were filled according to `TreatMissingData`; 0 if there were enough real
   * datapoints.
   */
  readonly filled: number;
}

interface Rule {
  /** `DatapointsToAlarm`. */
  readonly m: number;
  /** `EvaluationPeriods`. */
  readonly n: number;
  readonly treatMissingData: TreatMissingData;
}

/**
 * Determines the state for an evaluation range. `range` starts with the oldest period: true is breaching, and undefined
 * is missing.
 *
 * Source: "Configuring how CloudWatch alarms treat missing data" (CloudWatch user guide). Real datapoints from the
 * whole range are used before any gap is filled. Gaps are only filled as needed to reach `n` datapoints.
 */
export const evaluateRange = (
  range: readonly (boolean | undefined)[],
  { m, n, treatMissingData }: Rule,
): RangeResult => {
  const realPoints = range.filter((point) => point !== undefined);
  const breachingCount = realPoints.slice(-n).filter(Boolean).length;
  const filledCount = Math.max(0, n - realPoints.length);
  const toResult = (count: number): RangeResult => ({ state: count >= m ? 'ALARM' : 'OK', filled: filledCount });

  if (filledCount === 0) return toResult(breachingCount);
  if (treatMissingData === 'breaching') return toResult(breachingCount + filledCount);
  if (treatMissingData === 'notBreaching') return toResult(breachingCount);

  if (breachingCount >= m) return { state: 'ALARM', filled: filledCount };
  if (realPoints.includes(false)) return { state: 'OK', filled: filledCount };
  if (treatMissingData === 'ignore') return { state: 'keep', filled: filledCount };

  // "Avoiding premature transitions": all real datapoints are breaching, and the oldest is at least `m` periods old.
  const oldestIndex = range.indexOf(true);
  const age = range.length - oldestIndex;
  return { state: oldestIndex >= 0 && age >= m ? 'ALARM' : 'INSUFFICIENT_DATA', filled: filledCount };
};
