import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, beforeEach, expect, jest, test } from '@jest/globals';
import { endpoint } from '../../client/endpoint.ts';

/** The value in each Region's Parameter Store. Undefined means that the Region never responds. */
const published = new Map<string, object | undefined>();
let reads = 0;
const server = createServer((request, response) => {
  reads += 1;
  const region = /Credential=\w+\/\d+\/([\w-]+)\//.exec(String(request.headers.authorization))?.[1] ?? '';
  const record = published.get(region);
  if (published.has(region) && record === undefined) return;
  response.setHeader('content-type', 'application/x-amz-json-1.1');
  response.end(JSON.stringify({ Parameters: record ? [{ Value: JSON.stringify(record) }] : [] }));
});

beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  process.env.AWS_ENDPOINT_URL = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterAll(() => {
  delete process.env.AWS_ENDPOINT_URL;
  server.closeAllConnections();
  server.close();
});
beforeEach(() => {
  published.clear();
  reads = 0;
});

const regions = ['us-east-1', 'us-west-2'];
const recordOf = (region: string, counter: number) => ({
  datastore: 'sessions',
  epoch: { counter, region },
  primaryRegion: region,
  primary: `sessions.${region}.example.com`,
  port: 6379,
  tls: true,
});
const follow = (more: { hosts?: string[] } = {}) =>
  endpoint({
    datastore: 'sessions',
    regions,
    ...more,
    credentials: async () => ({ accessKeyId: 'a', secretAccessKey: 'b' }),
  });

test('endpoint() reads the latest endpoint once, and again after an error that may indicate a failover', async () => {
  for (const region of regions) published.set(region, recordOf('us-east-1', 1));
  const sessions = follow();
  expect(await sessions.current()).toEqual(recordOf('us-east-1', 1));

  // The primary moves. The old Region's parameter still points to the old primary.
  published.set('us-west-2', recordOf('us-west-2', 2));
  await sessions.failed(new Error('WRONGTYPE Operation against a key holding the wrong kind of value'));
  expect([await sessions.current(), reads]).toEqual([recordOf('us-east-1', 1), 2]);

  const readonly = new Error("READONLY You can't write against a read only replica.");
  await Promise.all(Array.from({ length: 100 }, () => sessions.failed(readonly)));
  expect([await sessions.current(), reads]).toEqual([recordOf('us-west-2', 2), 4]);
});

test('endpoint() stops using a mistyped host once the parameter is repaired', async () => {
  const typo = { ...recordOf('us-east-1', 1), primary: 'typo.example.com' };
  published.set('us-east-1', typo).set('us-west-2', typo);
  const sessions = follow();
  expect(await sessions.current()).toEqual(typo);
  for (const region of regions) published.set(region, recordOf('us-east-1', 1));
  await sessions.failed(new Error('getaddrinfo ENOTFOUND typo.example.com'));
  expect(await sessions.current()).toEqual(recordOf('us-east-1', 1));
});

test('in Lambda, which freezes work that is not awaited, endpoint() finishes its periodic check before it returns', async () => {
  for (const region of regions) published.set(region, recordOf('us-east-1', 1));
  const sessions = follow();
  await sessions.current();
  // After a separation, commands do not fail.
  published.set('us-west-2', recordOf('us-west-2', 2));
  const clock = jest.spyOn(performance, 'now').mockReturnValue(performance.now() + 120_000);
  process.env.AWS_LAMBDA_FUNCTION_NAME = 'shop';
  try {
    expect(await sessions.current()).toEqual(recordOf('us-west-2', 2));
  } finally {
    clock.mockRestore();
    delete process.env.AWS_LAMBDA_FUNCTION_NAME;
  }
});

test('endpoint() does not wait for an unresponsive Region', async () => {
  published.set('us-east-1', undefined).set('us-west-2', recordOf('us-west-2', 2));
  expect(await follow().current()).toEqual(recordOf('us-west-2', 2));
});

test.each([
  { primary: 'sessions.other.example' },
  { primary: 'notexample.com' },
  { primary: 'other.example/.example.com' },
  { reader: 'sessions.other.example' },
  { configuration: 'sessions.other.example' },
  { port: '1@other.example' },
])('with `hosts`, endpoint() ignores the latest endpoint if it has %j', async (change) => {
  published.set('us-east-1', recordOf('us-east-1', 1)).set('us-west-2', { ...recordOf('us-west-2', 9), ...change });
  expect(await follow({ hosts: ['.example.com'] }).current()).toEqual(recordOf('us-east-1', 1));
});

test('if no published endpoint is in `hosts`, the error includes the published host', async () => {
  published.set('us-east-1', recordOf('us-east-1', 1));
  await expect(follow({ hosts: ['example.com'] }).current()).rejects.toThrow(
    'us-east-1: the published host "sessions.us-east-1.example.com" is not listed in `hosts`',
  );
});

test('if nothing is published, the error reports that for each Region', async () => {
  await expect(follow().current()).rejects.toThrow(
    '/failover/sessions/endpoint: no Region returned an endpoint (us-east-1: no endpoint is published; us-west-2: no endpoint is published)',
  );
});
