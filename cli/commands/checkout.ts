import { existsSync } from 'node:fs';
import path from 'node:path';
import { packageRoot } from '../output/programs.ts';
import { UsageError } from '../output/usage-error.ts';
import { runChild } from './run-child.ts';

/**
 * Runs one of the repository's programs on the Node version that the repository installs, and returns its exit status.
 * In the npm package, `build/packaged-programs.ts` replaces this module.
 */
export const runInCheckout = async (program: string, args: readonly string[]): Promise<number> => {
  const node = path.join(packageRoot, 'node_modules/.bin/node');
  const file = path.join(packageRoot, program);
  if (!existsSync(file) || !existsSync(node))
    throw new UsageError('the dependencies of this checkout are not installed: run script/bootstrap');
  return await runChild(node, [file, ...args]);
};
