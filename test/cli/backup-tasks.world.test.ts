import { DeleteReplicationGroupCommand, ElastiCacheClient } from '@aws-sdk/client-elasticache';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import demo from '../../failover.config.ts';
import { getBackedUpCache } from '../../functions/backups/cache-entry.ts';
import type { Client } from '../../sandbox/drill/clients/redis-client.ts';
import { withPublishedClient } from '../../sandbox/drill/restore/published.ts';
import { makeFirstBackups } from '../../sandbox/world/first-backups.ts';
import { getCloudAssembly, noWorldDelays, startWorld, type World } from '../../sandbox/world.ts';
import { eventually } from '../support/eventually.ts';
import { east, west } from '../support/world.ts';
import { type FastClock, startFastClock } from '../world/fast-clock.ts';
import { runGdf } from './run-gdf.ts';

/**
 * The tasks in docs/backups.md, on real servers. They need their own sandbox, because the demo cannot restore in its
 * home Region.
 */
let world: World;
let clock: FastClock;
beforeAll(async () => {
  const catalog = getBackedUpCache(demo, 'catalog');
  const restore = { ...catalog.restore, [east]: { subnetGroup: 'caches', securityGroups: ['sg-0a0a0a0a0a0a0a0a0'] } };
  const config = { ...demo, datastores: {}, backups: { catalog: { ...catalog, restore } } };
  const assembly = await getCloudAssembly(config);
  world = await startWorld({ config, assembly, delays: noWorldDelays, schedules: 'never', maxWorkers: 30 });
  clock = startFastClock(world);
});
afterAll(() => {
  clock.stop();
  return world.stop();
});

/** Runs a command once both Regions agree on the active cluster. Returns its standard output. */
const gdf = async (line: string, status = 0): Promise<string> => {
  await Promise.all([east, west].map((region) => world.invoke(region, 'WatchCaches')));
  const ran = await runGdf(line.split(' '), {
    GDF_SANDBOX: '1',
    GDF_PORT: new URL(world.endpoint).port,
    GDF_TIMEOUT: '60',
    ...clock.environment,
  });
  if (ran.status !== status) throw new Error(`gdf ${line} exits with ${ran.status}:\n${ran.err}${ran.out}`);
  return ran.out;
};

const deleteAsPrinted = async (text: string): Promise<void> => {
  const deletion =
    /delete-replication-group --region (\S+) --replication-group-id (\S+) --final-snapshot-identifier ([\w-]+)/;
  expect(text).toMatch(/create-snapshot .* --cache-cluster-id catalog-use1-001 /);
  expect(text).toMatch(deletion);
  const [, region = '', id = '', FinalSnapshotIdentifier] = deletion.exec(text) ?? [];
  await deleteCluster(region, id, FinalSnapshotIdentifier);
};

const deleteCluster = async (region: string, id: string, FinalSnapshotIdentifier?: string): Promise<void> => {
  await eventually(() => world.elasticache.status({ region, id }) === 'available');
  const command = new DeleteReplicationGroupCommand({ ReplicationGroupId: id, FinalSnapshotIdentifier });
  await world.client(ElastiCacheClient, region).send(command);
  await eventually(() => world.elasticache.status({ region, id }) === undefined);
};

const inCache = <T>(region: string, work: (client: Client) => Promise<T>): Promise<T> =>
  withPublishedClient(world, { cache: 'catalog', region }, work);

/** Returns the value and expiry time of each of the application's keys. */
const readContents = async (client: Client) => {
  const keys = (await client.keys('app:*')).sort();
  return Promise.all(keys.map(async (key) => [key, await client.get(key), await client.pexpiretime(key)]));
};

/** Changes two keys and adds one. Returns the resulting cache contents. */
const write = (region: string, value: string) =>
  inCache(region, async (client) => {
    await client.mset('app:plain', value, `app:${value}`, 'new');
    await client.set('app:expiring', value, 'EX', 3600);
    await client.wait(1, 10_000);
    return readContents(client);
  });

test('a rollback in the same Region, a move and a failback each preserve the values and expiry times', async () => {
  await world.invoke(east, 'WatchCaches');
  const good = await write(east, 'good');
  await makeFirstBackups(world);
  await write(east, 'damaged');
  const [{ backups }] = JSON.parse(await gdf('backups --json'));
  const rollback = `restore --backup ${backups[0].backup} --region ${east} --yes`;
  await deleteAsPrinted(await gdf(rollback, 1));
  await gdf(rollback);
  expect(await inCache(east, readContents)).toEqual(good);

  const atHome = await write(east, 'home');
  const moved = await gdf('restore --fresh --yes');
  expect(await inCache(west, readContents)).toEqual(atHome);

  const away = await write(west, 'away');
  expect(moved).toContain('gdf cleanup catalog');
  // `gdf cleanup` would wait for 15 idle minutes, during which this world's health checks do not run.
  await deleteCluster(east, 'catalog-use1');
  await gdf(`restore --fresh --region ${east} --yes`);
  expect(await inCache(east, readContents)).toEqual(away);
});
