import { afterAll, expect } from '@jest/globals';
import type { Config } from '../../functions/contract/config.ts';
import { names } from '../../functions/contract/names.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { readAssembly } from '../../sandbox/cloudformation.ts';
import { withPublishedClient } from '../../sandbox/drill/restore/published.ts';
import { makeFirstBackups } from '../../sandbox/world/first-backups.ts';
import { runFirstCacheWatch, runFirstChecks } from '../../sandbox/world/first-checks.ts';
import { getCloudAssembly, noWorldDelays, startWorld, type World } from '../../sandbox/world.ts';
import { runGdf } from '../cli/run-gdf.ts';
import { incidentsOf, parseAlert } from '../explore/pager.ts';
import { eventually } from '../support/eventually.ts';
import { testSideBySide } from '../support/side-by-side.ts';
import { east, look, reconcile, stop, watch, west } from '../support/world.ts';
import { skipWaits } from '../world/fast-clock.ts';
import {
  findInState,
  happened,
  inTurn,
  listFailures,
  listLiveStacks,
  resultOf,
  statusOf,
  updateStacks,
  whenIdle,
  write,
} from './live-world.ts';
import { skipped, withRelease } from './played.ts';
import { newestRelease, releasedAssembly } from './released.ts';
import { defineReleasedConfig, initFile, readHandWrittenFile, upgradeFile } from './released-configs.ts';

/*
 * A user's file is deployed with the newest release, and upgraded one Region at a time. A Region is lost three times, so
 * that a failover and a restore run across an update, on the release beside this version, and on this version alone.
 * The templates, the bundles and the Redis servers are real. AWS and the stack update are simulated.
 */
const [datastore, cache] = ['sessions', 'catalog'];
const createMs = 4 * minuteMs;

const worlds: World[] = [];
afterAll(() => Promise.all(worlds.map((world) => world.stop())));

// Most of a story is spent on calls to the lost Region, which time out in real time, so the stories run side by side.
testSideBySide(
  [
    [`the file of gdf init ${newestRelease} is upgraded Region by Region${skipped}`, () => play(initFile)],
    [`the example of ${newestRelease} is upgraded Region by Region${skipped}`, () => play(readHandWrittenFile())],
  ],
  { add: withRelease, timeoutMs: 15 * minuteMs },
);

const play = async (file: object): Promise<void> => {
  const { world, upgrade } = await inTurn(() => deploy(withoutWaits(file)));

  const runs = await lose(world, { from: east, to: west });
  const [incident] = listIncidents(world).filter(({ key }) => key.includes('APPROVE'));
  await upgrade(west);
  expect([runs.failover, runs.restore].map((arn) => statusOf(world, arn))).toEqual(['RUNNING', 'RUNNING']);
  expect(listIncidents(world)).toContainEqual({ ...incident, resolvedAt: Infinity });
  await recover(world, { ...runs, writes: 1 });
  expect(listIncidents(world).find(({ key }) => key === incident?.key)?.resolvedAt).toBeLessThan(Infinity);

  await recover(world, { ...(await lose(world, { from: west, to: east })), writes: 2 });

  await upgrade(east);
  await recover(world, { ...(await lose(world, { from: east, to: west })), writes: 3 });

  expect(listFailures(world)).toEqual([]);
  await stop(world);
};

/** The outages are short, and follow each other within minutes. */
const withoutWaits = (file: object): object => {
  const sessions = Object(file).datastores[datastore];
  const policy = { ...sessions.policy, persistence: 1, cooldown: 0 };
  return { ...file, datastores: { [datastore]: { ...sessions, policy } } };
};

const deploy = async (file: object) => {
  const config: Config = upgradeFile(file);
  const released = releasedAssembly(newestRelease, await defineReleasedConfig(file));
  const assembly = readAssembly(await getCloudAssembly(config));
  const options = { config, assembly: released, delays: noWorldDelays, schedules: 'never', maxWorkers: 30 } as const;
  const world = await startWorld(options);
  worlds.push(world);
  await runFirstChecks(world);
  await runFirstCacheWatch(world);
  await withPublishedClient(world, { cache: datastore, region: east }, (client) => client.set('session', 'somebody'));
  await withPublishedClient(world, { cache, region: east }, (client) => client.set('item', 'backed up'));
  // The release has no default backups.
  await makeFirstBackups(world, Object.entries(config.backups ?? {}));
  world.elasticache.delays.createCluster = createMs;
  const all = listLiveStacks(world, released);
  // The update throws if it would replace a resource. The witness goes with the first Region.
  const upgrade = async (region: string): Promise<void> => {
    const stacks = all.filter((stack) => (stack.region === east) === (region === east));
    const operations = await updateStacks(world, { stacks, assembly, runsChecks: false });
    expect(operations.filter(({ action }) => action === 'delete')).toEqual([]);
    expect(operations).not.toEqual([]);
  };
  return { world, upgrade };
};

type Outage = Readonly<Record<'from' | 'to', string>>;
type Runs = Outage & Readonly<Record<'failover' | 'restore', string>>;

/** Returns a failover that is waiting for approval and a restore that is waiting for its cluster. */
const lose = async (world: World, { from, to }: Outage): Promise<Runs> => {
  await look(world, [from, to]);
  await whenIdle(world, () => world.advance(10_000));
  await look(world, [from, to]);
  const seen = watch(world);
  const inState = (state: string) => findInState(world, { executions: seen.started(), state }) ?? false;
  world.blackout(from);
  const round = async (): Promise<void> => {
    await whenIdle(world, () => world.advance(20_000));
    await look(world, [to]);
    await reconcile(world, to);
    expect(seen.subjects()).toContainEqual(expect.stringContaining('APPROVE?'));
  };
  await eventually(round, { everyMs: 1000 });
  await world.startExecution(to, { cache }, names.restore);
  const restore = await eventually(() => inState('WaitForCluster'));
  return { from, to, failover: String(inState('RequestApproval')), restore: String(restore) };
};

/** Finishes both runs, checks the data, and waits until the lost Region is a standby again. */
const recover = async (world: World, { from, to, failover, restore, writes }: Runs & { writes: number }) => {
  const sandbox = { GDF_SANDBOX: '1', GDF_PORT: new URL(world.endpoint).port };
  await look(world, [to]);
  expect(await runGdf(['approve', datastore, '--yes', '--by', 'ada'], sandbox)).toMatchObject({ status: 0 });
  expect(await resultOf(world, failover)).toMatchObject({ outcome: 'lossy', epoch: { region: to } });
  expect(await write(world, { cache: datastore, region: to })).toBe(writes);

  const seen = watch(world);
  await whenIdle(world, () => world.advance(createMs));
  expect(await skipWaits(world, resultOf(world, restore))).toMatchObject({ outcome: 'restored' });
  expect(await withPublishedClient(world, { cache, region: to }, (client) => client.get('item'))).toBe('backed up');

  world.heal(from);
  const backup = String(seen.started().find((arn) => arn.includes(`:${names.backup}:`)));
  expect(await skipWaits(world, resultOf(world, backup))).toMatchObject({ outcome: 'complete' });
  await eventually(
    async () => {
      for (const region of [from, to]) await reconcile(world, region);
      await look(world, [to, from]);
      const dryRun = await world.startExecution(from, { datastore, mode: 'switchover', dryRun: true });
      expect(await resultOf(world, dryRun)).toMatchObject({ outcome: 'planned' });
    },
    { everyMs: 1000 },
  );
  await runFirstCacheWatch(world);
};

const listIncidents = (world: World) =>
  incidentsOf({
    alerts: happened(world, ({ kind, name }) => kind === 'notice' && name.endsWith('-pager')).map(parseAlert),
  });
