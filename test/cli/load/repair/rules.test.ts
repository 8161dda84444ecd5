import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, test } from '@jest/globals';
import type { Redis } from 'ioredis';
import { findLocalFiles } from '../../../../cli/operate/load/files.ts';
import { listEncodings } from '../../../../cli/operate/load/rdb/encodings.ts';
import { surveyFiles } from '../../../../cli/operate/load/repair/survey.ts';
import { assertDiskSpace, createUndoFolder } from '../../../../cli/operate/load/repair/undo-files.ts';
import { buildServerlessInfo } from '../../../../sandbox/redis/serverless-info.ts';
import { runGdf } from '../../run-gdf.ts';
import { buildRdb } from '../rdb-files.ts';
import { fillWithEveryType, load, readContents, readInfo, type Server } from '../servers.ts';
import { repair, useServers } from './repairs.ts';

const servers = useServers();
let target: Server;
let client: Redis;
beforeEach(async () => {
  target = await servers.start();
  client = target.client;
});

const [earlier, later, latest] = [3_000_000_000_000, 4_000_000_000_000, 5_000_000_000_000];

/** Returns a backup of three carts, two of which are then damaged. */
const damageCarts = async () => {
  await client.mset('cart:1', 'good', 'cart:2', 'good', 'cart:3', 'good');
  const file = await servers.save(target);
  await client.mset('cart:1', 'bad', 'cart:2', 'bad');
  return file;
};

/** Returns a URL at which `interfere` runs between gdf's last read and each of its first writes. */
const interfereWithWrites = (interfere: () => Promise<unknown>, times = 1) => {
  let count = 0;
  return servers.startProxy(target, async (packet, { cache }) => {
    if (packet.includes('sha1hex') && count++ < times) await interfere();
    cache.write(packet);
  });
};

test('a plan counts the keys by prefix, and only those that differ are written', async () => {
  await client.call('DEBUG', 'POPULATE', 2500, 'cart');
  await client.mset('failover:primary', 'old', 'user:1', 'old', 'bull:mail:id', 1);
  const file = await servers.save(target);
  await client.mset(...Array.from({ length: 1700 }, (_, id) => [`cart:${id}`, 'bad']).flat());
  await client.mset('failover:primary', 'new', 'user:1', 'new', 'bull:mail:id', 2, 'cart:new', 'new');
  await client.del('cart:2000');
  const changes = await readInfo(target, 'rdb_changes_since_last_save');
  const { status, text } = await repair(file, target.url, { output: 'text', exclude: ['user:*'] });
  expect(text).toMatch(/^cart:\* +cart:\d+ +string +799 +1,700 +1 +overwrite 1,700; add 1$/m);
  expect(text).toMatch(
    /^bull:.* Bull or BullMQ queue$.*To undo.*Overwrote 1,700 keys, and added 1\..*To undo.*rm -r/ms,
  );
  expect([status, (await readInfo(target, 'rdb_changes_since_last_save')) - changes]).toEqual([0, 1701]);
  expect(await client.mget('failover:primary', 'user:1', 'bull:mail:id', 'cart:new')).toEqual([
    'new',
    'new',
    '2',
    'new',
  ]);
});

test('a load without --overwrite changes no key, and says how to compare them', async () => {
  const { text } = await load(await damageCarts(), target.url);
  expect(text).toMatch(/has not compared the 3 keys .* add --overwrite --dry-run$/);
  expect(await client.get('cart:1')).toBe('bad');
});

test('a dry run writes nothing, and --keys-to gets each name as one line that only the user can read', async () => {
  const names = ['plain', 'café', 'two\nlines', '"quoted"', '\u001b[2J', Buffer.of(255)];
  await client.mset(...[...names, 'same', 'missing'].flatMap((name) => [name, 'good']));
  const file = await servers.save(target);
  await client.mset(...names.flatMap((name) => [name, 'bad']));
  await client.del('missing');
  const [before, keysTo] = [await readContents(target), path.join(servers.folder, 'keys.txt')];
  const result = await repair(file, target.url, { dryRun: true, match: undefined, keysTo });
  expect(result).toMatchObject({ status: 0, outcome: 'planned', keys: { same: 1, differing: 6, missing: 1 } });
  expect(readFileSync(keysTo, 'utf8').split('\n').sort()).toEqual(
    ['', 'plain', 'café', 'missing', '"two\\x0alines"', '"\\x22quoted\\x22"', '"\\x1b[2J"', '"\\xff"'].sort(),
  );
  expect([statSync(keysTo).mode & 0o777, existsSync(path.join(servers.folder, 'gdf'))]).toEqual([0o600, false]);
  expect(await readContents(target)).toEqual(before);
});

test('reads make no key differ', async () => {
  await fillWithEveryType(client, 1025);
  const file = await servers.save(target);
  for (let id = 0; id < 1025; id++) await client.hget('hash:1025', `${id}`);
  await client.pfcount('visitors:3');
  expect((await repair(file, target.url, { dryRun: true })).keys).toMatchObject({ differing: 0, notCompared: 0 });
});

test('a key that is written or deleted just before its write is skipped, also by the undo', async () => {
  const file = await damageCarts();
  const url = await interfereWithWrites(() => client.multi().set('cart:1', 'raced').del('cart:2').exec());
  const { keys, folder } = await repair(file, url);
  expect(keys).toMatchObject({ overwritten: 0, changed: 2 });
  expect((await repair(folder, target.url)).keys).toMatchObject({ overwritten: 0, changed: 2 });
  expect(await client.mget('cart:1', 'cart:2')).toEqual(['raced', null]);
});

test('a key whose bytes change just before its write, but not its value, is still repaired', async () => {
  await client.hset('cart', 'a', 'good', 'b', 'good');
  const file = await servers.save(target);
  await client.hset('cart', 'a', 'bad');
  const url = await interfereWithWrites(() => client.multi().hdel('cart', 'a').hset('cart', 'a', 'bad').exec());
  expect((await repair(file, url)).keys).toMatchObject({ overwritten: 1, changed: 0 });
});

test('a TTL that is renewed at any time stays, and skips nothing', async () => {
  await client.set('sess', 'good', 'PXAT', earlier);
  const file = await servers.save(target);
  await client.set('sess', 'bad', 'KEEPTTL');
  const url = await interfereWithWrites(() => client.pexpireat('sess', later + 1));
  const { folder } = await repair(file, url, { atPrompt: () => client.pexpireat('sess', later) });
  expect([await client.get('sess'), await client.pexpiretime('sess')]).toEqual(['good', later + 1]);
  await client.pexpireat('sess', latest);
  await repair(folder, target.url);
  expect([await client.get('sess'), await client.pexpiretime('sess')]).toEqual(['bad', latest]);
});

test('a session that gets a TTL again after the comparison is still repaired', async () => {
  await client.set('sess', 'good', 'PXAT', earlier);
  const file = await servers.save(target);
  await client.set('sess', 'bad');
  await repair(file, target.url, { atPrompt: () => client.pexpireat('sess', later) });
  expect([await client.get('sess'), await client.pexpiretime('sess')]).toEqual(['good', later]);
});

test("a renewed session is the same although the backup's has expired, and one that differs is listed", async () => {
  const records = ['same', 'damaged'].flatMap((name) => [252, Buffer.alloc(8), 0, name, 'good']);
  const keysTo = path.join(servers.folder, 'keys.txt');
  await client.multi().set('same', 'good', 'PXAT', later).set('damaged', 'bad', 'PXAT', later).exec();
  const { keys } = await repair(servers.writeFile(buildRdb('REDIS0009', ...records)), target.url, { keysTo });
  expect(keys).toMatchObject({ same: 1, notCompared: 1, overwritten: 0 });
  expect(readFileSync(keysTo, 'utf8')).toBe('damaged\n');
});

/** Returns a file with which a repair has replaced the string `bad` by another value. */
const writeUndoFile = (name: string, { expiresAt = 0, isStable = true }) => {
  assertDiskSpace(0);
  const [folder, bytes] = [createUndoFolder('cache'), Buffer.from('\x03bad')];
  const value = { encoding: Object(listEncodings(false)[0]), bytes, start: 0, end: bytes.length };
  folder.save(0, [{ ...value, name, expiresAt: 0, written: { digest: 'x'.repeat(12), expiresAt, isStable } }]);
  return folder.path;
};

test("an undo reports a key that the repair's expiry has removed, and says how to add it", async () => {
  const folder = writeUndoFile('sess', { expiresAt: 1 });
  expect(await repair(folder, target.url)).toMatchObject({
    status: 1,
    text: expect.stringContaining('Without --overwrite, the same command adds'),
  });
  expect(await client.exists('sess')).toBe(0);
  await load(folder, target.url, { match: ['*'] });
  expect(await client.get('sess')).toBe('bad');
});

test('an undo reports a value that may have changed by itself, and overwrites it only with --include', async () => {
  const folder = writeUndoFile('cart', { isStable: false });
  await client.hset('cart', 'field', 'remains');
  expect(await repair(folder, target.url)).toMatchObject({ status: 1, keys: { notCompared: 1, overwritten: 0 } });
  const forced = await repair(folder, target.url, { include: ['cart'] });
  expect([await client.get('cart'), forced.text]).toEqual(['bad', expect.stringContaining('have written to them')]);
  await repair(forced.folder, target.url);
  expect(await client.hget('cart', 'field')).toBe('remains');
});

test('a key that gets a TTL after the comparison keeps it, although the backup has none', async () => {
  const file = await damageCarts();
  const url = await interfereWithWrites(() => client.pexpireat('cart:2', later));
  const { keys } = await repair(file, url, { atPrompt: () => client.pexpireat('cart:1', later) });
  expect([keys.changed, await client.pexpiretime('cart:1'), await client.pexpiretime('cart:2')]).toEqual([
    2,
    later,
    later,
  ]);
});

test('a key that has expired according to the backup is not compared, and is never deleted', async () => {
  const soon = Buffer.alloc(8);
  soon.writeBigInt64LE(BigInt(Date.now() + 1500));
  const records = [
    252,
    Buffer.alloc(8),
    0,
    'old',
    'good',
    252,
    Buffer.alloc(8),
    0,
    'gone',
    'good',
    252,
    soon,
    0,
    'soon',
    'good',
  ];
  await client.mset('old', 'bad', 'soon', 'bad');
  const atPrompt = () => new Promise((resolve) => setTimeout(resolve, Number(soon.readBigInt64LE()) - Date.now() + 5));
  const result = await repair(servers.writeFile(buildRdb('REDIS0009', ...records)), target.url, { atPrompt });
  expect(result).toMatchObject({ status: 1, outcome: 'incomplete', keys: { overwritten: 0 } });
  // On a slow machine, the third key has expired before it is compared.
  expect(result.keys.notCompared + result.keys.expired).toBe(3);
  expect(await client.mget('old', 'gone', 'soon')).toEqual(['bad', null, 'bad']);
});

test('a large value is not read without --include, and is then repaired and undone', async () => {
  await client.set('blob', 'good');
  const file = await servers.save(target);
  await client.set('blob', randomBytes(20_000_000));
  const before = await readContents(target);
  expect(await repair(file, target.url)).toMatchObject({ status: 1, notCompared: [{ cause: 'too large to compare' }] });
  expect(await client.info('commandstats')).not.toContain('cmdstat_dump');
  const { folder } = await repair(file, target.url, { include: ['blob'] });
  expect(await client.get('blob')).toBe('good');
  await repair(folder, target.url);
  expect(await readContents(target)).toEqual(before);
});

test('the undo files are private, have the databases of the cache, and the undo command has no password', async () => {
  const file = await damageCarts();
  await client.swapdb(0, 2);
  await client.call('ACL', 'SETUSER', 'loader', 'on', '>secret', '~*', '+@all');
  const { folder, undo, text } = await repair(file, target.url.replace('//', '//loader:secret@'), { db: ['0:2'] });
  expect(undo.command).toBe(
    `script/gdf load --to ${target.url} --user loader --overwrite --match '*' --file ${folder}`,
  );
  const modes = [folder, ...readdirSync(folder).map((name) => path.join(folder, name))].map(
    (each) => statSync(each).mode & 0o777,
  );
  expect([text.includes('secret'), ...modes]).toEqual([false, 0o700, 0o600, 0o600]);
  writeFileSync(path.join(folder, '000002.tmp'), 'REDIS0009');
  await repair(folder, target.url);
  await client.select(2);
  expect(await client.mget('cart:1', 'cart:3')).toEqual(['bad', 'good']);
});

test('nothing is written if the old values cannot be saved', async () => {
  const file = await damageCarts();
  expect(() => assertDiskSpace(1e18)).toThrow(/the undo needs .* set XDG_STATE_HOME/);
  process.env.XDG_STATE_HOME = file;
  expect(await repair(file, target.url)).toMatchObject({ status: 2, text: expect.stringMatching(/^cannot save.*$/) });
  expect(await client.get('cart:1')).toBe('bad');
});

test("two backups, or a backup with an undo's files, are refused", async () => {
  const [first, second] = [await damageCarts(), await servers.save(target)];
  expect((await repair([first, second], target.url)).text).toContain('are not shards of one backup');
  const { folder } = await repair(first, target.url);
  expect((await repair([folder, first], target.url)).text).toContain('load them separately');
});

const documentedRules = String(/`(on ~\* .*?)`/.exec(readFileSync('docs/repair.md', 'utf8'))?.[1]).replace('\\', '');

test.each(['', '-dump', '-memory', '-pttl', '-eval', '-time', '-restore'])(
  "the manual's access string is enough, and a user that lacks a part is refused before any write (%s)",
  async (rule) => {
    const file = await damageCarts();
    await client.call('ACL', 'SETUSER', 'loader', '>secret', ...`${documentedRules} ${rule}`.trim().split(' '));
    const { status, text } = await repair(file, target.url.replace('//', '//loader:secret@'));
    expect([status, await client.get('cart:1')]).toEqual(rule ? [2, 'bad'] : [0, 'good']);
    if (rule === '-eval') expect(text).toContain('may not run EVAL');
    if (rule) expect(text.split('\n')).toEqual([expect.stringContaining(documentedRules.slice(3))]);
  },
);

test('an encoding that the cache lacks is refused before any write, although its key exists', async () => {
  const file = servers.writeFile(buildRdb('VALKEY099', 0, 'a', 'good', 23, 'b', 1, '/', 1, 'field', 'value'));
  await client.mset('a', 'bad', 'b', 'bad');
  if (/valkey_version:(9\.[2-9]|\d\d)/.test(await client.info())) return;
  expect(await repair(file, target.url)).toMatchObject({ status: 2, text: expect.stringContaining('need Valkey 9.2') });
  expect(await client.mget('a', 'b')).toEqual(['bad', 'bad']);
});

/** Returns a backup of 5,000 pages, which then get other values of the given size. */
const damagePages = async (bytes: number) => {
  const write = (size: number) =>
    client.mset(...Array.from({ length: 5000 }, (_, id) => [`page:${id}`, randomBytes(size)]).flat());
  await write(2000);
  const file = await servers.save(target);
  await write(bytes);
  return file;
};

const limitMemory = async (policy: string, freeBytes: number) => {
  // A new client has no buffers left from the large commands.
  client.disconnect();
  await new Promise((resolve) => client.once('end', resolve));
  await client.connect();
  await client.config(
    'SET',
    'maxmemory',
    (await readInfo(target, 'used_memory')) + freeBytes,
    'maxmemory-policy',
    policy,
  );
};

test.each([
  ['allkeys-lru', 600_000],
  ['noeviction', -500_000],
])('a full cache is repaired and undone without an eviction (%s)', async (policy, freeBytes) => {
  const file = await damagePages(2000);
  const damaged = await client.call('DEBUG', 'DIGEST');
  await limitMemory(policy, freeBytes);
  const { keys, folder } = await repair(file, target.url);
  expect([keys.overwritten, (await repair(folder, target.url)).status]).toEqual([5000, 0]);
  expect([await readInfo(target, 'evicted_keys'), await client.call('DEBUG', 'DIGEST')]).toEqual([0, damaged]);
});

test.each(['allkeys-lru', 'noeviction'])('values that add more than fits are left alone (%s)', async (policy) => {
  const file = await damagePages(10);
  await limitMemory(policy, 3_000_000);
  const { status, keys, refused, text } = await repair(file, target.url);
  expect(text).toContain('may not all fit');
  expect(refused).toMatchObject([
    { keys: 5000 - keys.overwritten, cause: 'the node is too full: give it more memory' },
  ]);
  expect([status, keys.overwritten > 500, await readInfo(target, 'evicted_keys')]).toEqual([1, true, 0]);
  expect(await client.set('live', 'write')).toBe('OK');
});

test('a comparison does not start in a cache that is about to evict, and leaves no list of keys', async () => {
  const [file, keysTo] = [await damagePages(2000), path.join(servers.folder, 'keys.txt')];
  await limitMemory('allkeys-lru', 110_000);
  const result = await repair(file, target.url, { dryRun: true, keysTo });
  expect(result).toMatchObject({
    status: 1,
    problem: expect.stringContaining('would evict'),
    keys: { notCompared: 5000 },
  });
  expect([await readInfo(target, 'evicted_keys'), readdirSync(servers.folder).join().includes('keys')]).toEqual([
    0,
    false,
  ]);
});

test('a repair stops at the first eviction', async () => {
  const file = await damagePages(2000);
  const url = await interfereWithWrites(async () => {
    await client.set('evicted', 1, 'EX', 100);
    await client.config('SET', 'maxmemory-policy', 'volatile-lru', 'maxmemory', 1);
    await client.config('SET', 'maxmemory', 0);
  });
  const { status, problem, keys } = await repair(file, url);
  expect([status, problem, keys.overwritten < 500]).toEqual([1, expect.stringContaining('started to evict'), true]);
});

test('a serverless cache gets no MEMORY USAGE, and the bytes that are read count towards its rate', async () => {
  await fillWithEveryType(client, 4);
  await client.mset('a', randomBytes(1_000_000), 'b', randomBytes(1_000_000), 'c', randomBytes(1_000_000));
  const file = await servers.save(target);
  await client.hset('hash:3', 'bad', 1);
  const info = buildServerlessInfo('localhost', 'server');
  const url = await servers.startProxy(target, (packet, { gdf, cache }) =>
    packet.includes('INFO') ? gdf.write(`$${info.length}\r\n${info}\r\n`) : cache.write(packet),
  );
  const startedAt = performance.now();
  expect(await repair(file, url)).toMatchObject({ status: 0, keys: { overwritten: 1 } });
  // At 10 MB a second, the first two take 200 ms. A slow machine only waits longer.
  expect(performance.now() - startedAt).toBeGreaterThan(195);
  expect(await client.info('commandstats')).not.toContain('cmdstat_memory');
});

test('an undo file of version 1 is still applied', async () => {
  const saved =
    'UkVESVMwMDA5+gVjdGltZQoxNzk5NTYxMzQ5+gpnZGYtdW5kby0xFbfgZmGzHkABNdT5jQBAlFKjAwAAAf4A/AAw7326AgAAAARjYXJ0A2JhZP9kmjYX483/dg==';
  await client.set('cart', 'good', 'PXAT', later);
  await repair(servers.writeFile(Buffer.from(saved, 'base64')), target.url);
  expect([await client.get('cart'), await client.pexpiretime('cart')]).toEqual(['bad', earlier]);
});

test("a backup's own files may share a slot, because AWS does not say how it splits a serverless cache's", async () => {
  const files = findLocalFiles(['{a}1', '{a}2'].map((name) => servers.writeFile(buildRdb('REDIS0009', 0, name, ''))));
  const backup = { name: 'catalog-1', region: 'us-east-1', dataFrom: '', keptUntil: 0, warnings: [] };
  expect(await surveyFiles({ files, backup }, () => {})).toMatchObject({ isUndo: false });
});

test('Ctrl-C during a comparison leaves no partial list of names', async () => {
  let interrupt = () => {};
  const url = await servers.startProxy(target, (packet, { cache }) =>
    packet.includes('DUMP') ? interrupt() : cache.write(packet),
  );
  const words = ['load', '--file', await damageCarts(), '--to', url, '--overwrite', '--dry-run', '--keys-to', 'keys'];
  const { status, err } = await runGdf(words, { PWD: servers.folder }, (child) => {
    interrupt = () => child.kill('SIGINT');
  });
  expect(readdirSync(servers.folder).filter((name) => name.startsWith('keys'))).toEqual([]);
  expect([status, err.trim()]).toEqual([130, 'Nothing changed.']);
});

test("a script's error gets its remedy also in the form that Redis 6 gives it", async () => {
  const url = await servers.startProxy(target, (packet, { gdf, cache }) =>
    packet.includes('REPLACE') ? gdf.write('-@user_script: 8: -OOM command not allowed\r\n') : cache.write(packet),
  );
  expect((await repair(await damageCarts(), url)).text).toMatch(/is out of memory: give it more memory$/);
});
