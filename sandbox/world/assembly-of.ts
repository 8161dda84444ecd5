import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import usual from '../../failover.config.ts';
import type { Config } from '../../functions/contract/config.ts';
import { temporaryAssembly } from '../../infra/synthesise.ts';
import { freshAssembly } from './assembly.ts';
import { exportedAssembly } from './exported-assembly.ts';
import { SandboxError } from './options.ts';

/**
 * Returns the directory of a configuration's cloud assembly. Only the assembly for failover.config.ts is kept; any
 * other is removed when the process exits. With `exported`, the assembly is built from the output of `gdf export` in
 * that folder. Throws `SandboxError`.
 */
export const assemblyOf = async (config: Config, exported?: string): Promise<string> => {
  if (exported !== undefined) return exportedAssembly(exported, config);
  if (isDeepStrictEqual(config, usual)) return (await freshAssembly()).directory;
  return synthesiseApart(config);
};

/** Uses a separate process, because the CDK blocks its thread for many seconds, which would delay Ctrl-C. */
const synthesiseApart = async (config: Config): Promise<string> => {
  const folder = temporaryAssembly();
  const child = spawn(process.execPath, [fileURLToPath(new URL('./synthesiser.ts', import.meta.url)), folder]);
  const end = (): void => void child.kill('SIGKILL');
  // Must run before the folder is removed.
  process.prependOnceListener('exit', end);
  child.stdin.on('error', () => {}).end(JSON.stringify(config));
  const [why, log, [status, signal]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ]);
  process.off('exit', end);
  if (status === 0) return folder;
  throw status === 2 ? new SandboxError(why) : new Error(`the CDK exited with ${signal ?? `status ${status}`}\n${log}`);
};
