import { withCommandFirst } from '../../cli/commands/arguments.ts';
import { program } from '../../cli/commands/program.ts';

/** Splits a command line into arguments as a shell would, without the program name. */
export const argumentsOf = (line: string): string[] =>
  [...line.matchAll(/(?:'[^']*'|\\'|[^\s'])+/g)]
    .map(([word]) => word.replace(/'([^']*)'|\\(')/g, (_, quoted, quote) => quoted ?? quote))
    .slice(1);

/**
 * Set while a command line is only being parsed. Other tests in this process share the program and need its actions.
 */
let parsed: ((options: Record<string, unknown>) => never) | undefined;

for (const command of [program, ...program.commands]) command.exitOverride();
program.hook('preAction', (_, command) => parsed?.(command.opts()));

/**
 * Returns the options that the real parser finds in a command line, without running the command. Rejects if the line is
 * invalid.
 */
export const parseOnly = async (line: string): Promise<Record<string, unknown>> => {
  let found: Record<string, unknown> | undefined;
  parsed = (options) => {
    found = { ...options };
    throw new Error('parsed');
  };
  const failure = await program
    .parseAsync(withCommandFirst(argumentsOf(line), program.commands), { from: 'user' })
    .catch((error: unknown) => error);
  parsed = undefined;
  if (!found) throw failure;
  return found;
};
