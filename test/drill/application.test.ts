import { expect, test } from '@jest/globals';
import { evaluateApplication } from '../../sandbox/drill/application/checks.ts';
import {
  formatApplicationResults,
  type ObservedApplication,
  summariseApplication,
} from '../../sandbox/drill/application/observation.ts';
import { readFlags } from '../../sandbox/drill/flags.ts';
import { east, endpointOf, west } from '../support/sessions.ts';
import { at, effect, entry, published, scene } from './a-drill.ts';

const service = { cluster: 'production', service: 'web' };
const moved = (seconds: number, from: string) =>
  effect(seconds, 'ssm:PutParameter', west, {
    parameter: scene.parameter,
    value: JSON.stringify(published(west)),
    before: { value: JSON.stringify(published(from, 1)) },
  });
const called = (seconds: number) => effect(seconds, 'ecs:UpdateService', west, service);
const stopped = effect(55, 'ecs:TaskStopped', west, { ...service, reason: 'replaced' });
const paged = entry(
  60,
  'page',
  'topic',
  { subject: 'OK: sessions in us-west-2: ECS services have the new endpoint' },
  west,
);
const write = (seconds: number, isStored = true) => ({
  key: `k${seconds}`,
  sentAt: at(seconds),
  at: at(seconds),
  isStored,
});
const old = { region: west, host: endpointOf(east), writes: [write(-9), write(-1, false), write(52, false)] };
const fresh = { region: west, host: endpointOf(west), writes: [write(46), write(69)] };

/** The host changes at 40 s and gets a new epoch at 65 s. */
const observed: ObservedApplication = {
  cache: 'sessions',
  services: { [west]: 'production/web' },
  host: endpointOf(west),
  tasks: [old, fresh],
  problems: [],
  entries: [moved(40, east), called(41), stopped, paged, moved(65, west)],
  leftAt: at(35),
  stoppedAt: at(70),
};

test.each<[string, Partial<ObservedApplication>, string[]]>([
  ['follows', {}, []],
  ['is restarted twice', { entries: [...observed.entries, called(66)] }, ['restarted-once']],
  ['is restarted too early', { entries: [called(39), moved(40, east), stopped, paged] }, ['restarted-once']],
  ['crashes', { problems: ['a task ended'] }, ['restarted-once']],
  [
    'picks up the new endpoint without a restart',
    { tasks: [{ ...old, writes: [write(-9), write(36)] }, fresh] },
    ['old-tasks-stayed'],
  ],
  ['keeps the old host', { tasks: [old, { ...fresh, host: old.host }] }, ['application-came-back']],
  ['stops writing', { tasks: [old, { ...fresh, writes: [write(46)] }] }, ['application-came-back']],
  ['writes elsewhere', { tasks: [old, { ...fresh, writes: [write(69, false)] }] }, ['application-came-back']],
  [
    'loses an early write',
    { tasks: [{ ...old, writes: [write(-9, false)] }, fresh] },
    ['application-loss-within-bound'],
  ],
  ['is reported too early', { entries: [moved(40, east), called(41), paged, stopped] }, ['rollout-was-paged']],
])('the drill evaluates an application that %s', (_, change, failed) => {
  const verdicts = evaluateApplication({ ...observed, ...change }, at(-5));
  expect(verdicts.flatMap(({ check, held }) => (held ? [] : check))).toEqual(failed);
});

test('the drill counts lost writes, and a late write to the old primary does not end the outage', () => {
  const figures = summariseApplication(observed);
  expect(figures).toEqual([
    { region: west, restarts: 1, calledAfterMs: 1000, outageMs: 47_000, acknowledged: 5, lost: 2 },
  ]);
  expect(formatApplicationResults(figures)[0]).toContain('lost 2 of 5 acknowledged writes');
});

test('the application flags are parsed, and rejected if nothing would be restarted', () => {
  expect(readFlags(['--restart', '--cluster-mode'])).toMatchObject({ restart: true, clusterMode: true });
  expect(() => readFlags(['--restore', '--test', '--restart'])).toThrow('remove --restart');
  expect(() => readFlags(['--exported', 'out', '--restart'])).toThrow('list ecsServices');
});
