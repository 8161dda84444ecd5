/** The checksum of RDB files and of `RESTORE` payloads: CRC-64 with the Jones polynomial, reflected. */

/** The low and the high half. A bigint would be allocated for each step. */
export type Crc64 = Int32Array;

export const createCrc64 = (): Crc64 => new Int32Array(2);

/** Adds the bytes from `start` up to `end` to a checksum. */
export const updateCrc64 = (crc: Crc64, view: DataView, start: number, end: number): void => {
  // In one function, V8 compiles the first loop before the second has run, and discards that code at each call.
  const blocksEnd = end - ((end - start) % 16);
  addBlocks(crc, view, start, blocksEnd);
  addBytes(crc, view, blocksEnd, end);
};

/** Returns the parts, followed by their checksum. */
export const appendCrc64 = (parts: readonly Uint8Array[]): Buffer => {
  const [bytes, crc] = [Buffer.concat([...parts, new Uint8Array(8)]), createCrc64()];
  updateCrc64(crc, toView(bytes), 0, bytes.length - 8);
  bytes.set(new Uint8Array(crc.buffer), bytes.length - 8);
  return bytes;
};

/** Takes sixteen bytes at a time ("slicing-by-16"). */
const addBlocks = (crc: Crc64, view: DataView, start: number, end: number): void => {
  for (let at = start; at < end; at += 16) {
    sum[0] =
      lookUp(0, view.getInt32(at + 12, true)) ^
      lookUp(1024, view.getInt32(at + 8, true)) ^
      lookUp(2048, view.getInt32(at + 4, true) ^ (crc[1] ?? 0)) ^
      lookUp(3072, view.getInt32(at, true) ^ (crc[0] ?? 0));
    crc[0] = sumHalves[0] ?? 0;
    crc[1] = sumHalves[1] ?? 0;
  }
};

const addBytes = (crc: Crc64, view: DataView, start: number, end: number): void => {
  let low = crc[0] ?? 0;
  let high = crc[1] ?? 0;
  for (let at = start; at < end; at++) {
    const index = 2 * ((low ^ view.getUint8(at)) & 255);
    low = (tableHalves[index] ?? 0) ^ ((low >>> 8) | (high << 24));
    high = (tableHalves[index + 1] ?? 0) ^ (high >>> 8);
  }
  crc[0] = low;
  crc[1] = high;
};

export const toView = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

const lookUp = (offset: number, word: number): bigint =>
  (table[offset + 768 + (word & 255)] ?? 0n) ^
  (table[offset + 512 + ((word >>> 8) & 255)] ?? 0n) ^
  (table[offset + 256 + ((word >>> 16) & 255)] ?? 0n) ^
  (table[offset + (word >>> 24)] ?? 0n);

/** V8 allocates no bigint for an expression that goes straight from one typed array to another. */
const sum = new BigInt64Array(1);

/** Entry `256 × n + byte` is the checksum of that byte, followed by n zero bytes. */
const table = new BigInt64Array(16 * 256);

/** These assume a little-endian machine. On any other, no checksum would match, so nothing would be loaded. */
const sumHalves = new Int32Array(sum.buffer);
const tableHalves = new Int32Array(table.buffer);

const polynomial = 0x95ac9329ac4bc9b5n;
for (let byte = 0; byte < 256; byte++) {
  let crc = BigInt(byte);
  for (let index = byte; index < table.length; index += 256) {
    for (let bit = 0; bit < 8; bit++) crc = crc & 1n ? (crc >> 1n) ^ polynomial : crc >> 1n;
    table[index] = crc;
  }
}
