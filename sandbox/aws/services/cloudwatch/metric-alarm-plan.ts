import type { PutMetricAlarmCommandInput } from '@aws-sdk/client-cloudwatch';
import { checkEnum, comparisons, isComparison, type MetricAlarmPlan } from './alarm.ts';
import { formatDecimal, formatEventTime, formatReasonTime, pluraliseCount } from './alarm-event.ts';
import type { StateValue, TreatMissingData } from './evaluation.ts';
import { parseMetricStat } from './metric-data.ts';
import type { Statistic } from './metric-store.ts';
import { validationError } from './ports.ts';

const treatments: readonly TreatMissingData[] = ['missing', 'ignore', 'breaching', 'notBreaching'];
const isTreatment = (value: string): value is TreatMissingData => treatments.some((treatment) => treatment === value);

const parseWatchedStatistic = (input: PutMetricAlarmCommandInput): Statistic => {
  const { Namespace, MetricName, Dimensions, Period, Statistic, Unit, Metrics } = input;
  if (Metrics) throw validationError('The sandbox does not support alarms on multiple metrics or metric math.');
  if (!Namespace || !MetricName)
    throw validationError('Either MetricName and Namespace, or Metrics, must be specified.');
  const Metric = { Namespace, MetricName, Dimensions };
  return parseMetricStat({ Metric, Period, Stat: Statistic, Unit }, MetricName);
};

/** "Period × EvaluationPeriods" is at most a day, or a week for periods of an hour or more (PutMetricAlarm). */
const checkSpan = (periodMs: number, n: number): void => {
  const seconds = periodMs / 1000;
  if (![10, 20, 30].includes(seconds) && seconds % 60 !== 0)
    throw validationError('Period must be 10, 20, 30 or a multiple of 60.');
  const limit = seconds < 3600 ? 86_400 : 604_800;
  if (seconds * n > limit)
    throw validationError(
      `Metrics cannot be checked across more than ${limit === 86_400 ? 'a day' : 'a week'} (EvaluationPeriods * Period must be <= ${limit}).`,
    );
};

/**
 * Validates PutMetricAlarm as the service does. Rejects anything that the sandbox cannot evaluate instead of ignoring
 * it.
 */
export const buildMetricAlarmPlan = (input: PutMetricAlarmCommandInput): MetricAlarmPlan => {
  const { ComparisonOperator: comparison, EvaluationPeriods: n, DatapointsToAlarm: m = n, Threshold } = input;
  const treatMissingData = input.TreatMissingData ?? 'missing';
  if (input.ThresholdMetricId ?? input.EvaluationCriteria ?? input.EvaluationInterval)
    throw validationError('Anomaly detection and PromQL alarms are not supported by the sandbox.');
  if (comparison === undefined) throw validationError('ComparisonOperator must not be null');
  checkEnum(comparison, { at: 'comparisonOperator', allowed: Object.keys(comparisons) });
  if (!isComparison(comparison) || !isTreatment(treatMissingData))
    throw validationError(
      `TreatMissingData '${treatMissingData}' is invalid: it must be one of ${treatments.join(', ')}.`,
    );
  if (Threshold === undefined || !Number.isFinite(Threshold)) throw validationError('Threshold must not be null');
  if (n === undefined || m === undefined || !Number.isInteger(n) || n < 1)
    throw validationError('EvaluationPeriods must be a number of at least 1.');
  if (!Number.isInteger(m) || m < 1 || m > n)
    throw validationError('DatapointsToAlarm must be at least 1 and at most EvaluationPeriods.');

  const statistic = parseWatchedStatistic(input);
  checkSpan(statistic.periodMs, n);
  return {
    watched: statistic,
    periodMs: statistic.periodMs,
    n,
    m,
    threshold: Threshold,
    comparison,
    treatMissingData,
  };
};

interface ReasonInput {
  readonly state: StateValue;
  /** The real datapoints that were evaluated, oldest first. */
  readonly points: readonly { readonly at: number; readonly value: number; readonly sampleCount?: number }[];
  /** The number of missing datapoints that were filled. */
  readonly filled: number;
  readonly now: number;
}

const describeFilledPoints = ({ treatMissingData }: MetricAlarmPlan, filledCount: number): string => {
  if (filledCount === 0 || treatMissingData === 'missing' || treatMissingData === 'ignore') return '';
  const treatment = treatMissingData === 'breaching' ? 'Breaching' : 'NonBreaching';
  return ` and ${pluraliseCount(filledCount, 'missing datapoint')} ${filledCount === 1 ? 'was' : 'were'} treated as [${treatment}]`;
};

/** Formats a StateReason as CloudWatch does, with the latest datapoint first. */
export const formatStateReason = (
  plan: MetricAlarmPlan,
  { state, points, filled: filledCount }: ReasonInput,
): string => {
  const { n, m, threshold, comparison } = plan;
  if (state === 'INSUFFICIENT_DATA')
    return `Insufficient Data: ${pluraliseCount(n, 'datapoint')} ${n === 1 ? 'was' : 'were'} unknown.`;
  if (points.length === 0)
    return `Threshold Crossed: no datapoints were received for ${pluraliseCount(n, 'period')}${describeFilledPoints(plan, filledCount)}.`;

  const { words: operatorText, breaches } = comparisons[comparison];
  const isAlarm = state === 'ALARM';
  const relevantPoints = points.filter(({ value }) => breaches(value, threshold) === isAlarm).toReversed();
  const pointList = relevantPoints
    .map(({ at, value }) => `${formatDecimal(value)} (${formatReasonTime(at)})`)
    .join(', ');
  const verb = `${relevantPoints.length === 1 ? 'was' : 'were'}${isAlarm ? '' : ' not'}`;
  const minimum = isAlarm ? m : n - m + 1;
  const change = isAlarm ? 'OK -> ALARM' : 'ALARM -> OK';
  return (
    `Threshold Crossed: ${relevantPoints.length} out of the last ${n} datapoints [${pointList}] ${verb} ${operatorText} ` +
    `the threshold (${formatDecimal(threshold)})${describeFilledPoints(plan, filledCount)} ` +
    `(minimum ${pluraliseCount(minimum, 'datapoint')} for ${change} transition).`
  );
};

/** Builds the StateReasonData JSON, with the recent datapoints in chronological order. */
export const buildStateReasonData = (plan: MetricAlarmPlan, { points, now }: ReasonInput): string => {
  const [oldest] = points;
  return JSON.stringify({
    version: '1.0',
    queryDate: formatEventTime(now),
    ...(oldest && { startDate: formatEventTime(oldest.at) }),
    statistic: plan.watched.name,
    period: plan.periodMs / 1000,
    recentDatapoints: points.map(({ value }) => value),
    threshold: plan.threshold,
    evaluatedDatapoints: points.toReversed().map(({ at, value, sampleCount }) => ({
      timestamp: formatEventTime(at),
      ...(sampleCount !== undefined && { sampleCount }),
      value,
    })),
  });
};
