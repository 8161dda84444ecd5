import { randomBytes } from 'node:crypto';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { parseSelection } from '../../../cli/operate/load/selection.ts';
import { buildRdb, moduleData } from './rdb-files.ts';
import { createServers, fillWithEveryType, load, readContents } from './servers.ts';

let servers: ReturnType<typeof createServers>;
beforeEach(() => {
  servers = createServers();
});
afterEach(() => servers.stop());

test.each(['noeviction', 'allkeys-lru', 'allkeys-lfu'])(
  'a loaded server equals one that started from the file (saved with %s)',
  async (policy) => {
    const fill: Parameters<typeof servers.createFile>[0] = async (client) => {
      await fillWithEveryType(client);
      await client.set('large:string', randomBytes(3_000_000));
      await client.sadd('large:set', ...Array.from({ length: 3000 }, () => randomBytes(1000)));
      await client.select(5);
      await client.call('DEBUG', 'POPULATE', 2500);
    };
    const file = await servers.createFile(fill, '--maxmemory-policy', policy);
    const [expected, target] = [await servers.startFrom(file), await servers.start()];

    expect(await load(file, target.url)).toMatchObject({
      status: 0,
      text: expect.stringMatching(/^5 +key:\* +string +2,500/m),
    });
    expect(await readContents(target)).toEqual(await readContents(expected));
    for (const [name = '', ...words] of ['DEBUG DIGEST', 'XINFO STREAM stream:3 FULL'].map((line) => line.split(' ')))
      expect(await target.client.call(name, ...words)).toEqual(await expected.client.call(name, ...words));
  },
);

test('keys survive a way through 3, 2 and 1 shards, and back to a server without cluster mode', async () => {
  let files = [
    await servers.createFile((client) =>
      Promise.all([fillWithEveryType(client), client.call('DEBUG', 'POPULATE', 1500)]),
    ),
  ];
  const [expected, last] = [await servers.startFrom(String(files[0])), await servers.start()];
  for (const nodes of [...(await Promise.all([3, 2, 1].map(servers.startCluster))), [last]]) {
    expect(await load(files, String(nodes[0]?.url))).toMatchObject({ status: 0 });
    expect(await readContents(...nodes)).toEqual(await readContents(expected));
    expect((await load(files, String(nodes[0]?.url))).text).toContain('There are no keys to add.');
    files = [];
    for (const node of nodes) files.push(await servers.save(node));
  }
  expect(await last.client.call('DEBUG', 'DIGEST')).toBe(await expected.client.call('DEBUG', 'DIGEST'));
});

test('the encodings of old engines load as a server would load them', async () => {
  const in2037 = Buffer.from([0, 0, 0, 0x7f]);
  const records = [
    [253, in2037, 1, 'list', 2, 'a', 'b'],
    [3, 'zset', 2, 'a', '1.5', 'b', 254],
  ];
  const file = servers.writeFile(buildRdb('REDIS0003', ...records.flat()));
  const [expected, target] = [await servers.startFrom(file), await servers.start()];
  expect((await load(file, target.url)).text).toMatch(/Not verified, because there is no checksum.*Added 2 keys/s);
  expect(await readContents(target)).toEqual(await readContents(expected));
});

test("a newer engine's file loads into an older one that has its encodings", async () => {
  const file = servers.writeFile(buildRdb('VALKEY080', 244, 1, 1, 0, 0, 'a', 'b'));
  const { url, client } = await servers.start();
  await load(file, url);
  expect(await client.get('a')).toBe('b');
});

test('the plan accounts for every key, and names none', async () => {
  const records = [
    [0, 'sess:secret1', 'old', 0, 'sess:secret2', 'old', 0, 'secret9x7:cart', 'old'],
    [1, 'feed:secret3', 1, 'old'],
    [252, Buffer.alloc(8), 0, 'sess:secret4', 'expired in 1970'],
    [0, 'lock:secret5', 'old'],
    [0, 'failover:primary', 'old', 0, 'ElastiCacheMasterReplicationTimestamp', 'old'],
    [4, 'bull:emails:1', 1, 'data', '{}', 0, 'bull:emails:id', '1'],
    [245, 'a function', 247, ...moduleData],
  ];
  const file = servers.writeFile(buildRdb('REDIS0010', ...records.flat()));
  const target = await servers.start();
  await Promise.all([target.client.set('sess:secret1', 'new'), target.client.rpush('feed:secret3', 'new')]);

  const { text } = await load(file, target.url, { exclude: ['lock:*'], dryRun: true });
  expect(text).toContain(`
Add   2 keys
Skip  2 keys: already in the cache
      1 key: expired
      1 key: filtered out by --match, --exclude or --db
      2 keys: left out, as the table shows

prefix         type    keys  no expiry  action
bull:emails:*  mixed   2     2          left out: Bull or BullMQ queue
sess:*         string  2     2          add 1; 1 exists
other names    string  1     1          add 1
feed:*         list    1     1          1 exists, and gets no old members
`);
  expect(text).toMatch(/Functions are not loaded.*search indexes.*--include.*revoked/s);
  expect(text).not.toContain('secret');

  const { json } = await load(file, target.url, { exclude: ['lock:*'], output: 'json' });
  expect(json).toMatchObject({
    outcome: 'complete',
    keys: { added: 2, missing: 0, existing: 2, expired: 1, filtered: 1 },
    queues: [{ name: 'bull:emails', keys: 2 }],
    groups: expect.arrayContaining([
      { db: 0, targetDb: 0, prefix: 'sess:', type: 'string', keys: 2, withoutExpiry: 2, existing: 1 },
      expect.objectContaining({ prefix: 'bull:emails:', type: 'hash', leftOut: 'Bull or BullMQ queue' }),
    ]),
    refused: [],
  });
  expect(JSON.stringify(json)).not.toContain('secret');
  expect((await target.client.keys('*')).sort()).toEqual([
    'feed:secret3',
    'secret9x7:cart',
    'sess:secret1',
    'sess:secret2',
  ]);
});

test('--match shows names, and selects neither a queue nor an internal key', async () => {
  const records = [
    0,
    'user:42',
    'a',
    0,
    'bull:emails:id',
    '1',
    4,
    'bull:emails:42',
    1,
    'a',
    'b',
    0,
    'failover:42',
    'a',
  ];
  const target = await servers.start();
  const { text } = await load(servers.writeFile(buildRdb('REDIS0009', ...records)), target.url, { match: ['*42'] });
  expect(text).toMatch(/user:\* +user:42 +string +1 /);
  expect(await target.client.keys('*')).toEqual(['user:42']);
});

test('--match shortens what could be a token, and says if nothing matches', async () => {
  const file = servers.writeFile(buildRdb('REDIS0009', 0, 'sess:3zKkAjRN719ao7dI-b60u7DgNkRor0_Cp', 'a'));
  const { url } = await servers.start();
  expect((await load(file, url, { match: ['sess'] })).text).toContain('No key matches --match sess.');
  expect((await load(file, url, { match: ['sess:*'] })).text).toContain(' sess:3zKk* ');
});

test('a value that is large only in memory is named in the plan', async () => {
  const file = await servers.createFile((client) => client.setrange('report:1', 30_000_000, 'x'));
  const { text } = await load(file, (await servers.start()).url, { dryRun: true });
  expect(text).toMatch(/Large values block the server.*report:\*/);
});

test('a pattern selects the same keys as on a server', async () => {
  const { client } = await servers.start();
  const characters = ['a', 'b', 'c', '.', '*', '[', ']', '\\', '\n', 'é', '-', '^'];
  const names = [...characters, ...characters.flatMap((first) => characters.map((second) => first + second))];
  await client.mset(names.flatMap((name) => [name, '']));
  const token = fc.constantFrom(...'a b . é ] ^ * ? \\* \\[ \\\\ [ab] [^a] [a-c] [c-a] [\\]] [.^] [a\\-c]'.split(' '));
  await fc.assert(
    fc.property(fc.string({ unit: token, minLength: 1, maxLength: 3 }), async (pattern) => {
      const { isSelected } = parseSelection({ match: [pattern] });
      const selected = names.filter((name) => isSelected(Buffer.from(name).toString('latin1')));
      expect(selected.sort()).toEqual((await client.keys(pattern)).sort());
    }),
    { numRuns: 400 },
  );
});
