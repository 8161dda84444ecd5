/**
 * A repair saves each batch of old values in an RDB file before it overwrites them. Version 1 of these files has the
 * property `gdf-undo-1`, which says what the repair was about to write. For each key in turn, it has the new value's
 * digest, its expiry time or 0 as eight little-endian bytes, and a byte that is 1 if the digest is stable. A change to
 * the digest needs a new version.
 */
import { closeSync, fsyncSync, mkdirSync, mkdtempSync, openSync, renameSync, statfsSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { formatSize } from '../../../output/text.ts';
import { UsageError } from '../../../output/usage-error.ts';
import { digestBytes } from '../rdb/digest.ts';
import { type RdbSummary, undoProperty } from '../rdb/parser.ts';
import { buildRdbFile, encodeTime, type StoredKey } from '../rdb/writer.ts';

/** What a repair wrote to a key. */
export interface Written {
  readonly digest: string;
  /** As for `hasStableDigest`. */
  readonly isStable: boolean;
  readonly expiresAt: number;
}

export interface UndoFolder {
  readonly path: string;
  /** Returns once a new file with these keys is on the disk. Throws `UsageError`. */
  readonly save: (db: number, keys: readonly (StoredKey & { readonly written: Written })[]) => void;
}

const writtenBytes = digestBytes + 9;

/** The bytes that a key takes in a file, besides its name and its value. */
export const savedKeyOverheadBytes = writtenBytes + 15;

/** Undefined unless the file is a repair's. Pure. */
export const findWritten = ({ undo }: RdbSummary, index: number): Written | undefined => {
  const record = undo?.slice(index * writtenBytes, (index + 1) * writtenBytes);
  if (record?.length !== writtenBytes) return undefined;
  const expiresAt = Number(Buffer.from(record, 'latin1').readBigInt64LE(digestBytes));
  return { digest: record.slice(0, digestBytes), expiresAt, isStable: record.endsWith('\x01') };
};

const formatWritten = ({ digest, expiresAt, isStable }: Written): string =>
  digest + encodeTime(expiresAt).toString('latin1') + (isStable ? '\x01' : '\x00');

/** Throws `UsageError` unless the user's state directory can take this much. */
export const assertDiskSpace = (bytes: number): void => {
  const parent = getParentFolder();
  const { bavail, bsize } = withWriteErrors(parent, () => {
    mkdirSync(parent, { recursive: true, mode: 0o700 });
    return statfsSync(parent);
  });
  // Each file is rounded up to whole blocks, and values can grow in the meantime.
  const neededBytes = 1.2 * bytes + 1_000_000;
  if (bavail * bsize < neededBytes)
    throw new UsageError(
      `the undo needs ${formatSize(neededBytes)} in ${parent}, which has ${formatSize(bavail * bsize)} free: ${remedy}`,
    );
};

/** Creates a folder that no other run uses. Call `assertDiskSpace` first. Throws `UsageError`. */
export const createUndoFolder = (cacheName: string): UndoFolder => {
  const parent = getParentFolder();
  const name = `${cacheName.replace(/[^\w.-]/g, '-')}-${new Date().toISOString().replace(/\D/g, '').slice(0, 12)}-`;
  const folder = withWriteErrors(parent, () => mkdtempSync(path.join(parent, name)));
  let count = 0;
  const save: UndoFolder['save'] = (db, keys) => {
    const written = keys.map(({ written }) => formatWritten(written));
    const properties = { ctime: String(Math.floor(Date.now() / 1000)), [undoProperty]: written.join('') };
    const file = path.join(folder, String(count++).padStart(6, '0'));
    withWriteErrors(folder, () => {
      // A file that a kill has cut short must not keep the others from loading.
      writeFileSync(`${file}.tmp`, buildRdbFile({ db, keys, properties }), { flag: 'wx', mode: 0o600, flush: true });
      renameSync(`${file}.tmp`, `${file}.rdb`);
      flushFolder(folder);
    });
  };
  // The undo command is printed next, and must work even if nothing else happens.
  save(0, []);
  withWriteErrors(parent, () => flushFolder(parent));
  return { path: folder, save };
};

/** https://specifications.freedesktop.org/basedir/latest/ */
const getParentFolder = (): string => {
  const stateHome = process.env.XDG_STATE_HOME ?? '';
  return path.join(path.isAbsolute(stateHome) ? stateHome : path.join(homedir(), '.local', 'state'), 'gdf', 'undo');
};

/** Windows cannot flush a folder. */
const flushFolder = (folder: string): void => {
  if (process.platform === 'win32') return;
  const descriptor = openSync(folder, 'r');
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
};

const remedy = 'make room there, or set XDG_STATE_HOME to another folder';

const withWriteErrors = <T>(folder: string, operation: () => T): T => {
  try {
    return operation();
  } catch (cause) {
    throw new UsageError(`cannot save the old values in ${folder} (${Object(cause).code}): ${remedy}`, { cause });
  }
};
