import { afterAll, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { countKeys, createKeyGroups } from '../../../cli/operate/load/key-groups.ts';
import type { RdbKey } from '../../../cli/operate/load/rdb/parser.ts';
import { buildRdb } from './rdb-files.ts';
import { createServers, load } from './servers.ts';

const servers = createServers();
afterAll(servers.stop);

const toKey = (name: string) => ({ db: 0, name, type: 'string', expiresAt: 0, uncompressedBytes: 1 }) as RdbKey;

const group = (names: readonly string[]) => {
  const groups = createKeyGroups();
  for (const name of names) groups.add(toKey(name));
  return Object.fromEntries(groups.list().map(({ prefix, keys }) => [prefix, keys]));
};

const listWords = (length: number) =>
  Array.from({ length }, (_, id) => id.toString(10).replace(/\d/g, (digit) => 'abcdefghij'.charAt(Number(digit))));

test.each([
  ['sess:3zKkAjRN719ao7dI', 'sess:'],
  ['shop:cart:17', 'shop:cart:'],
  ['shop:prod:lock:jobs:1', 'shop:prod:lock:'],
  ['UserProfileCache::7', 'UserProfileCache:'],
  ['laravel_database_laravel_cache_:7', 'laravel_database_laravel_cache_:'],
  ['views/products/7', 'views/products/'],
  ['caf\xc3\xa9:7', 'caf\xc3\xa9:'],
  ['\x9f\xe2\x01:cart', ''],
  ['user:7:cart', 'user:'],
  ['huey.results.shop', 'huey.results.'],
  [':1:views.cache.4f9a', ':1:views.cache.'],
  ['sess:3zKkAjRN:flash', 'sess:'],
  ['eyJhbGciOiJIUzI1NiJ9.eyJzdWIi', ''],
  ['4f9a0c1e:cart', ''],
])('%s has the prefix "%s"', (name, prefix) => {
  expect(group([name, name])).toEqual({ [prefix]: 2 });
});

test('a later word is shown only if several keys have it', () => {
  const names = ['reset:alice.smith.jones@example.com', 'shop:cart:alice:1', 'shop:cart:bob:1'];
  expect(group(names)).toEqual({ 'reset:': 1, 'shop:cart:': 2 });
});

test('a token of letters is cut short, but a long prefix of several words is not', async () => {
  const file = servers.writeFile(
    buildRdb('REDIS0010', 0, `${'qwertyui'.repeat(4)}:1`, '', 0, 'laravel_database_cache:1', ''),
  );
  const { url } = await servers.start();
  const { text } = await load(file, url, { dryRun: true });
  const { json } = await load(file, url, { dryRun: true, output: 'json' });
  expect(text).toMatch(/laravel_database_cache:\*.*\nqwer\*:\*/);
  expect(JSON.stringify(json)).not.toContain('qwert');
});

test('a prefix loses a word that gives more than 50 variants, in whatever order the keys come', async () => {
  const names = [
    ...listWords(50).map((word) => `shop:${word}:1`),
    ...listWords(51).flatMap((word) => [`user:${word}:1`, `app:cart:${word}:1`]),
  ];
  const all = [...names, ...names, 'user:1', 'app:lock:1'];
  const expected = {
    ...Object.fromEntries(listWords(50).map((word) => [`shop:${word}:`, 2])),
    ...{ 'user:': 103, 'app:cart:': 102, 'app:': 1 },
  };
  await fc.assert(
    fc.property(fc.shuffledSubarray(all, { minLength: all.length }), (shuffled) => {
      expect(group(shuffled)).toEqual(expected);
    }),
  );
});

test('words that turn out to be IDs do not use up the groups', () => {
  const names = listWords(30).flatMap((first) => listWords(60).map((id) => `${first}:${id}:1`));
  expect(group([...names, 'lock:1'])).toMatchObject({ 'cj:': 60, 'lock:': 1 });
});

test('the example of a group is a key without an expiry', () => {
  const groups = createKeyGroups();
  for (const word of listWords(60)) groups.add({ ...toKey(`app:${word}:1`), expiresAt: word === 'f' ? 0 : 1 });
  expect(groups.list()).toMatchObject([{ example: 'app:f:1' }]);
});

test('beyond 1,000 groups, keys are still counted, and keep their reason', () => {
  const groups = createKeyGroups();
  for (const word of listWords(5000)) groups.add(toKey(`${word}:${word}:1`));
  groups.add(toKey('late:1'), 'a reason');
  expect([groups.list().length, countKeys(groups.list())]).toEqual([1002, 5001]);
  expect(groups.list()).toContainEqual(expect.objectContaining({ prefix: '', reason: 'a reason', keys: 1 }));
});

test('the table has 30 rows: queues in at most half of them, then the bulk and keys that never expire', async () => {
  const expiring = (name: string) => [253, 0, 0, 0, 0x7f, 0, name, ''];
  const records = [
    ...listWords(18).map((word) => [0, `bull:${word}:id`, '', 1, `bull:${word}:wait`, 1, '1']),
    ...listWords(40).map((word) => expiring(`${word}:1`)),
    ...listWords(10).map((word) => expiring(`sess:1${word}`)),
    ...['page:1', 'page:2'].map(expiring),
    [0, 'lock:1', ''],
  ];
  const file = servers.writeFile(buildRdb('REDIS0010', ...records.flat()));
  const { text } = await load(file, (await servers.start()).url, { dryRun: true });
  expect(text).toMatch(
    /action\n(bull:.*left out.*\n){15}sess:\* .*\nlock:\* .*\npage:\* .*\n(.*add 1\n){12}and 31 more groups with 34 keys \(6 with no expiry\), which --json/,
  );
});
