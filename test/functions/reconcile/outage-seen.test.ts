import { expect, test } from '@jest/globals';
import { evaluatePrimaryDown } from '../../../functions/health/alarm-trigger.ts';
import { assessObservation } from '../../../functions/health/assess-observation.ts';
import { detectOutage } from '../../../functions/reconcile/retrigger.ts';
import type { Observation } from '../../../functions/state/observation.ts';
import type { AlarmView } from '../../../functions/views.ts';
import {
  answered,
  failed,
  primaryLost,
  probeMemory,
  recordOf,
  shardLook,
  touchAnswer,
} from '../../support/readings.ts';
import { ago, east, groupView, instant, metricAlarm, now, sessions, west } from '../../support/sessions.ts';

const touched = (parts: Parameters<typeof touchAnswer>[0]) => ({ touchResult: answered(touchAnswer(parts)) });
const moving = { local: { reach: 'alive' as const, shards: [shardLook({ offset: { stream: 'a', position: 101 } })] } };
const blind = { touchResult: failed('unknown'), probe: probeMemory({ badSince: undefined }) };
const separated = recordOf(west, 2, { separated: true });
const moved = new Map([recordOf(west, 1), recordOf(east, 2)].map((it) => [it.primaryRegion, answered(it)]));
const recent = recordOf(east, 1, { promotedAt: instant(ago(60)) });

test.each<[seen: 'seen' | 'not' | 'unknown', why: string, Partial<Observation>, downFor?: number]>([
  ['seen', 'nothing arrives, and the primary is not reached', {}],
  ['seen', 'it is the first failed check', { probe: probeMemory({ badSince: now }) }],
  ['unknown', 'this Region does not follow the new primary yet', { published: moved }],
  ['unknown', 'TouchCache fails', blind],
  ['seen', 'TouchCache fails for the persistence', blind, 20],
  ['unknown', 'TouchCache fails for less than the persistence', blind, 19.999],
  ['unknown', 'the local role is not known', { groups: new Map([[west, failed('dark')]]) }, 20],
  [
    'unknown',
    'this Region is not a member',
    { groups: new Map([[west, answered({ ...groupView(west), members: [] })]]) },
  ],
  ['seen', 'the primary rejects writes', touched({ remote: { reach: 'alive', wrote: false, refusal: 'LOADING' } })],
  ['not', 'data arrives', touched(moving)],
  ['not', 'the primary accepts a write', touched({ remote: { reach: 'alive', wrote: true } })],
  ['not', 'this Region is the primary', { groups: new Map([[west, answered(groupView(west))]]) }],
  ['not', 'a Region is published as separated', { published: new Map([[west, answered(separated)]]) }],
])('an outage is evaluated as "%s": %s', (seen, _, parts, downFor = 0) => {
  const downSince = instant(ago(downFor));
  const look = { policy: sessions.policy, downSince, now: new Date(now) };
  expect(detectOutage(assessObservation(primaryLost(parts), undefined), look).detection).toBe(seen);
});

test.each<[isReady: boolean, why: string, Partial<Observation>]>([
  [true, 'nothing blocks a run', {}],
  [true, 'a run waits for the persistence itself', { probe: probeMemory({ badSince: ago(5) }) }],
  [false, 'this Region was promoted a minute ago', { published: new Map([[west, answered(recent)]]) }],
  [false, 'data arrives', touched(moving)],
])('a run may start immediately: %s, because %s', (isReady, _, parts) => {
  const look = { policy: sessions.policy, downSince: undefined, now: new Date(now) };
  expect(detectOutage(assessObservation(primaryLost(parts), undefined), look).isReady).toBe(isReady);
});

type Parts = Partial<AlarmView> | 'missing';
const point = (value: number, seconds = 10) => ({ recent: [{ at: new Date(ago(seconds)), value }] });
const long = (seconds: number) => ({ periodSeconds: 300, ...point(0, seconds) });

test.each<[holds: boolean, why: string, data?: Parts, reach?: Parts]>([
  [true, 'no data is arriving, and the primary is not known to be reachable'],
  [true, 'nothing is known about the primary', {}, { state: 'INSUFFICIENT_DATA', recent: [] }],
  [true, 'the primary was reachable long ago', {}, { state: 'INSUFFICIENT_DATA', ...point(1, 181) }],
  [true, 'the data is just fresh', { periodSeconds: undefined, ...point(0, 180) }],
  [true, 'the data is within three long periods', long(900)],
  [false, 'the data is older than three long periods', long(901)],
  [false, 'the data is too old', point(0, 181)],
  [false, 'data arrives', { state: 'OK', ...point(1) }],
  [false, 'an alarm was forced, over data that arrives', point(1)],
  [false, 'an alarm was forced, without data', { recent: [] }],
  [false, 'INSUFFICIENT_DATA does not count as ALARM', { state: 'INSUFFICIENT_DATA' }],
  [false, 'the primary is reachable', {}, { state: 'OK', ...point(0) }],
  [false, 'an alarm was forced, over a reachable primary', {}, point(1)],
  [false, 'there is no alarm on data', 'missing'],
  [false, 'there is no alarm on reach', {}, 'missing'],
])('the composite alarm is confirmed: %s, because %s', (isMet, _, data = {}, reach = {}) => {
  const alarms = [
    metricAlarm('failover-carts-data-arriving'),
    metricAlarm('failover-carts-primary-reachable'),
    ...(reach === 'missing' ? [] : [metricAlarm('failover-sessions-primary-reachable', reach)]),
    ...(data === 'missing' ? [] : [metricAlarm('failover-sessions-data-arriving', data)]),
  ];
  expect(evaluatePrimaryDown('sessions', alarms, now)).toEqual({ isMet, detail: expect.any(String) });
});
