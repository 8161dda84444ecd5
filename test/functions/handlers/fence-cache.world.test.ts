import { readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { afterEach, expect, test } from '@jest/globals';
import type { FenceRequest } from '../../../functions/contract/fence.ts';
import { FenceResponse } from '../../../functions/contract/fence.ts';
import { fenceCacheStep } from '../../../functions/handlers/fence-cache.ts';
import { touchCacheStep } from '../../../functions/handlers/touch-cache.ts';
import { eventually } from '../../support/eventually.ts';
import { aWorld } from '../a-world.ts';
import { aServer } from '../redis/a-server.ts';

const stops: (() => unknown)[] = [];
afterEach(async () => {
  for (const stop of stops.splice(0).reverse()) await stop();
});

/** Starts a server whose user `failover` has the permissions listed in docs/deploy.md, modified by `but`. */
const server = async ({ directives = [], but = [] }: { directives?: string[]; but?: string[] } = {}) => {
  const started = await aServer(...directives);
  stops.push(started.stop);
  await started.client.call('ACL', 'SETUSER', 'failover', ...rules.split(' '), '>secret', ...but);
  return started;
};

/** The permissions that the functions' user needs, as listed in docs/deploy.md. */
const [, rules = ''] = /^ {4}(on ~failover:\* .+)$/m.exec(readFileSync('docs/deploy.md', 'utf8')) ?? [];
const credentials = { username: 'failover', password: 'secret' };

const targetAt = (port: number) => ({ host: '127.0.0.1', port, tls: false, cluster: false, credentials });
const fence = async (
  port: number,
  act: FenceRequest['act'],
  { mark = 'run-1', leaseMs = 3000, count = false } = {},
) => {
  const { world } = aWorld();
  const until = world.clock.now().getTime() + leaseMs;
  const request = { datastore: 'sessions', target: targetAt(port), act, mark, until, ...(count && { count }) };
  const { shards, detail } = FenceResponse.parse(
    await fenceCacheStep.inWorld(world)(request, { awsRequestId: 'request-1' }),
  );
  return { ...shards[0], detail };
};

const aPair = async () => {
  const primary = await server();
  const copy = await server({
    directives: ['--replicaof', `127.0.0.1 ${primary.port}`],
  });
  await eventually(async () => /master_link_status:up/.test(await copy.client.info('replication')));
  return { primary, copy };
};

test('a fence holds writes back until it is lowered, and every earlier write reaches the replica before its mark', async () => {
  const { primary, copy } = await aPair();
  await primary.client.set('before', '1');
  expect(await fence(primary.port, 'raise')).toMatchObject({ role: 'master', marked: true });
  const write = primary.client.set('behind', '1');

  await eventually(async () => (await fence(copy.port, 'find')).marked === true);
  expect(await copy.client.get('before')).toBe('1');
  expect(await fence(primary.port, 'lower', { mark: 'run-2' })).toMatchObject({ marked: false });
  expect(await copy.client.exists('behind')).toBe(0);

  await fence(primary.port, 'lower');
  await write;
  await eventually(async () => (await copy.client.exists('behind')) === 1);
  expect(await fence(primary.port, 'find')).toMatchObject({ marked: false });
});

test.each([
  ['17 MiB', 'SETRANGE', [17 * 2 ** 20, 'x']],
  ['a list', 'RPUSH', ['x']],
])('a mark that contains %s counts as missing, and the fence is still raised', async (_, command, args) => {
  const { port, client } = await server();
  await client.call(command, 'failover:fence:run-1:{0}', ...args);
  expect(await fence(port, 'renew')).toMatchObject({ role: 'master', marked: false, detail: undefined });
  expect(await fence(port, 'raise')).toMatchObject({ role: 'master', marked: true });
});

test('a held replica stops at the plug, which no waiting write overtakes, and catches up when it is released', async () => {
  const { primary, copy } = await aPair();
  const long = { leaseMs: 15_000, count: true };
  const raised = await fence(primary.port, 'raise', long);
  const write = primary.client.set('behind', '1');
  await eventually(async () => (await fence(copy.port, 'find')).marked === true);
  expect(await fence(copy.port, 'hold', long)).toMatchObject({ role: 'slave', marked: true, detail: undefined });

  const plugged = await fence(primary.port, 'plug', long);
  expect(plugged).toMatchObject({ plugged: true, changesBefore: raised.changes, detail: undefined });
  expect(await fence(primary.port, 'renew', long)).toMatchObject({ changes: plugged.changes });
  await eventually(async () => /blocked_clients:1/.test(await copy.client.info('clients')));
  await fence(copy.port, 'release', { mark: 'run-2' });
  expect(await fence(copy.port, 'find')).not.toHaveProperty('plugged');

  await fence(copy.port, 'release');
  await eventually(async () => (await fence(copy.port, 'find')).plugged === true);
  expect(await copy.client.exists('behind')).toBe(0);
  await fence(primary.port, 'lower');
  await write;
});

test('a held replica that someone promotes is released by the next hold', async () => {
  const { primary, copy } = await aPair();
  await fence(primary.port, 'raise');
  await eventually(async () => (await fence(copy.port, 'hold', { leaseMs: 15_000 })).marked === true);
  await fence(copy.port, 'hold', { leaseMs: 15_000 });
  await copy.client.replicaof('NO', 'ONE');
  const write = copy.client.set('after', '1');
  expect(await fence(copy.port, 'hold', { leaseMs: 15_000 })).toMatchObject({ role: 'master' });
  // The lease would last for longer than this test may.
  expect(await Promise.race([write, setTimeout(10_000, 'paused', { ref: false })])).toBe('OK');
});

test('the change count stays constant behind a fence, rises with a write, and is reported only on request', async () => {
  const { port, client } = await server();
  await client.set('expiring', '1', 'PX', 200);
  const { changes } = await fence(port, 'raise', { leaseMs: 15_000, count: true });
  expect(changes).toMatchObject({ count: 3 });
  await eventually(async () => (await client.get('expiring')) === null);
  expect(await fence(port, 'renew', { count: true })).toMatchObject({ changes });
  expect(await fence(port, 'renew')).not.toHaveProperty('changes');

  await client.client('UNPAUSE');
  await client.set('behind', '1');
  expect((await fence(port, 'renew', { count: true })).changes?.count).toBeGreaterThan(3);
});

test('a fence expires automatically, and a late request does not raise one', async () => {
  const { port, client } = await server();
  await fence(port, 'raise', { leaseMs: 300 });
  expect(await client.set('after', '1')).toBe('OK');
  expect(await fence(port, 'raise', { mark: 'late', leaseMs: -1 })).toMatchObject({ marked: false });
  expect(await client.set('after', '2')).toBe('OK');
});

test('a primary that became a replica is released immediately, and its waiting writes are rejected', async () => {
  const { primary, copy } = await aPair();
  await fence(primary.port, 'raise', { leaseMs: 60_000 });
  await eventually(async () => (await fence(copy.port, 'find')).marked === true);
  const another = primary.client.duplicate();
  stops.push(() => another.disconnect());
  const write = another.set('behind', '1').catch(String);
  await copy.client.replicaof('NO', 'ONE');
  await primary.client.replicaof('127.0.0.1', copy.port);
  expect(await fence(primary.port, 'renew', { leaseMs: 60_000 })).toMatchObject({ role: 'slave' });
  expect(await write).toContain('READONLY');
  expect(await fence(copy.port, 'find')).toMatchObject({ role: 'master', marked: true });
});

test.each([
  ['NOPERM', 'the user is not allowed to pause clients', { but: ['-client|pause'] }],
  ['OOM', 'the cache is full', { directives: ['--maxmemory', '1', '--maxmemory-policy', 'noeviction'] }],
])('a fence is rejected with %s if %s, and no write waits', async (refusal, _, setting) => {
  const { port, client } = await server(setting);
  for (const act of ['try', 'raise'] as const)
    expect(await fence(port, act)).toMatchObject({
      marked: false,
      refusal,
    });
  expect(await client.del('any')).toBe(0);
});

test('a renewal lowers the fence once waiting writes fill a tenth of the memory, and does not raise it again', async () => {
  const { port, client } = await server({ directives: ['--maxmemory', '50mb'] });
  const writer = client.duplicate();
  stops.push(() => writer.disconnect());
  await fence(port, 'raise', { leaseMs: 15_000 });
  expect(await fence(port, 'extend', { leaseMs: 150_000 })).not.toHaveProperty('refusal');

  const writes = Promise.all(Array.from({ length: 12 }, () => writer.set('big', 'x'.repeat(2 ** 19))));
  await eventually(async () => (await fence(port, 'renew')).refusal === 'PAUSEMEMORY');
  await writes;
  expect(await fence(port, 'renew', { leaseMs: 15_000 })).toMatchObject({ marked: false });
  expect(await client.set('after', '1')).toBe('OK');
});

test('no fence is raised while half of the connections are in use', async () => {
  const { port, client } = await server({ directives: ['--maxclients', '4'] });
  for (const act of ['try', 'raise'] as const)
    expect(await fence(port, act)).toMatchObject({ marked: false, refusal: 'PAUSECLIENTS' });
  expect(await client.set('after', '1')).toBe('OK');
});

test('the Redis user of docs/deploy.md has every permission that TouchCache needs', async () => {
  const { port } = await server();
  const { world } = aWorld();
  const target = targetAt(port);
  const look = { datastore: 'sessions', local: { target, beat: true, canary: true }, remote: { target } };
  expect(await touchCacheStep.inWorld(world)(look, { awsRequestId: 'request-1' })).toMatchObject({
    local: { shards: [{ wrote: true, beat: true }] },
    remote: { wrote: true },
  });
});
