import { isUtf8 } from 'node:buffer';
import { appendFileSync, lstatSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { escapeControlCharacters } from '../../../output/text.ts';
import { UsageError } from '../../../output/usage-error.ts';

/** The file of `--keys-to`. It gets its name only when it is complete. Each function throws `UsageError`. */
export interface KeyList {
  readonly add: (names: readonly string[]) => void;
  readonly finish: () => void;
  /** Removes the file, unless it was finished. */
  readonly discard: () => void;
}

/** An existing file is never replaced: after a repair, it may be the only record of which keys were damaged. */
export const createKeyList = (path: string): KeyList => {
  const partial = `${path}.${process.pid}.partial`;
  const attempt = <T>(operation: () => T): T => {
    try {
      return operation();
    } catch (cause) {
      throw new UsageError(`--keys-to: cannot write ${path} (${Object(cause).code}): choose another path`, { cause });
    }
  };
  if (path === '') throw new UsageError('--keys-to is empty: specify a new file, such as keys.txt');
  if (attempt(() => lstatSync(path, { throwIfNoEntry: false })))
    throw new UsageError(`--keys-to: ${path} exists: choose a new file, or leave the option out`);
  attempt(() => writeFileSync(partial, '', { flag: 'wx', mode: 0o600 }));
  const discard = (): void => {
    process.off('exit', discard);
    rmSync(partial, { force: true });
  };
  // Ctrl-C exits without returning to the caller.
  process.once('exit', discard);
  return {
    add: (names) => {
      const lines = names.map((name) => `${quoteIfNeeded(name)}\n`).join('');
      if (lines !== '') attempt(() => appendFileSync(partial, lines, 'latin1'));
    },
    finish: () => attempt(() => renameSync(partial, path)),
    discard,
  };
};

/** A name that is not one line of text is quoted as `valkey-cli` reads it. */
const quoteIfNeeded = (name: string): string => {
  const bytes = Buffer.from(name, 'latin1');
  const text = bytes.toString();
  if (/^[^"]/.test(name) && isUtf8(bytes) && escapeControlCharacters(text) === text) return name;
  return `"${name.replace(/[^ -~]|["\\]/g, (byte) => `\\x${Buffer.from(byte, 'latin1').toString('hex')}`)}"`;
};
