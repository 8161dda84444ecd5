import { afterAll, beforeAll, expect, test } from '@jest/globals';
import demo from '../../failover.config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { withPublishedClient } from '../../sandbox/drill/restore/published.ts';
import { makeFirstBackups } from '../../sandbox/world/first-backups.ts';
import { repeatRestoreChecks, runFirstCacheWatch, runFirstChecks } from '../../sandbox/world/first-checks.ts';
import { seedMetrics } from '../../sandbox/world/seed-metrics.ts';
import { getCloudAssembly, noWorldDelays, startWorld, type World } from '../../sandbox/world.ts';
import { runGdf } from '../cli/run-gdf.ts';
import { parseAlert } from '../explore/pager.ts';
import { eventually } from '../support/eventually.ts';
import { east, west } from '../support/world.ts';
import { type FastClock, startFastClock } from './fast-clock.ts';
import { startWritingTasks } from './writing-tasks.ts';

/**
 * Two DR exercises of a service with a datastore and a backed-up cache, without peering. The servers, gdf, the functions
 * and their schedules are real. AWS is simulated without delays, and its clock skips the waits and the idle period before
 * the clean-up. CloudWatch counts the commands that the servers have really received.
 */
const web = [{ cluster: 'production', service: 'web' }];
const { access, network } = demo.backups?.catalog ?? {};
const shared = {
  access,
  network: Object.fromEntries(
    Object.entries({ ...network }).map(([region, vpc]) => [region, { ...vpc, reachesOthers: false }]),
  ),
  dns: 'none',
  ecsServices: { [east]: web, [west]: web },
};
const restoreAs = (spare: string) => ({ subnetGroup: 'caches', securityGroups: ['sg-0a0a0a0a'], spare });
const config = defineConfig({
  ...demo,
  pager: true,
  datastores: {
    sessions: Object({
      ...shared,
      globalReplicationGroupId: 'ldgnf-sessions',
      replicationGroups: { [east]: 'sessions-use1', [west]: 'sessions-usw2' },
      preference: [west, east],
      policy: { automation: 'approve' },
    }),
  },
  backups: {
    catalog: Object({
      ...demo.backups?.catalog,
      ...shared,
      restore: { [east]: restoreAs('catalog-use1-b'), [west]: restoreAs('catalog-usw2-b') },
    }),
  },
});
const caches = ['sessions', 'catalog'];

let world: World;
let clock: FastClock;
let tasks: ReturnType<typeof startWritingTasks>;

beforeAll(async () => {
  const assembly = await getCloudAssembly(config);
  const running = { schedules: 'running', alarms: 'running', makesFirstBackups: true } as const;
  world = await startWorld({ config, assembly, delays: noWorldDelays, maxWorkers: 40, ...running });
  seedMetrics(world);
  await runFirstChecks(world);
  await runFirstCacheWatch(world);
  await inCache('catalog', east, (client) => client.mset(Object.fromEntries(lasting.map((key) => [key, key]))));
  await makeFirstBackups(world);
  await repeatRestoreChecks(world);
  tasks = startWritingTasks(world);
  clock = startFastClock(world);
  // In AWS, Restart notices the end of a rollout within a minute.
  world.history.follow(({ name, region = '', detail }) => {
    if (name === 'ecs:RolloutState' && detail?.rolloutState === 'COMPLETED') void world.invoke(region, 'Restart');
  });
  await clock.skip(3 * minuteMs);
});
afterAll(async () => {
  clock.stop();
  await tasks.stop();
  await world.stop();
});

const inCache: <T>(cache: string, region: string, work: Parameters<typeof withPublishedClient<T>>[2]) => Promise<T> = (
  cache,
  region,
  work,
) => withPublishedClient(world, { cache, region }, work);

const gdf = async (line: string): Promise<void> => {
  const sandbox = { GDF_SANDBOX: '1', GDF_PORT: new URL(world.endpoint).port, GDF_TIMEOUT: '60' };
  const { status, out, err } = await runGdf(line.split(' '), { ...sandbox, ...clock.environment });
  if (status !== 0) throw new Error(`gdf ${line} exits with ${status}:\n${err}${out}`);
};

const lasting = Array.from({ length: 300 }, (_, index) => `item:${index}`);

/** Stores keys that expire every other second for five minutes, so some do during a move. Returns their expiry times. */
const storeExpiringKeys = async (region: string): Promise<ReadonlyMap<string, number>> => {
  const now = Date.now();
  const keys = new Map(Array.from({ length: 150 }, (_, index) => [`expiring:${index}`, now + (index + 1) * 2000]));
  for (const cache of caches)
    await inCache(cache, region, (client) =>
      Promise.all([...keys].map(([key, at]) => client.set(key, key, 'PXAT', at))),
    );
  return keys;
};

/** Lists the keys whose value or expiry time is wrong, and those that should have expired. */
const findWrongKeys = (cache: string, region: string, expected: ReadonlyMap<string, number>) =>
  inCache(cache, region, async (client) => {
    const wrong: string[] = [];
    for (const [key, expiresAt] of expected) {
      const sentAt = Date.now();
      const [value, expiry] = await Promise.all([client.get(key), client.pexpiretime(key)]);
      const isRight = value === key && expiry === expiresAt && (expiresAt === -1 || expiresAt >= sentAt);
      const hasExpired = expiry === -2 && expiresAt !== -1 && expiresAt <= Date.now();
      if (!isRight && !hasExpired) wrong.push(key);
    }
    return wrong;
  });

const listIncidents = (): readonly string[] =>
  world.history.entries
    .filter(({ kind, name }) => kind === 'notice' && name === deploymentNames(config).pagerTopic)
    .map(parseAlert)
    .flatMap(({ state, key }) => (state === 'OK' ? [] : key));

/** Moves both caches, and compares their data. Running writers may lose only what the backed-up cache gets meanwhile. */
const move = async (to: string, writers: '--writers-stopped' | '--keep-writing'): Promise<void> => {
  const first = tasks.writes.length;
  await eventually(() => caches.every((name) => tasks.writes.slice(first).some(({ cache }) => cache === name)));
  const expiring = await storeExpiringKeys(to === east ? west : east);
  // gdf would wait in real time for CloudWatch to show that the writes have stopped.
  if (writers === '--writers-stopped') await tasks.stopWriting().then(() => clock.skip(2 * minuteMs));
  const [before, restarts] = [tasks.writes.slice(first), countRestarts(to)];

  await gdf(`move --region ${to} ${writers} --yes`);

  tasks.startWriting();
  const last = tasks.writes.length;
  await eventually(() => caches.every((name) => tasks.writes.slice(last).some(({ cache }) => cache === name)));
  for (const name of caches) {
    const mayLose = name === 'catalog' && writers === '--keep-writing';
    const kept = mayLose ? [...before, ...tasks.writes.slice(last)] : tasks.writes.slice(first);
    const keys = [
      ...kept.flatMap(({ cache, key }) => (cache === name ? key : [])),
      ...(name === 'catalog' ? lasting : []),
    ];
    expect(await findWrongKeys(name, to, new Map([...keys.map((key) => [key, -1] as const), ...expiring]))).toEqual([]);
  }
  expect(Math.min(...expiring.values())).toBeLessThan(Date.now());
  expect(countRestarts(to) - restarts).toBe(1);
  // The backup that follows a cutover must end before the next move.
  await clock.skip(2 * minuteMs);
};

const countRestarts = (region: string): number =>
  world.history.entries.filter(
    (each) => each.kind === 'effect' && each.name === 'ecs:UpdateService' && each.region === region,
  ).length;

const listClusters = (): readonly string[] =>
  ['use1', 'use1-b', 'usw2', 'usw2-b'].filter((suffix) =>
    world.elasticache.status({ region: suffix.startsWith('use1') ? east : west, id: `catalog-${suffix}` }),
  );

// Each test continues from the previous one.
test.each([
  [west, '--writers-stopped'],
  [east, '--keep-writing'],
] as const)('a move to %s with %s keeps the data and its expiry times, and restarts the service once', move);

test('a clean-up deletes both old clusters once they have been idle', async () => {
  expect(listClusters()).toEqual(['use1', 'use1-b', 'usw2']);
  await clock.skip(16 * minuteMs);
  await gdf('cleanup catalog catalog-use1 --yes');
  expect(listClusters()).toEqual(['use1-b']);
});

test.each([
  [west, '--keep-writing'],
  [east, '--writers-stopped'],
] as const)('after the clean-up, so does a move to %s with %s', move);

test('none of this has opened an incident, but a switchover that splits the service does', async () => {
  await clock.skip(5 * minuteMs);
  expect(listIncidents()).toEqual([]);
  await gdf(`switchover sessions --region ${west} --yes`);
  await clock.skip(7 * minuteMs);
  expect(listIncidents()).toEqual([expect.stringMatching(/CachesSplit$/)]);
});
