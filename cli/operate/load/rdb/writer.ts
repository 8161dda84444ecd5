import { appendCrc64 } from './crc64.ts';
import { opcodes, type RdbKey } from './parser.ts';
import type { StoredValue } from './payload.ts';

export type StoredKey = StoredValue & Pick<RdbKey, 'name' | 'expiresAt'>;

interface FileContents {
  readonly db: number;
  readonly keys: readonly StoredKey[];
  /** Servers ignore the properties that they do not know. */
  readonly properties: Readonly<Record<string, string>>;
}

/** Builds a complete RDB file, in the oldest format that has its encodings. Pure. */
export const buildRdbFile = ({ db, keys, properties }: FileContents): Buffer => {
  const version = Math.max(9, ...keys.map(({ encoding }) => encoding.version));
  return appendCrc64([
    Buffer.from(version < 80 ? `REDIS${String(version).padStart(4, '0')}` : `VALKEY0${version}`),
    ...Object.entries(properties).flatMap((property) => [Buffer.of(opcodes.property), ...property.map(encodeString)]),
    Buffer.of(opcodes.selectDb),
    encodeLength(db),
    ...keys.flatMap(({ name, expiresAt, encoding, bytes, start, end }) => [
      ...(expiresAt === 0 ? [] : [Buffer.of(opcodes.expiryMs), encodeTime(expiresAt)]),
      Buffer.of(encoding.id),
      encodeString(name),
      bytes.subarray(start, end),
    ]),
    Buffer.of(opcodes.end),
  ]);
};

export const encodeTime = (ms: number | bigint): Buffer => {
  const bytes = Buffer.allocUnsafe(8);
  bytes.writeBigInt64LE(BigInt(ms));
  return bytes;
};

const encodeString = (text: string): Buffer => Buffer.concat([encodeLength(text.length), Buffer.from(text, 'latin1')]);

const encodeLength = (length: number): Buffer =>
  length < 0x40 ? Buffer.of(length) : Buffer.of(0x80, length >>> 24, length >>> 16, length >>> 8, length);
