import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { names } from '../../functions/contract/names.ts';
import { type ConfigFlags, loadSimulatedConfig } from '../../sandbox/commands/simulated-config.ts';
import { withPublishedClient } from '../../sandbox/drill/restore/published.ts';
import { makeFirstBackups } from '../../sandbox/world/first-backups.ts';
import { runFirstCacheWatch } from '../../sandbox/world/first-checks.ts';
import { getCloudAssembly, noWorldDelays, startWorld, type World } from '../../sandbox/world.ts';
import { eventually } from '../support/eventually.ts';
import { east, west } from '../support/world.ts';
import { skipWaits } from './fast-clock.ts';

/**
 * Each kind of cache on real servers: an empty restore in the recovery Region, followed by a restore in the home
 * Region.
 */
const kinds: Readonly<Record<string, ConfigFlags>> = {
  group: {},
  sharded: { clusterMode: true },
  node: { cacheKind: 'node' },
  serverless: { cacheKind: 'serverless', tls: true },
};
const cacheOf = async ([name, flags]: readonly [string, ConfigFlags]) => {
  const cache = Object((await loadSimulatedConfig(flags)).backups?.catalog);
  const { spare: _, ...place } = cache.restore[west];
  const restore = { [west]: place, [east]: { ...place, spare: `${name}-use1-b` } };
  const replicationGroups = { [east]: `${name}-use1`, [west]: `${name}-usw2` };
  return [name, { ...cache, replicationGroups, restore, dns: 'none' }];
};
const backups = Object.fromEntries(await Promise.all(Object.entries(kinds).map(cacheOf)));
const config = defineConfig({ account: '111122223333', regions: [east, west], datastores: {}, backups });
const jobs = Array.from({ length: 200 }, (_, index) => `job:${index}`);

let world: World;
beforeAll(async () => {
  const assembly = await getCloudAssembly(config);
  world = await startWorld({ config, assembly, delays: noWorldDelays, schedules: 'never', maxWorkers: 30 });
  await runFirstCacheWatch(world);
  for (const cache of Object.keys(kinds))
    await withPublishedClient(world, { cache, region: east }, (client) =>
      Promise.all(jobs.map((key) => client.set(key, key))),
    );
  await makeFirstBackups(world);
});
afterAll(() => world.stop());

const restore = async (region: string, request: object) => {
  const { output, cause } = await world.execution(await world.startExecution(region, request, names.restore));
  return JSON.parse(output ?? JSON.stringify({ cause }));
};

const jobsIn = (cache: string, region: string): Promise<unknown[]> =>
  withPublishedClient(world, { cache, region }, async (client) =>
    (await Promise.all(jobs.map((key) => client.get(key)))).filter(Boolean),
  );

const emptyAndRestore = async (cache: string) => {
  const before = await jobsIn(cache, east);
  expect(await restore(west, { cache, empty: true })).toMatchObject({ outcome: 'held', obstacles: [] });
  expect(await restore(west, { cache, existing: true, accept: true })).toMatchObject({ outcome: 'published' });
  const afterEmpty = await jobsIn(cache, west);

  // The move has started a backup of the empty cluster.
  const copies = () => world.history.entries.filter(({ name }) => name === 's3:replicated').map(({ detail }) => detail);
  const isManifest = new RegExp(`^${cache}-\\d+\\.json$`);
  await eventually(() =>
    copies().some(
      (each) =>
        isManifest.test(String(each?.key)) && JSON.stringify(each).includes(deploymentNames(config).copyBucket(east)),
    ),
  );
  const clusterId = `${cache}-use1-b`;
  expect(await restore(east, { cache, clusterId })).toMatchObject({ outcome: 'held', obstacles: [] });
  expect(await restore(east, { cache, clusterId, existing: true })).toMatchObject({ outcome: 'published' });
  return [cache, [before, afterEmpty, await jobsIn(cache, east)].map(({ length }) => length)];
};

test('neither an empty restore nor the next restore brings back any old keys', async () => {
  const counts = await skipWaits(world, Promise.all(Object.keys(kinds).map(emptyAndRestore)));
  expect(counts).toEqual(Object.keys(kinds).map((cache) => [cache, [200, 0, 0]]));
}, 400_000);
