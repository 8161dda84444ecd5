import { damaged, InvalidRdb, needsMoreBytes } from './cursor.ts';
import {
  type Encoding,
  estimateMemoryBytes,
  type KeyType,
  listEncodings,
  peekModuleType,
  type Step,
  skipModuleData,
} from './encodings.ts';
import { Window } from './window.ts';

export interface RdbKey {
  readonly db: number;
  /** One character for each byte, because a name need not be valid UTF-8. */
  readonly name: string;
  readonly type: KeyType;
  readonly encoding: Encoding;
  readonly moduleType: string | undefined;
  /** Its position among the file's keys. */
  readonly index: number;
  /** Unix time in milliseconds, or 0 if the key does not expire. A bigint only where a number would be inexact. */
  readonly expiresAt: number | bigint;
  /** The value is `bytes[start..end]`, which is empty if it was not kept. The next bytes of the file overwrite it. */
  readonly bytes: Buffer;
  readonly start: number;
  readonly end: number;
  /** The value's size in the file. */
  readonly storedBytes: number;
  readonly uncompressedBytes: number;
  /** A generous estimate of the server's memory for the key. */
  readonly memoryBytes: number;
}

/** What a file contains besides its keys. */
export interface RdbSummary {
  hasChecksum: boolean;
  hasFunctions: boolean;
  hasModuleData: boolean;
  /** Whether it is the base of an append-only file. */
  isAofBase: boolean;
  /** Unix time in milliseconds. */
  savedAt?: number;
  /** Only a repair's undo file has this property, before its keys. */
  undo?: string;
}

export interface ParserOptions {
  readonly size: number;
  readonly verifiesChecksum: boolean;
  /** The size up to which the value of the key with this index is kept. A larger one is never in memory as a whole. */
  readonly getMaxKeptBytes: (index: number) => number;
}

const maxBatch = { keys: 1000, bytes: 2 ** 20 };

export const undoProperty = 'gdf-undo-1';

export const opcodes = {
  slotImport: 243,
  slotSizes: 244,
  functions: 245,
  moduleData: 247,
  idleTime: 248,
  frequency: 249,
  property: 250,
  tableSizes: 251,
  expiryMs: 252,
  expirySeconds: 253,
  selectDb: 254,
  end: 255,
} as const;

/** A key whose value has not ended yet. */
interface OpenKey extends Pick<RdbKey, 'name' | 'encoding' | 'moduleType' | 'expiresAt'> {
  /** The value's position in the file. */
  readonly position: number;
  readonly maxKeptBytes: number;
}

/** Finds the keys in one RDB file, as its bytes arrive. Throws `InvalidRdb` for anything that it does not understand. */
export class RdbParser {
  readonly summary: RdbSummary = { hasChecksum: false, hasFunctions: false, hasModuleData: false, isAofBase: false };
  readonly #window: Window;
  readonly #getMaxKeptBytes: ParserOptions['getMaxKeptBytes'];
  /** What remains of the current record. */
  readonly #stack: Step[] = [];
  #key: OpenKey | undefined;
  #header = '';
  #encodings: readonly (Encoding | undefined)[] = [];
  #db = 0;
  #keyCount = 0;
  #state: 'reading' | 'waiting' | 'finished' = 'reading';

  constructor(options: ParserOptions) {
    if (options.size < 10) throw notRdb();
    this.#window = new Window(options);
    this.#getMaxKeptBytes = options.getMaxKeptBytes;
  }

  /** Returns the buffer that the file's next bytes go into. */
  getSpace(): Buffer {
    return this.#window.getSpace(this.#key?.maxKeptBytes ?? 0);
  }

  /** Yields the keys that these new bytes complete, in batches. The keys of a batch are in the same database. */
  *parse(count: number): Generator<readonly RdbKey[]> {
    const window = this.#window;
    window.extend(count);
    if (this.#state === 'waiting') this.#state = 'reading';
    while (this.#state === 'reading') {
      const batch = this.#readBatch();
      if (batch.length > 0) yield batch;
    }
    if (this.#state === 'finished') return;
    const { at, end } = window.cursor;
    if (window.bytesToCome === 0 || at > end + window.bytesToCome) throw damaged('it ends too early');
    window.discard(Math.min(this.#key ? this.#findKeptStart(this.#key) : at, end));
  }

  #readBatch(): readonly RdbKey[] {
    const [{ cursor }, stack, db] = [this.#window, this.#stack, this.#db];
    const batch: RdbKey[] = [];
    const end = cursor.at + maxBatch.bytes;
    let [step, stepStart]: [Step | undefined, number] = [undefined, 0];
    try {
      while (batch.length < maxBatch.keys && cursor.at < end && this.#db === db && this.#state === 'reading') {
        stepStart = cursor.at;
        step = stack.pop();
        if (step) step(cursor, stack);
        else if (this.#key) batch.push(this.#closeKey(this.#key));
        else if (this.#header === '') this.#readHeader();
        else this.#readRecord();
      }
    } catch (error) {
      if (error !== needsMoreBytes) throw error;
      if (step) stack.push(step);
      cursor.at = stepStart;
      this.#state = 'waiting';
    }
    return batch;
  }

  /** Any version is accepted, because engines give each new layout a new record type. */
  #readHeader(): void {
    const header = this.#window.cursor.readText(9);
    if (commandPattern.test(header)) throw appendOnlyFile();
    if (!/^(REDIS\d|VALKEY)\d{3}$/.test(header)) throw notRdb();
    this.#header = header;
    this.#encodings = listEncodings(header.startsWith('VALKEY'));
  }

  /** A key's record includes the attributes before it, so that a chunk's end never separates it from its expiry. */
  #readRecord(): undefined {
    const { cursor } = this.#window;
    for (let expiresAt: number | bigint = 0; ;) {
      const opcode = cursor.readByte();
      const encoding = this.#encodings[opcode];
      if (encoding) return this.#openKey(encoding, expiresAt);
      if (opcode === opcodes.expiryMs) expiresAt = readExpiry(cursor.view, cursor.skip(8));
      else if (opcode === opcodes.expirySeconds) expiresAt = cursor.view.getInt32(cursor.skip(4), true) * 1000 || 1;
      else if (opcode === opcodes.idleTime) cursor.skipLengths(1);
      else if (opcode === opcodes.frequency) cursor.skip(1);
      else return this.#readMetadata(opcode);
    }
  }

  #openKey(encoding: Encoding, expiresAt: number | bigint): undefined {
    const { cursor, offset } = this.#window;
    const name = cursor.readString();
    const moduleType = encoding.type === 'module' ? peekModuleType(cursor) : undefined;
    const maxKeptBytes = this.#getMaxKeptBytes(this.#keyCount);
    this.#key = { name, encoding, moduleType, expiresAt, position: offset + cursor.at, maxKeptBytes };
    cursor.strings = cursor.stringBytes = 0;
    this.#stack.push(encoding.skip);
  }

  #closeKey(key: OpenKey): RdbKey {
    const { name, encoding, moduleType, expiresAt, position } = key;
    const { cursor, offset } = this.#window;
    const end = cursor.skip(0);
    const storedBytes = offset + end - position;
    const uncompressedBytes = Math.max(cursor.stringBytes, storedBytes);
    this.#key = undefined;
    return {
      db: this.#db,
      name,
      type: encoding.type,
      encoding,
      moduleType,
      index: this.#keyCount++,
      expiresAt,
      bytes: cursor.bytes,
      start: this.#findKeptStart(key),
      end,
      storedBytes,
      uncompressedBytes,
      memoryBytes: estimateMemoryBytes(name.length + uncompressedBytes, cursor.strings),
    };
  }

  /** Returns the start of the value, or the cursor's position if the value has become too large to keep. */
  #findKeptStart({ position, maxKeptBytes }: OpenKey): number {
    const { cursor, offset } = this.#window;
    return offset + cursor.at - position > maxKeptBytes ? cursor.at : position - offset;
  }

  #readMetadata(opcode: number): undefined {
    const { cursor } = this.#window;
    if (opcode === opcodes.selectDb) this.#db = cursor.readLength();
    else if (opcode === opcodes.tableSizes) cursor.skipLengths(2);
    else if (opcode === opcodes.slotSizes) cursor.skipLengths(3);
    else if (opcode === opcodes.property) this.#readProperty();
    else if (opcode === opcodes.functions) {
      cursor.skipString();
      this.summary.hasFunctions = true;
    } else if (opcode === opcodes.moduleData) {
      this.#stack.push(skipModuleData);
      this.summary.hasModuleData = true;
    } else if (opcode === opcodes.end) this.#readEnd();
    else if (opcode === opcodes.slotImport && this.#header.startsWith('VALKEY'))
      throw new InvalidRdb('was saved during a slot migration, so some keys may be incomplete: use another backup');
    else
      throw new InvalidRdb(
        `has a record that gdf cannot read (type ${opcode} in the format ${this.#header}), so it is too new or damaged: restore it to a new cluster, or use another backup`,
      );
  }

  #readProperty(): void {
    const { cursor } = this.#window;
    const name = cursor.readString();
    if (name === 'aof-base' || name === 'aof-preamble') this.summary.isAofBase = cursor.readString() === '1';
    else if (name === undoProperty) this.summary.undo = cursor.readString();
    else if (name === 'ctime') {
      const seconds = cursor.readString();
      if (/^\d{1,10}$/.test(seconds)) this.summary.savedAt = Number(seconds) * 1000;
    } else cursor.skipString();
  }

  #readEnd(): void {
    const window = this.#window;
    const { cursor } = window;
    const checksum = cursor.bytes.subarray(cursor.skip(/^REDIS000[0-4]/.test(this.#header) ? 0 : 8), cursor.at);
    const end = cursor.at;
    const trailer = cursor.readText(Math.min(41, cursor.end - end + window.bytesToCome));
    if (commandPattern.test(trailer)) throw appendOnlyFile();
    // Diskless replication can leave its end marker.
    if (!/^([0-9a-f]{40})?$/.test(trailer)) throw damaged('other data follows its end');
    this.summary.hasChecksum = checksum.some((byte) => byte !== 0);
    window.discard(end);
    if (this.summary.hasChecksum && window.isChecksumWrong) throw damaged('its checksum is wrong');
    this.#state = 'finished';
  }
}

/** A stored time of 0 is in the past, but `RESTORE` would take it for no expiry. */
const readExpiry = (view: DataView, at: number): number | bigint => {
  const ms = view.getInt32(at + 4, true) * 2 ** 32 + view.getUint32(at, true);
  return Number.isSafeInteger(ms) ? ms || 1 : view.getBigInt64(at, true);
};

/** The start of a command in an append-only file, or of the timestamp before one. */
const commandPattern = /^(\*\d+\r\n|#TS:)/;

const appendOnlyFile = (): InvalidRdb =>
  new InvalidRdb('is an append-only file: replay it in a local server, run SAVE there, and load that dump.rdb');

const notRdb = (): InvalidRdb => new InvalidRdb('is not an RDB file: specify an uncompressed .rdb file');
