import { existsSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '@jest/globals';
import aslValidator from 'asl-validator';
import * as errors from '../../functions/contract/errors.ts';
import type { StepInput } from '../../functions/contract/run-state.ts';
import { askForHelp } from '../../functions/handlers/ask-for-help.ts';
import { assessHealth } from '../../functions/handlers/assess-health.ts';
import { checkPromotion } from '../../functions/handlers/check-promotion.ts';
import { closeIncident } from '../../functions/handlers/close-incident.ts';
import { openIncident } from '../../functions/handlers/open-incident.ts';
import { promoteRegion } from '../../functions/handlers/promote-region.ts';
import { publishParameters } from '../../functions/handlers/publish-parameters.ts';
import { requestApproval } from '../../functions/handlers/request-approval.ts';
import { requestSeparation } from '../../functions/handlers/request-separation.ts';
import { separateRegion } from '../../functions/handlers/separate-region.ts';
import { updateDns } from '../../functions/handlers/update-dns.ts';
import { verifyCutover } from '../../functions/handlers/verify-cutover.ts';
import { maxExecutionMs, maxLingerMs } from '../../functions/state/lock.ts';
import { pageOf } from '../docs/markdown.ts';
import { assessmentOf } from '../support/evidence.ts';
import { type Stage, stage } from '../support/ports.ts';
import { afterCall, aRun, arnOf, claimedBy, executionOf, incidentOf } from '../support/run.ts';
import { kebabCase, machine, places, root, type State, tasks, text } from './definition.ts';

test('the definition is valid, and each placeholder names the function of a state', () => {
  const deployed = text.replace(/\$\{(\w+)\}/g, 'arn:aws:lambda:us-west-2:111122223333:function:$1');
  const { isValid, errorsText } = aslValidator(JSON.parse(deployed), { checkPaths: true, checkArn: false });
  expect([isValid, errorsText()]).toEqual([true, '']);
  for (const { name, state } of tasks) {
    expect([state.Resource, state.Parameters?.FunctionName]).toContain(`\${${name}}`);
    expect([name, existsSync(path.join(root, 'functions/handlers', `${kebabCase(name)}.ts`))]).toEqual([name, true]);
  }
  const placeholders = new Set([...text.matchAll(/\$\{(?!Partition\})\w+\}/g)].map(([found]) => found));
  expect(placeholders.size).toBe(tasks.length);
});

const crashed = ['Lambda.Unknown', 'Runtime.ExitError', 'Sandbox.Timedout'];
const late = ['TimeoutError', 'States.Timeout'];
/**
 * For each state: the errors that are retried, the errors that end the run as held because nothing was changed, and the
 * state to which all other errors lead.
 */
test.each<[name: string, repeated: readonly string[], held: readonly string[], others: string]>([
  ['OpenIncident', [...crashed, ...late, 'ThrottlingException', 'ReconcileAtWork'], [], 'AskForHelp'],
  ['AssessHealth', [...crashed, ...late], ['ClaimLost'], 'AskForHelp'],
  ['RequestApproval', [], ['ApprovalDeclined', 'States.Timeout', 'ClaimLost'], 'AskForHelp'],
  ['PromoteRegion', ['PromotionThrottled'], [], 'CheckPromotion'],
  ['CheckPromotion', [...crashed, ...late], ['PlanChanged', 'ClaimLost'], 'AskForHelp'],
  ['RequestSeparation', [], [], 'CheckPromotion'],
  ['SeparateRegion', [], [], 'CheckPromotion'],
  ['PublishParameters', [...crashed, ...late, 'PublicationFailed'], [], 'ParametersFailed'],
  // A Route 53 timeout is not retried.
  ['UpdateDns', [...crashed, 'PublicationFailed', 'RecordBusy'], [], 'DnsFailed'],
  ['VerifyCutover', [...crashed, ...late, 'VerificationFailed'], [], 'AskForHelp'],
  ['CloseIncident', [...crashed, ...late], [], 'AskForHelp'],
  ['AskForHelp', [...crashed, ...late], [], 'HelpFailed'],
])('%s is retried after %j, ends as held after %j, and otherwise leads to %s', (name, repeated, held, others) => {
  const state = tasks.find((task) => task.name === name)?.state;
  const retried = state?.Retry.flatMap(({ ErrorEquals }) => ErrorEquals) ?? [];
  // These errors come from Lambda itself and mean that the function has not run.
  for (const error of ['TooManyRequests', 'ResourceNotReady', 'CodeArtifactUserPending'])
    expect(retried).toContain(`Lambda.${error}Exception`);
  expect(retried.filter((error) => !/^Lambda\..*Exception$/.test(error))).toEqual(repeated);
  const leadingTo = (next: string) =>
    state?.Catch.filter(({ Next }) => Next === next).flatMap(({ ErrorEquals }) => ErrorEquals);
  expect(leadingTo('CloseIncident')).toEqual(held);
  expect(state?.Catch.at(-1)).toMatchObject({ ErrorEquals: ['States.ALL'], Next: others });
  expect(state).toHaveProperty(state?.TimeoutSeconds ? 'TimeoutSeconds' : 'TimeoutSecondsPath');
});

test('the table above has every task, and every error keeps its name', () => {
  expect(tasks).toHaveLength(13);
  for (const [name, Failure] of Object.entries(errors)) expect(new Failure('any').name).toBe(name);
});

test('a failure in a branch does not end the other branch, and a failure of the whole state sends a page', () => {
  for (const name of ['ParametersFailed', 'DnsFailed'])
    expect(places.find((place) => place.name === name)?.state).toMatchObject({
      Type: 'Pass',
      Parameters: { 'failed.$': '$.failed' },
      End: true,
    });
  const catches = places.find(({ name }) => name === 'Publish')?.state.Catch;
  expect(catches).toMatchObject([{ ErrorEquals: ['States.ALL'], Next: 'AskForHelp' }]);
});

test('OpenIncident retries for as long as a crashed Reconcile may still be running', () => {
  const rule = tasks[0]?.state.Retry.find(({ ErrorEquals }) => ErrorEquals.includes('ReconcileAtWork'));
  expect(rule).toMatchObject({ IntervalSeconds: 2, MaxAttempts: 33, BackoffRate: 1 });
  expect(2 * 33 * 1000).toBeGreaterThan(maxLingerMs);
});

test('the time limit of an execution is longer than any approval, and equals the age at which a claim counts as dead', () => {
  expect(machine.TimeoutSeconds).toBeGreaterThan(2 * 86_400);
  expect(machine.TimeoutSeconds).toBe(maxExecutionMs / 1000);
});

const waysFrom = ({ Next, Default, Choices, Catch }: State): readonly string[] =>
  [Next, Default, ...Choices.map((choice) => choice.Next), ...Catch.map((rule) => rule.Next)].flatMap((to) => to ?? []);

test('SeparateRegion is reached only after its approval request, which CheckPromotion must allow', () => {
  const leadingTo = (name: string) =>
    places.filter(({ state }) => waysFrom(state).includes(name)).map((place) => place.name);
  expect(leadingTo('SeparateRegion')).toEqual(['RequestSeparation']);
  expect(leadingTo('RequestSeparation')).toEqual(['Promoted']);
  const question = places.find(({ name }) => name === 'Promoted')?.state.Choices;
  expect(question).toContainEqual({ Variable: '$.check.lastResort', BooleanEquals: true, Next: 'RequestSeparation' });
});

test('the diagram in the README shows exactly the transitions of the state machine', () => {
  const [, diagram = ''] = /```mermaid\n(.*?)```/s.exec(pageOf('state-machines/README.md').text) ?? [];
  const wanted = places.flatMap(({ name, state, inBranch }) => [
    ...waysFrom(state).map((to) => `${name} ${to}`),
    ...((state.End && !inBranch) || state.Type === 'Fail' ? [`${name} [*]`] : []),
    ...state.Branches.map(({ StartAt }) => `[*] ${StartAt}`),
  ]);
  const drawn = [...diagram.matchAll(/^ *(\S+) --> ([^\s:]+)/gm)].map(([, from, to]) => `${from} ${to}`);
  expect(drawn.sort()).toEqual([...new Set([`[*] ${machine.StartAt}`, ...wanted])].sort());
});

/**
 * A redriven execution continues where it ended, possibly days later, with its old state. `state` is from the first
 * attempt, and `redrive` counts how often the execution was redriven.
 */
type Act = (it: Stage, input: StepInput) => Promise<unknown>;
const steps: Readonly<Record<string, Act>> = {
  AssessHealth: ({ ports, settings }, input) => assessHealth(ports, settings)(input),
  RequestApproval: ({ ports, settings }, input) => requestApproval(ports, settings)({ ...input, token: 't' }),
  PromoteRegion: ({ ports, settings }, input) => promoteRegion(ports, settings)(input),
  CheckPromotion: ({ ports, settings }, input) => checkPromotion(ports, settings)(input),
  RequestSeparation: ({ ports, settings }, input) => requestSeparation(ports, settings)({ ...input, token: 't' }),
  SeparateRegion: ({ ports, settings }, input) => separateRegion(ports, settings)(input),
  PublishParameters: ({ ports, settings }, input) => publishParameters(ports, settings)(input),
  UpdateDns: ({ ports, settings }, input) => updateDns(ports, settings)(input),
  VerifyCutover: ({ ports, settings }, input) => verifyCutover(ports, settings)(input),
};
test.each(Object.entries(steps))(
  '%s does not change anything or request approval in a redriven execution',
  async (_, act) => {
    const it = afterCall(stage());
    it.reality.primary = it.reality.here;
    const before = incidentOf(it);
    const check = { done: false, lastResort: true, epoch: { counter: 2, region: 'us-west-2' }, detail: 'late' };
    const state = { run: aRun(), assessment: assessmentOf(), check };
    await expect(act(it, { state, redrive: 1 })).rejects.toMatchObject({
      name: 'ClaimLost',
      message: expect.stringContaining('was redriven'),
    });
    expect([it.hooks.changes, it.pages, incidentOf(it)]).toEqual([[], [], before]);
  },
);

test('every state gets the redrive count, and the last states of a redriven run leave the claim unchanged', async () => {
  for (const { name, state } of tasks)
    expect([name, JSON.stringify(state.Parameters)]).toEqual([name, expect.stringContaining('"$$.Execution"')]);
  const it = afterCall(stage());
  const state = { run: aRun({ trigger: 'manual' }), error: { Error: 'Boom' } };
  await closeIncident(it.ports, it.settings)({ state, redrive: 1 });
  await askForHelp(it.ports, it.settings)({ state, execution: { ...executionOf('run-1'), redrive: 1 } });
  expect(it.pages).toHaveLength(2);
  expect(incidentOf(it)?.claim?.owner).toBe(arnOf('run-1'));
});

test('a run that is redriven at OpenIncident takes a new claim under its own name', async () => {
  const it = stage();
  claimedBy(arnOf('run-1'))(it);
  const execution = { ...executionOf('run-1'), redrive: 1 };
  expect(await openIncident(it.ports, it.settings)({ request: { datastore: 'sessions' }, execution })).toMatchObject({
    claim: 'held',
  });
  expect(incidentOf(it)?.claim?.owner).toBe(`${arnOf('run-1')}#1`);
});
