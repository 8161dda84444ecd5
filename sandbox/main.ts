import { sandboxPort, sandboxProgram } from '../cli/programs.ts';
import { terminal } from '../cli/terminal.ts';
import { columns, indented, type Line } from '../cli/text.ts';
import { type Command, helpCommand, hideWarningsOfNode, runProgram, UsageError } from './commands/command-line.ts';
import { onRunningSandbox } from './commands/on-running.ts';
import { up } from './commands/up.ts';

const commands: Readonly<Record<string, Command>> = { up, ...onRunningSandbox };

const help: readonly Line[] = [
  `${sandboxProgram} <command>`,
  'Runs Regions with real Redis servers and a simulated AWS on this machine.',
  '',
  ...columns(
    Object.entries(commands).map(([name, { arguments: takes, summary }]) => [`${name} ${takes}`, summary]),
  ).map(indented),
  '',
  'Options of up:',
  ...columns([
    ['--config FILE', 'play this configuration (default: the one in this folder, or else the demo)'],
    ['--deployment NAME', 'play the configuration of this deployment'],
    ['--demo', 'play the demo'],
    ['--tls', 'give every cache TLS and a secret; needs openssl'],
    ['--run COMMAND', 'run your application as an ECS service, which a new host restarts: see docs/rehearse.md'],
    ['--cache NAME', 'with --run: the cache of REDIS_HOST, REDIS_PORT and REDIS_PASSWORD (default: the first)'],
    ['--env VAR=PARAMETER', 'with --run: a further variable, such as REDIS_URL=url or CARTS_PORT=carts/port'],
    ['--no-peering', 'with --run: a task reaches only the caches of its own Region'],
    ['--port N', `the port of the AWS endpoint (default: GDF_PORT, or ${sandboxPort})`],
    ['--redis-port N', 'the port of the first cache (default: a free one)'],
    ['--dns-port N', 'the port of the DNS server (default: a free one)'],
    ['--json', 'print the addresses as JSON, and no pages'],
  ]).map(indented),
  '',
  'The other commands act on the running sandbox. If several run, add --port N.',
];

hideWarningsOfNode();

await runProgram('sandbox', async () => {
  const [name = '--help', ...args] = process.argv.slice(2);
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
  if (command && !args.includes('--help')) return await command.run(args);
  if (!command && name !== '--help' && name !== '-h' && name !== 'help')
    throw new UsageError(`no command called '${name}': see ${helpCommand}`);
  terminal.print(...help);
  return 0;
});
