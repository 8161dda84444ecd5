import { afterAll, expect, test } from '@jest/globals';
import { toItem } from '../../functions/aws/items.ts';
import { outcome, state } from '../report/a-source.ts';
import { assessmentOf } from '../support/evidence.ts';
import { aRun, arnOf } from '../support/run.ts';
import { east, instant, west } from '../support/sessions.ts';
import { cleanUp, fakeAws, keys, runGdfAgainst } from './laptop.ts';

afterAll(cleanUp);

/** The AWS responses while a run in us-west-2 is waiting for approval. */
const pendingApprovalResponses = (): Readonly<Record<string, object>> => {
  const owner = arnOf('run-1');
  const [askedAt, expiresAt] = [0, 3_600_000].map((ms) => instant(Date.now() + ms));
  const asked = { action: 'promote', datastore: 'sessions', target: west, epoch: 2, waives: [], lossBoundMs: 1000 };
  const claim = { owner, since: askedAt, yielding: true };
  const Payload = { state: { run: aRun(), assessment: assessmentOf() }, token: 'the-token' };
  return {
    '/2015-03-31/functions/failover-Reconcile/configuration': {
      Environment: { Variables: { JOURNAL_TABLE: 'journal' } },
    },
    GetItem: { Item: toItem({ datastore: 'sessions', claim, approval: { owner, asked, askedAt, expiresAt } }) },
    GetExecutionHistory: {
      events: [{ type: 'TaskScheduled', taskScheduledEventDetails: { parameters: JSON.stringify({ Payload }) } }],
    },
  };
};

test.each<[flags: string, typed: string, status: number, sent: string[]]>([
  ['--by ada', 'sessions', 0, ['SendTaskSuccess']],
  ['--by ada', 'yes', 2, []],
  ['--by ada --dry-run --yes', '', 0, []],
])('gdf approve %s with "%s" typed exits with %d and sends %j', async (flags, TYPED, status, sent) => {
  const answers = pendingApprovalResponses();
  const aws = await fakeAws(({ action }) => answers[action] && [200, JSON.stringify(answers[action])]);
  const ran = await runGdfAgainst(aws, `approve sessions --region ${west} ${flags}`, {
    environment: { ...keys, TYPED },
  });
  expect(ran).toMatchObject({ status });
  expect(aws.calls.map(({ action }) => action).filter((action) => action.startsWith('SendTask'))).toEqual(sent);
});

/** The run's history after the approval, latest first. */
const afterApproval = (): object => {
  const [timestamp, payload] = [Date.now() / 1000, JSON.stringify(state)];
  const left = (name: string, at = timestamp) => ({
    timestamp: at,
    stateExitedEventDetails: { name, output: payload },
  });
  const events = [
    left('OpenIncident', timestamp - 600),
    left('RequestApproval'),
    left('PromoteRegion'),
    { timestamp, stateEnteredEventDetails: { name: 'CloseIncident', input: payload } },
    { timestamp, type: 'ExecutionSucceeded', executionSucceededEventDetails: { output: JSON.stringify(outcome) } },
  ];
  return { events: events.map((event, index) => ({ ...event, id: index + 1 })).toReversed() };
};

const hint = /To follow\s+it:\s+script\/gdf status sessions --watch .*\n$/;

test.each<[when: string, flags: string, screen: object, ends: RegExp]>([
  ['follows the run on a terminal', '', { COLUMNS: '80' }, /\nus-west-2 is the primary of sessions\. Recent writes/],
  ['does not wait if its output is a pipe', '', {}, hint],
  ['does not wait with --yes', ' --yes', { COLUMNS: '80' }, hint],
  ['does not wait with --json', ' --json', { COLUMNS: '80' }, /"answer": "approved"\n}\n$/],
])('gdf approve %s', async (_, flags, screen, ends) => {
  const answers = { ...pendingApprovalResponses() };
  const aws = await fakeAws(({ action }) => {
    if (action === 'SendTaskSuccess') answers.GetExecutionHistory = afterApproval();
    return answers[action] && [200, JSON.stringify(answers[action])];
  });
  const environment = { ...keys, ...screen, TYPED: 'sessions' };
  const { out, err, status } = await runGdfAgainst(aws, `approve sessions --region ${west} --by ada${flags}`, {
    environment,
  });
  expect({ out, status }).toEqual({ out: expect.stringMatching(ends), status: 0 });
  expect(err).not.toContain('OpenIncident');
  expect(err.includes('0 s  PromoteRegion')).toBe(flags === '' && 'COLUMNS' in screen);
});

/** Runs gdf with its default timeouts. */
const withoutTimeout = { ...keys, GDF_TIMEOUT: undefined };

test.each(['sessions', '--all'])(
  'gdf approve %s does not wait for a Region in which only STS responds, and says that it could not check it',
  async (name) => {
    const answers = pendingApprovalResponses();
    const aws = await fakeAws(({ host, action }) =>
      host.includes(east) && !host.startsWith('sts.')
        ? new Promise(() => {})
        : answers[action] && [200, JSON.stringify(answers[action])],
    );
    const { err } = await runGdfAgainst(aws, `approve ${name} --by ada --dry-run`, { environment: withoutTimeout });
    expect(err).toContain(`Could not check every Region for requests: ${east} did not respond within 2.5 s`);
    expect(err).not.toContain('responding slowly');
  },
);

test.each([
  ['a pipe gets one line', {}, /^us-west-2 is responding slowly\. Waiting up to 15 s\.\n(?!.*slowly)/s],
  [
    'a terminal erases the line',
    { COLUMNS: '80', TYPED: '' },
    /^(us-west-2 is responding slowly.{21}\r.\[K)+(?!.*slowly)/s,
  ],
])('gdf approve waits for a slow Region: %s', async (_, screen, message) => {
  const answers = pendingApprovalResponses();
  const { promise: isWaiting, resolve } = Promise.withResolvers<void>();
  const aws = await fakeAws(async ({ host, action }) => {
    if (action === 'GetItem' && host.includes(west)) await isWaiting;
    return answers[action] && [200, JSON.stringify(answers[action])];
  });
  const { out, err } = await runGdfAgainst(
    aws,
    `approve sessions --region ${west} --by ada --dry-run --json`,
    { environment: { ...withoutTimeout, ...screen } },
    (child) => child.stderr?.once('readable', resolve),
  );
  expect(JSON.parse(out)).toMatchObject({ region: west });
  expect(err).toMatch(message);
});
