import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';

export interface ScriptResult {
  readonly status: number | null;
  readonly out: string;
  readonly err: string;
}

/** Runs a program to completion. */
export const run = async (
  command: string,
  args: readonly string[],
  options: { readonly cwd?: string; readonly env?: NodeJS.ProcessEnv } = {},
): Promise<ScriptResult> => {
  const child = spawn(command, args, { ...options, stdio: ['ignore', 'pipe', 'pipe'] });
  const [out, err, [status]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  return { status, out, err };
};

/** Runs an `npm run sandbox` command. */
export const sandbox = (...args: readonly string[]): Promise<ScriptResult> =>
  run(process.execPath, ['sandbox/main.ts', ...args]);
