import { RdbParser } from '../../../cli/operate/load/rdb/parser.ts';

/** Builds a file without a checksum, for what today's servers do not write. A number is a byte, and text gets its length. */
export const buildRdb = (header: string, ...parts: (number | string | Buffer)[]): Buffer =>
  Buffer.concat([
    Buffer.from(header),
    ...parts.map((part) => {
      if (typeof part === 'string') return Buffer.from([part.length, ...Buffer.from(part)]);
      return typeof part === 'number' ? Buffer.from([part]) : part;
    }),
    Buffer.from([255]),
    Buffer.alloc(Number(header.slice(6)) < 5 ? 0 : 8),
  ]);

export const moduleId = [0x81, Buffer.from('ReJSON-RLAA', 'base64url')];

/** A module's ID, one field of each kind, and the end marker. */
export const moduleData = [...moduleId, 1, 9, 2, 9, 3, Buffer.alloc(4), 4, Buffer.alloc(8), 5, 'text', 0];

/** Parses a file that arrives in chunks of this size. */
export const parseRdb = (file: Buffer, chunkBytes = 2 ** 20, maxKeptBytes = file.length) => {
  const parser = new RdbParser({ size: file.length, verifiesChecksum: true, getMaxKeptBytes: () => maxKeptBytes });
  const keys = [];
  for (let at = 0; at < file.length;) {
    const count = file.copy(parser.getSpace(), 0, at, Math.min(at + chunkBytes, file.length));
    at += count;
    for (const batch of parser.parse(count))
      for (const { bytes, start, end, encoding: _, ...key } of batch)
        keys.push({ ...key, value: bytes.toString('hex', start, end) });
  }
  return { keys, ...parser.summary };
};
