import { CloudWatchClient, PutMetricAlarmCommand, PutMetricDataCommand } from '@aws-sdk/client-cloudwatch';
import { expect, test } from '@jest/globals';
import { App, Stack } from 'aws-cdk-lib';
import { getDisplayName } from '../../functions/contract/default-backups.ts';
import { names } from '../../functions/contract/names.ts';
import { type CacheMetricName, FailoverCache } from '../../infra/index.ts';
import { codeUnder, pageOf, rowsUnder } from '../docs/markdown.ts';
import { hour, losePrimary, minute, second, staysFor, untilPublished } from '../scenarios/moves.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { play } from './run.ts';

const page = pageOf('docs/monitoring.md');

const inWorld = async (world: Partial<Scenario>, story: Scenario['play']): Promise<void> => {
  const scenario = { name: 'monitoring', about: '', ...world, play: story, expect: { converges: false } };
  const { failure } = await play({ seed: 1, scenario });
  if (failure) throw failure;
};

interface Directive {
  readonly Namespace: string;
  readonly Dimensions: readonly (readonly string[])[];
  readonly Metrics: readonly { readonly Name: string; readonly Unit: string }[];
}

const publishedIn = ({ history }: Stage): readonly string[] =>
  history.entries
    .filter(({ kind, detail }) => kind === 'log' && String(detail?.message).startsWith('{"_aws"'))
    .flatMap(({ detail }): Directive[] => JSON.parse(String(detail?.message))._aws.CloudWatchMetrics)
    .flatMap(({ Namespace, Dimensions, Metrics }) =>
      Metrics.flatMap(({ Name, Unit }) => Dimensions.map((set) => [Namespace, Name, set.join(', '), Unit].join(' | '))),
    );

/** A deployment's name is not part of its metrics. */
const expectConstructToMatch = ({ history, config }: Stage): void => {
  const stack = new Stack(new App());
  const lines = history.entries
    .filter(({ kind, detail }) => kind === 'log' && String(detail?.message).startsWith('{"_aws"'))
    .map(({ region, detail }) => ({ region, ...JSON.parse(String(detail?.message)) }))
    .filter(({ Datastore }) => Datastore);
  for (const [index, { region, _aws, ...values }] of lines.entries()) {
    const cache = new FailoverCache(stack, `Cache${index}`, {
      config: { ...config, name: 'staging' },
      name: getDisplayName(config, values.Datastore),
      region,
    });
    const {
      Namespace,
      Dimensions: [keys = []],
      Metrics,
    }: Directive = _aws.CloudWatchMetrics[0];
    for (const { Name } of Metrics) {
      const metric = cache.metric(
        Name as CacheMetricName,
        values.Reason && { dimensionsMap: { Reason: values.Reason } },
      );
      expect([metric.namespace, metric.dimensions]).toEqual([
        Namespace,
        Object.fromEntries(keys.map((key) => [key, values[key]])),
      ]);
    }
  }
};

test('the functions publish the metrics that the manual lists and that FailoverCache returns', () =>
  inWorld({ shape: 'backups', profile: 'economy' }, async (stage) => {
    await stage.alarms.force(stage.preferred, names.primaryDownAlarm(stage.datastore), 'ALARM');
    await stage.people.start(stage.preferred, { mode: 'none that exists' });
    await stage.advance(5 * minute);
    losePrimary(stage);
    await stage.advance(10 * minute);
    const [, namespace] = /in the `(\w+)` namespace/.exec(page.text) ?? [];
    const listed = rowsUnder(page, 'Metrics').map((row) => [namespace, ...row.slice(0, 3)].join(' | '));
    expect(new Set(publishedIn(stage))).toEqual(new Set(listed));
    expectConstructToMatch(stage);
  }));

test("a failover sends an event that matches the manual's pattern", () =>
  inWorld({ profile: 'fast' }, async (stage) => {
    losePrimary(stage);
    const sent = await stage.next(
      'the event of a promotion',
      ({ name, detail }) => name === 'events:PutEvents' && Object(detail?.detail).outcome === 'lossy',
      { within: hour },
    );
    const [event, pattern] = [Object(sent.detail), JSON.parse(codeUnder(page, 'Events')[0])];
    expect(pattern).toEqual({
      source: [event.source],
      'detail-type': [event['detail-type']],
      detail: { outcome: expect.arrayContaining([event.detail.outcome]) },
    });
  }));

const optionsOf = (command = '') =>
  Object.fromEntries([...command.matchAll(/--([\w-]+) (\S+)/g)].map(([, name, value]) => [name, value]));
const alarm = optionsOf(codeUnder(pageOf('docs/deploy.md'), 'Turn on automatic failover')[0]);
const job = optionsOf(codeUnder(page, 'Use your own metrics as a client alarm').at(-1));

/** Makes the manual's alarm the client alarm. The witness fails, so no run promotes without that alarm. */
const dependOnAlarm = async (stage: Stage, TreatMissingData = 'missing') => {
  const [{ region = '', name = '' } = {}] = stage.config.datastores[stage.datastore]?.clientAlarms ?? [];
  const cloudWatch = stage.session.connect(CloudWatchClient, region);
  await cloudWatch.send(
    new PutMetricAlarmCommand({
      AlarmName: name,
      Namespace: alarm.namespace,
      MetricName: alarm['metric-name'],
      Statistic: alarm.statistic,
      Period: Number(alarm.period),
      EvaluationPeriods: Number(alarm['evaluation-periods']),
      ComparisonOperator: alarm['comparison-operator'],
      Threshold: Number(alarm.threshold),
      TreatMissingData,
    }),
  );
  stage.faults.add({ region: stage.witness, service: 'lambda' }, { kind: '500-before' });
  return {
    force: () => stage.alarms.force(region, name, 'ALARM'),
    state: () => stage.alarms.state(region, name),
    /** Sends one value a minute, as the job does. */
    send: async (values: readonly number[]): Promise<void> => {
      for (const Value of values) {
        const MetricData = [{ MetricName: job['metric-name'], Value }];
        await cloudWatch.send(new PutMetricDataCommand({ Namespace: job.namespace, MetricData }));
        await stage.advance(minute);
      }
    },
  };
};

test('values that show the outage two minutes late confirm it', () =>
  inWorld({ profile: 'economy' }, async (stage) => {
    const { send } = await dependOnAlarm(stage);
    await send([0, 0, 0]);
    losePrimary(stage);
    await send([0, 0, 1, 1, 1, 1]);
    await untilPublished(stage, stage.preferred, second);
  }));

test('a forced alarm state is not a confirmation', () =>
  inWorld({ profile: 'economy' }, async (stage) => {
    const { force } = await dependOnAlarm(stage, 'ignore');
    losePrimary(stage);
    for (let round = 0; round < 16; round += 1) {
      await force();
      await staysFor(stage, 30 * second);
    }
  }));

test.each([
  ['missing data', []],
  ['one old value', [1]],
])('an alarm that fires on %s is not a confirmation', (_, values) =>
  inWorld({ profile: 'economy' }, async (stage) => {
    const { send, state } = await dependOnAlarm(stage, 'breaching');
    await send(values);
    losePrimary(stage);
    await staysFor(stage, 8 * minute);
    expect(await state()).toBe('ALARM');
  }),
);
