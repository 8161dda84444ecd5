import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { InvalidRdb } from '../../../cli/operate/load/rdb/cursor.ts';
import { RdbParser } from '../../../cli/operate/load/rdb/parser.ts';
import { buildRdb, parseRdb } from './rdb-files.ts';
import { createServers, fillWithEveryType } from './servers.ts';

const servers = createServers();
afterAll(servers.stop);

let file: Buffer;
beforeAll(async () => {
  file = readFileSync(await servers.createFile((client) => fillWithEveryType(client, 4)));
});

test('the result does not depend on where the chunks end', () => {
  const whole = parseRdb(file);
  expect(whole).toMatchObject({ hasChecksum: true, savedAt: expect.closeTo(Date.now(), -6) });
  for (let chunkBytes = 1; chunkBytes < 40; chunkBytes++) expect(parseRdb(file, chunkBytes)).toEqual(whole);
});

test('a file is refused whichever byte has changed, and wherever it is cut', () => {
  for (let at = 0; at < file.length; at++) {
    const changed = Buffer.from(file);
    changed.writeUInt8(file.readUInt8(at) ^ (1 << (at % 8)), at);
    expect(() => parseRdb(changed, 500)).toThrow(InvalidRdb);
    expect(() => parseRdb(file.subarray(0, at), 500)).toThrow(InvalidRdb);
  }
});

test("only diskless replication's marker may follow the end", () => {
  const parseWith = (trailer: string) => parseRdb(Buffer.concat([file, Buffer.from(trailer)]), 7);
  expect(parseWith('0a'.repeat(20))).toEqual(parseRdb(file));
  expect(() => parseWith('0a'.repeat(21))).toThrow('other data follows its end');
  for (const command of ['*1\r\n$8\r\nFLUSHALL\r\n', '#TS:1800000000\r\n'])
    expect(() => parseWith(command)).toThrow('is an append-only file');
});

test('a value above the size to keep is measured, but has no bytes', () => {
  const { keys } = parseRdb(file);
  const expected = keys.map((key) => (key.storedBytes > 40 ? { ...key, value: '' } : key));
  expect(expected).not.toEqual(keys);
  for (const chunkBytes of [1, 7, 100, 2 ** 20]) expect(parseRdb(file, chunkBytes, 40).keys).toEqual(expected);
});

test.each(['REDIS0012', 'REDIS0099', 'VALKEY081'])('the known records of %s are read', (header) => {
  expect(parseRdb(buildRdb(header, 244, 1, 1, 0, 0, 'a', 'b')).keys).toMatchObject([{ name: 'a' }]);
});

test.each([
  ['aof-base', 1, true],
  ['aof-preamble', 1, true],
  ['aof-base', 0, false],
])('%s %d says whether it is the base of an append-only file', (name, value, isAofBase) => {
  expect(parseRdb(buildRdb('REDIS0010', 250, name, 0xc0, value))).toMatchObject({ isAofBase });
});

test.each([
  ['a newer encoding', buildRdb('VALKEY081', 24, 'a', 0), 'type 24 in the format VALKEY081'],
  ["Valkey's encoding in a file of Redis", buildRdb('REDIS0080', 22, 'a', 0), 'type 22'],
  ['only commands', Buffer.from('*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n'), 'is an append-only file'],
  ['a slot import', buildRdb('VALKEY080', 243), 'during a slot migration'],
  ['a length beyond its end', buildRdb('REDIS0009', 0, 'a', 0x81, Buffer.alloc(8, 255)), 'ends too early'],
  ['a name that refers to bytes before it', buildRdb('REDIS0009', 0, 0xc3, 2, 3, 0x20, 0, 'a'), 'decompressed'],
  ['other contents', Buffer.from('{"version":1}'), 'is not an RDB file'],
])('a file with %s is refused', (_, bytes, message) => {
  expect(() => parseRdb(bytes)).toThrow(message);
});

test('a value that is not kept takes no memory, and one that cannot be kept gets a remedy', () => {
  const size = 2 ** 54;
  const start = buildRdb('REDIS0009', 0, 'a', 0x81, 0, 0x20, Buffer.alloc(6));
  const readStart = (maxKeptBytes: number) => {
    const parser = new RdbParser({ size, verifiesChecksum: false, getMaxKeptBytes: () => maxKeptBytes });
    const sizes = [0, 1, 2, 3, 4].map((index) => {
      const space = parser.getSpace();
      if (index === 0) start.copy(space);
      expect([...parser.parse(space.length)]).toEqual([]);
      return space.buffer.byteLength;
    });
    return Math.max(...sizes);
  };
  expect(readStart(2 ** 20)).toBe(2 * 2 ** 20);
  expect(() => readStart(size)).toThrow("of this machine's memory");
});

test('an expiry time beyond the exact numbers is not rounded', () => {
  const { keys } = parseRdb(buildRdb('REDIS0009', 252, Buffer.alloc(7, 255), 0x7f, 0, 'a', 'b'));
  expect(keys[0]?.expiresAt).toBe(2n ** 63n - 1n);
});
