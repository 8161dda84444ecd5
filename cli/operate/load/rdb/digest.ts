/**
 * A digest of a value that is the same in every encoding. The stored bytes are not: each engine packs collections in its
 * own way, and reads alone can reorder a large hash.
 */
import { createHash } from 'node:crypto';
import { type Cursor, isInvalidData } from './cursor.ts';
import type { Encoding, KeyType } from './encodings.ts';
import { openPacked, type Unpack, unpackIntset, unpackListpack, unpackZiplist, unpackZipmap } from './packed.ts';
import { openValue, type StoredValue } from './payload.ts';

export const digestBytes = 12;

/** Returns one character for each byte. Undefined if the value is invalid, or has no member that has not expired. */
export const digestValue = (value: StoredValue): string | undefined => {
  const { id, type } = value.encoding;
  try {
    const entries = (decoders[id] ?? readRest)(openValue(value));
    return entries.length === 0 ? undefined : digestTexts([type, ...toCanonicalOrder(type, entries)]);
  } catch (error) {
    if (isInvalidData(error)) return undefined;
    throw error;
  }
};

/** Whether only a client can change the digest. A module can store equal values differently, and fields can expire. */
export const hasStableDigest = ({ id }: Encoding): boolean => id in decoders && id !== hashWithExpiries;

/** Whether two digests differ only if the data does. A stream's includes its readers' progress. */
export const hasExactDigest = (encoding: Encoding): boolean => hasStableDigest(encoding) && encoding.type !== 'stream';

export const digestTexts = (texts: readonly string[]): string => {
  const hash = createHash('sha256');
  let pending = '';
  for (const text of texts) {
    pending += frame(text);
    // Each call costs as much as hashing a few hundred bytes.
    if (pending.length < 65_536) continue;
    hash.update(pending, 'latin1');
    pending = '';
  }
  return hash.update(pending, 'latin1').digest().toString('latin1', 0, digestBytes);
};

const frame = (text: string): string => `${text.length}:${text}`;

const toCanonicalOrder = (type: KeyType, entries: string[]): readonly string[] => {
  if (type === 'set') return entries.sort();
  if (type !== 'hash' && type !== 'zset') return entries;
  const pairs: string[] = [];
  for (let at = 0; at < entries.length; at += 2) {
    const [member = '', value = ''] = [entries[at], entries[at + 1]];
    // Engines write a score with different numbers of digits.
    pairs.push(frame(member) + (type === 'zset' ? Number(value.replace(/inf$/, 'Infinity')) : value));
  }
  return pairs.sort();
};

/** Returns a value's entries. Those of a hash or a sorted set alternate between a member and its value or score. */
type Decode = (cursor: Cursor) => string[];

const readRest: Decode = (cursor) => [cursor.readText(cursor.end - cursor.at)];

/** V8's limit for a string is 512 MiB. */
const readString = (cursor: Cursor): string => cursor.readString(500_000_000);

const single: Decode = (cursor) => [readString(cursor)];
const pair: Decode = (cursor) => [readString(cursor), readString(cursor)];

const repeated =
  (decode: Decode): Decode =>
  (cursor) => {
    const entries: string[] = [];
    for (let left = cursor.readLength(); left > 0; left--) for (const entry of decode(cursor)) entries.push(entry);
    return entries;
  };

const packed =
  (unpack: Unpack): Decode =>
  (cursor) =>
    unpack(openPacked(readString(cursor)));

const [listpack, ziplist] = [packed(unpackListpack), packed(unpackZiplist)];

/** `PFCOUNT` is a read, but stores its result in the second half of a HyperLogLog's header. */
const string: Decode = (cursor) => {
  const text = readString(cursor);
  return text.startsWith('HYLL') ? [text.slice(0, 8), text.slice(16)] : [text];
};

const specialScores: Readonly<Record<number, string>> = { 253: 'nan', 254: 'inf', 255: '-inf' };

const memberWithTextScore: Decode = (cursor) => {
  const [member, length] = [readString(cursor), cursor.readByte()];
  return [member, specialScores[length] ?? cursor.readText(length)];
};

const memberWithScore: Decode = (cursor) => [readString(cursor), String(cursor.view.getFloat64(cursor.skip(8), true))];

const plainNode = 1;
const listNode: Decode = (cursor) => (cursor.readLength() === plainNode ? single(cursor) : listpack(cursor));

const hashWithExpiries = 22;

/** A field without an expiry has the time -1, and counts as it does in any other hash. */
const fieldWithExpiry: Decode = (cursor) => {
  const [field, value] = [readString(cursor), readString(cursor)];
  const expiresAt = cursor.view.getBigInt64(cursor.skip(8), true);
  if (expiresAt < 0n) return [field, value];
  return expiresAt > Date.now() ? [field, `${value}\0${expiresAt}`] : [];
};

/** Every engine keeps a stream's nodes as it got them. Later revisions add counters and times, which are left out. */
const stream = (revision: 1 | 2 | 3): Decode => {
  const readNumbers = (cursor: Cursor, count: number, laterCount = 0): string[] => {
    const numbers = Array.from({ length: count }, () => String(cursor.readLength()));
    if (revision > 1) cursor.skipLengths(laterCount);
    return numbers;
  };
  const pendingEntries = repeated((cursor) => [cursor.readText(24), ...readNumbers(cursor, 1)]);
  const pendingIds = repeated((cursor) => [cursor.readText(16)]);
  const consumers = repeated((cursor) => {
    const name = readString(cursor);
    cursor.skip(revision === 3 ? 16 : 8);
    return [name, ...pendingIds(cursor)];
  });
  const groups = repeated((cursor) => [
    readString(cursor),
    ...readNumbers(cursor, 2, 1),
    ...pendingEntries(cursor),
    ...consumers(cursor),
  ]);
  return (cursor) => [...repeated(pair)(cursor), ...readNumbers(cursor, 3, 5), ...groups(cursor)];
};

/** By the encoding's ID. Any other value is digested as it is stored. */
const decoders: Readonly<Record<number, Decode>> = {
  0: string,
  1: repeated(single),
  2: repeated(single),
  3: repeated(memberWithTextScore),
  4: repeated(pair),
  5: repeated(memberWithScore),
  9: packed(unpackZipmap),
  10: ziplist,
  11: packed(unpackIntset),
  12: ziplist,
  13: ziplist,
  14: repeated(ziplist),
  15: stream(1),
  16: listpack,
  17: listpack,
  18: repeated(listNode),
  19: stream(2),
  20: listpack,
  21: stream(3),
  [hashWithExpiries]: repeated(fieldWithExpiry),
};
