import type { MetricAlarm } from '@aws-sdk/client-cloudwatch';
import { expect, test } from '@jest/globals';
import { toCompositeAlarmView, toLogAlarmView, toMetricAlarmView } from '../../../functions/aws/alarm-view.ts';
import { findClientAlarmProblem } from '../../../functions/readiness/client-alarms.ts';
import type { ClientAlarm } from '../../../functions/state/observation.ts';
import type { AlarmView } from '../../../functions/views.ts';
import { answered, failed } from '../../support/readings.ts';
import { outside } from '../../support/sessions.ts';

const named = { AlarmName: 'a', StateValue: 'OK' } as const;
const metric = (parts: MetricAlarm = {}): AlarmView =>
  toMetricAlarmView(
    {
      ...named,
      MetricName: 'm',
      Period: 60,
      Statistic: 'Minimum',
      ComparisonOperator: 'GreaterThanThreshold',
      Threshold: 0,
      ...parts,
    },
    [],
  );
const band = metric({ ComparisonOperator: 'GreaterThanUpperThreshold', Threshold: undefined });
const empty = metric({ StateValue: 'INSUFFICIENT_DATA' });
const composite = toCompositeAlarmView({ ...named, AlarmRule: 'ALARM(b)' });
const read = (alarm: AlarmView, children?: ClientAlarm['children']): ClientAlarm => ({
  region: outside,
  alarm: answered(alarm),
  ...(children && { children }),
});

test.each<[what: string, ClientAlarm, why: RegExp]>([
  ['has a threshold', read(metric()), /^$/],
  ['has an anomaly band', read(band), /is not an alarm that/],
  ['has no metric, as with PromQL', read(toMetricAlarmView(named, [])), /is not an alarm that/],
  ['is a log alarm', read(toLogAlarmView(named)), /is a log alarm, whose data cannot be verified/],
  ['includes only a log alarm', read(composite, answered([toLogAlarmView(named)])), /does not include an alarm that/],
  ['has no data', read(empty), /is not receiving data/],
  ['includes one usable alarm', read(composite, answered([band, empty, metric()])), /^$/],
  [
    'includes only a composite and a band',
    read(composite, answered([composite, band])),
    /does not include an alarm that/,
  ],
  ['includes alarms that could not be read', read(composite, failed('dark')), /^$/],
])('whether a client alarm can confirm an outage, if it %s', (_, alarm, why) => {
  expect(findClientAlarmProblem(alarm, { name: 'a', mayLackData: false }) ?? '').toMatch(why);
});

test('a client alarm needs no data right after a deployment', () => {
  expect(findClientAlarmProblem(read(empty), { name: 'a', mayLackData: true })).toBeUndefined();
});
