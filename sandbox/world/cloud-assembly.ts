import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import defaultConfig from '../../failover.config.ts';
import type { Config } from '../../functions/contract/config.ts';
import { temporaryAssembly } from '../../infra/synthesise.ts';
import { freshAssembly } from './assembly.ts';
import { buildExportedAssembly } from './exported-assembly.ts';
import { SandboxError } from './options.ts';

/**
 * Returns the directory of a configuration's cloud assembly. Only the assembly for failover.config.ts is kept; any
 * other is removed when the process exits. With `exported`, the assembly is built from the output of `gdf export` in
 * that folder. Throws `SandboxError`.
 */
export const getCloudAssembly = async (config: Config, exported?: string): Promise<string> => {
  if (exported !== undefined) return buildExportedAssembly(exported, config);
  if (isDeepStrictEqual(config, defaultConfig)) return (await freshAssembly()).directory;
  return synthesiseInChildProcess(config);
};

/** Uses a separate process, because the CDK blocks its thread for many seconds, which would delay Ctrl-C. */
const synthesiseInChildProcess = async (config: Config): Promise<string> => {
  const folder = temporaryAssembly();
  const child = spawn(process.execPath, [fileURLToPath(new URL('./synthesiser.ts', import.meta.url)), folder]);
  const killChild = (): void => void child.kill('SIGKILL');
  // Must run before the folder is removed.
  process.prependOnceListener('exit', killChild);
  child.stdin.on('error', () => {}).end(JSON.stringify(config));
  const [reason, log, [status, signal]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ]);
  process.off('exit', killChild);
  if (status === 0) return folder;
  throw status === 2
    ? new SandboxError(reason)
    : new Error(`the CDK exited with ${signal ?? `status ${status}`}\n${log}`);
};
