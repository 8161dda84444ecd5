import { DescribeExecutionCommand, SFNClient } from '@aws-sdk/client-sfn';
import { expect, test } from '@jest/globals';
import { openRegionJournal } from '../../cli/aws/region-journal.ts';
import type { Session } from '../../cli/aws/session.ts';
import { createCallTimeout } from '../../cli/aws/timeouts.ts';
import { readRuns } from '../../cli/inspect/history/read-runs.ts';
import { explainEmptyHistory } from '../../cli/inspect/history/show-history.ts';
import { mutateOrExplain } from '../../cli/output/failure.ts';
import { readActiveRun } from '../../cli/runs/active-run.ts';
import { startRun } from '../../cli/runs/start-run.ts';
import config from '../../failover.config.ts';
import { toItem } from '../../functions/aws/items.ts';
import { findRun } from '../../report/find-run.ts';
import { frontWorld, scripted } from '../functions/aws/front-world.ts';
import { arnOf, claimBy } from '../support/run.ts';
import { instant, now, west } from '../support/sessions.ts';

/** A connection on which every call gets the same response. */
const respondingWith = (answer: object) => {
  const sent: unknown[] = [];
  const send = async (command: unknown) => {
    sent.push(command);
    return answer;
  };
  const connect = () => Object.assign(Object.create(SFNClient.prototype), { send });
  return {
    sent,
    connect,
    session: {
      config,
      connect,
      withTimeout: createCallTimeout(60),
      world: (_: string, settings: object) => ({ settings }),
    } as unknown as Session,
  };
};
const session = { flags: ' --sandbox' };
const place = { region: 'us-west-2', account: '111122223333' };

test("a Region's journal is looked up only once, because Lambda throttles those requests", async () => {
  const { sent, session } = respondingWith({ Environment: { Variables: { JOURNAL_TABLE: 'journal' } } });
  await Promise.all([openRegionJournal(session, 'us-west-2'), openRegionJournal(session, 'us-west-2')]);
  expect(sent).toHaveLength(1);
});

test('gdf does not start a run for an undeployed datastore, because the failed run would send a page', async () => {
  const { sent, session } = respondingWith({ Environment: { Variables: { DATASTORES: '{}' } } });
  const workflow = { region: 'us-west-2', stateMachine: 'failover' };
  await expect(
    startRun({ ...session, target: () => place }, workflow, { datastore: 'sessions', dryRun: true }),
  ).rejects.toThrow('not deployed in us-west-2');
  expect(sent).toHaveLength(1);
});

test.each([
  ['asks', {}],
  [undefined, { mootAt: instant(now + 1000) }],
])('an approval request blocks gdf evacuate only until its outage is resolved: %s', async (state, obsolete) => {
  const owner = arnOf('run-1');
  const asked = { action: 'promote', datastore: 'sessions', target: west, epoch: 2, waives: [], lossBoundMs: 0 };
  const Item = toItem({
    datastore: 'sessions',
    claim: claimBy(owner, { yielding: true, ...obsolete }),
    approval: { owner, asked, askedAt: instant(now), expiresAt: '2999-01-01T00:00:00.000Z' },
  });
  const { world } = frontWorld([
    scripted('dynamodb', 'GetItem', [() => ({ Item })]),
    scripted('states', 'DescribeExecution', [() => ({ status: 'RUNNING' })]),
  ]);
  const run = await readActiveRun(
    { ...respondingWith({}).session, world: () => world },
    { name: 'sessions', region: west },
  );
  expect(run?.state).toBe(state);
});

test('gdf history only describes the runs that it shows', async () => {
  const executions = [1, 2, 3].map((day) => ({ executionArn: `run-${day}`, startDate: new Date(day) }));
  const { sent, session } = respondingWith({ executions });
  const { runs } = await readRuns({ ...session, config: { ...config, regions: ['us-west-2'] } }, { limit: 3 });
  expect(runs).toHaveLength(3);
  expect(sent.filter((command) => command instanceof DescribeExecutionCommand)).toHaveLength(3);
});

test('gdf history only offers to look further back if there may be more runs', () => {
  const seen = { subject: 'sessions', limit: 10, missing: 0 };
  expect(explainEmptyHistory(session, { ...seen, count: 10 })).toContain('--limit 100');
  expect(explainEmptyHistory(session, { ...seen, count: 9 })).toMatch(/gdf report sessions --sandbox$/);
});

test("gdf does not build a report from another datastore's run", async () => {
  const input = JSON.stringify({ datastore: 'carts' });
  const { connect } = respondingWith({ events: [{ stateEnteredEventDetails: { name: 'OpenIncident', input } }] });
  const subject = { connect, deployment: { account: '1' }, datastore: 'sessions', regions: ['us-west-2'] };
  await expect(
    findRun(subject, { runs: [], readErrors: [] }, 'arn:aws:states:us-west-2:1:execution:failover:one'),
  ).rejects.toThrow('belongs to carts, not to sessions');
});

test.each([
  ['Unknown whether the run was started', { name: 'TaskTimedOut', $metadata: { attempts: 2, httpStatusCode: 400 } }],
  ['no AWS credentials', { name: 'CredentialsProviderError' }],
])('after a failed change, gdf prints "%s"', async (line, error) => {
  const call = () => Promise.reject(Object.assign(new Error('no'), error));
  await expect(mutateOrExplain(place, 'Unknown whether the run was started', call)).rejects.toThrow(line);
});
