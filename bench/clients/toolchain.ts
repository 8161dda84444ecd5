import { execFile } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { SandboxError } from '../../sandbox/world/options.ts';

export const root = path.join(import.meta.dirname, '../..');

/** Builds the writers for one language. */
export interface Toolchain {
  readonly language: string;
  /** Commands that succeed if the toolchain is installed. */
  readonly needs: readonly (readonly string[])[];
  /** Writes all its output to `folder`. */
  readonly build: (folder: string) => Promise<BuiltToolchain>;
}

export interface BuiltToolchain {
  /** The installed version of each library. */
  readonly versions: Readonly<Record<string, string>>;
  /** The command for a writer that resolves names with this hosts file. The caller appends the writer's arguments. */
  readonly command: (hostsFile: string) => readonly string[];
}

export interface MissingToolchain {
  /** A one-sentence message to print with the table. */
  readonly missing: string;
}

interface RunOptions {
  readonly cwd?: string;
  readonly env?: NodeJS.ProcessEnv;
}

/** Runs a tool to completion and returns its output. Throws a one-line error if the tool fails. */
export const run = async (command: readonly string[], { cwd = root, env }: RunOptions = {}): Promise<string> => {
  const [tool = '', ...args] = command;
  const running = promisify(execFile)(tool, args, { cwd, env: { ...process.env, ...env }, maxBuffer: 2 ** 26 });
  const end = (): boolean => running.child.kill();
  process.once('exit', end);
  try {
    return (await running).stdout;
  } catch (cause) {
    const { stdout, stderr, message } = Object(cause);
    const lines = String(stderr || stdout || message)
      .trim()
      .split('\n');
    const reason = lines.find((line) => /error/i.test(line)) ?? lines.at(-1);
    throw new SandboxError(`\`${command.join(' ')}\` failed in ${cwd}: ${reason}`, { cause });
  } finally {
    process.off('exit', end);
  }
};

/** Builds in .sandbox/clients/<name>, or reports which tool is missing. */
export const buildWith = async (
  toolchain: Toolchain,
  name = toolchain.language,
): Promise<BuiltToolchain | MissingToolchain> => {
  for (const command of toolchain.needs)
    if ((await run(command).catch(() => undefined)) === undefined)
      return { missing: `${toolchain.language} is skipped because \`${command.join(' ')}\` fails on this machine.` };
  const folder = path.join(root, '.sandbox/clients', name.toLowerCase());
  mkdirSync(folder, { recursive: true });
  return toolchain.build(folder);
};
