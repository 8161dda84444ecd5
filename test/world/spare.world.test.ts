import { afterAll, beforeAll, expect, test } from '@jest/globals';
import demo from '../../failover.config.ts';
import type { BackedUpCache } from '../../functions/contract/backups.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { names } from '../../functions/contract/names.ts';
import { actions } from '../../sandbox/commands/actions.ts';
import type { Client } from '../../sandbox/drill/clients/redis-client.ts';
import { compareWithDataset, fillCache } from '../../sandbox/drill/restore/dataset.ts';
import { withPublishedClient } from '../../sandbox/drill/restore/published.ts';
import { makeFirstBackups } from '../../sandbox/world/first-backups.ts';
import { runFirstCacheWatch } from '../../sandbox/world/first-checks.ts';
import { getCloudAssembly, noWorldDelays, startWorld, type World } from '../../sandbox/world.ts';
import { skipWaits } from './fast-clock.ts';

/** Two clusters for one cache in a Region, on real servers with TLS and a user group. */
const [home, cache] = ['us-east-1', 'catalog'];
const place = { subnetGroup: 'caches', securityGroups: ['sg-0a0a0a0a'], userGroups: ['app'] };
const catalog = {
  ...(demo.backups?.catalog as BackedUpCache),
  access: { tls: true, auth: { iam: { user: 'failover' } } },
  restore: { [home]: { ...place, spare: 'catalog-use1-b' }, 'us-west-2': place },
};
const config = defineConfig({ account: demo.account, regions: demo.regions, datastores: {}, backups: { catalog } });

let world: World;
beforeAll(async () => {
  world = await startWorld({
    config,
    assembly: await getCloudAssembly(config),
    delays: noWorldDelays,
    schedules: 'never',
  });
  await runFirstCacheWatch(world);
});
afterAll(() => world.stop());

const asClient = <T>(work: (client: Client) => Promise<T>) => withPublishedClient(world, { cache, region: home }, work);

const restore = async (request: object) => {
  const started = await world.startExecution(home, { cache, ...request }, names.restore);
  const { output, cause } = await skipWaits(world, world.execution(started));
  return JSON.parse(output ?? JSON.stringify({ cause }));
};

test('a rollback alongside the active cluster, and back again, preserves the values and TTLs', async () => {
  // A tenth of these keys have already expired.
  const data = { keys: 200, createdAt: Date.now() - 60_000 };
  await asClient((client) => fillCache(client, data));
  await makeFirstBackups(world);
  const { backup } = await restore({ dryRun: true });
  const endsAt = Date.now() + 600_000;
  await asClient((client) => client.multi().del('item:0').set('item:6', 'damaged', 'PXAT', endsAt).exec());
  const seen = () =>
    asClient(async (client) => ({
      ...(await compareWithDataset(client, data, Date.now)),
      damaged: [await client.get('item:6'), await client.call('PEXPIRETIME', 'item:6')],
    }));
  const live = { expected: 180, right: 178, undead: 0, damaged: ['damaged', endsAt] };

  expect(await restore({ backup })).toMatchObject({ outcome: 'held', replicationGroupId: 'catalog-use1-b' });
  expect(await seen()).toEqual(live);
  expect(await restore({ existing: true, clusterId: 'catalog-use1-b' })).toMatchObject({ outcome: 'published' });
  expect(await seen()).toMatchObject({ expected: 180, right: 180, undead: 0 });
  expect(await restore({ existing: true, clusterId: 'catalog-use1', accept: true })).toMatchObject({
    outcome: 'published',
  });
  expect(await seen()).toEqual(live);
});

test("the sandbox's commands act on the active cluster", async () => {
  expect(await restore({ existing: true, clusterId: 'catalog-use1-b', accept: true })).toMatchObject({
    outcome: 'published',
  });
  const write = async () => (await actions.write(world, [cache]))[0];
  expect(await write()).toContain('catalog-use1-b in us-east-1 accepted the write: writes:parameter is 1');
  expect(actions.addresses(world).join('\n')).toMatch(
    /127\.0\.1\.1 master\.catalog-use1\..*51 master\.catalog-use1-b\./s,
  );
  await actions.kill(world, [cache]);
  expect(await write()).toContain('FAILED');
  expect(actions.status(world).join('\n')).toMatch(/available +catalog-use1\n.*dead +catalog-use1-b, in use/);
  await actions.revive(world, [cache]);
  expect(await write()).toContain('writes:parameter is 1');
  await expect(actions.kill(world, ['sessions'])).rejects.toThrow('choose from catalog');
});
