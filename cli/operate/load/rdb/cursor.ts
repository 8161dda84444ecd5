import { toView } from './crc64.ts';
import { decompressLzf } from './lzf.ts';

/** The file cannot be loaded. The message follows the file's name, and ends with a remedy. */
export class InvalidRdb extends Error {
  override readonly name = 'InvalidRdb';
}

export const damaged = (detail: string): InvalidRdb => new InvalidRdb(`is damaged (${detail}): use another backup`);

/** Thrown when a record continues beyond the bytes that have arrived. An `Error` would capture a stack each time. */
export const needsMoreBytes = Symbol('needs more bytes');

/** Whether a cursor has thrown this because of the bytes that it was given. */
export const isInvalidData = (error: unknown): boolean => error === needsMoreBytes || error instanceof InvalidRdb;

/** A string that begins with one of these bytes is an integer of 1, 2 or 4 bytes, or is compressed. */
const [int8, int32, compressed] = [0xc0, 0xc2, 0xc3];

const maxNameBytes = 16_000_000;

/** Reads the lengths and strings that RDB records consist of. Every read consumes a byte or throws, so loops end. */
export class Cursor {
  readonly bytes: Buffer;
  readonly view: DataView;
  /** Beyond `end` while the rest of a skipped string has yet to arrive. */
  at = 0;
  /** The end of the bytes that have arrived. */
  end = 0;
  /** The number of strings skipped so far, and their uncompressed size. */
  strings = 0;
  stringBytes = 0;

  constructor(bytes: Buffer) {
    this.bytes = bytes;
    this.view = toView(bytes);
  }

  /** Returns the position of the first skipped byte. */
  skip(count: number): number {
    const start = this.at;
    if (start + count > this.end) throw needsMoreBytes;
    this.at += count;
    return start;
  }

  readByte(): number {
    return this.view.getUint8(this.skip(1));
  }

  readText(length: number): string {
    return this.bytes.toString('latin1', this.skip(length), this.at);
  }

  readLength(first: number = this.readByte()): number {
    if (first < 0x40) return first;
    if (first < 0x80) return ((first & 0x3f) << 8) | this.readByte();
    if (first === 0x80) return this.view.getUint32(this.skip(4));
    if (first === 0x81) return Number(this.view.getBigUint64(this.skip(8)));
    throw damaged('it has an invalid length');
  }

  skipLengths(count: number): void {
    for (let index = 0; index < count; index++) this.readLength();
  }

  /** Reads only the string's length, so its contents need never be in memory. */
  skipString(): void {
    const first = this.readByte();
    const stored = this.#readStoredLength(first);
    this.stringBytes += first === compressed ? this.readLength() : stored;
    this.strings += 1;
    this.at += stored;
  }

  /** Decodes a string, such as a key's name, with one character for each byte. */
  readString(maxBytes = maxNameBytes): string {
    const first = this.readByte();
    const stored = this.#readStoredLength(first);
    if (first >= int8 && first <= int32) return String(this.bytes.readIntLE(this.skip(stored), stored));
    const length = first === compressed ? this.readLength() : stored;
    if (length > maxBytes) throw damaged(`a string is longer than ${maxBytes / 1e6} MB`);
    if (first !== compressed) return this.readText(length);
    // The spare byte reveals a string that is too long.
    const [at, text] = [this.skip(stored), Buffer.allocUnsafe(length + 1)];
    if (decompressLzf({ bytes: this.bytes, at, end: this.at }, text) !== length)
      throw damaged('a string cannot be decompressed');
    return text.toString('latin1', 0, length);
  }

  #readStoredLength(first: number): number {
    if (first === compressed) return this.readLength();
    return first >= int8 && first <= int32 ? 1 << (first - int8) : this.readLength(first);
  }
}
