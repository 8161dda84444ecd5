import type { Played } from '../../cli/aws/sandbox.ts';
import { sandboxPort } from '../../cli/programs.ts';
import { terminal } from '../../cli/terminal.ts';
import type { World, WorldOptions } from '../world.ts';
import { addressCard } from './address-card.ts';
import { type Command, helpCommand, namedPort, parse, port, UsageError } from './command-line.ts';
import { onSignals } from './on-signals.ts';
import { announce } from './running.ts';

const options = {
  config: { type: 'string' },
  deployment: { type: 'string' },
  demo: { type: 'boolean' },
  tls: { type: 'boolean' },
  port: { type: 'string' },
  'redis-port': { type: 'string' },
  'dns-port': { type: 'string' },
  json: { type: 'boolean' },
  run: { type: 'string' },
  cache: { type: 'string' },
  env: { type: 'string', multiple: true },
  'no-peering': { type: 'boolean' },
} as const;

/** Starts a sandbox and keeps it running until a signal stops it and all of its processes. */
export const up: Command = {
  arguments: '[options]',
  summary: 'starts a sandbox and prints every page; Ctrl-C stops it',
  run: async (args) => {
    const { values } = parse({ args: [...args], options }, helpCommand);
    if (values.demo && values.config !== undefined) throw new UsageError('specify either --demo or --config');
    const { deployment } = values;
    if (values.demo && deployment !== undefined) throw new UsageError('specify either --demo or --deployment');
    const ports = portsOf(values);

    const ending: (() => Promise<void>)[] = [];
    onSignals(async () => {
      for (const end of ending.reverse()) await end();
    });
    // Imported lazily, so that the other commands start quickly.
    const [{ configInFolder }, { played }, { notPlayedLines }, { rehearsalOf }, { cautionsOf }] = await Promise.all([
      import('../../cli/config.ts'),
      import('./played-config.ts'),
      import('./not-played.ts'),
      import('../application/rehearsal.ts'),
      import('../application/cautions.ts'),
    ]);
    const file = values.demo ? undefined : (values.config ?? configInFolder(deployment));
    const toPlay = await played({ config: file, deployment, tls: values.tls });
    const rehearsal = rehearsalOf(toPlay.config, { ...values, isDemo: file === undefined });
    if (file !== undefined) terminal.say(...notPlayedLines(toPlay.config));
    terminal.say(...cautionsOf(rehearsal.config, values, process.env));
    const onStep = values.json && !process.stderr.isTTY ? () => {} : showStep;
    const world = await start({ ...toPlay, config: rehearsal.config, ...ports, onStep }, ending);
    const application = await rehearsal.start(world, ending);
    if (values.json) console.log(JSON.stringify({ ...addressCard(world), application }));
    else (await import('./show-pages.ts')).showPages(world, file);
    return await new Promise<never>(() => {});
  },
};

const portsOf = (values: { readonly port?: string; readonly 'redis-port'?: string; readonly 'dns-port'?: string }) => {
  const redisPort = port('--redis-port', values['redis-port']);
  const dnsPort = port('--dns-port', values['dns-port']);
  return { port: namedPort(values.port) ?? sandboxPort, ...(redisPort && { redisPort }), ...(dnsPort && { dnsPort }) };
};

const showStep = (step: string): void => terminal.say({ text: `${step} …`, style: 'dim' });

type StartOptions = Played & WorldOptions & Required<Pick<WorldOptions, 'onStep'>>;

/** Starts a world and runs its first checks and backups. Adds the cleanup steps for a signal to `cleanupSteps`. */
const start = async (options: StartOptions, ending: (() => Promise<void>)[]): Promise<World> => {
  const { config, onStep } = options;
  onStep('Building the functions and templates');
  const { assemblyOf, startWorld } = await import('../world.ts');
  const assembly = await assemblyOf(config);
  const world = await startWorld({
    ...options,
    assembly,
    schedules: 'running',
    alarms: 'running',
    makesFirstBackups: true,
  });
  ending.push(world.stop);
  onStep('Running the first checks');
  const { countFirstChecks, makeFirstChecks, watchCachesFirst } = await import('../world/first-checks.ts');
  await countFirstChecks(world);
  await makeFirstChecks(world);
  await watchCachesFirst(world);
  if (Object.keys(config.backups ?? {}).length > 0) onStep('Taking the first backups');
  await (await import('../world/first-backups.ts')).makeFirstBackups(world);
  ending.push(await announce(world));
  return world;
};
