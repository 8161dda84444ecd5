import {
  CreateReplicationGroupCommand,
  DescribeReplicationGroupsCommand,
  ElastiCacheClient,
} from '@aws-sdk/client-elasticache';
import { GetObjectCommand, ListObjectsV2Command, S3Client } from '@aws-sdk/client-s3';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Redis } from 'ioredis';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { loadSimulatedConfig } from '../../sandbox/commands/simulated-config.ts';
import { withPublishedClient } from '../../sandbox/drill/restore/published.ts';
import { makeFirstBackups } from '../../sandbox/world/first-backups.ts';
import { runFirstCacheWatch, runFirstChecks } from '../../sandbox/world/first-checks.ts';
import { getCloudAssembly, noWorldDelays, startWorld, type World } from '../../sandbox/world.ts';
import { runGdf } from '../cli/run-gdf.ts';
import { eventually } from '../support/eventually.ts';
import { east, west } from '../support/world.ts';

/** What people can do with the backups' files, on real servers. */
const config = await loadSimulatedConfig({});
const { backupBucket, copyBucket } = deploymentNames(config);

let world: World;
beforeAll(async () => {
  world = await startWorld({
    config,
    assembly: await getCloudAssembly(config),
    delays: noWorldDelays,
    schedules: 'never',
  });
  await runFirstChecks(world);
  await runFirstCacheWatch(world);
  await withPublishedClient(world, { cache: 'catalog', region: east }, async (client) => {
    await client.set('item', 'kept');
    // A snapshot is taken on a replica, if there is one.
    const [, replicas = 0] = /connected_slaves:(\d+)/.exec(await client.info('replication')) ?? [];
    await client.wait(replicas, 0);
  });
  await makeFirstBackups(world);
});
afterAll(() => world.stop());

const findKey = async (suffix: string): Promise<string> => {
  const command = new ListObjectsV2Command({ Bucket: copyBucket(west), Prefix: 'catalog-' });
  const { Contents = [] } = await world.client(S3Client, west).send(command);
  return String(Contents.find(({ Key }) => Key?.endsWith(suffix))?.Key);
};

const createCluster = (ReplicationGroupId: string, SnapshotArns?: string[]) =>
  world.client(ElastiCacheClient, west).send(
    new CreateReplicationGroupCommand({
      ReplicationGroupId,
      ReplicationGroupDescription: 'catalog, restored by hand',
      Engine: 'valkey',
      CacheNodeType: 'cache.r7g.large',
      SnapshotArns,
    }),
  );

test.each([
  [east, backupBucket(east)],
  [west, copyBucket(west)],
])('in %s, even an administrator can download only the manifest', async (region, Bucket) => {
  const download = async (suffix: string) =>
    world.client(S3Client, region).send(new GetObjectCommand({ Bucket, Key: await findKey(suffix) }));
  expect(await (await download('.json')).Body?.transformToString()).toContain('.rdb');
  await expect(download('.rdb')).rejects.toThrow(/explicit deny in a resource-based policy/);
});

test('a person can seed a cluster from the files only if ElastiCache forwards their session', async () => {
  const files = [`arn:aws:s3:::${copyBucket(west)}/${await findKey('.rdb')}`];
  world.elasticache.behaviour.callerCheck = 'direct';
  await expect(createCluster('seeded', files)).rejects.toThrow(/s3:GetObject.*resource-based policy/);
  world.elasticache.behaviour.callerCheck = 'forwarded';
  expect(await createCluster('seeded', files)).toMatchObject({ ReplicationGroup: { Status: 'creating' } });
});

test('without the home Region and the functions, gdf load fills an empty cluster, whatever ElastiCache checks', async () => {
  world.elasticache.behaviour.callerCheck = 'direct';
  await world.orchestrator.remove();
  world.blackout(east);
  const id = 'catalog-usw2';
  await createCluster(id);
  const endpoint = await eventually(async () => {
    const command = new DescribeReplicationGroupsCommand({ ReplicationGroupId: id });
    const [group] = (await world.client(ElastiCacheClient, west).send(command)).ReplicationGroups ?? [];
    expect(group?.Status).toBe('available');
    return group?.NodeGroups?.[0]?.PrimaryEndpoint;
  });
  const address = world.serversOf({ region: west, id })?.addressFor(west, endpoint?.Address ?? '', endpoint?.Port ?? 0);
  if (!address) throw new Error('the new cluster has no server');

  const load = `load catalog --to redis://${address.host}:${address.port} --yes --timeout 3`;
  const environment = { GDF_SANDBOX: '1', GDF_PORT: new URL(world.endpoint).port };
  expect(await runGdf(load.split(' '), environment)).toMatchObject({ status: 0 });
  const client = new Redis(address);
  expect(await client.get('item').finally(() => client.disconnect())).toBe('kept');
});
