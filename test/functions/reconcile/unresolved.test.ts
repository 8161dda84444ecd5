import { expect, test } from '@jest/globals';
import { aws, switchName } from '../../../functions/contract/advice.ts';
import { ClaimLost, SwitchedOff } from '../../../functions/contract/errors.ts';
import { transientMs } from '../../../functions/problems/catalogue.ts';
import { getPagingDelay } from '../../../functions/problems/problem.ts';
import { toAutomationOffProblem, toFailureProblem, toHoldProblem } from '../../../functions/reconcile/unresolved.ts';
import { sessions, west } from '../../support/sessions.ts';
import { observation } from '../../support/standing.ts';

const named = (name: string, cause?: Error): Error => Object.assign(new Error('why', { cause }), { name });

test.each([
  ['a lost claim is not a difference', new ClaimLost('why'), undefined],
  ['an automation switch that was just turned off may be on again soon', new SwitchedOff('why'), transientMs],
  ['an unknown error is paged immediately', named('AccessDenied'), 0],
  ['a DNS change that timed out may pass', named('RecordNotChanged', named('TimeoutError')), transientMs],
  ['resolvers get ten minutes', named('RecordUnresolved'), 600_000],
])('%s', (_, error, delayMs) => {
  const problem = toFailureProblem(observation(), error);
  expect(problem && getPagingDelay(problem)).toBe(delayMs);
});

test('a hold that has its own advice passes it to the page', () => {
  const hold = { kind: 'hold', reason: 'RolesUnclear', detail: 'why', action: 'Republish the primary.' } as const;
  expect(toHoldProblem(observation(), hold)).toMatchObject({
    reason: 'RolesUnclear',
    action: 'Republish the primary.',
  });
});

test('while deployments differ, the page includes the request that publishes this Region', () => {
  expect(toFailureProblem(observation(), named('DeploymentsDiffer'))?.requests).toMatchObject([
    { region: west, input: { datastore: 'sessions' } },
  ]);
});

test('a new datastore that is configured as off only gets a reminder, without a command', () => {
  const datastore = { ...sessions, policy: { ...sessions.policy, automation: 'off' as const } };
  const look = observation({ rest: { datastore, automation: 'off' } });
  expect(toAutomationOffProblem(look, { kind: 'copy', skippedAction: 'x' })).toEqual({
    reason: 'AutomationOff',
    detail: 'x, but failover.config.ts sets automation to off',
    isDaily: true,
    afterMs: 0,
    commands: [],
    requests: [],
  });
});

test('a repair that the automation switch blocks is paged only if it is still needed later', () => {
  const look = observation({ rest: { automation: 'off' } });
  expect(toAutomationOffProblem(look, { kind: 'settled', skippedAction: 'x' })).toMatchObject({
    detail: 'x, but the automation switch is off',
    afterMs: transientMs,
    commands: [{ command: { parts: expect.arrayContaining([aws('ssm delete-parameter'), switchName('sessions')]) } }],
  });
});

test('if the automation switch blocks a publication, the page includes the request that performs it', () => {
  const look = observation({ rest: { automation: 'off' } });
  expect(toAutomationOffProblem(look, { kind: 'adopt', skippedAction: 'x' }).requests).toMatchObject([
    { region: west },
  ]);
});
