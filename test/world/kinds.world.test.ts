import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { buildRunRecord } from '../../sandbox/checkers/run-record.ts';
import { checkers } from '../../sandbox/checkers.ts';
import { loadSimulatedConfig } from '../../sandbox/commands/simulated-config.ts';
import { DrillApplication } from '../../sandbox/drill/application/drill-application.ts';
import { awaitApplication, awaitRestoreRollout } from '../../sandbox/drill/restore/application.ts';
import { fillCache } from '../../sandbox/drill/restore/dataset.ts';
import { withPublishedClient } from '../../sandbox/drill/restore/published.ts';
import { failRegionAndRestore } from '../../sandbox/drill/restore/run.ts';
import { makeFirstBackups } from '../../sandbox/world/first-backups.ts';
import { getCloudAssembly, noWorldDelays, startWorld, type World } from '../../sandbox/world.ts';
import { pageOf } from '../docs/markdown.ts';
import { eventually } from '../support/eventually.ts';
import { east, west } from '../support/world.ts';
import { blockOf, shellAt, withTools } from './break-glass-page.ts';

/** A serverless cache with a user group and a standalone node, on real servers. Both share one Region outage. */
const cacheOf = async (name: string, cacheKind: 'serverless' | 'node') => ({
  ...Object((await loadSimulatedConfig({ cacheKind, tls: cacheKind === 'serverless' })).backups?.catalog),
  replicationGroups: { [east]: `${name}-use1`, [west]: `${name}-usw2` },
  ecsServices: { [west]: [{ cluster: 'production', service: name }] },
  dns: 'none',
});
const backups = { carts: await cacheOf('carts', 'serverless'), pages: await cacheOf('pages', 'node') };
const config = defineConfig({ account: '111122223333', regions: [east, west], datastores: {}, backups });

let world: World;
let applications: DrillApplication[];
beforeAll(async () => {
  const [assembly, behaviour] = [await getCloudAssembly(config), { serverlessExport: 'several' } as const];
  world = await startWorld({ config, assembly, behaviour, delays: noWorldDelays, schedules: 'never' });
  applications = Object.keys(backups).map((cache) => new DrillApplication(world, cache));
});
afterAll(async () => {
  await Promise.all(applications.map((application) => application.stop()));
  await world.stop();
});

test('both kinds are restored with the right values and TTLs, and an unmodified application picks up the new endpoint', async () => {
  // A tenth of these keys have already expired.
  const data = { keys: 100, createdAt: Date.now() - 60_000 };
  const scenes = Object.keys(backups).map((cache, index) => ({
    ...{ world, cache, home: east, standby: west, data },
    ...{ printMessage: () => {}, application: applications[index] },
  }));
  await Promise.all(scenes.map(awaitApplication));
  for (const { cache } of scenes)
    await withPublishedClient(world, { cache, region: east }, (client) => fillCache(client, data));
  const backedUpAt = Date.now();
  await makeFirstBackups(world);
  const results = await Promise.all(
    scenes.map(async (scene) => awaitRestoreRollout(scene, { outcome: await failRegionAndRestore(scene), backedUpAt })),
  );
  expect(results.flatMap(({ checks }) => checks.filter(({ passed }) => !passed))).toEqual([]);
  const restored = { right: 90, application: [{ region: west, restarts: 1 }] };
  expect(results).toMatchObject([restored, restored]);
  expect(world.elasticache.cluster({ region: west, id: 'carts-usw2' })).toMatchObject({
    kind: 'serverless',
    userGroups: ['sandbox'],
    serverless: { CacheUsageLimits: { DataStorage: { Maximum: 10 } } },
  });
  expect(world.elasticache.cluster({ region: west, id: 'pages-usw2' })).toMatchObject({ nodesPerShard: 1 });
  const record = buildRunRecord(world);
  expect(checkers.filter(({ id }) => id.startsWith('N')).flatMap(({ check }) => check(record))).toEqual([]);
});

test('a real server that simulates a serverless cache responds to INFO as AWS does', async () => {
  const answers = await withPublishedClient(world, { cache: 'carts', region: west }, (client) =>
    Promise.all([client.info('keyspace'), client.info()]),
  );
  expect(answers).toEqual(['', expect.stringMatching(/run_id:0\r\n.*port=6380.*cluster_enabled:1/s)]);
});

withTools('the runbook commands restore a serverless cache manually and publish it', async () => {
  const cache = { region: west, id: 'carts-by-hand' };
  const copies = world.history.entries.filter(({ name }) => name === 's3:replicated').map(({ detail }) => detail?.key);
  const file = copies.find((key) => /^carts-.*-0003\.rdb$/.test(String(key)));
  const [create = ''] =
    /aws elasticache create-serverless-cache (.*\\\n)*.*/.exec(pageOf('docs/runbook.md').text) ?? [];
  const creating = await shellAt(world);
  await creating.paste(create.replace('catalog-usw2', cache.id).replace(/catalog-\d+\/\S+/, String(file)));
  creating.close();
  await eventually(() => world.elasticache.status(cache) === 'available');

  const servers = world.serversOf(cache);
  const [[host, ip = ''] = []] = servers?.names() ?? [];
  const shell = await shellAt(world, { ip, ca: servers?.clientOptions.tls?.ca ?? '' });
  await shell.paste(
    blockOf('Break glass', { name: 'carts', cluster: cache.id, group: '', zone: '', serverless: 'yes' }),
  );
  shell.close();
  const parameter = JSON.parse(world.ssm.value(west, '/failover/carts/endpoint') ?? '');
  expect(parameter).toMatchObject({ configuration: host, tls: true, byHand: true });
  expect(await withPublishedClient(world, { cache: 'carts', region: west }, (client) => client.exists('item:0'))).toBe(
    1,
  );
});
