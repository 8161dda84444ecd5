import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import { expect, test } from '@jest/globals';
import { resolveDatastoreOrCache, selectDatastores } from '../../cli/config/datastores.ts';
import { explainFailure } from '../../cli/output/failure.ts';
import config from '../../failover.config.ts';
import type { BackedUpCache } from '../../functions/contract/backups.ts';
import { published } from '../report/a-source.ts';
import { runGdf } from './run-gdf.ts';

/** A fake AWS on this machine. */
const fakeAws = async (answer: RequestListener) => {
  const server = createServer(answer).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  return { server, url: `http://127.0.0.1:${typeof address === 'object' ? address?.port : 0}` };
};

/** Rejects every call, in XML or JSON as each client expects. */
const rejectingAws = (code: string) =>
  fakeAws(({ headers }, response) => {
    response.writeHead(403, { 'x-amzn-errortype': code });
    response.end(
      headers['content-type']?.includes('form')
        ? `<ErrorResponse><Error><Type>Sender</Type><Code>${code}</Code><Message>no</Message></Error></ErrorResponse>`
        : '{"message":"no"}',
    );
  });
const keys = { AWS_ACCESS_KEY_ID: 'AKIA', AWS_SECRET_ACCESS_KEY: 'secret' };

test('a misspelled command suggests the closest match', async () => {
  const { status, out, err } = await runGdf(['statsu']);
  expect({ status, out }).toEqual({ status: 2, out: '' });
  expect(err).toContain('Did you mean status?');
});

test('each configuration error gets its own line', async () => {
  const { status, err } = await runGdf(['status', '--config', 'jest.config.js']);
  expect({ status, err }).toEqual({ status: 2, err: expect.stringMatching(/\nregions: .*\n/) });
});

test('missing credentials produce one line that explains how to sign in', async () => {
  // No request should be sent, but if one is, it stays on this machine.
  const { status, err } = await runGdf(['status'], { AWS_ENDPOINT_URL: 'http://127.0.0.1:9' });
  expect({ status, err }).toEqual({
    status: 2,
    err: expect.stringMatching(/^All calls go to .*\ngdf: no AWS credentials: .*aws sso login.*\n$/),
  });
});

test.each([
  'status',
  'history',
  'failover sessions --yes',
  'acknowledge sessions --by ada',
  'approve sessions --by ada',
])('with expired credentials, gdf %s prints one line instead of one per Region', async (command) => {
  const { server, url } = await rejectingAws('ExpiredToken');
  const { status, out, err } = await runGdf(command.split(' '), { ...keys, AWS_ENDPOINT_URL: url });
  server.close();
  expect({ status, out }).toEqual({ status: 2, out: '' });
  expect(err).toMatch(/^All calls go to .*\ngdf: the AWS credentials have expired: renew them \(aws sso login.*\n$/);
});

test.each([
  ['pause', 'may already have changed in some Regions'],
  ['acknowledge', 'may already have ended'],
])('after Ctrl-C, gdf %s reports what may have happened', async (command, warning) => {
  const Value = JSON.stringify({ ...published('us-west-2', 2), promotedAt: '2026-11-23T12:00:00.000Z' });
  const record = { Name: '/failover/sessions/endpoint', Type: 'String', Version: 2, Value };
  const children: ChildProcess[] = [];
  const { server, url } = await fakeAws(({ headers }, response) => {
    if (headers['x-amz-target'] === 'AmazonSSM.GetParameters') response.end(JSON.stringify({ Parameters: [record] }));
    else if (headers['x-amz-target']) children.pop()?.kill('SIGINT');
    else response.end();
  });
  const environment = { ...keys, AWS_ENDPOINT_URL: url };
  const { status, err } = await runGdf([command, 'sessions', '--by', 'ada'], environment, (gdf) => children.push(gdf));
  server.close();
  expect({ status, err }).toEqual({ status: 130, err: expect.stringContaining(warning) });
});

test.each([
  ['is lost', 503, 0],
  ['rejects it', 400, 1],
])('gdf acknowledge is stored in the primary Region if the other Region %s', async (_, code, expected) => {
  const Value = JSON.stringify({ ...published('us-west-2', 2), promotedAt: '2026-11-23T12:00:00.000Z' });
  const Parameters = [{ Name: '/failover/sessions/endpoint', Type: 'String', Version: 2, Value }];
  const { server, url } = await fakeAws(({ headers }, response) => {
    if (!headers['x-amz-target']) response.end();
    else if (headers.authorization?.includes('/us-east-1/')) response.writeHead(code).end('{}');
    else response.end(JSON.stringify({ Parameters, Version: 1 }));
  });
  const args = ['acknowledge', 'sessions', '--by', 'ada', '--json'];
  const { status, out } = await runGdf(args, { ...keys, AWS_ENDPOINT_URL: url });
  server.close();
  expect(JSON.parse(out)).toEqual([
    { region: 'us-east-1', acknowledged: false },
    { region: 'us-west-2', acknowledged: true },
  ]);
  expect(status).toBe(expected);
});

test('gdf approve --output json prints JSON even if no approval is pending', async () => {
  const { server, url } = await fakeAws((_, response) =>
    response.end('{"Environment":{"Variables":{"JOURNAL_TABLE":"journal"}}}'),
  );
  const args = ['approve', 'sessions', '--by', 'ada', '--output', 'json'];
  const { status, out } = await runGdf(args, { ...keys, AWS_ENDPOINT_URL: url });
  server.close();
  expect({ status, out }).toEqual({ status: 1, out: 'null\n' });
});

test.each([
  ['failover --dry-run --override NotPersistant', 'did you mean NotPersistent?'],
  ['failover --yes --override DataUnknown', '--by is required'],
  ['restore --dry-run --node-type r7g.large', '--node-type: expected a node type'],
])('gdf %s does not start an execution, whose failure would open an incident', async (command, line) => {
  const calls: unknown[] = [];
  const { server, url } = await fakeAws(({ headers }, response) => {
    calls.push(headers['x-amz-target']);
    response.end('{}');
  });
  const args = [...command.split(' '), '--region', 'us-west-2'];
  const { status, err } = await runGdf(args, { ...keys, AWS_ENDPOINT_URL: url });
  server.close();
  expect({ status, err }).toEqual({ status: 2, err: expect.stringContaining(line) });
  expect(calls).not.toContain('AWSStepFunctions.StartExecution');
});

test('if no sandbox is running, one line explains how to start one', async () => {
  const { status, err } = await runGdf(['status', '--sandbox', '--port', '9']);
  expect({ status, err }).toEqual({
    status: 2,
    err: expect.stringMatching(/^gdf: no sandbox is responding .*gdf sandbox up.*\n$/),
  });
});

test('a configuration can have only caches under `backups`, and no command mistakes them for datastores', () => {
  const restored = {
    replicationGroups: { 'us-east-1': 'catalog', 'us-west-2': 'catalog' },
  } as unknown as BackedUpCache;
  const only = { ...config, datastores: {}, backups: { catalog: restored } };
  expect(() => selectDatastores(only, undefined)).toThrow('the configuration does not contain any datastores');
  expect(() => selectDatastores(only, 'catalog')).toThrow('catalog is a cache under `backups`');
  expect(resolveDatastoreOrCache(only, undefined).name).toBe('catalog');
});

const place = { region: 'us-west-2', account: '111122223333' };
test.each([
  [
    'AccessDeniedException: User: arn:aws:iam::111122223333:user/ada is not authorized to perform: states:StartExecution on resource: arn:aws:states:x because no identity-based policy allows it',
    'the permission states:StartExecution is missing in us-west-2 on arn:aws:states:x: the policy in the stack output OperatorPolicyArn grants it',
  ],
  [
    "StateMachineDoesNotExist: State Machine Does Not Exist: 'arn'",
    'this resource is not deployed in us-west-2 in account 111122223333: deploy it there, or use a different --profile',
  ],
  ['TaskTimedOut: no', 'the approval request is closed: someone has already responded, or it has expired'],
  ['Something: new', 'a call to us-west-2 failed: new (Something)'],
  ['Error: getaddrinfo ENOTFOUND ssm.us-west-2.amazonaws.com', 'us-west-2 is not responding'],
  [
    'ThrottlingException: Rate exceeded',
    "AWS is throttling this account's calls in us-west-2: try again in a few seconds",
  ],
  ['us-west-2 did not respond within 2.5 s', 'us-west-2 did not respond within 2.5 s'],
])('gdf explains the error "%s" and its remedy', (said, line) => {
  expect(explainFailure(said, place)).toBe(line);
});
