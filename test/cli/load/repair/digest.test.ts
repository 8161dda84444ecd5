import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { findLocalFile, readKeys } from '../../../../cli/operate/load/files.ts';
import { digestValue } from '../../../../cli/operate/load/rdb/digest.ts';
import { listEncodings } from '../../../../cli/operate/load/rdb/encodings.ts';
import { buildRdb } from '../rdb-files.ts';
import { fillWithEveryType } from '../servers.ts';
import { copyOlderEngineFile, useServers } from './repairs.ts';

const servers = useServers();

const readValues = async (file: string) => {
  const values: { name: string; id: number; bytes: Buffer; digest: string | undefined }[] = [];
  await readKeys(findLocalFile(file), {
    verifiesChecksum: true,
    getMaxKeptBytes: () => 1e7,
    onKeys: async (keys) => {
      for (const key of keys) {
        const bytes = Buffer.from(key.bytes.subarray(key.start, key.end));
        values.push({ name: key.name, id: key.encoding.id, bytes, digest: digestValue(key) });
      }
    },
    onBytes: () => {},
  });
  return values;
};

const readDigests = async (file: string) =>
  Object.fromEntries((await readValues(file)).map(({ name, digest }) => [name, digest]));

const digestRecords = (header: string, ...records: Parameters<typeof buildRdb>[1][]) =>
  readDigests(servers.writeFile(buildRdb(header, ...records)));

test('a value has the same digest in an older engine, packed and unpacked, and no other value has it', async () => {
  const unpacked = ['hash-max-ziplist-entries', 'zset-max-ziplist-entries', 'set-max-intset-entries'].flatMap(
    (name) => [`--${name}`, '0'],
  );
  const expected = await readDigests(copyOlderEngineFile(servers));
  expect(new Set([undefined, ...Object.values(expected)]).size).toBe(Object.keys(expected).length + 1);
  expect(await readDigests(await servers.save(await servers.startFrom(copyOlderEngineFile(servers))))).toEqual(
    expected,
  );
  // A stream has the time at which each entry was delivered.
  const { 'stream:3': _, 'stream:700': __, ...timeless } = expected;
  for (const directives of [[], [...unpacked, '--list-max-ziplist-size', '1', '--rdbcompression', 'no']])
    expect(await readDigests(await servers.createFile(fillWithEveryType, ...directives))).toMatchObject(timeless);
});

test('the encodings that no engine writes any more have the digests of those that replace them', async () => {
  const zipmap = [2, 1, 97, 1, 2, 98, 0, 0, 1, 99, 1, 0, 100, 255];
  const ziplist = [17, 0, 0, 0, 13, 0, 0, 0, 2, 0, 0, 1, 97, 3, 0xfe, 0xf0, 255];
  const records = [
    [1, 'list', 2, 'a', 'b', 3, 'zset', 3, 'a', '1.5', 'b', 254, 'c', 255],
    [9, 'hash', zipmap.length, ...zipmap, 10, 'packed', ziplist.length, ...ziplist],
  ];
  const file = servers.writeFile(buildRdb('REDIS0003', ...records.flat()));
  expect(await readDigests(file)).toEqual(await readDigests(await servers.save(await servers.startFrom(file))));
});

test('an entry whose size needs one more byte does not hide the next', async () => {
  const fields = [16_377, 16_378, 16_379].flatMap((size) => [size, 'x'.repeat(size)]);
  const digestWith = async (maxBytes: string) =>
    readDigests(
      await servers.createFile((client) => client.hset('a', ...fields), '--hash-max-ziplist-value', maxBytes),
    );
  expect(await digestWith('20000')).toEqual(await digestWith('64'));
});

test("the type, a list's order and the boundaries between members all count", async () => {
  const digests = await digestRecords(
    'REDIS0009',
    ...[1, 'a', 2, 'a', 'bc', 1, 'b', 2, 'bc', 'a', 1, 'c', 2, 'ab', 'c', 2, 'd', 2, 'a', 'bc'],
    ...[4, 'e', 1, 'a', 'bc', 4, 'f', 1, 'ab', 'c', 4, 'g', 1, 'bc', 'a'],
  );
  expect(new Set(Object.values(digests)).size).toBe(7);
});

test("a hash's expired fields do not count, and one with no other field has no digest", async () => {
  const [never, past, future] = [Buffer.alloc(8, 255), Buffer.alloc(8), Buffer.alloc(8, 1)];
  const { plain, expired, expiring, empty } = await digestRecords(
    'VALKEY080',
    ...[4, 'plain', 1, 'a', 'b', 22, 'expired', 2, 'a', 'b', never, 'c', 'd', past],
    ...[22, 'expiring', 1, 'a', 'b', future, 22, 'empty', 1, 'a', 'b', past],
  );
  expect([expired, expiring === plain, empty]).toEqual([plain, false, undefined]);
});

test('a damaged value gets a digest or none, but never throws', async () => {
  const files = [copyOlderEngineFile(servers), await servers.createFile((client) => fillWithEveryType(client, 4))];
  const values = (await Promise.all(files.map(readValues))).flat().filter(({ bytes }) => bytes.length < 1000);
  const edits = fc.array(fc.tuple(fc.noBias(fc.nat()), fc.nat(255)), { minLength: 1, maxLength: 3 });
  const results = new Set<string>();
  await fc.assert(
    fc.property(fc.constantFrom(...values), edits, ({ id, bytes: original }, changes) => {
      const bytes = Buffer.from(original);
      for (const [at, byte] of changes) bytes[at % bytes.length] = byte;
      results.add(
        typeof digestValue({ encoding: Object(listEncodings(true)[id]), bytes, start: 0, end: bytes.length }),
      );
    }),
    { numRuns: 3000 },
  );
  expect([...results].sort()).toEqual(['string', 'undefined']);
});

test('the digests that undo files have stored are still computed', async () => {
  const digests = Object.entries(await readDigests(copyOlderEngineFile(servers))).filter(([name]) =>
    /:(3|sizes)$/.test(name),
  );
  const inHex = digests.map(([name, digest = '']) => `${name} ${Buffer.from(digest, 'latin1').toString('hex')}\n`);
  expect(inHex.sort().join('')).toBe(readFileSync(`${import.meta.dirname}/digests-1.txt`, 'utf8'));
});
