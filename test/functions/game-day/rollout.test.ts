import { expect, test } from '@jest/globals';
import type { ServiceRecord } from '../../../functions/contract/restarts.ts';
import { findServiceBlocker, trackRollout } from '../../../functions/game-day/rollout.ts';
import { recordOf } from '../../support/readings.ts';
import { east, endpointOf, west } from '../../support/sessions.ts';
import { after, aNote, answer, aRestart, at, web } from '../restart/fixtures.ts';

const facts = (service: ServiceRecord | undefined, second = 0, primary = west) => {
  const hosts = { sessions: { address: `${endpointOf(primary)}:6379`, changedAt: at(0), publishedAt: at(0) } };
  const note = answer(aNote({ hosts, services: service ? { 'production/web': service } : {} }));
  return { regions: [{ region: west, services: [web], note }], published: recordOf(primary, 2), now: after(second) };
};
const rolling = { restart: aRestart() };
const follows = { restart: aRestart({ state: 'follows' }) };
const stuck = { restart: aRestart({ stuck: { reason: 'RolledBack', detail: 'why' } }) };
const finding = (reason: string) => ({ findings: [{ reason, detail: 'why' }] });

test.each<[ServiceRecord | undefined, string | undefined]>([
  [undefined, undefined],
  [follows, undefined],
  [finding('RestartRisky'), undefined],
  [finding('RestartWouldFail'), 'RestartWouldFail in us-west-2: why'],
  [stuck, 'the ECS service production/web in us-west-2 is stuck: why'],
])('a game day begins only if the services would follow: %j', (service, why) =>
  expect(findServiceBlocker(facts(service))).toBe(why),
);

test.each<[string, ReturnType<typeof facts>, boolean, number | undefined]>([
  ['all follow', facts(follows, 200), true, 200_000],
  ['one is restarting', facts(rolling, 1199), false, undefined],
  ['one is still restarting', facts(rolling, 1200), true, undefined],
  ['one is stuck', facts(stuck, 119), false, undefined],
  ['one stays stuck', facts(stuck, 120), true, undefined],
  ['they follow a parameter that does not show the move yet', facts(follows, 119, east), false, undefined],
  ['someone else has moved the primary', facts(follows, 120, east), true, undefined],
])('the wait after a move: %s', (_, known, isOver, followedMs) => {
  const rollout = trackRollout({ isOver: false, since: at(0) }, { ...known, to: west });
  expect([rollout.isOver, rollout.followedMs]).toEqual([isOver, followedMs]);
});

test('the wait begins with its first check', () =>
  expect(trackRollout(undefined, { ...facts(rolling, 9000), to: west })).toMatchObject({
    isOver: false,
    since: at(9000),
  }));
