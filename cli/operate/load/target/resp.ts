/**
 * The part of RESP2 that a load needs. A client library would double the CPU time, because it allocates a promise for
 * each key, and an error for each key that exists. https://valkey.io/topics/protocol/
 */
import { createCrc64, toView, updateCrc64 } from '../rdb/crc64.ts';
import type { RdbKey } from '../rdb/parser.ts';
import { largeValueBytes } from '../refusals.ts';

export type Reply = string | number | null | { readonly error: string } | readonly Reply[];

export const getError = (reply: Reply | undefined): string | undefined =>
  typeof reply === 'object' && reply !== null && 'error' in reply ? reply.error : undefined;

/**
 * Reads one reply and advances `at`. Throws if the text is not RESP.
 * If the reply is incomplete, returns undefined, and `at` is the end of any string that it stops in.
 */
export const parseReply = (input: { readonly text: string; at: number }): Reply | undefined => {
  const { text, at } = input;
  // Nearly every reply of a load is this one.
  if (text.startsWith('+OK\r\n', at)) {
    input.at += 5;
    return 'OK';
  }
  const lineEnd = text.indexOf('\r\n', at);
  if (lineEnd < 0) return undefined;
  const kind = text[at];
  const line = text.slice(at + 1, lineEnd);
  input.at = lineEnd + 2;
  if (kind === '+') return line;
  if (kind === '-') return { error: line };
  const number = Number(line);
  if (!Number.isInteger(number) || (kind !== ':' && kind !== '$' && kind !== '*')) throw new SyntaxError('not RESP');
  if (kind === ':') return number;
  if (number < 0) return null;
  if (kind === '$') {
    input.at += number + 2;
    return input.at > text.length ? undefined : text.slice(lineEnd + 2, input.at - 2);
  }
  const items: Reply[] = [];
  while (items.length < number) {
    const item = parseReply(input);
    if (item === undefined) return undefined;
    items.push(item);
  }
  return items;
};

/** Encodes commands whose words have one character for each byte. */
export const encodeCommands = (commands: readonly (readonly string[])[]): readonly Buffer[] => {
  let size = 0;
  for (const words of commands) for (const word of words) size += word.length + 2 * maxFrameBytes;
  const output = Buffer.allocUnsafe(size);
  let at = 0;
  for (const words of commands) {
    at = writeText(output, at, `*${words.length}\r\n`);
    for (const word of words) at = writeWord(output, at, word);
  }
  return [output.subarray(0, at)];
};

/** A larger value is sent by itself, and from the parser's buffer. */
const maxCopiedBytes = largeValueBytes;

/** `$`, a length, and two line ends. */
const maxFrameBytes = 16;

/** Returns the commands for all of the keys that were encoded, or for some if none has a large value. */
export type EncodedRestores = (keys: readonly RdbKey[]) => readonly Buffer[];

/** Returns an encoder whose result is valid until its next call. A buffer for each batch would keep V8's collector busy. */
export const createRestoreEncoder = (): ((keys: readonly RdbKey[]) => EncodedRestores) => {
  let output = Buffer.alloc(0);
  return (keys) => {
    const size = keys.reduce(
      (sum, { name, start, end }) => sum + name.length + (end - start > maxCopiedBytes ? 0 : end - start) + 112,
      0,
    );
    if (size > output.length) output = Buffer.allocUnsafeSlow(2 * size);
    return encodeRestores(keys, output);
  };
};

/**
 * Encodes `RESTORE name expiry payload ABSTTL` for each key. **There is no `REPLACE`,** so the server refuses to change a
 * key that exists. A payload is the encoding's ID, the value, an RDB version, and the checksum of those three.
 */
const encodeRestores = (keys: readonly RdbKey[], output: Buffer): EncodedRestores => {
  const [view, crc] = [toView(output), createCrc64()];
  const [parts, starts]: [Buffer[], number[]] = [[], [0]];
  let [at, partStart] = [0, 0];
  for (const key of keys) {
    const { name, expiresAt, encoding, bytes, start, end } = key;
    at = writeWord(output, writeConstant(view, at, restoreStart), name);
    at = writeLength(output, writeExpiry(output, at, expiresAt), end - start + 11);
    let checksumStart = at;
    crc[0] = crc[1] = 0;
    output[at++] = encoding.id;
    if (end - start <= maxCopiedBytes) at = writeValue(output, at, key);
    else {
      updateCrc64(crc, view, checksumStart, at);
      updateCrc64(crc, toView(bytes), start, end);
      parts.push(output.subarray(partStart, at), bytes.subarray(start, end));
      partStart = checksumStart = at;
    }
    view.setUint16(at, encoding.version, true);
    updateCrc64(crc, view, checksumStart, at + 2);
    view.setInt32(at + 2, crc[0], true);
    view.setInt32(at + 6, crc[1], true);
    at = writeConstant(view, at + 10, restoreEnd);
    starts.push(at);
  }
  return (some) => {
    if (some.length === keys.length) return [...parts, output.subarray(partStart, at)];
    let index = 0;
    return some.map((key) => {
      index = keys.indexOf(key, index);
      return output.subarray(starts[index], starts[index + 1]);
    });
  };
};

/** For short text, a loop is faster than `Buffer.write`. Each of these functions returns the next position. */
const writeText = (output: Buffer, at: number, text: string): number => {
  if (text.length > 64) return at + output.write(text, at, 'latin1');
  for (let index = 0; index < text.length; index++) output[at + index] = text.charCodeAt(index);
  return at + text.length;
};

const writeValue = (output: Buffer, at: number, { bytes, start, end }: RdbKey): number => {
  if (end - start > 64) return at + bytes.copy(output, at, start, end);
  for (let index = start; index < end; index++) output[at - start + index] = bytes[index] ?? 0;
  return at + end - start;
};

interface Constant {
  readonly length: number;
  readonly words: Int32Array;
}

const toConstant = (text: string): Constant => {
  const words = new Int32Array(Math.ceil(text.length / 4));
  Buffer.from(words.buffer).write(text);
  return { length: text.length, words };
};

const [restoreStart, restoreEnd] = [toConstant('*5\r\n$7\r\nRESTORE\r\n'), toConstant('\r\n$6\r\nABSTTL\r\n')];

/** Writes four bytes at a time, so it needs three spare bytes after the text. */
const writeConstant = (view: DataView, at: number, { length, words }: Constant): number => {
  for (let index = 0; index < words.length; index++) view.setInt32(at + 4 * index, words[index] ?? 0, true);
  return at + length;
};

const writeLineEnd = (output: Buffer, at: number): number => {
  output[at] = 0x0d;
  output[at + 1] = 0x0a;
  return at + 2;
};

/** Writes a 32-bit number with this many digits. */
const writeDigits = (output: Buffer, at: number, number: number, count: number): number => {
  for (let [index, rest] = [count - 1, number | 0]; index >= 0; index--, rest = (rest / 10) | 0)
    output[at + index] = 0x30 + (rest % 10);
  return at + count;
};

const writeLength = (output: Buffer, at: number, length: number): number => {
  output[at] = 0x24;
  return writeLineEnd(output, writeText(output, at + 1, `${length}`));
};

const writeWord = (output: Buffer, at: number, word: string): number =>
  writeLineEnd(output, writeText(output, writeLength(output, at, word.length), word));

/** Every time from 2001 to 2286 has 13 digits. V8 is slow to turn a number of that size into a string. */
const writeExpiry = (output: Buffer, at: number, ms: number | bigint): number => {
  if (typeof ms === 'bigint' || ms < 1e12 || ms >= 1e13) return writeWord(output, at, `${ms}`);
  const high = Math.floor(ms / 1e6);
  const middle = writeDigits(output, writeLength(output, at, 13), high, 7);
  return writeLineEnd(output, writeDigits(output, middle, ms - high * 1e6, 6));
};
