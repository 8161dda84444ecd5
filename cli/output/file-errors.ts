import { UsageError } from './usage-error.ts';

/** Runs an operation on the file that `--to` names. Throws `UsageError` if it fails. */
export const withFileErrors = <T>(file: string, operation: () => T): T => {
  try {
    return operation();
  } catch (cause) {
    const { code } = Object(cause);
    throw new UsageError(`${file} cannot be written (${code}): specify a different file with --to`, { cause });
  }
};

interface Destination {
  readonly verb: 'export' | 'write';
  readonly folder: string;
  readonly option?: string;
}

/** Runs an operation on the folder that an option names. Throws `UsageError` if the file system reports an error. */
export const withFolderErrors = <T>({ verb, folder, option = '--to' }: Destination, operation: () => T): T => {
  try {
    return operation();
  } catch (cause) {
    const { code, message } = Object(cause);
    if (code === undefined) throw cause;
    throw new UsageError(`${option}: cannot ${verb} to ${folder} (${message}): choose another folder`, { cause });
  }
};
