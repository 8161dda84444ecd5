import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { InvokeCommand, LambdaClient } from '@aws-sdk/client-lambda';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from '@jest/globals';
import { build } from 'esbuild';
import { hourMs } from '../../functions/shared/time.ts';
import { createGateway, type GatewayServer } from '../../sandbox/aws/front.ts';
import type { Service } from '../../sandbox/aws/service.ts';
import { createLambdaService } from '../../sandbox/aws/services/lambda.ts';
import { realClock } from '../../sandbox/clock.ts';
import type { Resolution } from '../../sandbox/dns/answer.ts';
import { History } from '../../sandbox/history.ts';
import { createLambdaRuntime, type FunctionSpec, type LambdaRuntime } from '../../sandbox/lambda.ts';
import { Network } from '../../sandbox/network.ts';
import { eventually } from '../support/eventually.ts';

const account = '111122223333';
const region = 'us-east-1';
const cache = 'sessions-usw2.sbx001.ng.0001.usw2.cache.amazonaws.com';
const answers: Record<string, Resolution['answers']> = {
  'sessions.example.internal A': [
    { name: 'sessions.example.internal', type: 'CNAME', ttl: 5, data: cache },
    { name: cache, type: 'A', ttl: 5, data: '127.0.2.1' },
  ],
  'sessions.example.internal CNAME': [{ name: 'sessions.example.internal', type: 'CNAME', ttl: 5, data: cache }],
  '_failover.sessions.example.internal TXT': [
    { name: '_failover.sessions.example.internal', type: 'TXT', ttl: 5, data: ['epoch=7', 'us-west-2'] },
  ],
};
const elasticache: Service = {
  id: 'elasticache',
  operations: { DescribeGlobalReplicationGroups: () => ({ GlobalReplicationGroups: [] }) },
};

let codeDirectory: string;
let clockOffset: Float64Array;
let history: History;
let network: Network;
let lines: string[];
let dropped: unknown[];
let runtime: LambdaRuntime;
let front: GatewayServer;
let client: LambdaClient;

beforeAll(async () => {
  codeDirectory = await mkdtemp(path.join(tmpdir(), 'sandbox-lambda-'));
  await build({
    entryPoints: [path.join(import.meta.dirname, 'lambda-handlers.ts')],
    outfile: path.join(codeDirectory, 'index.mjs'),
    bundle: true,
    minify: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    logLevel: 'error',
    mainFields: ['module', 'main'],
    banner: { js: "import{createRequire}from'node:module';const require=createRequire(import.meta.url);" },
  });
});
afterAll(() => rm(codeDirectory, { recursive: true }));

beforeEach(async () => {
  history = new History(realClock);
  network = new Network([region, 'us-west-2', 'eu-west-1'], history);
  clockOffset = new Float64Array(new SharedArrayBuffer(Float64Array.BYTES_PER_ELEMENT));
  lines = [];
  dropped = [];
  runtime = createLambdaRuntime({
    clock: realClock,
    clockOffset,
    history,
    network,
    account,
    retryDelaysMs: [0],
    endpoint: () => front.url,
    resolve: (name, type) => {
      const found = answers[`${name} ${type}`];
      return { rcode: found ? 'NOERROR' : 'NXDOMAIN', answers: found ?? [], authorities: [] };
    },
    addressFor: (_, host, port) =>
      host === '127.0.2.1' && port === 6379 ? { host: '127.0.0.1', port: Number(new URL(front.url).port) } : undefined,
    getRoleCredentials: () => ({ accessKeyId: 'ASIAROLE', secretAccessKey: 'secret', sessionToken: 'token' }),
    log: (_region, _group, _stream, line) => lines.push(line),
    publish: (_, { MetricData }) =>
      dropped.push(...MetricData.filter(({ MetricName }) => MetricName === 'AsyncEventsDropped')),
  });
  front = await createGateway({
    network,
    history,
    clock: realClock,
    account,
    credentials: new Map(),
    services: [createLambdaService({ runtime }), elasticache],
    authorize: () => ({ allowed: true }),
  }).listen({ host: '127.0.0.1', port: 0 });
  const credentials = { accessKeyId: 'AKIDADMIN', secretAccessKey: 'secret' };
  client = new LambdaClient({ endpoint: front.url, region, credentials, maxAttempts: 1 });
});
afterEach(async () => {
  client.destroy();
  await runtime.stop();
  await front.close();
});

const deploy = (name: string, more: Partial<FunctionSpec> = {}): void =>
  runtime.deploy({
    name,
    region,
    codeDirectory,
    handler: `index.${name}`,
    environment: { TABLE: 'journal' },
    arn: `arn:aws:lambda:${region}:${account}:function:${name}`,
    roleArn: `arn:aws:iam::${account}:role/${name}`,
    timeoutMs: 30_000,
    memoryMb: 256,
    inVpc: false,
    logGroup: `/aws/lambda/${name}`,
    ...more,
  });

/** Invokes a function with the SDK. */
const invoke = async (FunctionName: string, event: unknown = {}) => {
  const command = new InvokeCommand({ FunctionName, Payload: JSON.stringify(event), LogType: 'Tail' });
  const { Payload, LogResult = '', ...rest } = await client.send(command);
  return { ...rest, payload: JSON.parse(Payload?.transformToString() ?? ''), log: atob(LogResult) };
};

test('a function gets the event, the context and the environment that Lambda provides', async () => {
  deploy('echo');
  const { payload, StatusCode, FunctionError } = await invoke('echo', { a: 1 });

  expect([StatusCode, FunctionError, payload.event]).toEqual([200, undefined, { a: 1 }]);
  expect(payload.remainingMs).toBeLessThanOrEqual(30_000);
  expect(payload.context).toMatchObject({
    functionName: 'echo',
    memoryLimitInMB: '256',
    awsRequestId: expect.any(String),
  });
  expect(payload.env).toMatchObject({
    TABLE: 'journal',
    AWS_REGION: region,
    AWS_LAMBDA_FUNCTION_NAME: 'echo',
    AWS_ACCESS_KEY_ID: 'ASIAROLE',
    _X_AMZN_TRACE_ID: expect.stringMatching(/^Root=1-[0-9a-f]{8}-[0-9a-f]{24};/),
  });
});

test.each([
  ['fails', 'DatastoreBusy', 'sessions is modifying'],
  ['exits', 'Runtime.ExitError', expect.stringContaining('exit status 3')],
  ['absent', 'Runtime.HandlerNotFound', 'index.absent is undefined or not exported'],
  ['hangs', 'Sandbox.Timedout', expect.stringContaining('Task timed out after 1.00 seconds')],
  ['spins', 'Sandbox.Timedout', expect.stringContaining('Task timed out after 1.00 seconds')],
])('the test function `%s` returns status 200 with the error %s', async (handler, errorType, errorMessage) => {
  deploy(handler, { timeoutMs: handler === 'hangs' || handler === 'spins' ? 1000 : 30_000 });
  const { payload, StatusCode, FunctionError, log } = await invoke(handler);
  expect([StatusCode, FunctionError]).toEqual([200, 'Unhandled']);
  expect(payload).toMatchObject({ errorType, errorMessage });
  if (handler === 'fails') expect(log).toContain('INFO\tabout to fail');
});

test('invoking an unknown function is rejected as in Lambda', async () => {
  await expect(invoke('nobody')).rejects.toMatchObject({
    name: 'ResourceNotFoundException',
    message: `Function not found: arn:aws:lambda:us-east-1:${account}:function:nobody`,
  });
});

test('a killed function stops in the middle of its work', async () => {
  deploy('hangs');
  const running = invoke('hangs');
  await eventually(() => lines.some((line) => line.includes('hanging')));
  expect(runtime.listRunning()).toEqual(['hangs in us-east-1']);
  expect(runtime.kill('hangs')).toBe(1);
  expect((await running).payload).toMatchObject({ errorType: 'Runtime.ExitError' });
});

test('a sleep ends once the clock is set forward, unless the function also waits for something else', async () => {
  const countSleeps = () => lines.filter((line) => line.includes('sleeping')).length;
  deploy('sleeps', { timeoutMs: 3 * hourMs });
  expect(await runtime.wake()).toBe(Infinity);
  const startedAt = Date.now();
  const sleeping = invoke('sleeps');
  await eventually(() => countSleeps() === 1);
  expect(await runtime.wake()).toBeGreaterThanOrEqual(startedAt + hourMs);
  clockOffset[0] = hourMs;
  expect(await runtime.wake()).toBe(0);
  expect(await sleeping).not.toHaveProperty('FunctionError');

  const calling = invoke('sleeps', { calls: true });
  await eventually(() => countSleeps() === 2);
  expect(await runtime.wake()).toBe(0);
  clockOffset[0] = 2 * hourMs;
  await runtime.wake();
  expect(runtime.kill('sleeps')).toBe(1);
  expect((await calling).payload).toMatchObject({ errorType: 'Runtime.ExitError' });
});

test('a failed event is retried twice with the same request id, and then counts as dropped', async () => {
  deploy('fails');
  const event = new InvokeCommand({ FunctionName: 'fails', InvocationType: 'Event' });
  expect(await client.send(event)).toMatchObject({ StatusCode: 202 });
  await runtime.drained();
  const ends = history.entries.filter(({ kind, detail }) => kind === 'function' && detail?.phase === 'end');
  expect(ends).toHaveLength(3);
  expect(new Set(ends.map(({ detail }) => detail?.requestId)).size).toBe(1);
  expect(dropped).toMatchObject([{ Value: 1, Dimensions: [{ Name: 'FunctionName', Value: 'fails' }] }]);
});

test('a call to an unreachable Region hangs until the connection timeout, and calls to others succeed', async () => {
  deploy('describe');
  network.cut(region, 'us-west-2');
  expect((await invoke('describe', { region: 'us-west-2' })).payload).toMatchObject({ name: 'TimeoutError' });
  expect((await invoke('describe', { region: 'eu-west-1' })).payload).toBe('answered');
});

test('a function in the VPC can reach caches but not AWS APIs, and one outside can reach AWS but not caches', async () => {
  const host = 'sessions.example.internal';
  deploy('describe', { inVpc: true });
  expect((await invoke('describe', { region })).payload).toMatchObject({ name: 'TimeoutError' });
  deploy('open', { inVpc: true });
  expect((await invoke('open', { host, port: 6379 })).payload).toBe('connect');
  expect((await invoke('open', { host, port: 6380 })).payload).toBe('silence');
  expect((await invoke('open', { host: '127.0.0.1', port: 6379 })).payload).toBe('ECONNREFUSED');
  deploy('open');
  expect((await invoke('open', { host, port: 6379 })).payload).toBe('silence');
});

test("a function resolves names through the sandbox's DNS", async () => {
  deploy('names');
  expect((await invoke('names', { name: 'sessions.example.internal' })).payload).toEqual({
    lookup: { address: '127.0.2.1', family: 4 },
    cname: [cache],
    txt: [['epoch=7', 'us-west-2']],
  });
  expect((await invoke('names', { name: 'nowhere.example.com' })).payload).toMatchObject({
    lookup: { code: 'ENOTFOUND', message: 'getaddrinfo ENOTFOUND nowhere.example.com' },
  });
});
