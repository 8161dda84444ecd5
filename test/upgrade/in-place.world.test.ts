import { afterAll, expect } from '@jest/globals';
import demo from '../../failover.config.ts';
import type { Datastore } from '../../functions/contract/config.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { names } from '../../functions/contract/names.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { withService } from '../../sandbox/application/plan.ts';
import { readAssembly } from '../../sandbox/cloudformation.ts';
import { withPublishedClient } from '../../sandbox/drill/restore/published.ts';
import { makeFirstBackups } from '../../sandbox/world/first-backups.ts';
import { runFirstCacheWatch } from '../../sandbox/world/first-checks.ts';
import { getCloudAssembly, type World } from '../../sandbox/world.ts';
import { runGdf } from '../cli/run-gdf.ts';
import { eventually } from '../support/eventually.ts';
import { east, look, outageUntil, reconcile, run, settledWorld, stop, watch, west } from '../support/world.ts';
import { skipWaits } from '../world/fast-clock.ts';
import {
  findInState,
  happened,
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

const worlds: World[] = [];
afterAll(() => Promise.all(worlds.map((world) => world.stop())));

withRelease(
  `runs that began on ${newestRelease} succeed after an upgrade that turns compact on${skipped}`,
  () => play(),
  10 * minuteMs,
);

const play = async (): Promise<void> => {
  const assembly = readAssembly(await getCloudAssembly({ ...config, compact: true }));
  const { world, stacks } = await deploy(releasedAssembly(newestRelease, config));
  const upgrade = (isEast: boolean) =>
    updateStacks(world, {
      stacks: stacks.filter(({ region }) => (region === east) === isEast),
      assembly,
      runsChecks: !isEast,
    });
  const rolesBefore = rolesOfRestart(world);
  expect(rolesBefore).not.toContain(undefined);

  const { failover, restore } = await loseEast(world);
  await upgrade(false);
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
  await upgrade(true);
  await switchBack(world);
  expect(await write(world, { cache: datastore, region: east })).toBe(2);
  // The restore has started a backup of the new cluster.
  const backup = String(seen.started().find((arn) => arn.includes(`:${names.backup}:`)));
  expect(await skipWaits(world, resultOf(world, backup))).toMatchObject({ outcome: 'complete' });

  await fireChecks(world);
  expect(rolesOfRestart(world)).toEqual(rolesBefore);
  expect(listFailures(world)).toEqual([]);
  await stop(world);
};

/** Returns a world that runs a release's assembly and has a backup. */
const deploy = async (released: string) => {
  const world = await settledWorld({ config, assembly: released, maxWorkers: 30 });
  worlds.push(world);
  const stacks = listLiveStacks(world, released);
  await runFirstCacheWatch(world);
  await withPublishedClient(world, { cache, region: east }, (client) => client.set('item', 'backed up'));
  // The release has no default backups.
  await makeFirstBackups(world, Object.entries(config.backups ?? {}));
  await world.invoke(west, 'Restart');
  return { world, stacks };
};

/** Returns the ARNs of a failover that is waiting for approval and a restore that is waiting for its cluster. */
const loseEast = async (world: World): Promise<{ failover: string; restore: string }> => {
  const seen = watch(world);
  world.blackout(east);
  await outageUntil(world, () => seen.subjects().some((subject) => subject.includes('APPROVE?')));
  const failover = String(findInState(world, { executions: seen.started(), state: 'RequestApproval' }));
  world.elasticache.delays.createCluster = createMs;
  const restore = await world.startExecution(west, { cache }, names.restore);
  await eventually(() => findInState(world, { executions: [restore], state: 'WaitForCluster' }) !== undefined);
  return { failover, restore };
};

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

/** `Restart` identifies its installation by its role name. If the name changes, it forgets any pending restarts. */
const rolesOfRestart = (world: World) =>
  [east, west].map((region) => world.lambda.find(deploymentNames(config).restart, region)?.environment.INSTALLATION);
