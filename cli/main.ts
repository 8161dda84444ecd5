#!/usr/bin/env node
import { CommanderError } from '@commander-js/extra-typings';
import { program } from './program.ts';
import { terminal } from './terminal.ts';
import { linesOf } from './text.ts';
import { UsageError } from './usage-error.ts';

// Warnings of Node and of the SDK are for developers, not for the engineer on call.
process.removeAllListeners('warning');
for (const command of [program, ...program.commands])
  command.exitOverride().configureOutput({ outputError: (text, write) => write(text.replace(/^error:/, 'gdf:')) });

try {
  await program.parseAsync();
} catch (error) {
  // Commander has printed the message already. It exits with 1 for invalid arguments, and gdf with 2.
  if (error instanceof CommanderError) process.exitCode = error.exitCode === 0 ? 0 : 2;
  else if (error instanceof UsageError) {
    terminal.say(...linesOf(`gdf: ${error.message}`));
    process.exitCode = error.status;
  } else {
    terminal.say('gdf: this is a defect of gdf:', ...String(Object(error).stack ?? error).split('\n'));
    process.exitCode = 3;
  }
}
// A Region that does not answer may keep a connection open, which would keep the process alive.
process.stdout.write('', () => process.exit());
