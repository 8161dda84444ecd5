import { expect, test } from '@jest/globals';
import { findAlarmAfterMove, findLaterPrimary } from '../../../functions/game-day/soak.ts';
import type { AlarmView } from '../../../functions/views.ts';
import { answered, failed } from '../../support/readings.ts';
import { ago, east, metricAlarm, now, outside, west } from '../../support/sessions.ts';

const point = (seconds: number, breaches: boolean) => ({ at: new Date(ago(seconds)), value: 1, breaches });
const raised = (...recent: AlarmView['recent']) => metricAlarm('errors', { state: 'ALARM', periodSeconds: 60, recent });
const composite: AlarmView = { name: 'errors', kind: 'composite', state: 'ALARM', recent: [], children: ['errors'] };

test.each<[counts: boolean, why: string, followedSeconds: number, AlarmView, children?: AlarmView[]]>([
  [false, 'it is OK', 600, { ...raised(point(60, true)), state: 'OK' }],
  [false, 'its period began during the move', 60, raised(point(90, true))],
  [true, 'its period began after the move', 120, raised(point(90, true))],
  [false, 'its data is good again', 600, raised(point(60, false), point(660, true))],
  [false, 'it has no data, and may still recover', 419, raised()],
  [true, 'it has no data, and should have recovered', 420, raised()],
  [false, 'the move raised a part of it', 60, composite, [raised(point(90, true))]],
  [true, 'a part of it was raised later', 120, composite, [raised(point(90, true))]],
])('a client alarm ends the soak: %s, if %s', (...[counts, , followedSeconds, alarm, children]) => {
  const alarms = [
    { region: outside, alarm: failed('dark') },
    { region: outside, alarm: answered(alarm), ...(children && { children: answered(children) }) },
  ];
  expect(findAlarmAfterMove(alarms, { followedAt: ago(followedSeconds), now })).toBe(counts ? 'errors' : undefined);
});

test.each([
  [419, undefined],
  [420, 'errors'],
])('an alarm without a period recovers as if its period were one minute: after %i s', (seconds, name) => {
  const alarms = [{ region: outside, alarm: answered(composite) }];
  expect(findAlarmAfterMove(alarms, { followedAt: ago(seconds), now })).toBe(name);
});

test('only a parameter that points to another Region ends the soak', () => {
  const parameters = [{ primaryRegion: east }, { primaryRegion: west }, undefined];
  expect(parameters.map((each) => findLaterPrimary({ away: west }, each))).toEqual([east, undefined, undefined]);
});
