import { sandboxProgram } from '../cli/output/programs.ts';
import { terminal } from '../cli/output/terminal.ts';
import { columns, indented, type Line } from '../cli/output/text.ts';
import { type Command, helpCommand, runProgram, suppressNodeWarnings, UsageError } from './commands/command-line.ts';
import { remoteCommands } from './commands/remote-commands.ts';
import { up } from './commands/up.ts';
import { upOptions } from './commands/up-options.ts';

const commands: Readonly<Record<string, Command>> = { up, ...remoteCommands };

const help: readonly Line[] = [
  `${sandboxProgram} <command>`,
  'Simulates AWS Regions on this machine, with real Redis servers.',
  '',
  ...columns(
    Object.entries(commands).map(([name, { arguments: usage, summary }]) => [`${name} ${usage}`, summary]),
  ).map(indented),
  '',
  'Options for up:',
  ...columns(upOptions).map(indented),
  '',
  'The other commands act on the running sandbox. If several are running, add --port N.',
  'Add --sandbox to any other gdf command to use the sandbox and its configuration.',
];

suppressNodeWarnings();

await runProgram('sandbox', async () => {
  const [name = '--help', ...args] = process.argv.slice(2);
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
  if (command && !args.includes('--help')) return await command.run(args);
  if (!command && name !== '--help' && name !== '-h' && name !== 'help')
    throw new UsageError(`unknown command '${name}': see ${helpCommand}`);
  terminal.print(...help);
  return 0;
});
