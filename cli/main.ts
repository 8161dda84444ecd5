#!/usr/bin/env node
import nodeModule from 'node:module';
import { CommanderError } from '@commander-js/extra-typings';
import {
  hideUnknownValue,
  sanitiseEchoedArguments,
  suggestCommandForSynonym,
  withCommandFirst,
} from './commands/arguments.ts';
import { commands, program } from './commands/program.ts';
import { cacheFolder } from './config/cache-folder.ts';
import { terminal } from './output/terminal.ts';
import { splitLines } from './output/text.ts';
import { UsageError } from './output/usage-error.ts';

const args = withCommandFirst(process.argv.slice(2), commands);
const printError = (message: string): void =>
  terminal.printMessage(...splitLines(`gdf: ${sanitiseEchoedArguments(message, args)}`));

// The commands are imported later, and compiling them is a large part of gdf's CPU time. Node has this cache since 22.8,
// and ignores its failures.
if (cacheFolder) nodeModule.enableCompileCache?.(cacheFolder);
// Node and SDK warnings are meant for developers, not for the on-call engineer.
process.removeAllListeners('warning');
// EPIPE means that a reader such as `head` has closed the pipe. Node ignores SIGPIPE, so gdf exits with that signal's
// status itself.
for (const stream of [process.stdout, process.stderr])
  stream.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
    process.exit(141);
  });
for (const command of [program, ...program.commands])
  command
    .exitOverride()
    .configureOutput({ outputError: (text) => printError(hideUnknownValue(text).replace(/^error: |\n$/g, '')) });

try {
  const [name = ''] = args;
  const hint = commands.some((command) => command.name() === name) ? undefined : suggestCommandForSynonym(name);
  if (hint) throw new UsageError(hint);
  await program.parseAsync(args, { from: 'user' });
} catch (error) {
  // Commander has already printed the message. It uses exit status 1 for invalid arguments, but gdf uses 2.
  if (error instanceof CommanderError) process.exitCode = error.exitCode === 0 ? 0 : 2;
  else if (error instanceof UsageError) {
    printError(error.message);
    process.exitCode = error.status;
  } else {
    terminal.printMessage(
      'gdf: this is a bug in gdf. Please report it:',
      ...splitLines(String(Object(error).stack ?? error)),
    );
    process.exitCode = 3;
  }
}
// An unresponsive Region may keep a connection open, which would keep the process alive. Exiting discards
// whatever a slow reader has not taken yet, so both streams are flushed first.
process.stdout.write('', () => process.stderr.write('', () => process.exit()));
