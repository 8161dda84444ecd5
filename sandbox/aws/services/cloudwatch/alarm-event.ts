import type { Dimension } from '@aws-sdk/client-cloudwatch';
import type {
  CloudWatchAlarmCompositeConfiguration,
  CloudWatchAlarmConfiguration,
  CloudWatchAlarmData,
  CloudWatchAlarmEvent,
  CloudWatchAlarmMetricDataQuery,
  CloudWatchAlarmState,
} from 'aws-lambda';
import type { Alarm, AlarmState, MetricAlarm } from './alarm.ts';

/** An alarm that is already in its new state, together with its previous state. */
export interface Transition {
  readonly region: string;
  readonly account: string;
  readonly alarm: Alarm;
  readonly previous: AlarmState;
}

const toDimensionMap = (dimensions: readonly Dimension[] = []): Record<string, string> =>
  Object.fromEntries(dimensions.map(({ Name = '', Value = '' }) => [Name, Value]));

/** A single-metric alarm appears as one query. AWS assigns it a random id. */
const toMetricQueries = ({ settings, plan }: MetricAlarm): CloudWatchAlarmMetricDataQuery[] => {
  const { metric, name: stat, periodMs } = plan.watched;
  const dimensions = toDimensionMap(metric.dimensions);
  return [
    {
      id: 'm1',
      metricStat: {
        metric: { namespace: metric.namespace, name: metric.name, dimensions },
        period: periodMs / 1000,
        stat,
        ...(settings.Unit && { unit: settings.Unit }),
      },
      returnData: true,
    },
  ];
};

const toConfiguration = (alarm: Alarm): CloudWatchAlarmConfiguration | CloudWatchAlarmCompositeConfiguration => {
  const description = alarm.settings.AlarmDescription;
  return {
    ...(description && { description }),
    ...(alarm.kind === 'composite'
      ? { alarmRule: alarm.settings.AlarmRule ?? '' }
      : { metrics: toMetricQueries(alarm) }),
  };
};

const toEventState = ({ value, reason, reasonData, updatedAt }: AlarmState): CloudWatchAlarmState => ({
  value,
  reason,
  ...(reasonData !== undefined && { reasonData }),
  timestamp: formatEventTime(updatedAt),
});

const toAlarmData = ({ alarm, previous }: Transition): CloudWatchAlarmData => ({
  alarmName: alarm.name,
  state: toEventState(alarm.state),
  previousState: toEventState(previous),
  configuration: toConfiguration(alarm),
});

/** Builds the event for a direct Lambda alarm action ("Invoke a Lambda function from an alarm"). */
export const buildLambdaAlarmEvent = (transition: Transition): CloudWatchAlarmEvent => ({
  source: 'aws.cloudwatch',
  alarmArn: transition.alarm.arn,
  accountId: transition.account,
  time: formatEventTime(transition.alarm.state.updatedAt),
  region: transition.region,
  alarmData: toAlarmData(transition),
});

/** `2026-11-23T07:53:12.345+0000`, as CloudWatch writes times in events, messages and reason data. */
export const formatEventTime = (ms: number): string => new Date(ms).toISOString().replace('Z', '+0000');

const padTwoDigits = (value: number): string => String(value).padStart(2, '0');

/** `23/11/26 07:52:00`, as datapoints appear in a StateReason. */
export const formatReasonTime = (ms: number): string => {
  const date = new Date(ms);
  const day = [date.getUTCDate(), date.getUTCMonth() + 1, date.getUTCFullYear() % 100].map(padTwoDigits).join('/');
  return `${day} ${[date.getUTCHours(), date.getUTCMinutes(), date.getUTCSeconds()].map(padTwoDigits).join(':')}`;
};

const weekdays = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];
const months = [
  ['January', 'February', 'March', 'April', 'May', 'June'],
  ['July', 'August', 'September', 'October', 'November', 'December'],
].flat();

/** `Friday 04 August, 2023 12:54:46 UTC`, as in a composite alarm's reason. */
export const formatLongTime = (ms: number): string => {
  const date = new Date(ms);
  const day = `${weekdays[date.getUTCDay()]} ${padTwoDigits(date.getUTCDate())} ${months[date.getUTCMonth()]}`;
  return `${day}, ${date.getUTCFullYear()} ${date.toISOString().slice(11, 19)} UTC`;
};

/** Formats a number as CloudWatch does: whole numbers keep their `.0`. */
export const formatDecimal = (value: number): string => (Number.isInteger(value) ? value.toFixed(1) : String(value));

export const pluraliseCount = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;
