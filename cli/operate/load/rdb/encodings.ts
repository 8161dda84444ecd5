/**
 * How each kind of value is laid out. A load decodes no value: `RESTORE` takes the same bytes as the file contains, so
 * it is enough to find where they end. https://github.com/valkey-io/valkey/blob/9.0/src/rdb.h
 */
import { type Cursor, damaged } from './cursor.ts';

export type KeyType = 'string' | 'list' | 'set' | 'zset' | 'hash' | 'stream' | 'pathhash' | 'module';

/** The first engine that reads each RDB version. Nothing before version 9 accepts `RESTORE … ABSTTL`. */
export const enginesByVersion = {
  9: 'Redis OSS 5',
  10: 'Redis OSS 7.0',
  11: 'Valkey or Redis OSS 7.2',
  80: 'Valkey 9',
  81: 'Valkey 9.2',
} as const;

export interface Encoding {
  /** The byte that precedes the key in a file, and the value in a payload. */
  readonly id: number;
  readonly type: KeyType;
  /** The oldest version with this encoding. Payloads state it, not the file's, so that older engines accept them. */
  readonly version: keyof typeof enginesByVersion;
  readonly skip: Step;
}

/**
 * Skips a part of a value, and pushes the steps for the parts within it. A step that runs out of bytes pushes nothing,
 * so it can be repeated when more have arrived.
 */
export type Step = (cursor: Cursor, stack: Step[]) => void;

const sequence = (...parts: readonly Step[]): Step => {
  const lastFirst = parts.toReversed();
  return (_, stack) => stack.push(...lastFirst);
};

/** A count, followed by that many items. */
const repeated = (...parts: readonly Step[]): Step => {
  const lastFirst = parts.toReversed();
  return (cursor, stack) => {
    let left = cursor.readLength();
    const nextItem: Step = () => {
      if (left-- === 0) return;
      stack.push(nextItem);
      for (const part of lastFirst) stack.push(part);
    };
    stack.push(nextItem);
  };
};

const bytes =
  (count: number): Step =>
  (cursor) =>
    cursor.skip(count);

const lengths =
  (count: number): Step =>
  (cursor) =>
    cursor.skipLengths(count);

const string: Step = (cursor) => cursor.skipString();
const [strings, pairs] = [repeated(string), repeated(string, string)];
const [score, time, streamId] = [bytes(8), bytes(8), bytes(16)];

/** The lengths 253 to 255 stand for NaN and the infinities. */
const scoreAsText: Step = (cursor) => {
  const length = cursor.readByte();
  if (length < 253) cursor.skip(length);
};

const stream = (revision: 1 | 2 | 3): Step => {
  const pendingEntries = repeated(streamId, time, lengths(1));
  const consumers = repeated(string, revision === 3 ? sequence(time, time) : time, repeated(streamId));
  const groups = repeated(string, lengths(revision === 1 ? 2 : 3), pendingEntries, consumers);
  return sequence(pairs, lengths(revision === 1 ? 3 : 8), groups);
};

/** By tag: a signed integer, an unsigned integer, a float, a double and a string. */
const moduleFields: Readonly<Record<number, Step>> = {
  1: lengths(1),
  2: lengths(1),
  3: bytes(4),
  4: bytes(8),
  5: string,
};

const nextModuleField: Step = (cursor, stack) => {
  const tag = cursor.readLength();
  if (tag === 0) return;
  const field = moduleFields[tag];
  if (!field) throw damaged("a module's data is invalid");
  stack.push(nextModuleField, field);
};

/** The module's ID, followed by tagged fields. */
export const skipModuleData: Step = sequence(lengths(1), nextModuleField);

const moduleAlphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';

/** Returns the name of a module's type, such as ReJSON-RL, without advancing. Its ID has nine characters of six bits. */
export const peekModuleType = (cursor: Cursor): string => {
  const start = cursor.skip(9);
  const id = cursor.view.getBigUint64(start + 1);
  cursor.at = start;
  return Array.from({ length: 9 }, (_, index) => moduleAlphabet[Number((id >> BigInt(58 - 6 * index)) & 63n)]).join('');
};

/** A collection that is skipped as one string is packed: a zipmap, ziplist, intset or listpack. */
const all: readonly Encoding[] = [
  { id: 0, type: 'string', version: 9, skip: string },
  { id: 1, type: 'list', version: 9, skip: strings },
  { id: 2, type: 'set', version: 9, skip: strings },
  { id: 3, type: 'zset', version: 9, skip: repeated(string, scoreAsText) },
  { id: 4, type: 'hash', version: 9, skip: pairs },
  { id: 5, type: 'zset', version: 9, skip: repeated(string, score) },
  { id: 7, type: 'module', version: 9, skip: skipModuleData },
  { id: 9, type: 'hash', version: 9, skip: string },
  { id: 10, type: 'list', version: 9, skip: string },
  { id: 11, type: 'set', version: 9, skip: string },
  { id: 12, type: 'zset', version: 9, skip: string },
  { id: 13, type: 'hash', version: 9, skip: string },
  { id: 14, type: 'list', version: 9, skip: strings },
  { id: 15, type: 'stream', version: 9, skip: stream(1) },
  { id: 16, type: 'hash', version: 10, skip: string },
  { id: 17, type: 'zset', version: 10, skip: string },
  { id: 18, type: 'list', version: 10, skip: repeated(lengths(1), string) },
  { id: 19, type: 'stream', version: 10, skip: stream(2) },
  { id: 20, type: 'set', version: 11, skip: string },
  { id: 21, type: 'stream', version: 11, skip: stream(3) },
  { id: 22, type: 'hash', version: 80, skip: repeated(string, string, time) },
  // The layout is that of PathHashObject in https://github.com/tair-opensource/RedisShake
  { id: 23, type: 'pathhash', version: 81, skip: repeated(string, pairs) },
];

/** The allocator rounds sizes up by at most a quarter, and each element has headers and a table entry. Pure. */
export const estimateMemoryBytes = (bytes: number, elements: number): number =>
  Math.ceil(1.25 * bytes) + 128 * elements;

/** Lists the encodings of an engine's files, indexed by ID. Redis and Valkey use the IDs above 21 differently. */
export const listEncodings = (isValkey: boolean): readonly (Encoding | undefined)[] =>
  Array.from({ length: 256 }, (_, id) => all.find((encoding) => encoding.id === id && (isValkey || id <= 21)));
