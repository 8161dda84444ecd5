import { expect, test } from '@jest/globals';
import { createAlarmForwarder, isForwardingOwnAlarm } from '../../../functions/paging/io/stopped-checks.ts';
import { minuteMs } from '../../../functions/shared/time.ts';
import type { AlarmView } from '../../../functions/views.ts';
import { stage } from '../../support/ports.ts';
import { config, east, metricAlarm, west } from '../../support/sessions.ts';

const key = 'failover-checks-stopped';
const [firing, clear] = [{ state: 'ALARM' }, { state: 'OK' }] as const;
const [trigger, resolution] = [{ toOpen: { key, closedBy: 'page' }, toResolve: [] }, { toResolve: [key] }];

type Read = readonly [minutesLater: number, alarm: Partial<AlarmView>];

const aRegion = () => {
  const it = stage({ config: { ...config, pager: true } });
  /** Each read is a cold start, so that only the journal carries state. Returns all that the pager has received. */
  const read = async (...reads: readonly Read[]) => {
    for (const [minutes, alarm] of reads) {
      it.reality.now += minutes * minuteMs;
      it.alarms.set(west, [metricAlarm(key, { kind: 'composite', ...alarm })]);
      await createAlarmForwarder(it.ports, it.settings)();
    }
    return it.pages.map(({ pager }) => pager);
  };
  return { ...it, read };
};

// biome-ignore format: one story on each line
test.each<[rule: string, readonly Read[], readonly object[]]>([
  ['a quiet alarm sends nothing', [[0, clear], [5, clear]], []],
  ['a lasting alarm is sent once', [[0, firing], [5, firing], [5, firing], [60, firing]], [trigger]],
  ['its end is sent once', [[0, firing], [5, firing], [5, clear], [5, clear]], [trigger, resolution]],
  ['an alarm is not sent before its own wait is over', [[0, firing], [4, firing]], []],
  ['an alarm that has cleared starts again', [[0, firing], [5, clear], [5, firing]], []],
  ['a read from before an outage of the Region does not count', [[0, firing], [12, firing]], []],
  ['the read after that counts', [[0, firing], [12, firing], [5, firing]], [trigger]],
  ['a silenced alarm is not sent', [[0, firing], [5, { ...firing, areActionsDisabled: true }]], []],
])('%s', async (_, reads, expected) => {
  expect(await aRegion().read(...reads)).toEqual(expected);
});

test('a trigger that the topic rejected is sent with the next read', async () => {
  const { hooks, read } = aRegion();
  hooks.fail('pager.notify');
  expect(await read([0, firing], [5, firing], [30, firing])).toEqual([]);
  hooks.before('pager.notify', () => undefined);
  expect(await read([5, firing])).toEqual([trigger]);
});

test('a trigger is resolved even if its sender stopped right after it', async () => {
  const { hooks, read } = aRegion();
  hooks.after('pager.notify', () => Promise.reject(new Error('stopped')));
  expect(await read([0, firing], [5, firing], [5, clear])).toEqual([trigger, resolution]);
});

test('an alarm that cannot be read resolves nothing', async () => {
  const { hooks, read } = aRegion();
  await read([0, firing], [5, firing]);
  hooks.fail(`monitoring.readAlarms ${west}`);
  expect(await read([5, clear])).toEqual([trigger]);
});

test.each([
  [true, 2],
  [false, 0],
])('with pager: %s, ten passes read the alarm %i times', async (pager, expected) => {
  const { ports, settings, hooks, reality } = stage({ config: { ...config, pager } });
  const forward = createAlarmForwarder(ports, settings);
  for (let pass = 0; pass < 10; pass++, reality.now += minuteMs) await forward();
  expect(hooks.calls.filter((call) => call.startsWith(`monitoring.readAlarms ${west}`))).toHaveLength(expected);
});

test("another Region's alarm has its own incident, until that Region forwards it", async () => {
  const { alarms, ports, read } = aRegion();
  const remoteKey = `${east}-${key}`;
  alarms.set(east, [metricAlarm(key, { kind: 'composite' })]);
  Object.assign(ports.functions, { isForwardingAlarm: () => Promise.reject(new Error('Lambda is down')) });
  await read([0, clear], [5, clear]);
  Object.assign(ports.functions, { isForwardingAlarm: async () => true });
  expect(await read([5, clear])).toEqual([
    { toOpen: { key: remoteKey, closedBy: 'page' }, toResolve: [] },
    { toResolve: [remoteKey] },
  ]);
});

// biome-ignore format: one story on each line
test.each<[expected: boolean, when: string, readonly Read[], minutesLater: number, isTopicDown?: true]>([
  [false, 'it has not read the alarm', [], 0],
  [true, 'it will with its next read', [[0, firing]], 5],
  [false, 'it stopped after its first read', [[0, firing]], 12],
  [true, 'it has sent the trigger', [[0, firing], [5, firing]], 60],
  [false, 'its topic rejects the trigger', [[0, firing], [5, firing]], 0, true],
])('a Region reports that it forwards its alarm: %s, if %s', async (expected, _, reads, minutes, isTopicDown = undefined) => {
  const { hooks, ports, read, reality } = aRegion();
  if (isTopicDown) hooks.fail('pager.notify');
  await read(...reads);
  reality.now += minutes * minuteMs;
  expect(await isForwardingOwnAlarm(ports, west)).toBe(expected);
});
