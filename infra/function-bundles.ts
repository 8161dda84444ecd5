import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs';
import path from 'node:path';
import { bundleFunctions } from './bundle-functions.ts';

const cache = path.join(import.meta.dirname, '../node_modules/.cache/global-datastore-failover');
const bundler = path.join(import.meta.dirname, 'bundle-functions.ts');

/**
 * The cache folder for the current sources. Its name includes their hash, so a source change results in a new folder.
 */
const getCacheFolder = (codeVersion: string): string =>
  path.join(cache, hash('sha256', `${codeVersion}\n${readFileSync(bundler, 'utf8')}`).slice(0, 16));

/** Bundles the functions in the background. Does nothing if the current sources are already bundled. */
export const prebundleFunctions = async (codeVersion: string): Promise<void> => {
  const folder = getCacheFolder(codeVersion);
  if (existsSync(folder)) return;
  const stagingFolder = createStagingFolder();
  await bundleFunctions(stagingFolder);
  commitFolder(stagingFolder, folder);
};

/** Returns the folder with all function bundles, creating them if necessary. */
export const getFunctionBundles = (codeVersion: string): string => {
  const folder = getCacheFolder(codeVersion);
  if (existsSync(folder)) return folder;
  const stagingFolder = createStagingFolder();
  const { status } = spawnSync(process.execPath, [bundler, stagingFolder], { stdio: 'inherit' });
  if (status !== 0) throw new Error('esbuild could not bundle the functions, see above');
  commitFolder(stagingFolder, folder);
  return folder;
};

const createStagingFolder = (): string => {
  mkdirSync(cache, { recursive: true });
  return mkdtempSync(path.join(cache, 'new-'));
};

const hourMs = 3_600_000;

/**
 * Moves a finished folder into place and deletes other folders that are more than an hour old. Newer folders are kept,
 * because another process may still be using them.
 */
const commitFolder = (stagingFolder: string, folder: string): void => {
  try {
    renameSync(stagingFolder, folder);
  } catch (error) {
    // Another process finished first.
    if (!existsSync(folder)) throw error;
    rmSync(stagingFolder, { recursive: true });
  }
  for (const name of readdirSync(cache)) {
    const otherFolder = path.join(cache, name);
    const { mtimeMs = Date.now() } = statSync(otherFolder, { throwIfNoEntry: false }) ?? {};
    if (otherFolder !== folder && Date.now() - mtimeMs > hourMs) rmSync(otherFolder, { recursive: true, force: true });
  }
};
