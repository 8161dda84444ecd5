import { afterAll, beforeAll, expect, test } from '@jest/globals';
import demo from '../../failover.config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { loadSimulatedConfig } from '../../sandbox/commands/simulated-config.ts';
import type { Client } from '../../sandbox/drill/clients/redis-client.ts';
import { withPublishedClient } from '../../sandbox/drill/restore/published.ts';
import { makeFirstBackups } from '../../sandbox/world/first-backups.ts';
import { runFirstCacheWatch } from '../../sandbox/world/first-checks.ts';
import { Cleanup } from '../../sandbox/world/options.ts';
import { getCloudAssembly, noWorldDelays, startWorld, type World } from '../../sandbox/world.ts';
import { runGdf } from '../cli/run-gdf.ts';
import { eventually } from '../support/eventually.ts';
import { east, west } from '../support/world.ts';
import { type FastClock, startFastClock } from './fast-clock.ts';

const catalog = { ...Object((await loadSimulatedConfig({ tls: true })).backups?.catalog), dns: 'none' };
const config = defineConfig({ account: demo.account, regions: demo.regions, datastores: {}, backups: { catalog } });

const cleanup = new Cleanup();
let world: World;
let clock: FastClock;
beforeAll(async () => {
  const assembly = await getCloudAssembly(config);
  world = await startWorld({ config, assembly, delays: noWorldDelays, schedules: 'never' });
  cleanup.add(world.stop);
  await runFirstCacheWatch(world);
  await inCache(east, (client) => write(client, { early: 'a', changed: 'before' }));
  await makeFirstBackups(world);
  clock = startFastClock(world);
  cleanup.add(clock.stop);
});
afterAll(() => cleanup.run());

const inCache = <T>(region: string, work: (client: Client) => Promise<T>): Promise<T> =>
  withPublishedClient(world, { cache: 'catalog', region }, work);

/** A snapshot is taken on the replica. */
const write = async (client: Client, values: Record<string, string>): Promise<void> => {
  await client.mset(values);
  await client.wait(1, 0);
};

const succeed = async (line: string): Promise<string> => {
  const environment = { GDF_SANDBOX: '1', GDF_PORT: new URL(world.endpoint).port, GDF_TIMEOUT: '60' };
  const { status, out, err } = await runGdf(line.split(' '), { ...environment, ...clock.environment });
  if (status !== 0) throw new Error(`gdf ${line} exits with ${status}:\n${err}${out}`);
  return err + out;
};

test("on real servers, the page's one command brings back the keys that a restore has left behind", async () => {
  await inCache(east, (client) => write(client, { stranded: 'b', changed: 'on the old cluster' }));
  await runFirstCacheWatch(world);
  await succeed(`restore catalog --region ${west} --keep-clients --yes`);
  await succeed(`restore catalog --region ${west} --existing --accept --yes`);
  await inCache(west, (client) => client.set('changed', 'on the active cluster'));
  const read = () => inCache(west, (client) => client.mget('early', 'stranded', 'changed'));
  expect(await read()).toEqual(['a', null, 'on the active cluster']);

  const advised = await eventually(async () => {
    await clock.skip(minuteMs);
    await runFirstCacheWatch(world);
    const messages = world.history.entries.flatMap(({ kind, detail }) =>
      kind === 'page' ? String(detail?.message) : [],
    );
    return /(?<=gdf )load .*/.exec(messages.join('\n'))?.[0] ?? false;
  });
  expect(await succeed(`${advised} --yes`)).toMatch(/old cluster catalog-use1.*Added 1 key/s);
  expect(await read()).toEqual(['a', 'b', 'on the active cluster']);
});
