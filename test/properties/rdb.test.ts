import { expect } from '@jest/globals';
import * as fc from 'fast-check';
import { InvalidRdb } from '../../cli/operate/load/rdb/cursor.ts';
import { buildRdb, moduleData, parseRdb } from '../cli/load/rdb-files.ts';
import { badInput } from './bad-input.ts';

const [time, id] = [Buffer.alloc(8, 1), Buffer.alloc(16, 1)];

/** One record of each layout. A server's own file would differ between runs, so a seed could not reproduce a failure. */
const records = [
  [250, 'ctime', 0xc2, 1, 2, 3, 4, 254, 1, 251, 9, 1, 244, 1, 1, 1, 245, 'function', 247, ...moduleData],
  [252, time, 248, 5, 249, 5, 0, 'string', 0x40, 1, 65],
  [253, 1, 2, 3, 4, 0, 0xc1, 1, 2, 0x80, 0, 0, 0, 1, 65],
  [0, 0xc3, 5, 21, 0, 65, 0xe0, 11, 0, 0xc3, 2, 1, 0, 65],
  [2, 'set', 2, 'a', 0xc0, 1, 4, 'hash', 1, 'a', 'b', 22, 'fields', 1, 'a', 'b', time],
  [3, 'old zset', 2, 'a', '1', 'b', 254, 5, 'zset', 1, 'a', time, 18, 'list', 1, 2, 'packed'],
  [7, 'module', ...moduleData],
  [21, 'stream', 1, 'id', 'packed', time, 1, 'group', 1, 1, 1, 1, id, time, 1, 1, 'consumer', time, time, 1, id],
];
const samples = [...records, records.flat()].map((parts) => buildRdb('VALKEY080', ...parts).toString('latin1'));

/** Favours the bytes that begin a value, a long length, a compressed string or an opcode. */
const byte = fc.oneof(
  fc.nat(255),
  fc.nat(22),
  fc.constantFrom(0x7f, 0x80, 0x81, 0xc3),
  fc.integer({ min: 243, max: 255 }),
);
const bytes = (maxLength: number) =>
  fc.array(byte, { maxLength, size: 'max' }).map((codes) => String.fromCharCode(...codes));

const inputs = {
  shaped: fc
    .tuple(fc.constantFrom(...samples), fc.array(fc.tuple(fc.noBias(fc.nat()), fc.nat(3), bytes(3)), { maxLength: 3 }))
    .map(([sample, edits]) =>
      edits.reduce((text, [at, length, inserted]) => {
        const start = at % text.length;
        return text.slice(0, start) + inserted + text.slice(start + length);
      }, sample),
    ),
  raw: bytes(200).map((text) => `VALKEY080${text}`),
};

const parseOrRefuse = (file: Buffer, chunkBytes?: number) => {
  try {
    return parseRdb(file, chunkBytes);
  } catch (error) {
    if (error instanceof InvalidRdb) return error.message;
    throw error;
  }
};

badInput('rdb', {
  samples,
  inputs,
  situations: 4,
  play: (text, situation) => {
    const file = Buffer.from(text, 'latin1');
    // Buffers are outside the heap, which `badInput` limits.
    const before = process.memoryUsage().arrayBuffers;
    const result = parseOrRefuse(file);
    expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(20_000_000);
    expect(parseOrRefuse(file, 3 ** situation)).toEqual(result);
    if (samples.includes(text)) expect(result).toHaveProperty('keys');
  },
});
