import { createHash } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { getFunctionBundles } from '../function-bundles.ts';

/** The root of the repository. In the npm package, `build/packaged-files.ts` replaces this module. */
export const root = path.join(import.meta.dirname, '../..');

/** Returns the folder that contains the code of all functions, without a configuration. */
export const functionCode = (): string => getFunctionBundles(codeVersion());

let version: string | undefined;

/** A hash of all function sources and their dependency versions. */
export const codeVersion = (): string => {
  const listSourceFiles = () => ['package-lock.json', ...globSync('functions/**/*.ts', { cwd: root }).sort()];
  version ??= listSourceFiles()
    .reduce((hash, file) => hash.update(`${readFileSync(path.join(root, file), 'utf8')}\n`), createHash('sha256'))
    .digest('hex')
    .slice(0, 12);
  return version;
};
