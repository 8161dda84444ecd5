import { afterAll, beforeAll, expect } from '@jest/globals';
import demo from '../../failover.config.ts';
import type { Config, Datastore } from '../../functions/contract/config.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { names } from '../../functions/contract/names.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { withService } from '../../sandbox/application/plan.ts';
import { type Assembly, readAssembly } from '../../sandbox/cloudformation.ts';
import { withPublishedClient } from '../../sandbox/drill/restore/published.ts';
import type { Entry } from '../../sandbox/history.ts';
import { makeFirstBackups } from '../../sandbox/world/first-backups.ts';
import { runFirstCacheWatch } from '../../sandbox/world/first-checks.ts';
import { getCloudAssembly, type World } from '../../sandbox/world.ts';
import { runGdf } from '../cli/run-gdf.ts';
import { eventually } from '../support/eventually.ts';
import { testSideBySide } from '../support/side-by-side.ts';
import { east, look, outageUntil, reconcile, run, settledWorld, stop, watch, west } from '../support/world.ts';
import { skipWaits } from '../world/fast-clock.ts';
import { skipped, withRelease } from './played.ts';
import { newestRelease, releasedAssembly } from './released.ts';
import { LiveStack } from './stack-update.ts';

/*
 * An in-place upgrade at the worst time: us-east-1 is down, and a failover and a restore are in flight. The templates
 * and bundles come from the release and the current version, and the Redis servers are real. AWS and the stack update
 * are simulated.
 */
const [datastore, cache] = ['sessions', 'catalog'];
const sessions = demo.datastores[datastore] as Datastore;
const policy = { ...sessions.policy, automation: 'approve', persistence: 1 } as const;
const config = withService({ ...demo, datastores: { [datastore]: { ...sessions, policy } } }, datastore);
const createMs = 4 * minuteMs;

const compact = { ...config, compact: true };

const upgrades = [
  ['without compact', config, config],
  ['that turns compact on', config, compact],
  ['with compact', compact, compact],
] as const;

const releasedAssemblies = new Map<Config, string>();
const currentAssemblies = new Map<Config, Assembly>();
beforeAll(async () => {
  if (skipped) return;
  for (const each of [config, compact]) {
    releasedAssemblies.set(each, releasedAssembly(newestRelease, each));
    currentAssemblies.set(each, readAssembly(await getCloudAssembly(each)));
  }
});

const worlds: World[] = [];
afterAll(() => Promise.all(worlds.map((world) => world.stop())));

// Most of a story is spent on calls to the lost Region, which time out in real time, so the stories run side by side.
testSideBySide(
  upgrades.map(([how, previous, next]) => [
    `runs that began on ${newestRelease} succeed after an upgrade ${how}${skipped}`,
    () => play({ previous, next }),
  ]),
  { add: withRelease, timeoutMs: 10 * minuteMs },
);

const play = async ({ previous, next }: Record<'previous' | 'next', Config>): Promise<void> => {
  const assembly = currentAssemblies.get(next) as Assembly;
  const { world, stacks } = await inTurn(() => deploy(releasedAssemblies.get(previous) as string, previous));
  const rolesBefore = rolesOfRestart(world);
  expect(rolesBefore).not.toContain(undefined);

  const { failover, restore } = await loseEast(world);
  for (const stack of stacks) if (stack.region !== east) await upgrade(world, { stack, assembly });
  expect([failover, restore].map((arn) => statusOf(world, arn))).toEqual(['RUNNING', 'RUNNING']);

  const sandbox = { GDF_SANDBOX: '1', GDF_PORT: new URL(world.endpoint).port };
  await look(world, [west]);
  expect(await runGdf(['approve', datastore, '--yes', '--by', 'ada'], sandbox)).toMatchObject({ status: 0 });
  expect(await resultOf(world, failover)).toMatchObject({ outcome: 'lossy', epoch: { region: west } });
  expect(await write(world, { cache: datastore, region: west })).toBe(1);
  await eventually(() => happened(world, ({ name }) => name === 'ecs:UpdateService').length > 0);

  const seen = watch(world);
  await whenIdle(world, () => world.advance(createMs));
  expect(await skipWaits(world, resultOf(world, restore))).toMatchObject({ outcome: 'restored' });
  expect(await withPublishedClient(world, { cache, region: west }, (client) => client.get('item'))).toBe('backed up');
  expect(await write(world, { cache, region: west })).toBe(1);

  world.heal(east);
  for (const stack of stacks) if (stack.region === east) await upgrade(world, { stack, assembly });
  await switchBack(world);
  expect(await write(world, { cache: datastore, region: east })).toBe(2);
  // The restore has started a backup of the new cluster.
  const backup = String(seen.started().find((arn) => arn.includes(`:${names.backup}:`)));
  expect(await skipWaits(world, resultOf(world, backup))).toMatchObject({ outcome: 'complete' });

  await fireChecks(world);
  expect(rolesOfRestart(world)).toEqual(rolesBefore);
  expect(happened(world, ({ detail }) => /Denied|Unauthorized|AuthorizationError/.test(`${detail?.outcome}`))).toEqual(
    [],
  );
  expect(happened(world, ({ name }) => name === 'lambda:DeliveryRefused')).toEqual([]);
  // `UpdateDns` fails while Route 53 is down with us-east-1.
  expect(happened(world, ({ name, detail }) => detail?.functionError && !name.includes('UpdateDns'))).toEqual([]);
  await stop(world);
};

let turn: Promise<unknown> = Promise.resolve();

/** Starting a world keeps the machine busy, so only one starts at a time. */
const inTurn = <T>(work: () => Promise<T>): Promise<T> => {
  const result = turn.then(work, work);
  turn = result;
  return result;
};

/** Returns a world that runs a release's assembly and has a backup. */
const deploy = async (released: string, previous: Config) => {
  const world = await settledWorld({ config: previous, assembly: released, maxWorkers: 30 });
  worlds.push(world);
  const services = { ...world.services, lambda: world.lambda };
  const stacks = LiveStack.allOf(readAssembly(released), { stacks: world.stacks, services });
  await runFirstCacheWatch(world);
  await withPublishedClient(world, { cache, region: east }, (client) => client.set('item', 'backed up'));
  await makeFirstBackups(world);
  await world.invoke(west, 'Restart');
  return { world, stacks };
};

const happened = (world: World, matches: (entry: Entry) => unknown): Entry[] => world.history.entries.filter(matches);

/** The name of the first execution that reached a state. */
const reached = (world: World, state: string) =>
  happened(world, ({ kind, name }) => kind === 'state' && name === state)[0]?.detail?.execution;

const statusOf = (world: World, arn: string) =>
  happened(world, ({ kind, detail }) => kind === 'execution' && arn.endsWith(`:${detail?.execution}`)).at(-1)?.name;

/** Returns the ARNs of a failover that is waiting for approval and a restore that is waiting for its cluster. */
const loseEast = async (world: World): Promise<{ failover: string; restore: string }> => {
  const seen = watch(world);
  world.blackout(east);
  await outageUntil(world, () => seen.subjects().some((subject) => subject.includes('APPROVE?')));
  const failover = String(seen.started().find((arn) => arn.endsWith(`:${reached(world, 'RequestApproval')}`)));
  world.elasticache.delays.createCluster = createMs;
  const restore = await world.startExecution(west, { cache }, names.restore);
  await eventually(() => reached(world, 'WaitForCluster') !== undefined);
  return { failover, restore };
};

const checks = ['Probe', 'Reconcile', 'WatchCaches', 'MeasureBackups', 'Restart'];

const upgrade = async (world: World, { stack, assembly }: { stack: LiveStack; assembly: Assembly }): Promise<void> => {
  for await (const { action, resource } of stack.update(assembly)) {
    const name = Object(resource.properties.Environment).Variables?.POWERTOOLS_SERVICE_NAME;
    // A schedule may start the old code with its new settings.
    if (action === 'configure' && stack.region === west && checks.includes(name))
      await world.invoke(stack.region, name, { looks: 1 });
    // This assumes that no invocation outlasts the update, so none loses its role during the cleanup.
    if (action === 'update') await whenIdle(world, () => {});
  }
};

const whenIdle = (world: World, act: () => void) => eventually(() => world.lambda.listRunning().length === 0 && act());

/** A new run, entirely on the current code. */
const switchBack = async (world: World): Promise<void> => {
  await eventually(
    async () => {
      for (const region of [east, west]) await reconcile(world, region);
      await look(world, [west, east]);
      const { output } = await run(world, east, { datastore, mode: 'switchover', dryRun: true });
      expect(JSON.parse(output ?? '{}')).toMatchObject({ outcome: 'planned' });
    },
    { everyMs: 1000 },
  );
  const switchover = await world.startExecution(east, { datastore, mode: 'switchover' });
  expect(await resultOf(world, switchover)).toMatchObject({ outcome: 'lossless' });
};

/** Fires the check schedules, except for `Probe`, which would run for a minute. */
const fireChecks = async (world: World): Promise<void> => {
  const { schedules } = world.services;
  const all = schedules.list().filter(({ targetArn }) => /^arn:aws:lambda:(?!.*Probe)/.test(targetArn));
  for (const { name, region } of all) await schedules.fire(name, region);
  await world.drained();
  await look(world, [east, west]);
};

const resultOf = async (world: World, execution: string): Promise<unknown> => {
  const { output, error, cause } = await world.execution(execution);
  return output === undefined ? { error, cause } : JSON.parse(output);
};

const write = (world: World, place: { cache: string; region: string }): Promise<number> =>
  withPublishedClient(world, place, (client) => client.incr('writes'));

/** `Restart` identifies its installation by its role name. If the name changes, it forgets any pending restarts. */
const rolesOfRestart = (world: World) =>
  [east, west].map((region) => world.lambda.find(deploymentNames(config).restart, region)?.environment.INSTALLATION);
