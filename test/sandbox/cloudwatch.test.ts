import type { PutMetricAlarmCommandInput } from '@aws-sdk/client-cloudwatch';
import { expect, test } from '@jest/globals';
import type { CloudWatchAlarmEvent } from 'aws-lambda';
import { evaluateAlarmRule, parseAlarmRule } from '../../sandbox/aws/services/cloudwatch/alarm-rule.ts';
import { evaluateRange, type TreatMissingData } from '../../sandbox/aws/services/cloudwatch/evaluation.ts';
import { parseEmbeddedMetrics } from '../../sandbox/aws/services/cloudwatch/put-metric-data.ts';
import {
  createCloudwatch,
  type LambdaAlarmAction,
  type SnsAlarmAction,
} from '../../sandbox/aws/services/cloudwatch.ts';
import { History } from '../../sandbox/history.ts';
import { callService } from '../support/call-service.ts';
import { manualClock } from '../support/manual-clock.ts';

const account = '111122223333';
const region = 'us-west-2';
const lambdaArn = `arn:aws:lambda:${region}:${account}:function:receive-alarm`;
const topicArn = `arn:aws:sns:${region}:${account}:failover`;

/** CloudWatch under a manual clock, with everything that its alarms have delivered. */
const cloudwatchBench = () => {
  const clock = manualClock(Date.parse('2026-11-23T07:50:00Z'));
  const history = new History(clock);
  const invocations: LambdaAlarmAction[] = [];
  const messages: SnsAlarmAction[] = [];
  const cloudwatch = createCloudwatch({
    clock,
    history,
    account,
    actions: {
      lambda: (action) => invocations.push(action),
      sns: (action) => messages.push(action),
    },
    delays: { visibilityMs: 0 },
  });
  const call = callService(cloudwatch.service, region);

  /** Puts one datapoint of the metric that `alarm` watches, at the current time. */
  const put = (Value: number, MetricName = 'lag') =>
    call('PutMetricData', { Namespace: 'test', MetricData: [{ MetricName, Value, StorageResolution: 1 }] });

  const stateOf = async (name: string) => {
    const { MetricAlarms, CompositeAlarms } = await call('DescribeAlarms', {
      AlarmNames: [name],
      AlarmTypes: ['MetricAlarm', 'CompositeAlarm'],
    });
    // The alarm is either a metric alarm or a composite alarm.
    return [MetricAlarms, CompositeAlarms].flat()[0];
  };

  return { ...cloudwatch, clock, history, invocations, messages, call, put, stateOf };
};

/** An alarm whose threshold is 10, with both actions. */
const alarm = (AlarmName: string, changes: Partial<PutMetricAlarmCommandInput> = {}): PutMetricAlarmCommandInput => ({
  AlarmName,
  Namespace: 'test',
  MetricName: 'lag',
  Statistic: 'Maximum',
  Period: 10,
  EvaluationPeriods: 1,
  Threshold: 10,
  ComparisonOperator: 'GreaterThanThreshold',
  AlarmActions: [lambdaArn, topicArn],
  OKActions: [topicArn],
  ...changes,
});

type Bench = ReturnType<typeof cloudwatchBench>;

/** Puts one value, or none, in each period of 10 s, and evaluates the alarms at the end of the period. */
const live = async ({ put, clock, evaluateNow }: Bench, values: readonly (number | undefined)[]) => {
  for (const value of values) {
    if (value !== undefined) await put(value);
    await clock.advance(10_000);
    evaluateNow();
  }
};

/** The state changes of the alarms so far. */
const changes = ({ history }: Bench) =>
  history.entries.filter(({ kind }) => kind === 'alarm').map(({ detail }) => `${detail?.from} -> ${detail?.to}`);

test('an alarm performs its actions once, on the transition', async () => {
  const bench = cloudwatchBench();
  await bench.call('PutMetricAlarm', alarm('lag'));
  await live(bench, [11, 11, 11]);
  expect(bench.invocations).toHaveLength(1);
  expect(bench.messages.map(({ subject }) => subject)).toEqual(['ALARM: "lag" in US West (Oregon)']);

  await live(bench, [5, 5]);
  expect(bench.invocations).toHaveLength(1);
  expect(bench.messages.map(({ subject }) => subject)).toContain('OK: "lag" in US West (Oregon)');
  expect(changes(bench)).toEqual(['INSUFFICIENT_DATA -> ALARM', 'ALARM -> OK']);
});

test('a metric alarm with a forced state performs its actions, and returns to its real state at the next evaluation', async () => {
  const bench = cloudwatchBench();
  await bench.call('PutMetricAlarm', alarm('lag'));
  await live(bench, [5]);
  await bench.call('SetAlarmState', { AlarmName: 'lag', StateValue: 'ALARM', StateReason: 'a drill' });
  expect(bench.invocations[0]?.event.alarmData.state).toMatchObject({ value: 'ALARM', reason: 'a drill' });
  expect(bench.invocations[0]?.event.alarmData.state).not.toHaveProperty('reasonData');

  bench.evaluateNow();
  expect(await bench.stateOf('lag')).toMatchObject({ StateValue: 'OK' });
  expect(changes(bench)).toEqual(['INSUFFICIENT_DATA -> OK', 'OK -> ALARM', 'ALARM -> OK']);
});

test('high-resolution alarms are evaluated every 10 s, and others every 60 s', async () => {
  const bench = cloudwatchBench();
  await bench.call('PutMetricAlarm', alarm('fast'));
  await bench.call('PutMetricAlarm', alarm('slow', { Period: 60 }));
  bench.start();
  bench.start();
  await bench.put(11);
  await bench.clock.advance(10_000);
  expect([await bench.stateOf('fast'), await bench.stateOf('slow')]).toMatchObject([
    { StateValue: 'ALARM' },
    { StateValue: 'INSUFFICIENT_DATA' },
  ]);
  await bench.clock.advance(50_000);
  expect(await bench.stateOf('slow')).toMatchObject({ StateValue: 'ALARM' });

  bench.stop();
  await bench.put(1);
  await bench.clock.advance(600_000);
  expect(await bench.stateOf('slow')).toMatchObject({ StateValue: 'ALARM' });
});

const treatments: readonly TreatMissingData[] = ['missing', 'ignore', 'breaching', 'notBreaching'];

// The table is from "Configuring how CloudWatch alarms treat missing data". Columns: the datapoints, how many were
// filled in, and the state for each treatment.
test.each([
  ['0 - X - X', 0, ['OK', 'OK', 'OK', 'OK']],
  ['0 - - - -', 2, ['OK', 'OK', 'OK', 'OK']],
  ['- - - - -', 3, ['INSUFFICIENT_DATA', 'keep', 'ALARM', 'OK']],
  ['0 X X - X', 0, ['ALARM', 'ALARM', 'ALARM', 'ALARM']],
  ['- - X - -', 2, ['ALARM', 'keep', 'ALARM', 'OK']],
  // "The alarm does not go immediately into ALARM state", because the breaching datapoint is more recent than
  // `DatapointsToAlarm` allows.
  ['- - - - X', 2, ['INSUFFICIENT_DATA', 'keep', 'ALARM', 'OK']],
  ['- - - X -', 2, ['INSUFFICIENT_DATA', 'keep', 'ALARM', 'OK']],
  ['- - - X 0', 1, ['OK', 'OK', 'OK', 'OK']],
])('an alarm on 3 of 3 data points evaluates "%s", with %d missing points filled in, as %j', (row, filled, states) => {
  const range = row.split(' ').map((point) => (point === '-' ? undefined : point === 'X'));
  const evaluated = treatments.map((treatMissingData) => evaluateRange(range, { m: 3, n: 3, treatMissingData }));
  expect(evaluated.map(({ state }) => state)).toEqual(states);
  expect(evaluated[0]?.filled).toBe(filled);
});

/** The rule of the demo's composite alarm, with two children that have no data. */
const primaryDown = async () => {
  const bench = cloudwatchBench();
  const silent = { AlarmActions: [], OKActions: [] };
  await bench.call('PutMetricAlarm', alarm('data-arriving', { MetricName: 'data', ...silent }));
  await bench.call('PutMetricAlarm', alarm('primary-reachable', { MetricName: 'reach', ...silent }));
  await bench.call('PutCompositeAlarm', {
    AlarmName: 'primary-down',
    AlarmRule: 'ALARM("data-arriving") AND NOT OK("primary-reachable")',
    AlarmActions: [lambdaArn, topicArn],
  });
  return bench;
};

const step = async ({ put, clock, evaluateNow }: Bench, values: Readonly<Record<string, number>>) => {
  for (const [metric, value] of Object.entries(values)) await put(value, metric);
  await clock.advance(10_000);
  evaluateNow();
};

test('a composite alarm follows its children and acts once', async () => {
  const bench = await primaryDown();
  await step(bench, { data: 1, reach: 1 });
  expect(bench.invocations).toHaveLength(0);
  await step(bench, { data: 11, reach: 1 });
  expect(await bench.stateOf('primary-down')).toMatchObject({ StateValue: 'OK' });
  await step(bench, { data: 11, reach: 11 });
  await step(bench, { data: 11, reach: 11 });
  expect(await bench.stateOf('primary-down')).toMatchObject({
    StateValue: 'ALARM',
    StateReason:
      'arn:aws:cloudwatch:us-west-2:111122223333:alarm:primary-reachable transitioned to ALARM at Monday 23 November, 2026 07:50:30 UTC',
  });
  expect(bench.invocations).toHaveLength(1);
  expect(bench.messages).toHaveLength(1);
});

test.each<[rule: string, lag: number[], suppressed: number[], sent: string[]]>([
  ['acts when its wait period ends', [11, 11, 11, 11], [], ['ALARM']],
  ['does not act before', [11, 11, 11], [], []],
  ['discards the action of a state that has ended', [11, 11, 5, 5, 5, 5], [], ['OK']],
  ['waits for as long as its suppressor is in ALARM', [11, 11, 11, 11, 11], [1, 2, 3, 4], []],
  [
    'acts one extension period after its suppressor leaves ALARM',
    [11, 11, 11, 11, 11, 11, 11],
    [1, 2, 3, 4],
    ['ALARM'],
  ],
])('a composite alarm with a suppressor %s', async (_, lag, suppressed, sent) => {
  const bench = cloudwatchBench();
  const silent = { AlarmActions: [], OKActions: [] };
  await bench.call('PutMetricAlarm', alarm('lag', silent));
  await bench.call('PutMetricAlarm', alarm('deploying', { ...silent, MetricName: 'deploying' }));
  await bench.call('PutCompositeAlarm', {
    AlarmName: 'late',
    AlarmRule: 'ALARM(lag)',
    AlarmActions: [topicArn],
    OKActions: [topicArn],
    ActionsSuppressor: 'deploying',
    ActionsSuppressorWaitPeriod: 30,
    ActionsSuppressorExtensionPeriod: 10,
  });
  for (const [period, value] of lag.entries()) {
    await bench.put(suppressed.includes(period) ? 11 : 5, 'deploying');
    await live(bench, [value]);
  }
  expect(bench.messages.map(({ subject }) => subject.split(':')[0])).toEqual(sent);
});

test.each<[rule: string, values: (number | undefined)[], changed: string[]]>([
  ['is not evaluated without data', Array(5).fill(undefined), []],
  ['is evaluated when its warm-up ends', Array(6).fill(undefined), ['INSUFFICIENT_DATA -> ALARM']],
  ['is evaluated as soon as it has data', [undefined, 5], ['INSUFFICIENT_DATA -> OK']],
])('a new alarm with a warm-up %s', async (_, values, changed) => {
  const bench = cloudwatchBench();
  const WarmUpConfiguration = { WarmUpPeriodDurationInMinutes: 1 };
  await bench.call('PutMetricAlarm', alarm('lag', { TreatMissingData: 'breaching', WarmUpConfiguration }));
  await live(bench, values);
  expect(changes(bench)).toEqual(changed);
});

test('a composite alarm keeps a forced state until a child changes', async () => {
  const bench = await primaryDown();
  await step(bench, { data: 1, reach: 1 });
  await bench.call('SetAlarmState', { AlarmName: 'primary-down', StateValue: 'ALARM', StateReason: 'a drill' });
  for (let round = 0; round < 10; round++) await step(bench, { data: 1, reach: 1 });
  expect(await bench.stateOf('primary-down')).toMatchObject({ StateValue: 'ALARM', StateReason: 'a drill' });
  expect(bench.invocations).toHaveLength(1);

  await step(bench, { data: 1, reach: 11 });
  expect(await bench.stateOf('primary-down')).toMatchObject({ StateValue: 'OK' });

  await step(bench, { data: 11, reach: 11 });
  expect(bench.invocations).toHaveLength(2);
});

const statesOfAlarms = { a: 'ALARM', o: 'OK', i: 'INSUFFICIENT_DATA' } as const;

test.each([
  ['OK(o) OR ALARM(o) AND ALARM(o)', true],
  ['(OK(o) OR ALARM(o)) AND ALARM(o)', false],
  ['NOT ALARM(o) AND ALARM(a)', true],
  ['NOT (ALARM(o) OR ALARM(a))', false],
  ['AT_LEAST(2, NOT OK, (a, o, i))', true],
  ['AT_LEAST(33%, ALARM, (a, o, i))', true],
])('the alarm rule %s is %s', (text, expected) => {
  expect(evaluateAlarmRule(parseAlarmRule(text), (name) => statesOfAlarms[name as 'a'])).toBe(expected);
});

test('Lambda receives a metric alarm event with every documented key', async () => {
  const bench = cloudwatchBench();
  await bench.call('PutMetricAlarm', alarm('lag', { AlarmDescription: 'GD lag' }));
  await live(bench, [14.2]);
  const alarmArn = 'arn:aws:cloudwatch:us-west-2:111122223333:alarm:lag';
  expect(bench.invocations).toMatchObject([{ functionArn: lambdaArn, alarmArn, region }]);
  // The event is sent as JSON, so it must survive a JSON round trip.
  const event: CloudWatchAlarmEvent = JSON.parse(JSON.stringify(bench.invocations[0]?.event));
  expect(event).toEqual({
    source: 'aws.cloudwatch',
    alarmArn,
    accountId: '111122223333',
    time: '2026-11-23T07:50:10.000+0000',
    region: 'us-west-2',
    alarmData: {
      alarmName: 'lag',
      state: {
        value: 'ALARM',
        reason: expect.stringMatching(/^Threshold Crossed: 1 out of the last 1 datapoints \[14.2 /),
        reasonData: expect.stringContaining('"recentDatapoints":[14.2]'),
        timestamp: '2026-11-23T07:50:10.000+0000',
      },
      previousState: {
        value: 'INSUFFICIENT_DATA',
        reason: 'Unchecked: Initial alarm creation',
        timestamp: '2026-11-23T07:50:00.000+0000',
      },
      configuration: {
        description: 'GD lag',
        metrics: [
          {
            id: 'm1',
            metricStat: {
              metric: { namespace: 'test', name: 'lag', dimensions: {} },
              period: 10,
              stat: 'Maximum',
            },
            returnData: true,
          },
        ],
      },
    },
  });
});

test('the history lists state changes of metric alarms, and of composite alarms only on request', async () => {
  const { call } = cloudwatchBench();
  await call('PutMetricAlarm', alarm('lag'));
  await call('SetAlarmState', { AlarmName: 'lag', StateValue: 'ALARM', StateReason: 'a test' });
  const answer = await call('DescribeAlarmHistory', { AlarmName: 'lag' });
  expect(answer).toMatchObject({
    AlarmHistoryItems: [
      {
        HistorySummary: 'Alarm updated from INSUFFICIENT_DATA to ALARM',
        HistoryData: expect.stringContaining('"newState":{"stateValue":"ALARM","stateReason":"a test"}'),
      },
    ],
  });
  expect(await call('DescribeAlarmHistory', { AlarmTypes: ['CompositeAlarm'] })).toEqual({ AlarmHistoryItems: [] });
});

test('composite alarms are hidden from a caller that is not allowed to describe all alarms', async () => {
  const { call } = await primaryDown();
  const AlarmTypes = ['MetricAlarm', 'CompositeAlarm'];
  expect(await call('DescribeAlarms', { AlarmTypes })).toMatchObject({ CompositeAlarms: { length: 1 } });
  expect(await call('DescribeAlarms', { AlarmTypes }, { allows: (resource) => resource !== '*' })).toMatchObject({
    MetricAlarms: { length: 2 },
    CompositeAlarms: [],
  });
});

test('statistics combine single values, values with counts and statistic sets', async () => {
  const bench = cloudwatchBench();
  await bench.call('PutMetricData', {
    Namespace: 'test',
    MetricData: [
      { MetricName: 'lag', Value: 4 },
      { MetricName: 'lag', Values: [1, 10], Counts: [2, 1] },
      { MetricName: 'lag', StatisticValues: { SampleCount: 4, Sum: 40, Minimum: 0.5, Maximum: 30 } },
    ],
  });
  const names = ['Sum', 'SampleCount', 'Average', 'Minimum', 'Maximum'];
  const { MetricDataResults } = await bench.call('GetMetricData', {
    StartTime: new Date('2026-11-23T07:00:00Z'),
    EndTime: new Date('2026-11-23T08:00:00Z'),
    MetricDataQueries: names.map((Stat, n) => ({
      Id: `m${n}`,
      MetricStat: { Metric: { Namespace: 'test', MetricName: 'lag' }, Period: 60, Stat },
    })),
  });
  expect(MetricDataResults).toMatchObject([56, 8, 7, 0.5, 30].map((value) => ({ Values: [value] })));
});

test('a user can find a metric by one of its dimensions and read its statistics with their unit', async () => {
  const { call } = cloudwatchBench();
  const lag = (Value: string) => ({ MetricName: 'lag', Dimensions: [{ Name: 'Datastore', Value }] });
  const MetricData = [1, 3].map((Value) => ({ ...lag('sessions'), Value, Unit: 'Seconds' }));
  await call('PutMetricData', { Namespace: 'test', MetricData: [...MetricData, { ...lag('carts'), Value: 9 }] });

  const metric = { Namespace: 'test', ...lag('sessions') };
  expect(await call('ListMetrics', { Dimensions: metric.Dimensions })).toEqual({ Metrics: [metric] });
  const hour = { StartTime: new Date('2026-11-23T07:00:00Z'), EndTime: new Date('2026-11-23T08:00:00Z'), Period: 60 };
  expect(await call('GetMetricStatistics', { ...metric, ...hour, Statistics: ['Sum', 'Maximum'] })).toEqual({
    Label: 'lag',
    Datapoints: [{ Timestamp: new Date('2026-11-23T07:50:00Z'), Sum: 4, Maximum: 3, Unit: 'Seconds' }],
  });
});

test('a log line in the embedded metric format becomes a metric for each set of dimensions', () => {
  const line = JSON.stringify({
    _aws: {
      Timestamp: 1_795_471_077_164,
      CloudWatchMetrics: [
        {
          Namespace: 'Ours',
          Dimensions: [['service', 'Error'], ['service']],
          Metrics: [{ Name: 'StepFailed', Unit: 'Count' }],
        },
      ],
    },
    service: 'PromoteRegion',
    Error: 'PlanChanged',
    StepFailed: 1,
  });
  const Timestamp = new Date(1_795_471_077_164);
  const service = { Name: 'service', Value: 'PromoteRegion' };
  expect(parseEmbeddedMetrics(line)).toEqual([
    {
      Namespace: 'Ours',
      MetricData: [
        {
          MetricName: 'StepFailed',
          Dimensions: [service, { Name: 'Error', Value: 'PlanChanged' }],
          Value: 1,
          Timestamp,
        },
        { MetricName: 'StepFailed', Dimensions: [service], Value: 1, Timestamp },
      ],
    },
  ]);
});
