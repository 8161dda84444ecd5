import { type BigIntStats, closeSync, constants, fstatSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { UsageError } from '../../output/usage-error.ts';
import { InvalidRdb } from './rdb/cursor.ts';
import { type ParserOptions, type RdbKey, RdbParser, type RdbSummary } from './rdb/parser.ts';

export interface RdbFile {
  readonly name: string;
  readonly size: number;
  /**
   * Reads the file into the buffers that `getSpace` returns, and yields each count. That is exactly `size` bytes, and
   * the same bytes each time, or it throws `UsageError`. Each value gets a new checksum when it is sent, so the server
   * cannot notice a change after the file was verified.
   */
  readonly read: (getSpace: () => Uint8Array) => AsyncIterable<number>;
}

interface KeyReader extends Omit<ParserOptions, 'size'> {
  /** The keys' values are valid until the promise settles. The summary has what came before them. */
  readonly onKeys: (keys: readonly RdbKey[], summary: RdbSummary) => Promise<void>;
  readonly onBytes: (count: number) => void;
}

/** Reads a file's keys in batches, each of one database. Throws `UsageError` if the file cannot be loaded. */
export const readKeys = async (file: RdbFile, { onKeys, onBytes, ...options }: KeyReader): Promise<RdbSummary> => {
  try {
    const parser = new RdbParser({ ...options, size: file.size });
    for await (const count of file.read(() => parser.getSpace())) {
      for (const keys of parser.parse(count)) await onKeys(keys, parser.summary);
      onBytes(count);
    }
    return parser.summary;
  } catch (cause) {
    throw cause instanceof InvalidRdb ? new UsageError(`${file.name} ${cause.message}`, { cause }) : cause;
  }
};

/** A folder stands for its `.rdb` files, because an undo can have more than fit on a command line. Throws `UsageError`. */
export const findLocalFiles = (paths: readonly string[]): readonly RdbFile[] => {
  const all = paths.flatMap((path) => {
    if (!withReadErrors(path, () => statSync(path)).isDirectory()) return path;
    const names = withReadErrors(path, () => readdirSync(path)).filter((name) => name.endsWith('.rdb'));
    if (names.length === 0) throw new UsageError(`--file: the folder ${path} has no .rdb file: check the path`);
    return names.sort().map((name) => join(path, name));
  });
  return [...new Map(all.map((path) => [resolve(path), path])).values()].map(findLocalFile);
};

/** Throws `UsageError` unless the path is a readable file. */
export const findLocalFile = (path: string): RdbFile => {
  // Without O_NONBLOCK, opening a pipe would wait for a writer.
  const open = (): number => withReadErrors(path, () => openSync(path, constants.O_RDONLY | constants.O_NONBLOCK));
  const descriptor = open();
  const original = fstatSync(descriptor, { bigint: true });
  closeSync(descriptor);
  if (!original.isFile()) throw new UsageError(`--file: ${path} is not a regular file: specify each .rdb file`);
  const size = Number(original.size);

  async function* read(getSpace: () => Uint8Array): AsyncIterable<number> {
    const descriptor = open();
    try {
      for (let position = 0; position < size;) {
        const space = getSpace();
        const count = withReadErrors(path, () => readSync(descriptor, space, { position }));
        if (count === 0 || !isSameFile(original, fstatSync(descriptor, { bigint: true })))
          throw new UsageError(`${path} changed while gdf was using it: load a copy of it`);
        position += count;
        yield count;
        // Lets Ctrl-C and the connections' keepalives through, even if no key is selected.
        await setImmediate();
      }
    } finally {
      closeSync(descriptor);
    }
  }
  return { name: path, size, read };
};

const isSameFile = (a: BigIntStats, b: BigIntStats): boolean =>
  a.ino === b.ino && a.size === b.size && a.ctimeNs === b.ctimeNs;

const withReadErrors = <T>(path: string, operation: () => T): T => {
  try {
    return operation();
  } catch (cause) {
    throw new UsageError(
      `--file: ${path} cannot be read (${Object(cause).code}): check the path. A cache's name goes before --file`,
      { cause },
    );
  }
};
