import { afterAll, beforeAll, expect, jest, test } from '@jest/globals';
import { terminal } from '../../cli/output/terminal.ts';
import type { Config } from '../../functions/contract/config.ts';
import { prepareRehearsal } from '../../sandbox/application/rehearsal.ts';
import { loadSimulatedConfig } from '../../sandbox/commands/simulated-config.ts';
import { DrillApplication } from '../../sandbox/drill/application/drill-application.ts';
import { summariseApplication } from '../../sandbox/drill/application/observation.ts';
import { runDrillChecks } from '../../sandbox/drill/checks.ts';
import { type Clients, startClients } from '../../sandbox/drill/clients/start-clients.ts';
import { isAlive, listDescendantProcesses } from '../../sandbox/drill/machine.ts';
import { collectDrillObservation } from '../../sandbox/drill/observe.ts';
import { awaitApplication, awaitRestoreRollout } from '../../sandbox/drill/restore/application.ts';
import { fillCache } from '../../sandbox/drill/restore/dataset.ts';
import { withPublishedClient } from '../../sandbox/drill/restore/published.ts';
import { failRegionAndRestore } from '../../sandbox/drill/restore/run.ts';
import { selectDrillScenario } from '../../sandbox/drill/select-scenario.ts';
import { makeFirstBackups } from '../../sandbox/world/first-backups.ts';
import { runFirstChecks } from '../../sandbox/world/first-checks.ts';
import { getCloudAssembly, noWorldDelays, startWorld, type World } from '../../sandbox/world.ts';
import { entryPoint } from '../docs/entry-point.ts';
import { eventually } from '../support/eventually.ts';
import { east, failOver, published, reconcile, west } from '../support/world.ts';

/**
 * The two drills for an unmodified application, in cluster mode with TLS and authentication. Both share one Region
 * outage, and AWS has no delays.
 */
const served = <T>(caches: Readonly<Record<string, T>> = {}) =>
  Object.fromEntries(
    Object.entries(caches).map(([service, cache]) => {
      const services = [{ cluster: 'production', service }];
      return [service, { ...cache, ecsServices: { [east]: services, [west]: services } }];
    }),
  );
const demo = await loadSimulatedConfig({ tls: true, clusterMode: true });
const config: Config = { ...demo, datastores: served(demo.datastores), backups: served(demo.backups) };
const scene = selectDrillScenario(config);

let world: World;
let clients: Clients;
let application: DrillApplication;
let catalogApplication: DrillApplication;

beforeAll(async () => {
  const assembly = await getCloudAssembly(config);
  world = await startWorld({ config, assembly, delays: noWorldDelays, schedules: 'never' });
  await runFirstChecks(world);
  clients = startClients(world, scene, () => 0.5);
  application = new DrillApplication(world, 'sessions');
  catalogApplication = new DrillApplication(world, 'catalog');
  await eventually(() => application.follows({ from: east }));
});
afterAll(async () => {
  await Promise.all([clients.stop(), application.stop(), catalogApplication.stop()]);
  await world.stop();
});

test('after a restore, the application resumes writing and has only lost what it wrote after the backup', async () => {
  const data = { keys: 100, createdAt: Date.now() };
  const stage = {
    world,
    cache: 'catalog',
    home: east,
    standby: west,
    data,
    printMessage: () => {},
    application: catalogApplication,
  };
  await awaitApplication(stage);
  await withPublishedClient(world, { cache: 'catalog', region: east }, (client) => fillCache(client, data));
  const backedUpAt = Date.now();
  await makeFirstBackups(world);
  // Both runs mostly wait, so they run concurrently.
  const [outcome] = await Promise.all([failRegionAndRestore(stage), failOver(world)]);
  const { checks, application: figures } = await awaitRestoreRollout(stage, { outcome, backedUpAt });
  expect(checks.filter(({ passed }) => !passed)).toEqual([]);
  expect(figures).toContainEqual(expect.objectContaining({ region: west, restarts: 1, outageMs: expect.any(Number) }));
});

test('after a failover, the application resumes writing, and the drill counts the writes that the old primary accepted', async () => {
  await eventually(() => application.follows({ from: west, regions: [west] }));
  const { delays } = world.elasticache;
  // The old primary is not demoted until the task in its Region has written again.
  Object.assign(delays, { resync: 3_600_000 });
  world.heal(east);
  const inEast = () => {
    const { tasks } = application.observed({ from: west, leftAt: 0, stored: new Set() });
    return tasks.find(({ region }) => region === east)?.writes ?? [];
  };
  const healedAt = Date.now();
  await eventually(() => inEast().some(({ sentAt }) => sentAt > healedAt));
  await eventually(async () => {
    await reconcile(world, east);
    return published(world, east)?.primaryRegion === west;
  });
  const deadline = Date.now() + 120_000;
  await application.waitForRolloutPages({ from: west, isTimedOut: () => Date.now() > deadline });
  await Promise.all([clients.stop(), application.stop()]);

  const { all, defaultClient: byDefault } = clients;
  const observation = await collectDrillObservation(world, scene, {
    clients: all,
    defaultClient: byDefault,
    clientsStoppedAt: Date.now(),
    application,
  });
  const applicationResults = runDrillChecks(observation).slice(-5);
  expect(applicationResults.filter(({ held }) => !held)).toEqual([]);
  expect(observation.broken).toEqual([]);
  expect(observation.clients[0]?.writes.at(-1)).toMatchObject({ region: west });
  const figures = observation.application && summariseApplication(observation.application);
  expect(figures).toMatchObject([{ restarts: 1 }, { restarts: 1 }]);
  expect(figures?.find(({ region }) => region === east)?.lost).toBeGreaterThan(0);
});

jest.spyOn(terminal, 'printMessage').mockImplementation(() => {});

const rehearse = (run: string, ending: (() => Promise<void>)[]) =>
  prepareRehearsal(config, { run, env: ['CACHE=cluster-id'], isDemo: false, json: true }).start(world, ending);

test("the user's server responds at each Region's address with its variables, and stops with the sandbox", async () => {
  const others = listDescendantProcesses().map(({ pid }) => pid);
  const ending: (() => Promise<void>)[] = [];
  const server =
    "const { env } = process; http.createServer((_, answer) => answer.end(env.CACHE)).listen(env.PORT, '127.0.0.1')";
  const addresses = await rehearse(`"${process.execPath}" -e "${server}"; true`, ending);
  for (const region of [east, west])
    await eventually(async () => expect(await (await fetch(addresses?.[region] ?? '')).text()).toBe('sessions-usw2'));
  const started = listDescendantProcesses().flatMap(({ pid }) => (others.includes(pid) ? [] : pid));
  for (const end of ending.reverse()) await end();
  expect(started.length).toBeGreaterThanOrEqual(4);
  await eventually(() => !started.some(isAlive));
});

test("after the failover, the manual's entry point authenticates with only REDIS_URL; without peering, only in the primary Region", async () => {
  const ending: (() => Promise<void>)[] = [];
  const client = `new (require('ioredis'))(env.REDIS_URL, { retryStrategy: null }).on('error', (error) => { said = error.message })`;
  const server = `const { env } = process; let said = 'no path';
    if (!env.REDIS_URL.includes('no-peering')) ${client}.ping().then((pong) => { said = pong }, () => {});
    http.createServer((_, answer) => answer.end(said)).listen(env.PORT, '127.0.0.1')`;
  const words = [...entryPoint, process.execPath, '-e', server];
  const run = words.map((word) => `'${word.replaceAll("'", "'\\''")}'`).join(' ');
  const flags = { run, env: ['REDIS_URL=url'], 'no-peering': true, isDemo: false, json: true };
  const addresses = await prepareRehearsal(config, flags).start(world, ending);
  const answers = () => Promise.all([east, west].map(async (each) => (await fetch(addresses?.[each] ?? '')).text()));
  try {
    await eventually(async () => expect(await answers()).toEqual(['no path', 'PONG']));
  } finally {
    for (const end of ending.reverse()) await end();
  }
});

test('a command that exits immediately stops the sandbox with a one-line error', async () => {
  const ended: string[] = [];
  await expect(rehearse('exit 127', [async () => void ended.push('sandbox')])).rejects.toThrow(
    /^--run: the command exited with status 127 in \S+ The shell could not run it/,
  );
  expect(ended).toEqual(['sandbox']);
});
