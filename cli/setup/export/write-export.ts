import { lstatSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Config } from '../../../functions/contract/config.ts';
import { type Deployment, describeDeployment } from '../../../functions/contract/deployment.ts';
import { withFolderErrors } from '../../output/file-errors.ts';
import { UsageError } from '../../output/usage-error.ts';
import type { Files } from './export-files.ts';
import {
  attributesFile,
  bootstrapModuleFile,
  indexFile,
  listExportedFiles,
  readIndex,
  readmeFile,
  readmeMarker,
  scriptFile,
} from './export-index.ts';

/** The files that an export changes, as paths relative to its folder. */
export interface Changes {
  readonly write: readonly string[];
  /** Files from the previous export that are not in the new one. */
  readonly remove: readonly string[];
}

/**
 * Compares an export with the contents of its folder. Throws `UsageError` if it would overwrite a file that an export
 * did not write. An existing `.gitattributes` is left unchanged, because the user may have added lines to it. So is
 * the user's own README.
 */
export const diffExport = (folder: string, files: Files): Changes =>
  withFolderErrors({ verb: 'export', folder }, () => {
    const previousIndex = readIndex(folder);
    const exportedFiles = previousIndex ? listExportedFiles(previousIndex) : new Set<string>();
    const stat = (file: string) => lstatSync(path.join(folder, file), { throwIfNoEntry: false });
    if (stat(bootstrapModuleFile))
      throw new UsageError(`${folder} contains the bootstrap module: choose another folder with --to`);
    const isUsers = (file: string): boolean =>
      file === attributesFile || (file === readmeFile && !hasExportedReadme(folder));
    const isUnchanged = (file: string, content: Uint8Array) =>
      isUsers(file) ? stat(file) : readRegularFile(folder, file)?.equals(content);
    const write = [...files].flatMap(([file, content]) => (isUnchanged(file, content) ? [] : [file]));
    const conflict = write.find((file) => stat(file) && !exportedFiles.has(file));
    if (conflict !== undefined)
      throw new UsageError(
        `${path.join(folder, conflict)} already exists and is not part of a previous export: move it, or choose another folder with --to`,
      );
    return { write, remove: [...exportedFiles].filter((file) => !files.has(file) && stat(file)) };
  });

export const hasExportedReadme = (folder: string): boolean =>
  readRegularFile(folder, readmeFile)?.includes(readmeMarker) ?? false;

const readRegularFile = (folder: string, file: string): Buffer | undefined => {
  const target = path.join(folder, file);
  return lstatSync(target, { throwIfNoEntry: false })?.isFile() ? readFileSync(target) : undefined;
};

/**
 * Throws `UsageError` if the folder contains the export of a different deployment, whose stacks Terraform would delete.
 */
export const assertSameDeployment = (folder: string, { name }: Deployment): void => {
  const previousIndex = readIndex(folder);
  const owner: string | undefined = Object(previousIndex?.configuration).name;
  if (previousIndex && owner !== name)
    throw new UsageError(
      `${folder} contains the export of ${describeDeployment(owner)}, whose stacks Terraform would delete: choose another folder with --to`,
    );
};

/** Lists the datastores and caches that the folder's previous export protects but this configuration does not. */
export const listDroppedNames = (folder: string, config: Config): readonly string[] => {
  const listNames = ({ datastores, backups }: Partial<Config>): readonly string[] =>
    Object.keys({ ...datastores, ...backups });
  return listNames(Object(readIndex(folder)?.configuration)).filter((name) => !listNames(config).includes(name));
};

/**
 * Applies the changes. The index is written before the files that it lists, so that an interrupted export can be rerun.
 */
export const writeExport = (folder: string, files: Files, { write, remove }: Changes): void =>
  withFolderErrors({ verb: 'export', folder }, () => {
    for (const file of remove) rmSync(path.join(folder, file));
    for (const file of write.toSorted((a, b) => Number(b === indexFile) - Number(a === indexFile))) {
      const target = path.join(folder, file);
      mkdirSync(path.dirname(target), { recursive: true });
      // Replace a symbolic link instead of following it.
      rmSync(target, { force: true });
      writeFileSync(target, files.get(file) ?? '', { mode: file === scriptFile ? 0o777 : 0o666 });
    }
  });
