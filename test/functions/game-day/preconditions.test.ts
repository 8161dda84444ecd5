import { expect, test } from '@jest/globals';
import { unnamedDeployment } from '../../../functions/contract/deployment.ts';
import {
  findGameDayBlocker,
  findOutageBlocker,
  type GameDayFacts,
  type MemberFacts,
  type SimulatedOutageFacts,
} from '../../../functions/game-day/preconditions.ts';
import { answered, failed, recordOf } from '../../support/readings.ts';
import { east, groupView, instant, metricAlarm, now, outside, sessions, west } from '../../support/sessions.ts';

const member = (region: string): MemberFacts => ({
  region,
  group: answered(groupView(east)),
  published: answered(recordOf(east, 1)),
  effectiveAutomation: { automation: 'approve' },
  blockers: answered([{ reason: 'NotRedundant', detail: 'it only warns' }]),
});
const atHome = (parts: Partial<MemberFacts>) => ({ members: [member(west), { ...member(east), ...parts }] });
const noted = (parts: object) => ({ incident: { datastore: 'sessions', ...parts } });
const ready: GameDayFacts = { home: east, ...atHome({}), ...noted({}), clientAlarms: [], now };

test('a game day begins if every Region is ready', () => {
  expect(findGameDayBlocker(ready)).toBeUndefined();
});

test.each<[why: string, Partial<GameDayFacts>]>([
  ['us-east-1 is not responding', atHome({ group: failed('dark') })],
  ['the primary is us-west-2', atHome({ group: answered(groupView(west)) })],
  ['the primary is unclear', atHome({ group: answered({ ...groupView(east), members: [] }) })],
  ['the datastore is modifying', atHome({ group: answered({ ...groupView(east), status: 'modifying' }) })],
  ['another run is in progress: a-run', noted({ claim: { owner: 'a-run' } })],
  ['another game day is pausing', noted({ gameDayPause: { until: instant(now + 1) } })],
  ['an outage has been in progress', noted({ outage: { since: instant(now) } })],
  [
    'errors is in ALARM',
    { clientAlarms: [{ region: outside, alarm: answered(metricAlarm('errors', { state: 'ALARM' })) }] },
  ],
  ['the automation switch in us-east-1 is observe', atHome({ effectiveAutomation: { automation: 'observe' } })],
  ['the parameter in us-east-1 cannot be read', atHome({ published: failed('refused') })],
  ['the parameter in us-east-1 does not point', atHome({ published: answered(undefined) })],
  ['Reconcile in us-east-1 is not responding', atHome({ blockers: failed('dark') })],
  ['RecordConflict: an alias', atHome({ blockers: answered([{ reason: 'RecordConflict', detail: 'an alias' }]) })],
  ['the clients of DNS could not follow', { dnsBlocker: 'the clients of DNS could not follow' }],
])('a game day does not begin if %s', (why, facts) => {
  expect(findGameDayBlocker({ ...ready, ...facts })).toContain(why);
});

const allowing = { ...sessions, gameDays: { home: east, soak: 0, criteria: { outage: 180 }, outageLimit: 300 } };
const mayPause: SimulatedOutageFacts = {
  deployment: unnamedDeployment,
  ...{ ...ready, standby: west, datastore: allowing, automation: 'auto', hasPassedGameDay: true },
  ...{ deployments: [answered('a/1'), answered('a/1')], promotedAt: undefined },
};

test.each<[why: string | undefined, Partial<SimulatedOutageFacts>]>([
  [undefined, {}],
  [undefined, { automation: 'approve', datastore: { ...allowing, clientAlarms: [] } }],
  [undefined, { promotedAt: now - 3_600_000, ...noted({ outage: { servedSince: instant(now - 601_000) } }) }],
  ['needs gameDays.outageLimit', { datastore: { ...sessions, gameDays: undefined } }],
  ['requires a regular game day', { hasPassedGameDay: false }],
  ['the same version', { deployments: [answered('a/1'), answered('a/0')] }],
  ['the same version', { deployments: [failed('dark'), failed('unknown')] }],
  ['requires reachesOthers in us-west-2 and a client alarm', { datastore: { ...allowing, clientAlarms: [] } }],
  ['cooldown lasts until', { promotedAt: now - 3_599_000 }],
  ['less than ten minutes ago', noted({ outage: { servedSince: instant(now - 599_000) } })],
])('an outage does not begin for the reason %s: %#', (why, facts) => {
  expect(findOutageBlocker({ ...mayPause, ...facts })).toEqual(why && expect.stringContaining(why));
});
