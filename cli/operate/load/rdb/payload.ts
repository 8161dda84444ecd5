/**
 * A payload is what `DUMP` returns and `RESTORE` takes: an encoding's ID, a value as a file stores it, an RDB version of
 * two bytes, and a checksum of eight. Here it is text, with one character for each byte.
 */
import { appendCrc64 } from './crc64.ts';
import { Cursor, isInvalidData } from './cursor.ts';
import { estimateMemoryBytes, listEncodings } from './encodings.ts';
import type { RdbKey } from './parser.ts';

export type StoredValue = Pick<RdbKey, 'encoding' | 'bytes' | 'start' | 'end'>;

/** A value that was read from a server. Its `memoryBytes` leaves out the key's name. */
export type DumpedValue = StoredValue & Pick<RdbKey, 'memoryBytes'>;

const trailerBytes = 10;
const firstValkeyVersion = 80;
const [redisEncodings, valkeyEncodings] = [listEncodings(false), listEncodings(true)];

export const openValue = ({ bytes, start, end }: StoredValue): Cursor =>
  Object.assign(new Cursor(bytes), { at: start, end });

export const createPayload = ({ encoding, bytes, start, end }: StoredValue): string =>
  appendCrc64([Buffer.of(encoding.id), bytes.subarray(start, end), Buffer.of(encoding.version, 0)]).toString('latin1');

/** Whether a payload has this value in the same bytes, which proves that they are equal. */
export const hasSameBytes = (payload: string, { encoding, bytes, start, end }: StoredValue): boolean =>
  payload.charCodeAt(0) === encoding.id && payload.slice(1, -trailerBytes) === bytes.toString('latin1', start, end);

/** Undefined unless the parser could read the value back from a file. */
export const parsePayload = (payload: string): DumpedValue | undefined => {
  const isValkey = payload.charCodeAt(payload.length - trailerBytes) >= firstValkeyVersion;
  const encoding = (isValkey ? valkeyEncodings : redisEncodings)[payload.charCodeAt(0)];
  if (!encoding) return undefined;
  const value = { encoding, bytes: Buffer.from(payload, 'latin1'), start: 1, end: payload.length - trailerBytes };
  const [cursor, stack] = [openValue(value), [encoding.skip]];
  try {
    for (let step = stack.pop(); step; step = stack.pop()) step(cursor, stack);
  } catch (error) {
    if (!isInvalidData(error)) throw error;
    return undefined;
  }
  const memoryBytes = estimateMemoryBytes(Math.max(cursor.stringBytes, value.end - value.start), cursor.strings);
  return cursor.at === value.end ? { ...value, memoryBytes } : undefined;
};
