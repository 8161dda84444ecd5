import { expect, test } from '@jest/globals';
import {
  applyCallResult,
  beginRestart,
  isDueForConfirmation,
  resolveUnknownCall,
} from '../../../functions/restart/call.ts';
import { after, answer, aRestart, aService, at, deployed, noAnswer } from './fixtures.ts';

const now = after(5);
const refused = { reason: 'NotCalled', detail: 'the ECS call failed: denied' };
const called = aRestart({ state: 'called', stuck: refused });

test.each([
  ['whose tasks are older than the change', aService({ deployments: [deployed(-0.001)] }), 'called'],
  ['that cannot be read', undefined, 'called'],
  ['that is scaled to zero, but still has a task', aService({ desired: 0, tasks: 1 }), 'called'],
  ['that wants tasks, but has none', aService({ tasks: 0 }), 'called'],
  ['without tasks', aService({ desired: 0, tasks: 0 }), 'follows'],
  ['that someone has deployed since the change', aService({ deployments: [deployed(-9), deployed(0)] }), 'rolling'],
])('a due service %s becomes %s', (_, view, state) =>
  expect(beginRestart(aRestart({ state: 'due' }), { view, now })).toMatchObject({ state, at: at(5) }),
);

test('a restart records that its service had no tasks', () => {
  const view = aService({ desired: 0, tasks: 0 });
  expect(beginRestart(aRestart({ state: 'due' }), { view, now }).wasIdle).toBe(true);
});

test('a call that ECS accepts clears an earlier rejection', () =>
  expect(applyCallResult(called, { result: answer('ecs-svc/1'), now })).toEqual(
    aRestart({ deployment: 'ecs-svc/1', at: at(5) }),
  ));

test.each([
  ['refused', 'due'],
  ['dark', 'called'],
  ['unknown', 'called'],
] as const)('only a refusal proves that a call had no effect: after %s, the restart is %s', (outcome, state) =>
  expect(applyCallResult(aRestart({ state: 'called' }), { result: { outcome, detail: 'denied' }, now })).toEqual(
    aRestart({ state, stuck: refused }),
  ),
);

test('a call without a response is verified after 45 s', () => {
  expect([44.999, 45].map((second) => isDueForConfirmation(called, after(second)))).toEqual([false, true]);
  expect(isDueForConfirmation(aRestart(), after(45))).toBe(false);
});

test.each([
  [answer(true), 'rolling'],
  [answer(false), 'due'],
  [noAnswer, 'called'],
])('a call without a response is repeated only if ECS does not list a deployment: %j makes it %s', (found, state) =>
  expect(resolveUnknownCall(called, { found, now }).state).toBe(state),
);
