import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { withFolderErrors } from '../../output/file-errors.ts';
import { UsageError } from '../../output/usage-error.ts';
import { configFile } from './plan.ts';
import { type ProxyFiles, parseOwnerDatastore } from './proxy-files.ts';

/**
 * Returns the files that differ from those in the folder. Throws `UsageError` if one would overwrite a file that does
 * not belong to this proxy.
 */
export const findChangedProxyFiles = (folder: string, files: ProxyFiles): ProxyFiles =>
  withFolderErrors(
    { verb: 'write', folder },
    () => new Map([...files].filter(([name, text]) => hasChanged(path.join(folder, name), text))),
  );

/** Whether a proxy may already be running from this folder. */
export const hasProxy = (folder: string): boolean => existsSync(path.join(folder, configFile));

/** Stages all files before replacing any, so that a full disk leaves the folder unchanged. Throws `UsageError`. */
export const writeProxyFiles = (folder: string, files: ProxyFiles): void =>
  withFolderErrors({ verb: 'write', folder }, () => {
    if (files.size === 0) return;
    mkdirSync(folder, { recursive: true });
    const stagingFolder = mkdtempSync(path.join(folder, '.gdf-'));
    try {
      for (const [name, text] of files) writeFileSync(path.join(stagingFolder, name), text);
      for (const name of files.keys()) renameSync(path.join(stagingFolder, name), path.join(folder, name));
    } finally {
      rmSync(stagingFolder, { recursive: true });
    }
  });

const hasChanged = (file: string, text: string): boolean => {
  if (!existsSync(file)) return true;
  const existingText = readFileSync(file, 'utf8');
  const owner = parseOwnerDatastore(existingText);
  if (owner === parseOwnerDatastore(text)) return existingText !== text;
  const problem = owner ? `belongs to the proxy for ${owner}` : 'already exists and was not written by gdf';
  throw new UsageError(`${file} ${problem}: choose another folder with --to`);
};
