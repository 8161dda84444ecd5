import { readFileSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { buildServerlessInfo } from '../../../sandbox/redis/serverless-info.ts';
import { freePort } from '../../../sandbox/world/datastores.ts';
import { eventually } from '../../support/eventually.ts';
import { buildRdb, moduleData } from './rdb-files.ts';
import { createServers, load, readInfo, type Server } from './servers.ts';

let servers: ReturnType<typeof createServers>;
let target: Server;
let file: string;
beforeEach(async () => {
  servers = createServers();
  target = await servers.start();
  file = await servers.createFile((client) => client.call('DEBUG', 'POPULATE', 2500, 'sess:secret'));
});
afterEach(() => servers.stop());

const expectRefusal = async (result: ReturnType<typeof load>, message: string, server = target) => {
  const { status, text } = await result;
  expect({ status, lines: text.split('\n') }).toEqual({ status: 2, lines: [expect.stringContaining(message)] });
  expect(text).not.toContain('secret');
  expect(await server.client.info('keyspace')).not.toContain('keys=');
};

const expectStop = async (result: ReturnType<typeof load>, message: string) => {
  const { status, text } = await result;
  expect(text).toMatch(new RegExp(`The load is incomplete.*\nCause: .*${message}.*\nThe same command`));
  expect(status).toBe(1);
};

const writeRecords = (...records: (number | string | Buffer)[]) => servers.writeFile(buildRdb('VALKEY080', ...records));

const changeOneByte = (from: string) =>
  Buffer.from(readFileSync(from, 'latin1').replace('value:100', 'value:900'), 'latin1');

const createUser = async (rules: string) => {
  await target.client.call('ACL', 'SETUSER', 'loader', '>secret', ...rules.split(' '));
  return target.url.replace('//', '//loader:secret@');
};

const documentedRules = String(/`(on ~\* .*?)`/.exec(readFileSync('docs/load.md', 'utf8'))?.[1]).replace('\\', '');

test('nothing is written if any of the files is damaged', async () => {
  const damaged = servers.writeFile(changeOneByte(file));
  await expectRefusal(load([file, damaged], target.url), `${damaged} is damaged (its checksum is wrong)`);
});

test('a file that changes after it was verified is not loaded', async () => {
  await expectStop(load(file, target.url, { atPrompt: () => writeFileSync(file, changeOneByte(file)) }), 'changed');
  expect(await target.client.dbsize()).toBe(0);
});

test("the manual's access string is enough", async () => {
  const result = await load([file, writeRecords(254, 1, 0, 'a', 'b')], await createUser(documentedRules));
  expect(result.text).toContain('Added 2,501 keys.');
});

test.each([
  ['-@dangerous +info', 'RESTORE'],
  ['-exists', 'EXISTS'],
  ['-info', 'INFO'],
  ['-select', 'SELECT'],
  ['resetkeys ~failover:*', 'EXISTS on these keys'],
])('a user with %s is told before the prompt that it lacks %s', async (rules, command) => {
  const url = await createUser(`${documentedRules} ${rules}`);
  await expectRefusal(load([file, writeRecords(254, 1, 0, 'a', 'b')], url), `may not run ${command} on`);
});

test('a dry run finds a missing permission although no key is missing', async () => {
  await load(file, target.url);
  const result = await load(file, await createUser(`${documentedRules} -restore`), { dryRun: true });
  expect(result).toMatchObject({ status: 1, text: expect.stringContaining('may not run RESTORE') });
});

test("a dry run shows the backup's side if the target is unreachable", async () => {
  const { status, text } = await load(file, `redis://127.0.0.1:${await freePort()}`, { dryRun: true });
  expect(text).toMatch(/Add {3}up to 2,500 keys.*A load would fail: cannot reach .*ECONNREFUSED/s);
  expect(status).toBe(1);
});

test('a database or a module that the target lacks is found before any write, unless those keys are left out', async () => {
  const [inDatabase20, ofModule] = [writeRecords(254, 20, 0, 'a', 'b'), writeRecords(7, 'a', ...moduleData)];
  await expectRefusal(load([file, inDatabase20], target.url), 'database 20, which');
  await expectRefusal(load([file, ofModule], target.url), 'lacks (ReJSON-RL)');
  const queue = writeRecords(254, 20, 0, 'bull:emails:id', '1');
  expect(await load([file, inDatabase20, ofModule, queue], target.url, { exclude: ['a'] })).toMatchObject({
    status: 0,
  });
});

test('an encoding is loaded if the engine has it, and is otherwise refused before any write', async () => {
  const result = load([file, writeRecords(22, 'hash', 1, 'a', 'b', Buffer.alloc(8, 255))], target.url);
  if (/valkey_version:(9|\d\d)/.test(await target.client.info())) expect((await result).text).toContain('Added 2,501');
  else await expectRefusal(result, 'keys of type hash, which need Valkey 9');
});

test('a path hash needs Valkey 9.2, and does not keep the other keys from loading', async () => {
  const records = [23, 'routes:1', 1, '/api', 1, 'backend', 'a', 0, 'sess:1', 'b'];
  const fromValkey = servers.writeFile(buildRdb('VALKEY081', ...records));
  expect((await load(fromValkey, target.url, { exclude: ['routes:*'] })).text).toContain('Added 1 key.');
  if (!/valkey_version:(9\.[2-9]|\d\d)/.test(await target.client.info()))
    expect((await load(fromValkey, target.url)).text).toContain(
      'routes:* keys of type pathhash, which need Valkey 9.2',
    );
});

test("a server's error is shown without the key that it quotes", async () => {
  const server = await servers.start('--rename-command', 'RESTORE', 'OTHER');
  await expectRefusal(load(file, server.url), 'rejected RESTORE: ERR unknown command', server);
});

test('a replica, a cluster without slots, a silent server and another kind of server are refused', async () => {
  const replica = await servers.start('--replicaof', '127.0.0.1', `${await freePort()}`);
  await expectRefusal(load(file, replica.url), 'is a replica');
  await expectRefusal(load(file, (await servers.start('--cluster-enabled', 'yes')).url), 'have no primary');
  await expectRefusal(load(file, await servers.startProxy(target, () => {}), { timeout: 0.05 }), 'timed out');
  const web = await servers.startProxy(target, (_, { gdf }) => gdf.write('HTTP/1.1 400 Bad Request\r\n\r\n'));
  await expectRefusal(load(file, web), 'does not speak the Redis protocol');
});

test('a load stops near 90% of the memory, and the plan warns of it', async () => {
  const large = await servers.createFile((client) => client.call('DEBUG', 'POPULATE', 3000, 'page', 10_000));
  await target.client.config('SET', 'maxmemory', 20_000_000, 'maxmemory-policy', 'allkeys-lru');
  const result = load(large, target.url);
  await expectStop(result, 'too little free');
  expect((await result).text).toContain('may not all fit');
  expect((await readInfo(target, 'used_memory')) / 20_000_000).toBeCloseTo(0.9, 1);
});

test('nothing is evicted if the target stores packed values in a much larger form', async () => {
  const integers = [...Array(500).keys()];
  const packed = await servers.createFile((client) =>
    Promise.all(integers.map((id) => client.sadd(`${id}`, integers))),
  );
  await target.client.config(
    'SET',
    'maxmemory',
    6_000_000,
    'maxmemory-policy',
    'allkeys-lru',
    'set-max-intset-entries',
    1,
  );
  await expectStop(load(packed, target.url), 'too little free');
  expect(await readInfo(target, 'evicted_keys')).toBe(0);
});

test('a hash table that doubles does not take the memory above 90%', async () => {
  const small = await servers.createFile((client) => client.call('DEBUG', 'POPULATE', 200_000, 'k', 60));
  await target.client.config('SET', 'maxmemory', '21mb');
  await expectStop(load(small, target.url), 'too little free');
  expect(await readInfo(target, 'used_memory_peak')).toBeLessThan(0.9 * 21 * 2 ** 20);
});

test('a key that the target cannot take is named only by its prefix', async () => {
  const loadKey = (name: string) => load(writeRecords(254, 20, 0, name, 'b'), target.url);
  await expectRefusal(loadKey('tags:secret'), 'some tags:* keys would go into database 20');
  await expectRefusal(loadKey('secret'), 'choose the databases with --db');
});

/** Runs a load, and calls `interfere` when its first keys are on their way. */
const loadWith = async (interfere: () => Promise<unknown>, server = target) => {
  let isDue = false;
  let interference: Promise<unknown> | undefined;
  const url = await servers.startProxy(server, async (packet, { cache }) => {
    if (isDue && packet.includes('RESTORE')) {
      isDue = false;
      interference = interfere();
      await interference;
    }
    cache.write(packet);
  });
  const result = await load(file, url, { atPrompt: () => (isDue = true) });
  // A load whose connection is killed can end before the reply to CLIENT KILL, which stopping the server would reject.
  await interference;
  return result;
};

test('a load stops at the first eviction, whoever caused it', async () => {
  const { client } = target;
  const evict = async () => {
    await client.set('a', 'b');
    await client.config('SET', 'maxmemory-policy', 'allkeys-lru', 'maxmemory', 1);
    await client.config('SET', 'maxmemory', 0);
  };
  await expectStop(loadWith(evict), 'evict');
  expect(await client.dbsize()).toBe(1000);
});

test.each([
  ['becomes a replica', 'is a replica', async () => target.client.replicaof('127.0.0.1', await freePort())],
  ['runs out of memory', 'is out of memory', () => target.client.config('SET', 'maxmemory', 1)],
  ['drops the connection', 'was lost', () => target.client.call('CLIENT', 'KILL', 'TYPE', 'normal')],
])('a load stops if the node %s', async (_, cause, interfere) => {
  await expectStop(loadWith(interfere), cause);
});

test('a load is incomplete if the endpoint has come to lead to another node', async () => {
  const endpoint = { ...target };
  await expectStop(
    loadWith(async () => Object.assign(endpoint, await servers.start()), endpoint),
    'has changed',
  );
});

test.each(['FLUSHALL', 'FLUSHDB'])(
  'a load is incomplete after another %s, and a repeat completes it',
  async (flush) => {
    await target.client.call(flush);
    await target.client.set('sess:secret:1', 'live');
    await expectStop(
      loadWith(() => target.client.call(flush)),
      'was flushed',
    );
    expect(await load(file, target.url)).toMatchObject({ status: 0, text: expect.stringContaining('Added 1 key.') });
  },
);

test('a dry run without a key to try does not pass for a check of the permissions', async () => {
  const { text } = await load(writeRecords(252, Buffer.alloc(8), 0, 'a', 'expired'), target.url, { dryRun: true });
  expect(text).toContain('could not check');
});

test('a key that is deleted after the plan stays deleted', async () => {
  await target.client.set('sess:secret:1', 'live');
  await load(file, target.url, { atPrompt: () => target.client.del('sess:secret:1') });
  expect([await target.client.exists('sess:secret:1'), await target.client.dbsize()]).toEqual([0, 2499]);
});

test('a connection is kept alive during the prompt', async () => {
  const waitForPing = async () => {
    await target.client.config('RESETSTAT');
    await eventually(async () => /cmdstat_ping/.test(await target.client.info('commandstats')), { everyMs: 200 });
  };
  expect(await load(file, target.url, { atPrompt: waitForPing })).toMatchObject({ status: 0 });
});

test.each(['ERR request throttled', 'CLUSTERDOWN The cluster is down'])(
  'a command is sent again after %s',
  async (error) => {
    let rejected = 0;
    const url = await servers.startProxy(target, (packet, { gdf, cache }) =>
      packet.includes('its value') && rejected++ < 2 ? gdf.write(`-${error}\r\n`) : cache.write(packet),
    );
    expect(await load(writeRecords(0, 'a', 'its value'), url)).toMatchObject({ status: 0 });
    expect(await target.client.get('a')).toBe('its value');
  },
);

test('with --to, a serverless cache gets its warnings, the one about its ECPUs before any lookup', async () => {
  const info = buildServerlessInfo('localhost', 'server');
  const url = await servers.startProxy(target, (packet, { gdf, cache }) =>
    packet.includes('INFO') ? gdf.write(`$${info.length}\r\n${info}\r\n`) : cache.write(packet),
  );
  expect((await load(writeRecords(0, 'a', 'b'), url)).text).toMatch(
    /^With --to, gdf does not know this cache's ECPU.*Rate +at most 10,000.*does not report its memory.*Added 1 key/s,
  );
});
