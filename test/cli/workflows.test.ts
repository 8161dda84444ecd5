import { expect, test } from '@jest/globals';
import type { Session } from '../../cli/aws/session.ts';
import { formatPlannedCall } from '../../cli/operate/failover/failover-page.ts';
import { failoverWorkflow } from '../../cli/operate/failover/move-primary.ts';
import { gameDayWorkflow } from '../../cli/operate/game-day/run-game-day.ts';
import config from '../../failover.config.ts';
import { aGameDay } from '../report/a-game-day.ts';
import { outcome, state } from '../report/a-source.ts';
import { composed, printed } from '../support/printed.ts';

const session = { config, flags: ' --sandbox' } as Session;
const arn = 'arn:aws:states:us-west-2:111122223333:execution:failover:one';

test('a run from a newer stack is understood even though its outcome and state have additional members', async () => {
  const run = {
    arn,
    end: { status: 'SUCCEEDED', output: { ...outcome, news: 1 } },
    state: { ...state, news: 1 },
  } as const;
  expect(failoverWorkflow.getResult(run)).toBe('done');
  expect(composed(await failoverWorkflow.buildPage(session, run), config).line).toMatch(/^The cache accepts writes/);
});

test('a successful run is not reported as a failure if gdf is too old to parse its result', async () => {
  const run = { arn, end: { status: 'SUCCEEDED', output: { ...outcome, outcome: 'news' } }, state } as const;
  await expect(failoverWorkflow.buildPage(session, run)).rejects.toThrow('see script/gdf history --sandbox');
});

test('a run that requests approval shows the command that approves it', () => {
  const step = { kind: 'entered', state: 'RequestApproval', at: new Date(), payload: state } as const;
  expect(failoverWorkflow.describeStep(step, session.flags)).toMatch(/: script\/gdf approve sessions --sandbox$/);
});

test('a failover dry run reports what would be lost', async () => {
  const output = { ...outcome, outcome: 'planned', plan: [] };
  const { facts } = await failoverWorkflow.buildPage(session, { arn, end: { status: 'SUCCEEDED', output }, state });
  expect(facts.map(printed).join()).toContain('Expected loss');
});

test('a plan shows only the parameter members that change', () => {
  const before = '{"epoch":{"counter":1},"port":6379,"primary":"a"}';
  const after = '{"epoch":{"counter":2},"port":6379,"primary":"b"} with promotedAt';
  expect(formatPlannedCall({ call: 'ssm:PutParameter', before, after }).slice(2)).toEqual([
    '  - epoch.counter: 1',
    '  + epoch.counter: 2',
    '  - primary: a',
    '  + primary: b',
    '  + with promotedAt',
  ]);
});

test('while automation is off, pages do not promise that Reconcile will correct the DNS record', async () => {
  const evidence = { ...state.assessment.evidence, automation: 'off' };
  const verification = { ...state.verification, differenceCodes: ['RecordNotChanged'] };
  const paused = { ...state, assessment: { ...state.assessment, evidence }, verification };
  const output = { ...outcome, degraded: ['the DNS record points to us-east-1'] };
  const { facts } = await failoverWorkflow.buildPage(session, {
    arn,
    end: { status: 'SUCCEEDED', output },
    state: paused,
  });
  expect(facts.map(printed).join()).toContain('Reconcile will not retry');
});

test('after someone stops a game day, its page warns that the primary may not be in the home Region', async () => {
  const { movedHome, ...left } = Object(aGameDay().run.state);
  const stopped = { ...left, alarm: { isOver: true, since: left.day.openedAt } };
  const page = await gameDayWorkflow.buildPage(session, { arn, end: { status: 'ABORTED' }, state: stopped });
  expect(page.action).toContain('it may be in us-west-2');
});

test('after a failover that could not update the DNS record, gdf reports that DNS clients cannot reach the primary', async () => {
  const publication = [state.publication[0], { failed: { Error: 'TimeoutError' } }];
  const end = { status: 'SUCCEEDED', output: outcome } as const;
  const page = await failoverWorkflow.buildPage(session, { arn, end, state: { ...state, publication } });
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
])('the line for %s only reports changes that were made', (name, payload, line) => {
  expect(failoverWorkflow.describeStep({ kind: 'left', state: name, at: new Date(), payload }, '')).toBe(line);
});

test('a switchover that has published its endpoint shows what it is still waiting for', () => {
  const payload = { check: { ...state.check, awaitsRoles: true } };
  expect(failoverWorkflow.describeStep({ kind: 'left', state: 'CheckRoles', at: new Date(), payload }, '')).toContain(
    'new roles',
  );
});

test.each(['OpenGameDay', 'TryAlarmPath'])('gdf game-day reports no result for a failed %s', (state) => {
  const payload = { datastore: 'sessions', error: { Error: 'AccessDenied' } };
  expect(gameDayWorkflow.describeStep({ kind: 'left', state, at: new Date(), payload }, '')).toBeUndefined();
});
