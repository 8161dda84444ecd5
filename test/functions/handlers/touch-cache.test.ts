import { expect, test } from '@jest/globals';
import { touchCacheStep } from '../../../functions/handlers/touch-cache.ts';
import type { CacheConnection, CacheNetwork } from '../../../functions/middleware/cache-network.ts';
import { aWorld } from '../a-world.ts';

const never = () => new Promise<never>(() => {});
const failing = (code: string) => Promise.reject(Object.assign(new Error('any'), { code }));
const hanging: CacheNetwork = { open: never, checkTcp: never, cname: never, txt: never };
const target = { host: 'cache.example', port: 6379, tls: true, cluster: false };
const everything = {
  datastore: 'sessions',
  local: { target, beat: true, canary: true },
  remote: { target },
  control: { host: 'control.example', port: 443 },
  resolve: ['sessions.example.internal'],
};

const touch = (network: Partial<CacheNetwork>, request: object = everything, sleep = async () => {}) => {
  const { world } = aWorld();
  const handler = touchCacheStep.inWorld({
    ...world,
    clock: { ...world.clock, sleep },
    network: { ...hanging, ...network },
  });
  return handler({ datastore: 'sessions', ...request }, { awsRequestId: 'r' });
};

test('TouchCache returns in time if every call hangs, and reports that nothing responded', async () => {
  expect(await touch({})).toMatchObject({
    local: { reach: 'unreachable', shards: [{ role: 'unknown' }] },
    remote: { reach: 'unreachable', wrote: false },
    control: { reach: 'unreachable' },
    names: [{ outcome: 'unknown', txt: [] }],
  });
});

test('a connection that opens after TouchCache has returned is closed', async () => {
  let connected: (connection: CacheConnection) => void = () => {};
  const late = new Promise<CacheConnection>((resolve) => {
    connected = resolve;
  });
  await touch({ open: () => late }, { remote: { target } });

  const closed = new Promise<void>((resolve) => connected({ call: never, close: resolve }));

  await closed;
});

test.each([
  [
    'a record',
    { cname: async () => ['A.example.'], txt: () => failing('ENODATA') },
    { outcome: 'found', cname: 'a.example' },
  ],
  ['a text', { cname: () => failing('ENODATA'), txt: async () => ['epoch=2'] }, { outcome: 'found', txt: ['epoch=2'] }],
  [
    'a record whose target does not resolve',
    { cname: async () => ['a'], txt: () => failing('ESERVFAIL') },
    { outcome: 'found' },
  ],
  ['no such name', { cname: () => failing('ENOTFOUND'), txt: () => failing('ENOTFOUND') }, { outcome: 'absent' }],
  ['no such data', { cname: () => failing('ENODATA'), txt: () => failing('ENODATA') }, { outcome: 'absent' }],
  ['half a response', { cname: () => failing('ENODATA'), txt: () => failing('ETIMEOUT') }, { outcome: 'unknown' }],
  ['a broken zone', { cname: () => failing('ESERVFAIL'), txt: () => failing('ESERVFAIL') }, { outcome: 'unknown' }],
])('a DNS lookup returns %s', async (_, network, expected) => {
  const answer = await touch(network, { resolve: ['sessions.example.internal'] }, never);

  expect(answer).toMatchObject({ names: [{ name: 'sessions.example.internal', ...expected }] });
});

test('a cluster that lists its shards but does not respond to commands is unknown, not unreachable', async () => {
  const call: CacheConnection['call'] = async (command) =>
    command === 'CLUSTER' ? [[0, 16_383, ['10.0.0.1', 6379]]] : never();

  const answer = await touch(
    { open: async () => ({ call, close: () => {} }) },
    { remote: { target: { ...target, cluster: true } } },
    // The time limit for this part expires after the cluster has returned its slots.
    () => new Promise((resolve) => setImmediate(resolve)),
  );

  expect(answer).toMatchObject({ remote: { reach: 'unknown', wrote: false } });
});

test('TouchCache connects to the shards that the cluster lists, and verifies their certificates against the configured name', async () => {
  const nodes: unknown[] = [];
  await touch(
    {
      open: async (node) => {
        nodes.push(node);
        return { call: async () => [[0, 16_383, ['10.0.0.1', 6380]]], close: () => {} };
      },
    },
    { remote: { target: { ...target, cluster: true } } },
    never,
  );

  expect(nodes).toEqual([
    { host: 'cache.example', port: 6379, servername: 'cache.example' },
    { host: '10.0.0.1', port: 6380, servername: 'cache.example' },
  ]);
});
