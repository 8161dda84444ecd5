import { setTimeout as wait } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { terminal } from '../../cli/output/terminal.ts';
import { columns, hang, indented, type Line, type Piece } from '../../cli/output/text.ts';
import type { Config } from '../../functions/contract/config.ts';
import { formatServiceName } from '../../functions/contract/ecs-services.ts';
import { formatElapsed } from '../../report/format.ts';
import { Application, type ApplicationOptions, type Task, type TaskListener } from '../application.ts';
import { UsageError } from '../commands/command-line.ts';
import { SandboxError } from '../world/options.ts';
import type { World } from '../world.ts';
import { openLoadBalancer } from './load-balancer.ts';
import { buildApplicationPlan, listReferencedCaches, type Plan, selectCache, withService } from './plan.ts';
import type { RehearsalFlags } from './warnings.ts';

/** `gdf sandbox up --run`: runs the user's command and shows its output in the terminal. */

interface Flags extends RehearsalFlags {
  /** Reserves standard output for the JSON. */
  readonly json?: boolean | undefined;
  readonly isDemo: boolean;
}

/** The steps that shut down the sandbox. They run in reverse order. */
type CleanupSteps = (() => Promise<void>)[];

/** The URL that forwards to the command's `PORT`, by Region. */
type Addresses = Readonly<Record<string, string>>;

interface Rehearsal {
  /** The configuration to simulate. A service is only added for the demo configuration. */
  readonly config: Config;
  /** Starts the command, if there is one. If it exits immediately, shuts down the sandbox and throws `SandboxError`. */
  readonly start: (world: World, cleanupSteps: CleanupSteps) => Promise<Addresses | undefined>;
}

/** Validates the flags before anything starts. Throws `UsageError`. */
export const prepareRehearsal = (originalConfig: Config, flags: Flags): Rehearsal => {
  const { run: command, cache, env, isDemo, json } = flags;
  if (command === undefined && (cache ?? env) !== undefined)
    throw new UsageError("--cache and --env only apply to your application: add --run 'COMMAND'");
  const hasPeering = !flags['no-peering'];
  if (command === undefined && !hasPeering)
    throw new UsageError("--no-peering only applies to your application: add --run 'COMMAND'");
  if (command === undefined) return { config: originalConfig, start: async () => undefined };
  if (command.trim() === '')
    throw new UsageError("--run expects the command that starts your application, such as 'node app.js'");
  const caches = isDemo ? [selectCache(originalConfig, flags), ...listReferencedCaches(originalConfig, flags)] : [];
  const config = caches.reduce(withService, originalConfig);
  const plan = buildApplicationPlan(config, { env, cache: selectCache(originalConfig, flags) });
  const print = json ? terminal.printMessage : terminal.print;
  const start: Rehearsal['start'] = async (world, cleanupSteps) => {
    try {
      const application = await startCommand(world, { plan, command, hasPeering, print, cleanup: cleanupSteps });
      const addresses = await openAddresses(world, { application, plan, cleanup: cleanupSteps });
      print(...formatBanner(world, { plan, addresses }));
      return addresses;
    } catch (error) {
      for (const cleanUp of cleanupSteps.splice(0).reverse()) await cleanUp();
      throw error;
    }
  };
  return { config, start };
};

type Print = (...lines: readonly Line[]) => void;

/** The first tasks start immediately and must stay up for this long. Later tasks use the default ECS timings. */
const initialTaskDelays = { provision: 0, healthCheck: 3_000 };

const startupTimeoutMs = 90_000;

const startCommand = async (
  world: World,
  { print, cleanup: cleanupSteps, ...options }: ApplicationOptions & { print: Print; cleanup: CleanupSteps },
): Promise<Application> => {
  const { delays } = world.services.ecs;
  const defaultDelays = { ...delays };
  Object.assign(delays, initialTaskDelays);
  const outputListener = createOutputListener(print);
  let failure: string | undefined;
  const onEnd: TaskListener['onEnd'] = (task, exitReason) => {
    if (exitReason !== undefined)
      failure ??= `--run: the command exited with ${exitReason} in ${task.region}. ${getExitAdvice(exitReason)}`;
    outputListener.onEnd(task, exitReason);
  };
  const application = new Application(world, { ...options, ...outputListener, onEnd });
  cleanupSteps.push(() => application.stop());
  const deadline = world.clock.now() + startupTimeoutMs;
  while (!application.isSteady() && failure === undefined && world.clock.now() < deadline) await wait(100);
  if (failure !== undefined) throw new SandboxError(failure);
  if (!application.isSteady())
    throw new SandboxError('--run: a Region has not published its parameters: start without --run and check the pages');
  Object.assign(delays, defaultDelays);
  return application;
};

const openAddresses = async (
  world: World,
  { application, plan, cleanup: cleanupSteps }: { application: Application; plan: Plan; cleanup: CleanupSteps },
): Promise<Addresses> => {
  const addresses: Record<string, string> = {};
  for (const service of plan.services) {
    const { address, close } = await openLoadBalancer(world, { application, service });
    cleanupSteps.push(close);
    addresses[service.region] = `http://${address.host}:${address.port}`;
  }
  return addresses;
};

const formatBanner = (
  { services }: World,
  { plan, addresses }: { plan: Plan; addresses: Addresses },
): readonly Line[] => {
  const { provision, healthCheck, drain } = services.ecs.delays;
  const caches = [...new Set(plan.services.flatMap((service) => service.caches))];
  return [
    { text: `Your command runs as an ECS service that uses ${caches.join(', ')}:`, style: 'strong' },
    ...columns(
      plan.services.map((service) => [
        service.region,
        formatServiceName(service),
        `${addresses[service.region]} forwards to its PORT`,
      ]),
    ).map(indented),
    `During a restart, the simulated ECS starts a new task after ${formatElapsed(provision)} and stops the old one ${formatElapsed(healthCheck + drain)} later.`,
    '',
  ];
};

const getExitAdvice = (exitReason: string): string =>
  exitReason === 'status 127' || exitReason === 'status 126'
    ? 'The shell could not run it: check its name and path'
    : 'It must keep running: see its output above. Several tasks share this machine, so a server must listen on $PORT. If it needs a URL, add --env REDIS_URL=url';

const createOutputListener = (print: Print): Required<TaskListener> => {
  const formatPrefix = ({ region, number }: Task): Piece => ({ text: `${region} task ${number} | `, style: 'dim' });
  const printStatus = (task: Task, text: string): void => print([formatPrefix(task), hang, { text, style: 'strong' }]);
  return {
    onStart: (task) => printStatus(task, `ECS is starting the task with ${[task.host, ...task.otherHosts].join(', ')}`),
    onLine: (task, line) => print([formatPrefix(task), hang, stripVTControlCharacters(line).replaceAll('\t', '  ')]),
    onEnd: (task, exitReason) =>
      printStatus(task, exitReason === undefined ? 'ECS stopped the task' : `the task exited with ${exitReason}`),
  };
};
