import { afterAll, beforeAll, expect, test } from '@jest/globals';
import demo from '../../failover.config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { names } from '../../functions/contract/names.ts';
import { withPublishedClient } from '../../sandbox/drill/restore/published.ts';
import { makeFirstBackups } from '../../sandbox/world/first-backups.ts';
import { runFirstChecks } from '../../sandbox/world/first-checks.ts';
import { getCloudAssembly, noWorldDelays, startWorld, type World } from '../../sandbox/world.ts';
import { runGdf } from '../cli/run-gdf.ts';
import { eventually } from '../support/eventually.ts';
import { east, west } from '../support/world.ts';

/** A configuration that names only a datastore, on real servers. */
const sessions = { ...Object(demo.datastores.sessions), dns: 'none', clientAlarms: [], gameDays: undefined };
const config = defineConfig({ ...Object(demo), datastores: { sessions }, backups: undefined });

let world: World;
const gdf = (line: string) => runGdf(line.split(' '), { GDF_SANDBOX: '1', GDF_PORT: new URL(world.endpoint).port });
const inCache: <T>(region: string, use: Parameters<typeof withPublishedClient<T>>[2]) => Promise<T> = (region, use) =>
  withPublishedClient(world, { cache: 'sessions', region }, use);

const runChecks = async (): Promise<void> => {
  for (const region of [east, west]) await world.invoke(region, 'Probe', { looks: 1 });
  for (const region of [east, west]) await world.invoke(region, 'Reconcile');
};

beforeAll(async () => {
  world = await startWorld({
    config,
    assembly: await getCloudAssembly(config),
    delays: noWorldDelays,
    schedules: 'never',
  });
  await runFirstChecks(world);
  await inCache(east, async (client) => {
    await client.set('session', 'kept');
    // A snapshot is taken on a replica, if there is one.
    const [, replicas = 0] = /connected_slaves:(\d+)/.exec(await client.info('replication')) ?? [];
    await client.wait(replicas, 0);
  });
  await makeFirstBackups(world);
});
afterAll(() => world.stop());

/** Flushes the primary, waits for the page, and runs the page's command. Returns the key's value afterwards. */
const flushAndLoad = async (region: string): Promise<string | null> => {
  // A flush shows as a heartbeat count that drops by more than half.
  for (let round = 0; round < 4; round++) await runChecks();
  const from = world.history.entries.length;
  await inCache(region, (client) => client.flushall());
  const command = await eventually(async () => {
    await runChecks();
    const pages = JSON.stringify(world.history.entries.slice(from).filter(({ kind }) => kind === 'page'));
    expect(pages).toContain(`DATA LOST: sessions in ${region}`);
    return /gdf (load [\w -]+)/.exec(pages)?.[1];
  });
  expect(await gdf(`${command} --yes`)).toMatchObject({ status: 0 });
  return inCache(region, (client) => client.get('session'));
};

test("a flush is paged and undone by the page's command, also after the primary has moved", async () => {
  expect(await flushAndLoad(east)).toBe('kept');
  expect(await gdf(`switchover sessions --region ${west} --yes`)).toMatchObject({ status: 0 });
  expect(world.ssm.value(west, names.endpointParameter('sessions'))).toContain(`"primaryRegion":"${west}"`);
  // Within two minutes, a second loss counts as the same one.
  world.advance(3 * 60_000);
  expect(await flushAndLoad(west)).toBe('kept');
});
