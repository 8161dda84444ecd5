import type { CreateReplicationGroupMessage, ReplicationGroupMessage } from '@aws-sdk/client-elasticache';
import { expect, test } from '@jest/globals';
import { createElasticache, type ElastiCacheOptions } from '../../sandbox/aws/services/elasticache.ts';
import { createS3 } from '../../sandbox/aws/services/s3.ts';
import { modelWorld } from '../simulation/redis/model-stage.ts';
import { callService } from '../support/call-service.ts';

const account = '111122223333';
const home = { region: 'us-east-1', id: 'catalog' };
const delays = { snapshot: 60_000, exportSnapshot: 30_000, createCluster: 300_000 };
const content = { plain: 'kept', 'with an end': 'kept too' };

/** A bucket policy that gives ElastiCache in a Region full access. */
const allowElastiCache = (region: string) => ({
  Statement: {
    Effect: 'Allow',
    Action: 's3:*',
    Resource: 'arn:aws:s3:::*',
    Principal: { Service: `${region}.elasticache-snapshot.amazonaws.com` },
  },
});

/** A cache in us-east-1 on the Redis model, with one bucket in us-east-1 and one in us-west-2 that do not replicate. */
const cacheToBackUp = ({
  shards = 1,
  behaviour = {},
}: { shards?: number } & Pick<ElastiCacheOptions, 'behaviour'> = {}) => {
  const spec = { ...home, ...(shards > 1 && { shards, clusterEnabled: true }) };
  const { clock, history, network, redis } = modelWorld({ datastores: [{ clusters: [spec], primary: home, content }] });
  const core = { clock, history, network, account };
  const s3 = createS3({ ...core, authorize: () => ({ allowed: true }) });
  for (const region of ['us-east-1', 'us-west-2']) {
    s3.ensureBucket({ name: `backups-${region}`, region, versioned: true, replication: [] });
    s3.setBucketPolicy(`backups-${region}`, allowElastiCache(region));
  }
  const elasticache = createElasticache({ ...core, random: () => 0, s3, dataPlane: redis, delays, behaviour });
  elasticache.addReplicationGroup(spec);
  const call = callService(elasticache.service);
  const west = callService(elasticache.service, 'us-west-2');
  const snapshot = async () => (await call('DescribeSnapshots', { SnapshotName: 'monday' })).Snapshots;
  const take = () =>
    call('CreateSnapshot', {
      SnapshotName: 'monday',
      ...(shards > 1 ? { ReplicationGroupId: 'catalog' } : { CacheClusterId: 'catalog-002' }),
    });
  const toBucket = (TargetBucket = 'backups-us-east-1', TargetSnapshotName = 'catalog/monday') =>
    call('CopySnapshot', { SourceSnapshotName: 'monday', TargetSnapshotName, TargetBucket });
  return {
    clock,
    network,
    redis,
    s3,
    call,
    west,
    snapshot,
    take,
    toBucket,
    /** Takes and exports a backup, and copies its files to the other Region's bucket. */
    backUp: async () => {
      await take();
      await clock.advance(60_000);
      await toBucket();
      await clock.advance(30_000);
      return Array.from({ length: shards }, (_, index) => {
        const key = `catalog/monday-000${index + 1}.rdb`;
        const file = s3.read({ bucket: 'backups-us-east-1', key });
        if (file) s3.write({ bucket: 'backups-us-west-2', key }, file);
        return `arn:aws:s3:::backups-us-west-2/${key}`;
      });
    },
    status: async () =>
      ((await west('DescribeReplicationGroups', {})) as ReplicationGroupMessage).ReplicationGroups?.[0]?.Status,
  };
};

const createRequest = (more: Partial<CreateReplicationGroupMessage> = {}) => ({
  ReplicationGroupId: 'restored',
  ReplicationGroupDescription: 'restored',
  EngineVersion: '8.0',
  ...more,
});
const restored = { region: 'us-west-2', id: 'restored' };

test('a snapshot is taken, exported to S3, and restored in the other Region under its own name', async () => {
  const { clock, redis, call, west, snapshot, take, toBucket, backUp, status } = cacheToBackUp();
  await take();
  expect(await snapshot()).toMatchObject([{ SnapshotStatus: 'creating', CacheClusterId: 'catalog-002' }]);
  expect(await call('DescribeReplicationGroups', {})).toMatchObject({
    ReplicationGroups: [{ Status: 'snapshotting' }],
  });
  await expect(toBucket()).rejects.toMatchObject({ code: 'InvalidSnapshotState' });
  await clock.advance(60_000);
  await call('DeleteSnapshot', { SnapshotName: 'monday' });
  await expect(snapshot()).rejects.toMatchObject({ code: 'SnapshotNotFoundFault' });

  await west('CreateReplicationGroup', createRequest({ SnapshotArns: await backUp() }));
  expect(await status()).toBe('creating');
  await clock.advance(300_000);
  expect(await status()).toBe('available');
  expect(Object.keys(content).map((key) => redis.truth.has(restored, key))).toEqual([true, true]);
  expect(redis.truth.acceptsWrites(restored)).toBe(true);
});

test('in cluster mode, an export has one file per shard, and a restore puts every key into its slot', async () => {
  const { clock, redis, west, backUp } = cacheToBackUp({ shards: 2 });
  const SnapshotArns = await backUp();
  const AutomaticFailoverEnabled = true;
  const without = west(
    'CreateReplicationGroup',
    createRequest({ SnapshotArns, NumNodeGroups: 2, AutomaticFailoverEnabled }),
  );
  await expect(without).rejects.toMatchObject({ code: 'InvalidParameterCombination' });
  const NodeGroupConfiguration = ['0-8191', '8192-16383'].map((Slots) => ({ Slots, ReplicaCount: 1 }));
  await west(
    'CreateReplicationGroup',
    createRequest({ SnapshotArns, NodeGroupConfiguration, AutomaticFailoverEnabled }),
  );
  await clock.advance(300_000);
  expect(Object.keys(content).map((key) => redis.truth.has(restored, key))).toEqual([true, true]);
});

test('an export is rejected if the bucket is missing, in another Region, not writable, or already has the file', async () => {
  const { clock, s3, take, toBucket, backUp } = cacheToBackUp();
  await take();
  await clock.advance(60_000);
  await expect(toBucket('none')).rejects.toThrow('The S3 bucket none does not exist.');
  await expect(toBucket('backups-us-west-2')).rejects.toThrow('is outside of the region.');
  s3.setBucketPolicy('backups-us-east-1', allowElastiCache('us-west-2'));
  await expect(toBucket()).rejects.toThrow('ElastiCache has not been granted READ permissions');
  s3.setBucketPolicy('backups-us-east-1', allowElastiCache('us-east-1'));
  await toBucket();
  await clock.advance(30_000);
  await expect(toBucket()).rejects.toThrow('already contains an object with key catalog/monday-0001.rdb.');
  await expect(backUp()).rejects.toMatchObject({ code: 'SnapshotAlreadyExistsFault' });
});

test('a restore fails if the file is not a backup or AWS has no capacity', async () => {
  const { clock, s3, west, status } = cacheToBackUp({ behaviour: { soldOut: ['cache.r7g.large'] } });
  const key = { bucket: 'backups-us-west-2', key: 'a' };
  const SnapshotArns = ['arn:aws:s3:::backups-us-west-2/a'];
  const create = (CacheNodeType?: string) =>
    west('CreateReplicationGroup', createRequest({ SnapshotArns, ...(CacheNodeType && { CacheNodeType }) }));
  await expect(create()).rejects.toThrow('The S3 object backups-us-west-2/a does not exist.');
  s3.write(key, { size: 1, etag: '"1"', bytes: () => Buffer.from('no RDB') });
  await expect(create()).rejects.toMatchObject({ code: 'InsufficientCacheClusterCapacity' });
  await create('cache.r7g.xlarge');
  await expect(create('cache.r7g.xlarge')).rejects.toMatchObject({ code: 'ReplicationGroupAlreadyExists' });
  await clock.advance(300_000);
  expect(await status()).toBe('create-failed');
  expect(await west('DescribeCacheClusters', {})).toMatchObject({
    CacheClusters: [{ CacheClusterStatus: 'restore-failed' }],
  });
  expect(await west('DescribeEvents', {})).toMatchObject({ Events: [{ SourceIdentifier: 'restored-001' }] });
});

test('optionally, an unknown snapshot returns an empty list, and only the node reports that it is snapshotting', async () => {
  const behaviour = { unknownSnapshot: 'empty', groupDuringNodeSnapshot: 'available' } as const;
  const { call, snapshot, take } = cacheToBackUp({ behaviour });
  expect(await snapshot()).toEqual([]);
  await take();
  expect(await call('DescribeReplicationGroups', {})).toMatchObject({ ReplicationGroups: [{ Status: 'available' }] });
  await expect(take()).rejects.toMatchObject({ code: 'InvalidCacheClusterState' });
});

test('a node allows 20 snapshots in 24 hours, including deleted ones', async () => {
  const { clock, redis, call, take } = cacheToBackUp();
  for (let count = 0; count < 20; count += 1) {
    await take();
    await clock.advance(60_000);
    await call('DeleteSnapshot', { SnapshotName: 'monday' });
  }
  await expect(take()).rejects.toMatchObject({ code: 'SnapshotQuotaExceededFault' });
  // Simulating a day of the model's ticks would take seconds, so the model is stopped first.
  redis.close();
  await clock.advance(86_400_000);
  await take();
});

test('a snapshot makes no progress while its Region is unreachable, and continues afterwards', async () => {
  const { clock, network, take, snapshot } = cacheToBackUp();
  await take();
  network.blackout('us-east-1');
  await clock.advance(600_000);
  expect(await snapshot()).toMatchObject([{ SnapshotStatus: 'creating' }]);
  network.heal('us-east-1');
  await clock.advance(60_000);
  expect(await snapshot()).toMatchObject([{ SnapshotStatus: 'available' }]);
});

test.each([
  ['of the primary node', { shards: 1 }, { SnapshotStatus: 'available', CacheClusterId: 'catalog-001' }],
  ['of every shard', { shards: 2 }, { SnapshotStatus: 'available', NumNodeGroups: 2 }],
  ['that failed, if its nodes are dead', { isDead: true }, { SnapshotStatus: 'failed' }],
])('a deleted cluster leaves a final snapshot %s', async (_, given: { shards?: number; isDead?: boolean }, left) => {
  const { clock, redis, call, snapshot } = cacheToBackUp(given);
  const remove = (FinalSnapshotIdentifier: string) =>
    call('DeleteReplicationGroup', { ReplicationGroupId: 'catalog', FinalSnapshotIdentifier });
  if (given.isDead) redis.nemesis.kill(home);
  await expect(remove('a'.repeat(41))).rejects.toMatchObject({ code: 'InvalidParameterValue' });
  await remove('monday');
  await clock.advance(60_000);
  expect(await call('DescribeReplicationGroups', {})).toMatchObject({ ReplicationGroups: [{ Status: 'deleting' }] });
  await clock.advance(300_000);
  expect(await call('DescribeReplicationGroups', {})).toMatchObject({ ReplicationGroups: [] });
  expect(await snapshot()).toMatchObject([left]);
});
