/**
 * Decodes the strings in which small collections are packed. Each function returns the entries as a client would see
 * them, with one character for each byte, and throws as `Cursor` does if the string is invalid.
 */
import { Cursor, damaged } from './cursor.ts';

export type Unpack = (packed: Cursor) => string[];

const terminator = 0xff;

export const openPacked = (text: string): Cursor =>
  Object.assign(new Cursor(Buffer.from(text, 'latin1')), { end: text.length });

/** https://github.com/valkey-io/valkey/blob/9.0/src/listpack.c */
export const unpackListpack: Unpack = (cursor) =>
  readEntries(cursor, 6, (first) => {
    const start = cursor.at - 1;
    const entry = readListpackEntry(cursor, first);
    // The entry's size follows, with seven bits in each byte. At some sizes, it begins with a superfluous zero.
    const sizeBytes = Math.ceil((32 - Math.clz32(cursor.at - start)) / 7);
    cursor.skip(sizeBytes + (cursor.bytes[cursor.at] === 0 ? 1 : 0));
    return entry;
  });

const readListpackEntry = (cursor: Cursor, first: number): string => {
  if (first < 0x80) return String(first);
  if (first < 0xc0) return cursor.readText(first - 0x80);
  if (first < 0xe0) return String((first < 0xd0 ? first - 0xc0 : first - 0xe0) * 256 + cursor.readByte());
  if (first < 0xf0) return cursor.readText((first - 0xe0) * 256 + cursor.readByte());
  if (first === 0xf0) return cursor.readText(cursor.view.getUint32(cursor.skip(4), true));
  return readInteger(cursor, listpackIntegerBytes[first]);
};

const listpackIntegerBytes: Readonly<Record<number, number>> = { 241: 2, 242: 3, 243: 4, 244: 8 };

/** https://github.com/valkey-io/valkey/blob/9.0/src/ziplist.c */
export const unpackZiplist: Unpack = (cursor) =>
  readEntries(cursor, 10, (previousSize) => {
    if (previousSize === 0xfe) cursor.skip(4);
    const first = cursor.readByte();
    if (first <= 0x80) return cursor.readText(cursor.readLength(first));
    return first > 0xf0 && first < 0xfe ? String(first - 0xf1) : readInteger(cursor, ziplistIntegerBytes[first]);
  });

const ziplistIntegerBytes: Readonly<Record<number, number>> = { 254: 1, 192: 2, 240: 3, 208: 4, 224: 8 };

/** A value can be followed by unused bytes. https://github.com/valkey-io/valkey/blob/9.0/src/zipmap.c */
export const unpackZipmap: Unpack = (cursor) => {
  const readSize = (first: number): number => (first < 0xfe ? first : cursor.view.getUint32(cursor.skip(4), true));
  return readEntries(cursor, 1, (first) => {
    const field = cursor.readText(readSize(first));
    const [size, unused] = [readSize(cursor.readByte()), cursor.readByte()];
    return [field, cursor.readText(size + unused).slice(0, size)];
  }).flat();
};

export const unpackIntset: Unpack = (cursor) => {
  const size = cursor.view.getUint32(cursor.skip(8), true);
  const entries: string[] = [];
  while (cursor.at < cursor.end) entries.push(readInteger(cursor, size));
  return entries;
};

const readEntries = <Entry>(cursor: Cursor, headerBytes: number, readEntry: (first: number) => Entry): Entry[] => {
  cursor.skip(headerBytes);
  const entries: Entry[] = [];
  for (let first = cursor.readByte(); first !== terminator; first = cursor.readByte()) entries.push(readEntry(first));
  return entries;
};

const readInteger = (cursor: Cursor, size = 0): string => {
  if (size === 8) return String(cursor.view.getBigInt64(cursor.skip(8), true));
  if (size < 1 || size > 4) throw damaged('a collection has an invalid entry');
  return String(cursor.bytes.readIntLE(cursor.skip(size), size));
};
