import type { SimulatedSetup } from '../../cli/aws/sandbox.ts';
import { sandboxPort } from '../../cli/output/programs.ts';
import { terminal } from '../../cli/output/terminal.ts';
import { listBackupEntries } from '../../functions/contract/default-backups.ts';
import type { World, WorldOptions } from '../world.ts';
import {
  type Command,
  getConfiguredPort,
  helpCommand,
  parseCommandLine,
  parsePortFlag,
  UsageError,
} from './command-line.ts';
import { getConnectionInfo } from './connection-info.ts';
import { onSignals } from './on-signals.ts';
import { registerSandbox } from './registry.ts';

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
    const { values } = parseCommandLine({ args: [...args], options }, helpCommand);
    if (values.demo && values.config !== undefined) throw new UsageError('specify either --demo or --config');
    const { deployment } = values;
    if (values.demo && deployment !== undefined) throw new UsageError('specify either --demo or --deployment');
    const ports = parsePorts(values);

    const cleanupSteps: (() => Promise<void>)[] = [];
    onSignals(async () => {
      for (const cleanUp of cleanupSteps.reverse()) await cleanUp();
    });
    // Imported lazily, so that the other commands start quickly.
    const [
      { findConfigFile },
      { loadConfigWithHash },
      { describeSandboxLimitations },
      { prepareRehearsal },
      { getRehearsalWarnings },
    ] = await Promise.all([
      import('../../cli/config/load-config.ts'),
      import('./simulated-config.ts'),
      import('./limitations.ts'),
      import('../application/rehearsal.ts'),
      import('../application/warnings.ts'),
    ]);
    const file = values.demo ? undefined : (values.config ?? findConfigFile(deployment));
    const setup = await loadConfigWithHash({ config: file, deployment, tls: values.tls });
    const rehearsal = prepareRehearsal(setup.config, { ...values, isDemo: file === undefined });
    if (file !== undefined) terminal.printMessage(...describeSandboxLimitations(setup.config));
    terminal.printMessage(...getRehearsalWarnings(rehearsal.config, values, process.env));
    const onStep = values.json && !process.stderr.isTTY ? () => {} : showStep;
    const world = await start({ ...setup, config: rehearsal.config, ...ports, onStep }, cleanupSteps);
    const application = await rehearsal.start(world, cleanupSteps);
    if (values.json) console.log(JSON.stringify({ ...getConnectionInfo(world), application }));
    else (await import('./show-pages.ts')).showPages(world, file);
    return await new Promise<never>(() => {});
  },
};

const parsePorts = (values: {
  readonly port?: string;
  readonly 'redis-port'?: string;
  readonly 'dns-port'?: string;
}) => {
  const redisPort = parsePortFlag('--redis-port', values['redis-port']);
  const dnsPort = parsePortFlag('--dns-port', values['dns-port']);
  return {
    port: getConfiguredPort(values.port) ?? sandboxPort,
    ...(redisPort && { redisPort }),
    ...(dnsPort && { dnsPort }),
  };
};

const showStep = (step: string): void => terminal.printMessage({ text: `${step} …`, style: 'dim' });

type StartOptions = SimulatedSetup & WorldOptions & Required<Pick<WorldOptions, 'onStep'>>;

/** Starts a world and runs its first checks and backups. Adds the cleanup steps for a signal to `cleanupSteps`. */
const start = async (options: StartOptions, cleanupSteps: (() => Promise<void>)[]): Promise<World> => {
  const { config, onStep } = options;
  onStep('Building the functions and templates');
  const { getCloudAssembly, startWorld } = await import('../world.ts');
  const assembly = await getCloudAssembly(config);
  const world = await startWorld({
    ...options,
    assembly,
    schedules: 'running',
    alarms: 'running',
    makesFirstBackups: true,
  });
  cleanupSteps.push(world.stop);
  onStep('Running the first checks');
  const {
    runFirstChecks,
    repeatRestoreChecks,
    runFirstCacheWatch: watchCachesFirst,
  } = await import('../world/first-checks.ts');
  const evaluateAlarms = (await import('../world/seed-metrics.ts')).seedMetrics(world);
  await runFirstChecks(world);
  await watchCachesFirst(world);
  if (listBackupEntries(config).length > 0) onStep('Taking the first backups');
  await (await import('../world/first-backups.ts')).makeFirstBackups(world);
  await repeatRestoreChecks(world);
  await evaluateAlarms();
  cleanupSteps.push(await registerSandbox(world));
  return world;
};
