import { setTimeout as wait } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { terminal } from '../../cli/terminal.ts';
import { columns, hang, indented, type Line, type Piece } from '../../cli/text.ts';
import type { Config } from '../../functions/contract/config.ts';
import { serviceName } from '../../functions/contract/ecs-services.ts';
import { lengthOf } from '../../report/format.ts';
import { Application, type Listener, type Played, type Task } from '../application.ts';
import { UsageError } from '../commands/command-line.ts';
import { SandboxError } from '../world/options.ts';
import type { World } from '../world.ts';
import type { Asked } from './cautions.ts';
import { openLoadBalancer } from './load-balancer.ts';
import { cachesNamedIn, chosenCache, type Plan, planOf, withService } from './plan.ts';

/** `gdf sandbox up --run`: runs the user's command and shows its output in the terminal. */

interface Flags extends Asked {
  /** Reserves standard output for the JSON. */
  readonly json?: boolean | undefined;
  readonly isDemo: boolean;
}

/** The steps that shut down the sandbox. They run in reverse order. */
type Ending = (() => Promise<void>)[];

/** The URL that forwards to the command's `PORT`, by Region. */
type Addresses = Readonly<Record<string, string>>;

interface Rehearsal {
  /** The configuration to simulate. A service is only added for the demo configuration. */
  readonly config: Config;
  /** Starts the command, if there is one. If it exits immediately, shuts down the sandbox and throws `SandboxError`. */
  readonly start: (world: World, ending: Ending) => Promise<Addresses | undefined>;
}

/** Validates the flags before anything starts. Throws `UsageError`. */
export const rehearsalOf = (written: Config, flags: Flags): Rehearsal => {
  const { run: command, cache, env, isDemo, json } = flags;
  if (command === undefined && (cache ?? env) !== undefined)
    throw new UsageError("--cache and --env only apply to your application: add --run 'COMMAND'");
  const hasPeering = !flags['no-peering'];
  if (command === undefined && !hasPeering)
    throw new UsageError("--no-peering only applies to your application: add --run 'COMMAND'");
  if (command === undefined) return { config: written, start: async () => undefined };
  if (command.trim() === '')
    throw new UsageError("--run expects the command that starts your application, such as 'node app.js'");
  const caches = isDemo ? [chosenCache(written, flags), ...cachesNamedIn(written, flags)] : [];
  const config = caches.reduce(withService, written);
  const plan = planOf(config, { env, cache: chosenCache(written, flags) });
  const print = json ? terminal.say : terminal.print;
  const start: Rehearsal['start'] = async (world, ending) => {
    try {
      const application = await startCommand(world, { plan, command, hasPeering, print, ending });
      const addresses = await openAddresses(world, { application, plan, ending });
      print(...bannerOf(world, { plan, addresses }));
      return addresses;
    } catch (error) {
      for (const end of ending.splice(0).reverse()) await end();
      throw error;
    }
  };
  return { config, start };
};

type Print = (...lines: readonly Line[]) => void;

/** The first tasks start immediately and must stay up for this long. Later tasks use the default ECS timings. */
const firstDelays = { provision: 0, healthCheck: 3_000 };

const patienceMs = 90_000;

const startCommand = async (
  world: World,
  { print, ending, ...played }: Played & { print: Print; ending: Ending },
): Promise<Application> => {
  const { delays } = world.services.ecs;
  const usual = { ...delays };
  Object.assign(delays, firstDelays);
  const shown = showing(print);
  let failure: string | undefined;
  const onEnd: Listener['onEnd'] = (task, how) => {
    if (how !== undefined) failure ??= `--run: the command exited with ${how} in ${task.region}. ${remedyFor(how)}`;
    shown.onEnd(task, how);
  };
  const application = new Application(world, { ...played, ...shown, onEnd });
  ending.push(() => application.stop());
  const deadline = world.clock.now() + patienceMs;
  while (!application.isSteady() && failure === undefined && world.clock.now() < deadline) await wait(100);
  if (failure !== undefined) throw new SandboxError(failure);
  if (!application.isSteady())
    throw new SandboxError('--run: a Region has not published its parameters: start without --run and check the pages');
  Object.assign(delays, usual);
  return application;
};

const openAddresses = async (
  world: World,
  { application, plan, ending }: { application: Application; plan: Plan; ending: Ending },
): Promise<Addresses> => {
  const addresses: Record<string, string> = {};
  for (const service of plan.services) {
    const { address, close } = await openLoadBalancer(world, { application, service });
    ending.push(close);
    addresses[service.region] = `http://${address.host}:${address.port}`;
  }
  return addresses;
};

const bannerOf = ({ services }: World, { plan, addresses }: { plan: Plan; addresses: Addresses }): readonly Line[] => {
  const { provision, healthCheck, drain } = services.ecs.delays;
  return [
    { text: `Your command runs as an ECS service that uses ${plan.cache}:`, style: 'strong' },
    ...columns(
      plan.services.map((each) => [each.region, serviceName(each), `${addresses[each.region]} forwards to its PORT`]),
    ).map(indented),
    `During a restart, the simulated ECS starts a new task after ${lengthOf(provision)} and stops the old one ${lengthOf(healthCheck + drain)} later.`,
    '',
  ];
};

const remedyFor = (how: string): string =>
  how === 'status 127' || how === 'status 126'
    ? 'The shell could not run it: check its name and path'
    : 'It must keep running: see its output above. Several tasks share this machine, so a server must listen on $PORT. If it needs a URL, add --env REDIS_URL=url';

const showing = (print: Print): Required<Listener> => {
  const prefixOf = ({ region, number }: Task): Piece => ({ text: `${region} task ${number} | `, style: 'dim' });
  const say = (task: Task, text: string): void => print([prefixOf(task), hang, { text, style: 'strong' }]);
  return {
    onStart: (task) => say(task, `ECS is starting the task with ${task.host}`),
    onLine: (task, line) => print([prefixOf(task), hang, stripVTControlCharacters(line).replaceAll('\t', '  ')]),
    onEnd: (task, how) => say(task, how === undefined ? 'ECS stopped the task' : `the task exited with ${how}`),
  };
};
