import { expect, test } from '@jest/globals';
import { everyPart } from './configurations.ts';
import { memberStack } from './synthesised.ts';

/** The alarms in us-west-2 by name, each with the states that are sent to the pager. */
const alarmsWith = (fewerWakes: boolean) => {
  const stack = memberStack({ ...everyPart, fewerWakes, wakeOnCompositeAlarms: false }, 'us-west-2');
  const idOf = (name: string) =>
    Object.entries(stack.resources).find(([, { Properties }]) => Properties?.TopicName === name)?.[0];
  const alarms = [...stack.ofType('AWS::CloudWatch::Alarm'), ...stack.ofType('AWS::CloudWatch::CompositeAlarm')];
  const statesFor = (topic: string, properties: Readonly<Record<string, unknown>>) =>
    ['Alarm', 'InsufficientData'].filter((state) =>
      JSON.stringify(properties[`${state}Actions`] ?? []).includes(`"${idOf(topic)}"`),
    );
  return new Map(
    alarms.map(({ Properties }) => [
      Properties.AlarmName,
      {
        properties: Properties,
        pager: statesFor('failover-pager', Properties),
        mail: statesFor('failover', Properties),
      },
    ]),
  );
};

const [before, after] = [alarmsWith(false), alarmsWith(true)];

test("with fewerWakes, only the dead man's switches reach the pager later, and email still gets every alarm", () => {
  const changed = [...after].filter(([name, { pager }]) => pager.join() !== before.get(name)?.pager.join());
  expect(Object.fromEntries(changed.map(([name, { pager }]) => [name, pager]))).toEqual({
    'failover-sessions-probe-ran': [],
    'failover-caches-unwatched': ['Alarm'],
    'failover-services-unwatched': ['Alarm'],
    'failover-checks-stopped': ['Alarm'],
  });
  expect([...before].filter(([name, { mail }]) => mail.join() !== after.get(name)?.mail.join())).toEqual([]);
});

test('checks-stopped has both switches in its rule, and no long-running alarm can mask it', () => {
  const { AlarmRule, ActionsSuppressor } = { ...after.get('failover-checks-stopped')?.properties };
  expect(JSON.stringify(AlarmRule)).toMatch(/ALARM\(.*ProbeRan.* OR INSUFFICIENT_DATA\(.*Unwatched/);
  expect(JSON.stringify(ActionsSuppressor)).toContain('ExecutionsTimedOut');
});

test('probe-ran waits for its first data only with fewerWakes', () => {
  const warmUps = [before, after].map(
    (alarms) => alarms.get('failover-sessions-probe-ran')?.properties.WarmUpConfiguration,
  );
  expect(warmUps).toEqual([undefined, { WarmUpPeriodDurationInMinutes: 10 }]);
});
