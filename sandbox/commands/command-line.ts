import { type ParseArgsConfig, parseArgs } from 'node:util';
import { sandboxProgram } from '../../cli/output/programs.ts';
import { terminal } from '../../cli/output/terminal.ts';
import { splitLines } from '../../cli/output/text.ts';
import { RedisServerUnusable } from '../redis/server.ts';
import { SandboxError } from '../world/options.ts';
import { isShuttingDown } from './on-signals.ts';

/** An invalid command line. The message is a single line that explains how to correct it. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

/** Parses flags. Throws a `UsageError` that identifies the unknown flag and refers to the help command. */
export const parseCommandLine = <T extends ParseArgsConfig>(
  config: T,
  help: string,
): ReturnType<typeof parseArgs<T>> => {
  try {
    return parseArgs(config);
  } catch (cause) {
    // Only the first sentence of Node's message is useful. The rest gives advice that does not apply to this program.
    const [firstSentence = ''] = String(Reflect.get(Object(cause), 'message')).split(/\. |\n/);
    throw new UsageError(`${firstSentence}: see ${help}`, { cause });
  }
};

/** Parses a whole number within bounds. Throws `UsageError`. */
export const parseWholeNumber = (
  flag: string,
  text: string | undefined,
  { min, max }: { min: number; max: number },
): number | undefined => {
  if (text === undefined) return undefined;
  const number = Number(text);
  if (/^\d+$/.test(text) && number >= min && number <= max) return number;
  throw new UsageError(`${flag} expects a whole number from ${min} to ${max}, not '${text}'`);
};

/** Parses a TCP or UDP port. 0 selects any free port. */
export const parsePortFlag = (flag: string, text: string | undefined): number | undefined =>
  parseWholeNumber(flag, text, { min: 0, max: 65_535 });

/** Returns the port of the sandbox's AWS endpoint, from `--port` or `GDF_PORT`. */
export const getConfiguredPort = (text: string | undefined): number | undefined =>
  parsePortFlag('--port', text) ?? parsePortFlag('GDF_PORT', process.env.GDF_PORT || undefined);

/**
 * Runs a program and exits with the status that `main` returns. An error that the user can correct is printed as one
 * line on stderr, with exit status 2. Any other error is a bug, and is printed with its stack trace. After a signal,
 * errors only indicate that work was interrupted, so they are not printed.
 */
export const runProgram = async (name: string, main: () => Promise<number>): Promise<void> => {
  try {
    process.exitCode = await main();
  } catch (error) {
    if (await isShuttingDown()) return;
    const isUserError =
      error instanceof UsageError || error instanceof SandboxError || error instanceof RedisServerUnusable;
    if (isUserError) terminal.printMessage(...splitLines(`${name}: ${error.message}`));
    else console.error(error);
    process.exitCode = isUserError ? 2 : 1;
  }
};

/**
 * Node warns about a configuration file in a CommonJS package, and recommends an unnecessary change to package.json.
 */
export const suppressNodeWarnings = (): void => void process.removeAllListeners('warning');

/** A command of `npm run sandbox -- <name>`. */
export interface Command {
  /** The arguments that follow the command name. */
  readonly arguments: string;
  readonly summary: string;
  /** Returns the exit status. Throws `UsageError` or `SandboxError` if the user can correct the error. */
  readonly run: (args: readonly string[]) => Promise<number>;
}

/** Error messages refer to this command. */
export const helpCommand = `${sandboxProgram} --help`;
