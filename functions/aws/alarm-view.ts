import type { CompositeAlarm, LogAlarm, MetricAlarm, MetricDataQuery } from '@aws-sdk/client-cloudwatch';
import type { AlarmView } from '../views.ts';
import type { DataPoint } from './metric-data.ts';
import { requireField } from './responses.ts';

/** The query ID used to request the values of a single-metric alarm. */
const singleMetricId = 'watched';

/** The queries that return an alarm's values, and the ID of the query that the alarm evaluates. */
export interface AlarmMetric {
  readonly queries: MetricDataQuery[];
  readonly id: string;
}

/**
 * Returns the queries behind a metric alarm. Undefined if the alarm has neither a metric nor queries, which the API
 * allows.
 */
export const getAlarmMetric = (alarm: MetricAlarm): AlarmMetric | undefined => {
  const { Namespace, MetricName, Dimensions, Period, Statistic, ExtendedStatistic, Unit, Metrics } = alarm;
  if (Metrics !== undefined && Metrics.length > 0) {
    const evaluatedMetric = Metrics.find((query) => query.ReturnData !== false && query.Id !== alarm.ThresholdMetricId);
    return evaluatedMetric?.Id === undefined ? undefined : { queries: Metrics, id: evaluatedMetric.Id };
  }
  if (MetricName === undefined || Period === undefined) return undefined;
  return {
    id: singleMetricId,
    queries: [
      {
        Id: singleMetricId,
        MetricStat: {
          Metric: { Namespace, MetricName, Dimensions },
          Period,
          Stat: Statistic ?? requireField(ExtendedStatistic, 'a statistic'),
          ...(Unit && { Unit }),
        },
      },
    ],
  };
};

/** The longest period of the queries, in seconds. An expression without a period counts as 60 s. */
export const getLongestPeriod = ({ queries }: AlarmMetric): number =>
  Math.max(...queries.map((query) => query.MetricStat?.Period ?? query.Period ?? 60));

/** Throws on an unknown state, which must not be mistaken for evidence that the alarm is not OK. */
const parseAlarmState = (state: unknown): AlarmView['state'] => {
  if (state === 'OK' || state === 'ALARM' || state === 'INSUFFICIENT_DATA') return state;
  throw new Error('AWS returned an unknown alarm state');
};

export const toMetricAlarmView = (alarm: MetricAlarm, points: readonly DataPoint[]): AlarmView => {
  const evaluatedMetric = getAlarmMetric(alarm);
  return {
    name: requireField(alarm.AlarmName, "an alarm's name"),
    state: parseAlarmState(alarm.StateValue),
    kind: 'metric',
    recent: points.map((point) => {
      const breaches = isBreaching(alarm, point.value);
      return breaches === undefined ? point : { ...point, breaches };
    }),
    ...(evaluatedMetric && { periodSeconds: getLongestPeriod(evaluatedMetric) }),
    ...((!evaluatedMetric || isBreaching(alarm, 0) === undefined) && { isUnverifiable: true as const }),
    children: [],
  };
};

export const toCompositeAlarmView = (alarm: CompositeAlarm): AlarmView => ({
  name: requireField(alarm.AlarmName, "an alarm's name"),
  state: parseAlarmState(alarm.StateValue),
  kind: 'composite',
  recent: [],
  ...(alarm.ActionsEnabled === false && { areActionsDisabled: true as const }),
  children: parseChildAlarms(requireField(alarm.AlarmRule, "a composite alarm's rule")),
});

/** A log alarm evaluates a scheduled query, whose results are not stored in a metric. */
export const toLogAlarmView = (alarm: LogAlarm): AlarmView => ({
  name: requireField(alarm.AlarmName, "an alarm's name"),
  state: parseAlarmState(alarm.StateValue),
  kind: 'log',
  recent: [],
  isUnverifiable: true,
  children: [],
});

/**
 * Evaluates a value against the alarm's operator and threshold. Undefined for anomaly detection, which compares against
 * a band.
 */
const isBreaching = ({ ComparisonOperator, Threshold }: MetricAlarm, value: number): boolean | undefined => {
  if (Threshold === undefined) return undefined;
  switch (ComparisonOperator) {
    case 'GreaterThanOrEqualToThreshold':
      return value >= Threshold;
    case 'GreaterThanThreshold':
      return value > Threshold;
    case 'LessThanThreshold':
      return value < Threshold;
    case 'LessThanOrEqualToThreshold':
      return value <= Threshold;
    default:
      return undefined;
  }
};

const quotedPattern = `"[^"]*"|'[^']*'`;
/** Matches `ALARM(a)` or `AT_LEAST(2, NOT OK, (a, b))`. The capture groups contain the single name or the list. */
const alarmReference = new RegExp(
  String.raw`\b(?:ALARM|OK|INSUFFICIENT_DATA)\s*\(\s*(${quotedPattern}|[^)"']*?)\s*\)|\bAT_LEAST\s*\([^(]*\(((?:${quotedPattern}|[^)"'])*)\)`,
  'gi',
);
const listItem = new RegExp(String.raw`${quotedPattern}|[^,\s][^,]*`, 'g');

/**
 * Extracts the alarm names from a rule such as
 * `ALARM("a") AND NOT OK(arn:aws:cloudwatch:us-west-2:111122223333:alarm:b)`.
 * https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/alarm-combining.html
 */
export const parseChildAlarms = (rule: string): readonly string[] => {
  const names = [...rule.matchAll(alarmReference)]
    .flatMap(([, singleName, list]) => singleName ?? list?.match(listItem) ?? [])
    .map((name) => name.trim().replace(/^(["'])(.*)\1$/, '$2'));
  return [...new Set(names.map((name) => name.replace(/^arn:[\w-]+:cloudwatch:[^:]*:\d*:alarm:/, '')))];
};
