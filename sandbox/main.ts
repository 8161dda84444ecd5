import { sandboxPort, sandboxProgram } from '../cli/output/programs.ts';
import { terminal } from '../cli/output/terminal.ts';
import { columns, indented, type Line } from '../cli/output/text.ts';
import { type Command, helpCommand, runProgram, suppressNodeWarnings, UsageError } from './commands/command-line.ts';
import { remoteCommands } from './commands/remote-commands.ts';
import { up } from './commands/up.ts';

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
  ...columns([
    ['--config FILE', 'use this configuration (default: the one in this folder, or else the demo)'],
    ['--deployment NAME', "use this deployment's configuration"],
    ['--demo', 'use the demo configuration'],
    ['--tls', 'enable TLS and a password on every cache; requires openssl'],
    [
      '--run COMMAND',
      'run your application as an ECS service that restarts when the host changes; see docs/rehearse.md',
    ],
    ['--cache NAME', 'with --run: the cache for REDIS_HOST, REDIS_PORT and REDIS_PASSWORD (default: the first)'],
    ['--env VAR=PARAMETER', 'with --run: an additional variable, such as REDIS_URL=url or CARTS_PORT=carts/port'],
    ['--no-peering', 'with --run: tasks can only reach caches in their own Region'],
    ['--port N', `the port of the AWS endpoint (default: GDF_PORT, or ${sandboxPort})`],
    ['--redis-port N', 'the port of the first cache (default: any free port)'],
    ['--dns-port N', 'the port of the DNS server (default: any free port)'],
    ['--json', 'print the addresses as JSON instead of showing pages'],
  ]).map(indented),
  '',
  'The other commands act on the running sandbox. If several are running, add --port N.',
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
