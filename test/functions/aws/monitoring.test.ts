import { expect, test } from '@jest/globals';
import { parseChildAlarms, toMetricAlarmView } from '../../../functions/aws/alarm-view.ts';
import { monitoring } from '../../../functions/aws/monitoring.ts';
import { AwsError, type Operation } from '../../../sandbox/aws/service.ts';
import { ago, west } from '../../support/sessions.ts';
import { frontWorld } from './front-world.ts';

const minute = (before: number) => new Date(ago(before * 60));
const metricAlarm = (more: object = {}) => ({
  AlarmName: 'errors',
  StateValue: 'ALARM',
  Namespace: 'App',
  MetricName: 'Errors',
  Dimensions: [{ Name: 'Service', Value: 'web' }],
  Period: 120,
  Statistic: 'Sum',
  Threshold: 5,
  ComparisonOperator: 'GreaterThanThreshold',
  ...more,
});
const dataOf = (Values: number[], more: object = {}) => ({
  Id: 'watched',
  Timestamps: Values.map((_, index) => minute(index + 1)),
  Values,
  StatusCode: 'Complete',
  ...more,
});
/** Builds the monitoring port from these operations, and captures the `GetMetricData` inputs. */
const over = (operations: Record<string, Operation>) => {
  const asked: unknown[] = [];
  const answer: Operation = (input, call) => {
    asked.push(input);
    return operations.GetMetricData?.(input, call) ?? { MetricDataResults: [] };
  };
  const { world, calls } = frontWorld([{ id: 'monitoring', operations: { ...operations, GetMetricData: answer } }]);
  return { port: monitoring(world), asked, calls };
};

test('composite and metric alarms are read with an hour of data, latest first', async () => {
  const { port, asked } = over({
    DescribeAlarms: () => ({
      MetricAlarms: [metricAlarm()],
      CompositeAlarms: [{ AlarmName: 'both', StateValue: 'OK', AlarmRule: 'ALARM("errors") OR ALARM(other)' }],
    }),
    GetMetricData: () => ({ MetricDataResults: [dataOf([6, 2])] }),
  });
  expect(await port.readAlarms(west, ['errors', 'both'])).toEqual({
    outcome: 'answered',
    value: [
      { name: 'both', state: 'OK', kind: 'composite', recent: [], children: ['errors', 'other'] },
      {
        name: 'errors',
        state: 'ALARM',
        kind: 'metric',
        recent: [
          { at: minute(1), value: 6, breaches: true },
          { at: minute(2), value: 2, breaches: false },
        ],
        periodSeconds: 120,
        children: [],
      },
    ],
  });
  expect(asked).toMatchObject([{ StartTime: minute(60), EndTime: minute(0), ScanBy: 'TimestampDescending' }]);
});

const mathOf = (Period: number) => ({
  Metrics: [
    { Id: 'e', Expression: 'a / b', ReturnData: true },
    { Id: 'a', ReturnData: false, MetricStat: { Metric: { Namespace: 'App', MetricName: 'A' }, Period, Stat: 'Sum' } },
  ],
  MetricName: undefined,
  Period: undefined,
  Namespace: undefined,
  Statistic: undefined,
});
test.each<[what: string, minutes: number, periodSeconds: number, alarm: object]>([
  ['an alarm with a period of an hour', 180, 3600, { Period: 3600 }],
  // An expression may depend on the whole window, so a longer window would change its result.
  ['a metric math alarm', 3, 60, mathOf(60)],
  ['a metric math alarm over five minutes', 15, 300, mathOf(300)],
])('for %s, the last three periods are read: %d minutes', async (_, minutes, periodSeconds, alarm) => {
  const { port, asked } = over({
    DescribeAlarms: () => ({ MetricAlarms: [metricAlarm(alarm)] }),
    GetMetricData: ({ MetricDataQueries }) => ({
      MetricDataResults: MetricDataQueries.map(({ Id }: { Id: string }) => dataOf([Id === 'a' ? 99 : 1], { Id })),
    }),
  });
  expect(await port.readAlarms(west, ['errors'])).toMatchObject({
    value: [{ periodSeconds, recent: [{ value: 1, breaches: false }] }],
  });
  expect(asked).toMatchObject([{ StartTime: minute(minutes), EndTime: minute(0) }]);
});

test('all pages of alarms and data are read, a failed page fails the read, and an empty list of names skips the call', async () => {
  const pages: Record<string, Operation> = {
    DescribeAlarms: ({ NextToken }) =>
      NextToken
        ? { MetricAlarms: [metricAlarm()] }
        : { MetricAlarms: [metricAlarm({ AlarmName: 'a' })], NextToken: 'n' },
    GetMetricData: ({ NextToken }) => ({
      MetricDataResults: [dataOf([NextToken ? 2 : 1])],
      ...(!NextToken && { NextToken: 'n' }),
    }),
  };
  const recent = [{ value: 1 }, { value: 2 }];
  expect(await over(pages).port.readAlarms(west, ['a', 'errors'])).toMatchObject({
    value: [
      { name: 'a', recent },
      { name: 'errors', recent },
    ],
  });
  const lost: Operation = ({ NextToken }) => {
    if (NextToken) throw new AwsError('AccessDenied', 'no', { status: 403 });
    return { MetricAlarms: [], NextToken: 'n' };
  };
  expect(await over({ DescribeAlarms: lost }).port.readAlarms(west, ['a'])).toMatchObject({ outcome: 'refused' });

  const { port, calls } = over({});
  expect(await port.readAlarms(west, [])).toEqual({ outcome: 'answered', value: [] });
  expect(calls()).toEqual([]);
});

test.each([
  [3, ['a', 'b', 'c']],
  [undefined, ['c']],
  [undefined, []],
])('the replication lag is the largest of the latest values: %s for the nodes %j', async (value, nodes) => {
  const lags: Record<string, number[]> = { a: [1, 90], b: [3] };
  const { port } = over({
    GetMetricData: ({ MetricDataQueries }) => ({
      MetricDataResults: MetricDataQueries.map(({ Id }: { Id: string }, index: number) =>
        dataOf(lags[nodes[index] ?? ''] ?? [], { Id }),
      ),
    }),
  });
  expect(await port.readReplicationLag(nodes)).toEqual({ outcome: 'answered', value });
});

test.each([
  ['ALARM("a") AND NOT OK("b")', ['a', 'b']],
  ["(ALARM('a b') OR INSUFFICIENT_DATA( c-d ))", ['a b', 'c-d']],
  ['OK(arn:aws:cloudwatch:us-west-2:111122223333:alarm:with:colon)', ['with:colon']],
  ['ALARM("(odd) name") OR ALARM("(odd) name")', ['(odd) name']],
  ['AT_LEAST(2, ALARM, (a, b c ,"d, (e)")) AND OK(f)', ['a', 'b c', 'd, (e)', 'f']],
  ['AT_LEAST(50%, NOT OK, (arn:aws:cloudwatch:us-west-2:111122223333:alarm:a))', ['a']],
  ['TRUE', []],
])('the rule %s references the alarms %j', (rule, expected) => {
  expect(parseChildAlarms(rule)).toEqual(expected);
});

test.each([
  ['GreaterThanThreshold', [false, true]],
  ['GreaterThanOrEqualToThreshold', [true, true]],
  ['LessThanThreshold', [false, false]],
  ['LessThanOrEqualToThreshold', [true, false]],
  // An anomaly detection alarm has a band instead of a threshold.
  ['LessThanLowerThreshold', [undefined, undefined]],
])('with the operator %s and threshold 5, the values 5 and 6 breach: %j', (ComparisonOperator, expected) => {
  const alarm = { AlarmName: 'a', StateValue: 'OK' as const, Threshold: 5, ComparisonOperator };
  const { recent } = toMetricAlarmView(
    alarm as Parameters<typeof toMetricAlarmView>[0],
    [5, 6].map((value) => ({ at: minute(0), value })),
  );
  expect(recent.map(({ breaches }) => breaches)).toEqual(expected);
});

test.each(['GREEN', 'ok', 5])('the unknown alarm state %s is rejected', (StateValue) => {
  const alarm = { AlarmName: 'a', StateValue } as Parameters<typeof toMetricAlarmView>[0];
  expect(() => toMetricAlarmView(alarm, [])).toThrow('an unknown alarm state');
});

const refusesTheType = () => {
  throw new AwsError('ValidationError', "Value at 'alarmTypes' failed to satisfy constraint");
};

test.each([
  ['has one', () => ({ LogAlarms: [{ AlarmName: 'logged', StateValue: 'ALARM' }] }), ['metric', 'log']],
  ['does not support that type', refusesTheType, ['metric']],
])(
  'a name that matches no other alarm is looked up as a log alarm, in a Region that %s',
  async (_, logAlarms, kinds) => {
    const asked: unknown[] = [];
    const { port } = over({
      DescribeAlarms: ({ AlarmNames, AlarmTypes }) => {
        if (!AlarmTypes.includes('LogAlarm')) return { MetricAlarms: [metricAlarm()] };
        asked.push(AlarmNames);
        return logAlarms();
      },
    });
    await port.readAlarms(west, ['errors']);
    expect(await port.readAlarms(west, ['errors', 'logged'])).toMatchObject({ value: kinds.map((kind) => ({ kind })) });
    expect(asked).toEqual([['logged']]);
  },
);
