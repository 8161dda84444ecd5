import { afterEach, expect, test } from '@jest/globals';
import demo from '../../../failover.config.ts';
import { countWrites } from '../../../functions/backups/restore/write-count.ts';
import { TouchResponse } from '../../../functions/contract/touch.ts';
import { touchCacheStep } from '../../../functions/handlers/touch-cache.ts';
import { isWrite } from '../../../functions/redis/command-stats.ts';
import { aWorld } from '../a-world.ts';
import { aServer } from './a-server.ts';

/* A real server, on which the functions have only the access string of 0.9.0. */
const accessString =
  'on ~failover:* +get +strlen +set +del +ping +info +role +dbsize +cluster|slots +readonly +client|pause +client|unpause +multi +exec +discard';

const servers: Awaited<ReturnType<typeof aServer>>[] = [];
afterEach(() => Promise.all(servers.splice(0).map(({ stop }) => stop())));

const aCache = async (...denied: string[]) => {
  const server = await aServer();
  servers.push(server);
  const { client, port } = server;
  await client.call('ACL', 'SETUSER', 'functions', '>secret', ...accessString.split(' '), ...denied);
  const credentials = { username: 'functions', password: 'secret' };
  const target = { host: '127.0.0.1', port, tls: false, cluster: false, credentials };
  const { world } = aWorld();
  const handler = touchCacheStep.inWorld({ ...world, settings: { ...world.settings, config: demo } });
  let requests = 0;
  const touch = async (request: object) =>
    TouchResponse.parse(await handler({ datastore: 'catalog', ...request }, { awsRequestId: `request-${requests++}` }));
  const count = async (action = 'read') =>
    countWrites(
      { region: 'us-east-1', id: 'catalog-use1' },
      Object((await touch({ baseline: { target, action } })).baseline),
    );
  const check = () => touch({ local: { target, beat: false, canary: true, count: true }, remote: { target } });
  return { client, count, check };
};

test('overlapping health checks, reads, expiry and a snapshot are not counted, and the baseline is no key', async () => {
  const { client, count, check } = await aCache();
  await client.set('brief', '1', 'PX', 1);
  await client.mset({ a: 1, b: 2, c: 3, d: 4 });
  await count('write');
  const checks = await Promise.all([check(), check(), check(), client.get('brief').then(check)]);
  await client.eval("return redis.call('GET', 'a')", 0);
  await client.publish('news', 'x');
  await client.call('CLIENT', 'SETNAME', 'reader');
  expect(await count()).toMatchObject({ outcome: 'none' });
  expect(checks.at(-1)).toMatchObject({
    remote: { wrote: true },
    local: { shards: [{ wrote: true, keys: 4, expiring: 0 }] },
  });
});

test.each([
  [['SET', 'a', '1'], { set: 1 }],
  [['EVAL', "redis.call('LPUSH', 'jobs', 1)", '0'], { lpush: 1 }],
  [['EVAL', "redis.call('SELECT', 3) redis.call('INCR', 'a')", '0'], { incr: 1 }],
  [['GETEX', 'a', 'EX', '60'], { getex: 1 }],
  [['FLUSHDB'], undefined],
])('%j is found', async ([command = '', ...args], calls) => {
  const { client, count } = await aCache();
  await count('write');
  await client.call(command, ...args);
  expect(await count()).toMatchObject(calls ? { outcome: 'written', calls } : { outcome: 'unproven' });
});

test('a reset of the statistics is found, even if later writes restore the count', async () => {
  const { client, count } = await aCache();
  await Promise.all(Array.from({ length: 5 }, () => client.info('server')));
  await count('write');
  await client.call('CONFIG', 'RESETSTAT');
  await client.set('a', '1');
  expect(await count()).toMatchObject({ outcome: 'unproven', reason: expect.stringMatching(/reset/) });
});

test('a health check still finds a full cache while writes are counted', async () => {
  const { client, count, check } = await aCache();
  await count('write');
  await client.call('CONFIG', 'SET', 'maxmemory', '1');
  expect((await check()).remote).toMatchObject({ wrote: false, refusal: 'OOM' });
});

test('test writes are executed again once the baseline is deleted, and on a cluster that was restored with it', async () => {
  const [source, restored] = [await aCache(), await aCache()];
  await source.count('write');
  const [key = ''] = await source.client.keys('*');
  await restored.client.set(key, String(await source.client.get(key)));
  await source.count('delete');
  for (const { client, check } of [source, restored]) {
    await client.call('CONFIG', 'RESETSTAT');
    await check();
    expect(await client.info('commandstats')).toMatch(/cmdstat_del:calls=2,/);
  }
});

test.each(['-info', '-multi', '-set'])('a user with %s is found out before anything is written', async (rule) => {
  const { client, count } = await aCache(rule);
  expect([await count(), await count('write')]).toMatchObject([{ outcome: 'unsupported' }, { outcome: 'unsupported' }]);
  expect(await client.dbsize()).toBe(0);
});

test('no command that the server flags as a write is listed as harmless', async () => {
  const { client } = await aCache();
  const writes: string[] = Object(await client.call('ACL', 'CAT', 'write'));
  expect(writes).toContain('set');
  expect(writes.filter((name) => !isWrite(name))).toEqual([]);
});
