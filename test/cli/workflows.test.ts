import { expect, test } from '@jest/globals';
import { plannedLines } from '../../cli/runs/failover-page.ts';
import { gameDayWorkflow } from '../../cli/runs/hold-game-day.ts';
import { failoverWorkflow } from '../../cli/runs/move-primary.ts';
import type { Session } from '../../cli/session.ts';
import config from '../../failover.config.ts';
import { aGameDay } from '../report/a-game-day.ts';
import { outcome, state } from '../report/a-source.ts';
import { composed, printed } from '../support/printed.ts';

const session = { config, flags: ' --sandbox' } as Session;
const arn = 'arn:aws:states:us-west-2:111122223333:execution:failover:one';

test('a run of a newer stack is understood, though its outcome and state have more members', async () => {
  const run = {
    arn,
    end: { status: 'SUCCEEDED', output: { ...outcome, news: 1 } },
    state: { ...state, news: 1 },
  } as const;
  expect(failoverWorkflow.resultOf(run)).toBe('done');
  expect(composed(await failoverWorkflow.pageOf(session, run), config).line).toMatch(/^The cache accepts writes/);
});

test('a run that succeeded is not called a failure if gdf is too old for its result', async () => {
  const run = { arn, end: { status: 'SUCCEEDED', output: { ...outcome, outcome: 'news' } }, state } as const;
  await expect(failoverWorkflow.pageOf(session, run)).rejects.toThrow('see script/gdf history --sandbox');
});

test('a run that asks people names the command that reaches it', () => {
  const step = { kind: 'entered', state: 'RequestApproval', at: new Date(), payload: state } as const;
  expect(failoverWorkflow.detailOf(step, session.flags)).toMatch(/: script\/gdf approve sessions --sandbox$/);
});

test('the dry run of a failover says what would be lost', async () => {
  const output = { ...outcome, outcome: 'planned', plan: [] };
  const { facts } = await failoverWorkflow.pageOf(session, { arn, end: { status: 'SUCCEEDED', output }, state });
  expect(facts.map(printed).join()).toContain('Expected loss');
});

test('a plan shows only the members of the parameter that change', () => {
  const before = '{"epoch":{"counter":1},"port":6379,"primary":"a"}';
  const after = '{"epoch":{"counter":2},"port":6379,"primary":"b"} with promotedAt';
  expect(plannedLines({ call: 'ssm:PutParameter', before, after }).slice(2)).toEqual([
    '  - epoch.counter: 1',
    '  + epoch.counter: 2',
    '  - primary: a',
    '  + primary: b',
    '  + with promotedAt',
  ]);
});

test('while automation is off, no page promises that Reconcile corrects the DNS record', async () => {
  const evidence = { ...state.assessment.evidence, automation: 'off' };
  const verification = { ...state.verification, differenceCodes: ['RecordNotChanged'] };
  const paused = { ...state, assessment: { ...state.assessment, evidence }, verification };
  const output = { ...outcome, degraded: ['the DNS record points to us-east-1'] };
  const { facts } = await failoverWorkflow.pageOf(session, {
    arn,
    end: { status: 'SUCCEEDED', output },
    state: paused,
  });
  expect(facts.map(printed).join()).toContain('Reconcile will not retry');
});

test('after somebody stopped a game day, its page says that the primary may be away from home', async () => {
  const { movedHome, ...left } = Object(aGameDay().run.state);
  const stopped = { ...left, alarm: { isOver: true, since: left.day.openedAt } };
  const page = await gameDayWorkflow.pageOf(session, { arn, end: { status: 'ABORTED' }, state: stopped });
  expect(page.todo).toContain('it may be in us-west-2');
});

test('after a failover that could not change the DNS record, gdf says that its clients do not reach the primary', async () => {
  const publication = [state.publication[0], { failed: { Error: 'TimeoutError' } }];
  const end = { status: 'SUCCEEDED', output: outcome } as const;
  const page = await failoverWorkflow.pageOf(session, { arn, end, state: { ...state, publication } });
  expect(composed(page, config).line).toMatch(/Clients that use sessions\.\S+ cannot reach the primary: DNS points to/);
});

test.each([
  ['UpdateDns', { outcome: 'changed' }, 'the DNS record was updated'],
  ['UpdateDns', { outcome: 'already-so' }, 'the DNS record is already correct'],
  ['UpdateDns', { outcome: 'not-configured' }, undefined],
  [
    'PromoteRegion',
    { promotion: { ...state.promotion, outcome: 'already-primary' } },
    'us-west-2 is already the primary',
  ],
])('the line of %s reports no change that was not made', (name, payload, line) => {
  expect(failoverWorkflow.detailOf({ kind: 'left', state: name, at: new Date(), payload }, '')).toBe(line);
});

test('a switchover that has published says what it still waits for', () => {
  const payload = { check: { ...state.check, awaitsRoles: true } };
  expect(failoverWorkflow.detailOf({ kind: 'left', state: 'CheckRoles', at: new Date(), payload }, '')).toContain(
    'new roles',
  );
});
