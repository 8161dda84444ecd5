import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { text } from 'node:stream/consumers';

const program = path.join(import.meta.dirname, '../../cli/main.ts');

/** The module that each of these environment variables preloads. */
const preloads = { TYPED: 'at-a-terminal.ts', CLOCK_FOLDER: 'on-sandbox-clock.ts', SKIPS_SLEEPS: 'without-sleeps.ts' };

/**
 * Runs the CLI as a user would, but with only the given AWS settings. It has a terminal only if the environment sets
 * `TYPED`, the line that the user types. `PIPED` is its standard input, and `PWD` its working directory.
 */
export const runGdf = async (
  args: readonly string[],
  environment: Readonly<Record<string, string | undefined>> = {},
  started: (child: ChildProcess) => void = () => {},
) => {
  const imports = Object.entries(preloads).flatMap(([variable, file]) =>
    variable in environment ? ['--import', path.join(import.meta.dirname, file)] : [],
  );
  const child = spawn(process.execPath, [...imports, program, ...args], {
    cwd: environment.PWD,
    // The SDK must not query a metadata service for credentials or read this machine's profiles.
    env: {
      PATH: process.env.PATH,
      NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE,
      AWS_EC2_METADATA_DISABLED: 'true',
      AWS_SHARED_CREDENTIALS_FILE: '/dev/null',
      AWS_CONFIG_FILE: '/dev/null',
      ...environment,
    },
  });
  // gdf may exit without reading its input.
  child.stdin.on('error', () => {}).end(environment.PIPED);
  started(child);
  const [out, err, [status]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  return { out, err, status: Number(status) };
};
