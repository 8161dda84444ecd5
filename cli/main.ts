#!/usr/bin/env node
import { CommanderError } from '@commander-js/extra-typings';
import { onSynonym, withCommandFirst, withShortEchoes } from './habits.ts';
import { commands, program } from './program.ts';
import { terminal } from './terminal.ts';
import { linesOf } from './text.ts';
import { UsageError } from './usage-error.ts';

const args = withCommandFirst(process.argv.slice(2), commands);
const complain = (message: string): void => terminal.say(...linesOf(`gdf: ${withShortEchoes(message, args)}`));

// Warnings of Node and of the SDK are for developers, not for the engineer on call.
process.removeAllListeners('warning');
// A reader such as `head` has closed the pipe. Node ignores SIGPIPE, so gdf exits with the status of that signal.
for (const stream of [process.stdout, process.stderr])
  stream.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
    process.exit(141);
  });
for (const command of [program, ...program.commands])
  command.exitOverride().configureOutput({ outputError: (text) => complain(text.replace(/^error: |\n$/g, '')) });

try {
  const [name = ''] = args;
  const hint = commands.some((command) => command.name() === name) ? undefined : onSynonym(name);
  if (hint) throw new UsageError(hint);
  await program.parseAsync(args, { from: 'user' });
} catch (error) {
  // Commander has printed the message already. It exits with 1 for invalid arguments, and gdf with 2.
  if (error instanceof CommanderError) process.exitCode = error.exitCode === 0 ? 0 : 2;
  else if (error instanceof UsageError) {
    complain(error.message);
    process.exitCode = error.status;
  } else {
    terminal.say('gdf: this is a defect of gdf. Please report it:', ...linesOf(String(Object(error).stack ?? error)));
    process.exitCode = 3;
  }
}
// A Region that does not answer may keep a connection open, which would keep the process alive.
process.stdout.write('', () => process.exit());
