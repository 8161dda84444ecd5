import { lstatSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Config } from '../../functions/contract/config.ts';
import { type Deployment, deploymentText } from '../../functions/contract/deployment.ts';
import { UsageError } from '../usage-error.ts';
import type { Files } from './export-files.ts';
import { attributesFile, filesIn, indexFile, readIndex, scriptFile } from './export-index.ts';

/** The files that an export changes, as paths relative to its folder. */
export interface Changes {
  readonly write: readonly string[];
  /** Files from the previous export that are not in the new one. */
  readonly remove: readonly string[];
}

/**
 * Compares an export with the contents of its folder. Throws `UsageError` if it would overwrite a file that an export
 * did not write. An existing `.gitattributes` is left unchanged, because the user may have added lines to it.
 */
export const changesIn = (folder: string, files: Files): Changes =>
  onDisk(folder, () => {
    const earlier = readIndex(folder);
    const own = earlier ? filesIn(earlier) : new Set<string>();
    const found = (file: string) => lstatSync(path.join(folder, file), { throwIfNoEntry: false });
    const stays = (file: string, content: Uint8Array) =>
      file === attributesFile
        ? found(file)
        : found(file)?.isFile() && readFileSync(path.join(folder, file)).equals(content);
    const write = [...files].flatMap(([file, content]) => (stays(file, content) ? [] : [file]));
    const foreign = write.find((file) => found(file) && !own.has(file));
    if (foreign !== undefined)
      throw new UsageError(
        `${path.join(folder, foreign)} already exists and is not part of a previous export: move it, or choose another folder with --to`,
      );
    return { write, remove: [...own].filter((file) => !files.has(file) && found(file)) };
  });

/**
 * Throws `UsageError` if the folder contains the export of a different deployment, whose stacks Terraform would delete.
 */
export const refuseOtherDeployment = (folder: string, { name }: Deployment): void => {
  const earlier = readIndex(folder);
  const owner: string | undefined = Object(earlier?.configuration).name;
  if (earlier && owner !== name)
    throw new UsageError(
      `${folder} contains the export of ${deploymentText(owner)}, whose stacks Terraform would delete: choose another folder with --to`,
    );
};

/** Lists the datastores and caches that the folder's previous export protects but this configuration does not. */
export const droppedFrom = (folder: string, config: Config): readonly string[] => {
  const namesOf = ({ datastores, backups }: Partial<Config>): readonly string[] =>
    Object.keys({ ...datastores, ...backups });
  return namesOf(Object(readIndex(folder)?.configuration)).filter((name) => !namesOf(config).includes(name));
};

/**
 * Applies the changes. The index is written before the files that it lists, so that an interrupted export can be rerun.
 */
export const writeExport = (folder: string, files: Files, { write, remove }: Changes): void =>
  onDisk(folder, () => {
    for (const file of remove) rmSync(path.join(folder, file));
    for (const file of write.toSorted((a, b) => Number(b === indexFile) - Number(a === indexFile))) {
      const target = path.join(folder, file);
      mkdirSync(path.dirname(target), { recursive: true });
      // Replace a symbolic link instead of following it.
      rmSync(target, { force: true });
      writeFileSync(target, files.get(file) ?? '', { mode: file === scriptFile ? 0o777 : 0o666 });
    }
  });

const onDisk = <T>(folder: string, work: () => T): T => {
  try {
    return work();
  } catch (cause) {
    if (Object(cause).code === undefined) throw cause;
    throw new UsageError(`--to: cannot export to ${folder} (${Object(cause).message}): choose another folder`, {
      cause,
    });
  }
};
