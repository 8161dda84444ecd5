import { onClusterMode, whyUnserved } from '../../cli/proxy/unserved.ts';
import type { Config } from '../../functions/contract/config.ts';
import { reportOf } from '../../report/main.ts';
import { withService } from '../application/plan.ts';
import { theHaproxy } from '../proxy.ts';
import { seededRandom } from '../world/options.ts';
import { assemblyOf, SandboxError, startWorld, type World, type WorldOptions } from '../world.ts';
import { DrilledApplication } from './application/drilled-application.ts';
import { judge, type Verdict } from './checks.ts';
import { startProxyIn } from './clients/proxy.ts';
import { startClients } from './clients/start-clients.ts';
import { type Flags, timeLimitMs } from './flags.ts';
import { descendants, isAlive, residentMb, versionsOf } from './machine.ts';
import type { Observation } from './observation.ts';
import { observe } from './observe.ts';
import { observedIn } from './observed.ts';
import { arrangementsOf, play } from './play.ts';
import { readRun } from './read-run.ts';
import { type DrillReport, reportOf as drillReportOf } from './report.ts';
import { type Scene, sceneOf } from './scene.ts';
import { drillDelays } from './settings.ts';
import { type Screen, Show } from './show.ts';
import { until } from './until.ts';

interface Setting {
  readonly config: Config;
  readonly written?: WorldOptions['written'];
  readonly flags: Pick<
    Flags,
    | 'seed'
    | 'ports'
    | 'timeoutMs'
    | 'keep'
    | 'outage'
    | 'kind'
    | 'config'
    | 'deployment'
    | 'tls'
    | 'exported'
    | 'route53Up'
    | 'proxy'
    | 'staleReads'
    | 'restart'
    | 'clusterMode'
  >;
  readonly screen: Screen;
  readonly now: () => number;
  /** Called as soon as the world exists, so that a signal can stop it. */
  readonly onWorld: (world: World) => void;
}

/** The result of a drill. There is no HTML report if no run was started. */
interface Drilled {
  readonly report: DrillReport;
  readonly html: string | undefined;
}

/**
 * Runs a complete drill. The world is stopped before this resolves, unless `keep` is set, and always before it rejects.
 */
export const runDrill = async (asked: Setting): Promise<Drilled> => {
  const setting = asked.flags.restart ? withApplication(asked) : asked;
  const { flags, screen, now, onWorld } = setting;
  const startedAt = now();
  const scene = sceneFor(setting);
  screen.status(['Setting up the templates, the Redis servers and the simulated AWS']);
  const world = await startDrillWorld(setting);
  onWorld(world);
  const setUpMs = now() - startedAt;
  const memory = watchMemory();
  try {
    const versions = await versionsOf(world);
    const observation = await playAndObserve(setting, { world, scene });
    const source = await readRun(world, observation);
    const verdicts = [...judge(observation), ...(flags.keep ? [] : [await stopAll(world)])];
    const peakMemoryMb = memory.stop();
    const arranged = arrangementsOf(scene);
    const incident =
      source &&
      reportOf({ ...source, endpoint: world.endpoint, observed: observedIn(observation, { verdicts, arranged }) });
    const report = drillReportOf(observation, verdicts, {
      ...flags,
      startedAt,
      setUpMs,
      endedAt: now(),
      versions,
      arranged,
      peakMemoryMb,
    });
    return { report: { ...report, ...(incident && { incident: incident.json }) }, html: incident?.html };
  } catch (error) {
    await world.stop();
    throw error;
  } finally {
    memory.stop();
    screen.close();
  }
};

const withApplication = (setting: Setting): Setting => {
  const { config, flags } = setting;
  return { ...setting, config: withService(config, sceneOf(config, flags.kind, flags.outage).datastore) };
};

/** Throws `SandboxError` if the flags require something that the configuration or this machine does not have. */
const sceneFor = ({ config, flags }: Setting): Scene => {
  const scene = { ...sceneOf(config, flags.kind, flags.outage), ...(flags.route53Up && { losesRoute53: false }) };
  if (!flags.proxy) return scene;
  const why = scene.clusterMode ? onClusterMode(scene.datastore) : whyUnserved(config, scene.datastore);
  if (why) throw new SandboxError(why);
  theHaproxy();
  return { ...scene, proxy: true, ...(flags.staleReads && { staleReads: true }) };
};

/** Schedules and alarms run as they do in AWS, but the simulated delays are shorter. */
const startDrillWorld = async ({ config, written, flags }: Setting): Promise<World> => {
  const { seed, ports, exported } = flags;
  return await startWorld({
    ...ports,
    config,
    written,
    seed,
    assembly: await assemblyOf(config, exported),
    delays: drillDelays,
    schedules: 'running',
    alarms: 'running',
  });
};

const playAndObserve = async (
  { config, flags, screen, now }: Setting,
  { world, scene }: { world: World; scene: Scene },
): Promise<Observation> => {
  const show = new Show({ screen, scene, now });
  const proxy = scene.proxy && (await startProxyIn(world, scene));
  const clients = startClients(world, { ...scene, proxyPort: proxy?.port }, seededRandom(flags.seed));
  const application = scene.application && new DrilledApplication(world, scene.datastore);
  // On a slow machine, setup can take as long as the failover itself, so the time limit starts here.
  const deadline =
    now() +
    timeLimitMs({ ...flags, restart: scene.application }, config.datastores[scene.datastore]?.policy.persistence);
  show.follow(world, clients.all);
  try {
    await play({ world, scene, show, clients: clients.all, application, isOver: () => now() > deadline });
    const clientsStoppedAt = now();
    await Promise.all([clients.stop(), application?.stop()]);
    show.phase('Checking the result');
    return await observe(world, scene, {
      clients: clients.all,
      byDefault: clients.byDefault,
      clientsStoppedAt,
      application,
    });
  } finally {
    show.close();
    await Promise.all([clients.stop(), application?.stop()]);
    await proxy?.stop();
  }
};

/** Stops the world and checks that all of its processes have exited. */
const stopAll = async (world: World): Promise<Verdict> => {
  const pids = descendants().map(({ pid }) => pid);
  await world.stop();
  const deadline = performance.now() + 5_000;
  await until(() => !pids.some(isAlive), { isOver: () => performance.now() > deadline });
  const left = pids.filter(isAlive);
  const violations = left.map((pid) => `process ${pid} is still running`);
  return {
    check: 'nothing-left',
    title: `all ${pids.length} sandbox processes have exited`,
    held: left.length === 0,
    violations,
  };
};

const watchMemory = (): { stop: () => number } => {
  let peak = residentMb();
  const timer = setInterval(() => {
    peak = Math.max(peak, residentMb());
  }, 1000);
  return {
    stop: () => {
      clearInterval(timer);
      return peak;
    },
  };
};
