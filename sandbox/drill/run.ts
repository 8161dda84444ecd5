import { findProxyBlocker, formatProxyClusterModeMessage } from '../../cli/setup/proxy/unsupported.ts';
import type { Config } from '../../functions/contract/config.ts';
import { buildReport } from '../../report/main.ts';
import { withService } from '../application/plan.ts';
import { requireHaproxy } from '../proxy.ts';
import { seededRandom } from '../world/options.ts';
import { getCloudAssembly, SandboxError, startWorld, type World, type WorldOptions } from '../world.ts';
import { DrillApplication } from './application/drill-application.ts';
import { type DrillCheckResult, runDrillChecks } from './checks.ts';
import { startDrillProxy } from './clients/proxy.ts';
import { startClients } from './clients/start-clients.ts';
import { type Flags, getTimeLimitMs } from './flags.ts';
import { getDrillVersions, getResidentMb, isAlive, listDescendantProcesses } from './machine.ts';
import type { Observation } from './observation.ts';
import { collectDrillObservation } from './observe.ts';
import { pollUntil } from './poll-until.ts';
import { ProgressPrinter, type Screen } from './progress.ts';
import { readRun } from './read-run.ts';
import { buildDrillReport, type DrillReport } from './report.ts';
import { buildDrillObservations } from './report-observations.ts';
import { listDeviationsFromAws, runDrillScenario } from './scenarios.ts';
import { type DrillScenario, selectDrillScenario } from './select-scenario.ts';
import { drillDelays } from './settings.ts';

interface DrillOptions {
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
interface DrillResult {
  readonly report: DrillReport;
  readonly html: string | undefined;
}

/**
 * Runs a complete drill. The world is stopped before this resolves, unless `keep` is set, and always before it rejects.
 */
export const runDrill = async (requestedOptions: DrillOptions): Promise<DrillResult> => {
  const options = requestedOptions.flags.restart ? withApplication(requestedOptions) : requestedOptions;
  const { flags, screen, now, onWorld } = options;
  const startedAt = now();
  const scenario = prepareScenario(options);
  screen.status(['Setting up the templates, the Redis servers and the simulated AWS']);
  const world = await startDrillWorld(options);
  onWorld(world);
  const setUpMs = now() - startedAt;
  const memoryMonitor = watchMemory();
  try {
    const versions = await getDrillVersions(world);
    const observation = await runAndObserve(options, { world, scenario });
    const source = await readRun(world, observation);
    const checkResults = [...runDrillChecks(observation), ...(flags.keep ? [] : [await stopAll(world)])];
    const peakMemoryMb = memoryMonitor.stop();
    const deviations = listDeviationsFromAws(scenario);
    const incident =
      source &&
      buildReport({
        ...source,
        endpoint: world.endpoint,
        observed: buildDrillObservations(observation, { verdicts: checkResults, arranged: deviations }),
      });
    const report = buildDrillReport(observation, checkResults, {
      ...flags,
      startedAt,
      setUpMs,
      endedAt: now(),
      versions,
      arranged: deviations,
      peakMemoryMb,
    });
    return { report: { ...report, ...(incident && { incident: incident.json }) }, html: incident?.html };
  } catch (error) {
    await world.stop();
    throw error;
  } finally {
    memoryMonitor.stop();
    screen.close();
  }
};

const withApplication = (options: DrillOptions): DrillOptions => {
  const { config, flags } = options;
  return { ...options, config: withService(config, selectDrillScenario(config, flags.kind, flags.outage).datastore) };
};

/** Throws `SandboxError` if the flags require something that the configuration or this machine does not have. */
const prepareScenario = ({ config, flags }: DrillOptions): DrillScenario => {
  const scenario = {
    ...selectDrillScenario(config, flags.kind, flags.outage),
    ...(flags.route53Up && { losesRoute53: false }),
  };
  if (!flags.proxy) return scenario;
  const problem = scenario.clusterMode
    ? formatProxyClusterModeMessage(scenario.datastore)
    : findProxyBlocker(config, scenario.datastore);
  if (problem) throw new SandboxError(problem);
  requireHaproxy();
  return { ...scenario, proxy: true, ...(flags.staleReads && { staleReads: true }) };
};

/** Schedules and alarms run as they do in AWS, but the simulated delays are shorter. */
const startDrillWorld = async ({ config, written, flags }: DrillOptions): Promise<World> => {
  const { seed, ports, exported } = flags;
  return await startWorld({
    ...ports,
    config,
    written,
    seed,
    assembly: await getCloudAssembly(config, exported),
    delays: drillDelays,
    schedules: 'running',
    alarms: 'running',
  });
};

const runAndObserve = async (
  { config, flags, screen, now }: DrillOptions,
  { world, scenario }: { world: World; scenario: DrillScenario },
): Promise<Observation> => {
  const progress = new ProgressPrinter({ screen, scenario, now });
  const proxy = scenario.proxy && (await startDrillProxy(world, scenario));
  const clients = startClients(world, { ...scenario, proxyPort: proxy?.port }, seededRandom(flags.seed));
  const application = scenario.application && new DrillApplication(world, scenario.datastore);
  // On a slow machine, setup can take as long as the failover itself, so the time limit starts here.
  const deadline =
    now() +
    getTimeLimitMs(
      { ...flags, restart: scenario.application },
      config.datastores[scenario.datastore]?.policy.persistence,
    );
  progress.follow(world, clients.all);
  try {
    await runDrillScenario({
      world,
      scenario,
      show: progress,
      clients: clients.all,
      application,
      isTimedOut: () => now() > deadline,
    });
    const clientsStoppedAt = now();
    await Promise.all([clients.stop(), application?.stop()]);
    progress.phase('Checking the result');
    return await collectDrillObservation(world, scenario, {
      clients: clients.all,
      defaultClient: clients.defaultClient,
      clientsStoppedAt,
      application,
    });
  } finally {
    progress.close();
    await Promise.all([clients.stop(), application?.stop()]);
    await proxy?.stop();
  }
};

/** Stops the world and checks that all of its processes have exited. */
const stopAll = async (world: World): Promise<DrillCheckResult> => {
  const pids = listDescendantProcesses().map(({ pid }) => pid);
  await world.stop();
  const deadline = performance.now() + 5_000;
  await pollUntil(() => !pids.some(isAlive), { isTimedOut: () => performance.now() > deadline });
  const remainingPids = pids.filter(isAlive);
  const violations = remainingPids.map((pid) => `process ${pid} is still running`);
  return {
    check: 'nothing-left',
    title: `all ${pids.length} sandbox processes have exited`,
    held: remainingPids.length === 0,
    violations,
  };
};

const watchMemory = (): { stop: () => number } => {
  let peakMb = getResidentMb();
  const timer = setInterval(() => {
    peakMb = Math.max(peakMb, getResidentMb());
  }, 1000);
  return {
    stop: () => {
      clearInterval(timer);
      return peakMb;
    },
  };
};
