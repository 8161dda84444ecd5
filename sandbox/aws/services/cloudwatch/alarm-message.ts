import type { Alarm, CompositeAlarm, MetricAlarm } from './alarm.ts';
import { formatEventTime, type Transition } from './alarm-event.ts';

/** SNS subjects must be shorter than 100 characters, so CloudWatch truncates the alarm name to fit. */
const MAX_SUBJECT = 99;

/** `ALARM: "name" in US West (Oregon)`. */
export const formatAlarmSubject = ({ alarm, region }: Transition): string => {
  const start = `${alarm.state.value}: "`;
  const end = `" in ${getRegionDisplayName(region)}`;
  const maxNameLength = MAX_SUBJECT - start.length - end.length;
  return (
    start + (alarm.name.length > maxNameLength ? `${alarm.name.slice(0, maxNameLength - 3)}...` : alarm.name) + end
  );
};

const getMetricFields = ({ settings: { MetricName, Namespace, Statistic, Unit, Dimensions = [] } }: MetricAlarm) => ({
  MetricName,
  Namespace,
  StatisticType: 'Statistic',
  Statistic: Statistic?.toUpperCase(),
  Unit: Unit ?? null,
  Dimensions: Dimensions.map(({ Name, Value }) => ({ value: Value, name: Name })),
});

const buildTrigger = (alarm: MetricAlarm) => {
  const { settings, plan } = alarm;
  return {
    ...getMetricFields(alarm),
    Period: plan.periodMs / 1000,
    EvaluationPeriods: plan.n,
    ...(settings.DatapointsToAlarm !== undefined && { DatapointsToAlarm: settings.DatapointsToAlarm }),
    ComparisonOperator: plan.comparison,
    Threshold: plan.threshold,
    TreatMissingData: settings.TreatMissingData ?? 'missing',
    EvaluateLowSampleCountPercentile: settings.EvaluateLowSampleCountPercentile ?? '',
  };
};

const listTriggeringChildren = ({ state }: CompositeAlarm) =>
  (state.triggering ?? []).map(({ arn, value, at }) => ({
    Arn: arn,
    State: { Value: value, Timestamp: formatEventTime(at) },
  }));

const getCommonFields = ({ alarm, previous, account, region }: Transition) => ({
  AlarmName: alarm.name,
  AlarmDescription: alarm.settings.AlarmDescription ?? null,
  AWSAccountId: account,
  NewStateValue: alarm.state.value,
  NewStateReason: alarm.state.reason,
  StateChangeTime: formatEventTime(alarm.state.updatedAt),
  Region: getRegionDisplayName(region),
  AlarmArn: alarm.arn,
  OldStateValue: previous.value,
  OKActions: alarm.settings.OKActions ?? [],
  AlarmActions: alarm.settings.AlarmActions ?? [],
  InsufficientDataActions: alarm.settings.InsufficientDataActions ?? [],
});

const getTypeSpecificFields = (alarm: Alarm) =>
  alarm.kind === 'composite'
    ? { AlarmRule: alarm.settings.AlarmRule, TriggeringChildren: listTriggeringChildren(alarm) }
    : { AlarmConfigurationUpdatedTimestamp: formatEventTime(alarm.configuredAt), Trigger: buildTrigger(alarm) };

/**
 * Builds the JSON message for SNS, following the schemas in "Notifying users on alarm changes" (CloudWatch user guide).
 */
export const buildAlarmMessage = (transition: Transition): string =>
  JSON.stringify({ ...getCommonFields(transition), ...getTypeSpecificFields(transition.alarm) });

/** Region display names, as used in alarm messages (AWS regional endpoints page). */
const displayNames: Readonly<Record<string, string>> = {
  'us-east-1': 'US East (N. Virginia)',
  'us-east-2': 'US East (Ohio)',
  'us-west-1': 'US West (N. California)',
  'us-west-2': 'US West (Oregon)',
  'ca-central-1': 'Canada (Central)',
  'eu-west-1': 'EU (Ireland)',
  'eu-west-2': 'EU (London)',
  'eu-west-3': 'EU (Paris)',
  'eu-central-1': 'EU (Frankfurt)',
  'eu-north-1': 'EU (Stockholm)',
  'ap-northeast-1': 'Asia Pacific (Tokyo)',
  'ap-northeast-2': 'Asia Pacific (Seoul)',
  'ap-south-1': 'Asia Pacific (Mumbai)',
  'ap-southeast-1': 'Asia Pacific (Singapore)',
  'ap-southeast-2': 'Asia Pacific (Sydney)',
  'sa-east-1': 'South America (Sao Paulo)',
};

const getRegionDisplayName = (region: string): string => displayNames[region] ?? region;
