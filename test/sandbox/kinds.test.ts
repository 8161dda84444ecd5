import { expect, test } from '@jest/globals';
import { getLayoutForKind } from '../../sandbox/aws/services/elasticache/names.ts';
import { type Behaviour, createElasticache } from '../../sandbox/aws/services/elasticache.ts';
import { createS3 } from '../../sandbox/aws/services/s3.ts';
import { modelWorld } from '../simulation/redis/model-stage.ts';
import { callService } from '../support/call-service.ts';

const home = { region: 'us-east-1', id: 'carts' };
const restored = { ...home, id: 'restored' };
const bucket = 'backups';
const content = Object.fromEntries(Array.from({ length: 6 }, (_, index) => [`cart:${index}`, 'full']));
const delays = {
  snapshot: 1000,
  exportSnapshot: 1000,
  nextExportedFile: 1000,
  createCluster: 1000,
  deleteCluster: 1000,
};
const Principal = { Service: 'us-east-1.elasticache-snapshot.amazonaws.com' };
const monday = { ServerlessCacheSnapshotName: 'monday' };

/** A cache of this kind on the Redis model, and a bucket. `finish` makes a call and waits for its effect. */
const accountWith = (kind: 'node' | 'serverless', behaviour: Partial<Behaviour> = {}) => {
  const spec = { ...home, ...getLayoutForKind(kind), tls: kind === 'serverless', tags: { team: 'shop' } };
  const { clock, history, network, redis } = modelWorld({
    datastores: [{ clusters: [{ ...spec, password: 'secret' }], primary: home, content }],
  });
  const core = { clock, history, network, account: '111122223333' };
  const s3 = createS3({ ...core, authorize: () => ({ allowed: true }) });
  s3.ensureBucket({ name: bucket, region: home.region, versioned: true, replication: [] });
  s3.setBucketPolicy(bucket, { Statement: { Effect: 'Allow', Action: 's3:*', Resource: 'arn:aws:s3:::*', Principal } });
  const elasticache = createElasticache({ ...core, random: () => 0, s3, dataPlane: redis, delays, behaviour });
  elasticache.addReplicationGroup(spec);
  const call = callService(elasticache.service);
  const finish = async (operation: string, input: object) => {
    await call(operation, input);
    await clock.advance(5000);
  };
  const keys = async () =>
    (
      (await callService(s3.service)('ListObjectsV2', { Bucket: bucket })).Contents as { Key: string }[] | undefined
    )?.map(({ Key }) => Key) ?? [];
  const take = () => finish('CreateServerlessCacheSnapshot', { ...monday, ServerlessCacheName: 'carts' });
  const backUp = async () => {
    await take();
    await finish('ExportServerlessCacheSnapshot', { ...monday, S3BucketName: bucket });
    return (await keys()).map((key) => `arn:aws:s3:::${bucket}/${key}`);
  };
  return { clock, redis, s3, elasticache, call, finish, keys, take, backUp };
};

const createRequest = (more: object = {}) => ({ ServerlessCacheName: 'restored', Engine: 'valkey', ...more });
const arnOf = (resource: string) => ({ ResourceName: `arn:aws:elasticache:us-east-1:111122223333:${resource}` });
const tags = { TagList: [{ Key: 'team', Value: 'shop' }] };

test('a standalone node is not a replication group, and a replication group can reuse its id once it is deleted', async () => {
  const { redis, call, finish } = accountWith('node');
  const Endpoint = { Address: 'carts.sbx001.0001.use1.cache.amazonaws.com' };
  const { CacheClusters } = await call('DescribeCacheClusters', { CacheClusterId: 'carts', ShowCacheNodeInfo: true });
  expect(CacheClusters).toMatchObject([{ CacheNodes: [{ Endpoint }] }]);
  expect(CacheClusters).not.toHaveProperty('0.ReplicationGroupId');
  expect(await call('DescribeReplicationGroups', {})).toEqual({ ReplicationGroups: [] });
  expect(await call('ListTagsForResource', arnOf('cluster:carts'))).toEqual(tags);
  for (const operation of ['DescribeReplicationGroups', 'DeleteReplicationGroup', 'CreateSnapshot'])
    await expect(call(operation, { ReplicationGroupId: 'carts', SnapshotName: 'a' })).rejects.toMatchObject({
      code: 'ReplicationGroupNotFoundFault',
    });

  await finish('DeleteCacheCluster', { CacheClusterId: 'carts', FinalSnapshotIdentifier: 'last' });
  await finish('CopySnapshot', { SourceSnapshotName: 'last', TargetSnapshotName: 'last', TargetBucket: bucket });
  const SnapshotArns = [`arn:aws:s3:::${bucket}/last-0001.rdb`];
  await finish('CreateReplicationGroup', {
    ReplicationGroupId: 'carts',
    ReplicationGroupDescription: 'a',
    SnapshotArns,
  });
  expect(redis.truth.keys(home)).toBe(6);
  await expect(call('DescribeCacheClusters', { CacheClusterId: 'carts' })).rejects.toMatchObject({
    code: 'CacheClusterNotFound',
  });
});

test('only the serverless API calls find a serverless cache or its snapshots', async () => {
  const { call, take } = accountWith('serverless');
  await take();
  expect(await call('DescribeServerlessCaches', {})).toMatchObject({
    ServerlessCaches: [
      { Status: 'available', Endpoint: { Address: 'carts-sbx001.serverless.use1.cache.amazonaws.com' } },
    ],
  });
  expect(await call('ListTagsForResource', arnOf('serverlesscache:carts'))).toEqual(tags);
  expect(await call('DescribeReplicationGroups', {})).toEqual({ ReplicationGroups: [] });
  expect(await call('DescribeCacheClusters', {})).toEqual({ CacheClusters: [] });
  expect(await call('DescribeSnapshots', {})).toEqual({ Snapshots: [] });
  await expect(call('DeleteCacheCluster', { CacheClusterId: 'carts' })).rejects.toThrow('not found');
});

test.each([
  ['folder', ['monday/monday-0001.rdb']],
  ['flat', ['monday-0001.rdb']],
  ['bare', ['monday.rdb']],
  ['several', ['monday/monday-0001.rdb', 'monday/monday-0002.rdb', 'monday/monday-0003.rdb']],
  ['unexpected', ['monday/parts/0001.gz']],
] as const)('an export with the layout %s is restored with all keys', async (serverlessExport, files) => {
  const { redis, finish, keys, backUp } = accountWith('serverless', { serverlessExport });
  await finish('CreateServerlessCache', createRequest({ SnapshotArnsToRestore: await backUp() }));
  expect(await keys()).toEqual(files);
  expect(redis.truth.keys(restored)).toBe(6);
});

test.each([
  [{}, 'exporting'],
  [{ showsExporting: false }, 'available'],
  [{ serverlessStates: 'upper' }, 'EXPORTING'],
] as const)('with %j, a snapshot is %s between two files and cannot be deleted', async (behaviour, Status) => {
  const { clock, call, keys, take } = accountWith('serverless', { serverlessExport: 'several', ...behaviour });
  await take();
  await call('ExportServerlessCacheSnapshot', { ...monday, S3BucketName: bucket });
  await clock.advance(1500);
  expect(await keys()).toHaveLength(1);
  expect(await call('DescribeServerlessCacheSnapshots', monday)).toMatchObject({
    ServerlessCacheSnapshots: [{ Status }],
  });
  await expect(call('DeleteServerlessCacheSnapshot', monday)).rejects.toMatchObject({
    code: 'InvalidServerlessCacheSnapshotStateFault',
  });
});

test.each([
  ['create-failed', 'create-failed', 0],
  ['empty', 'available', 0],
  ['first-file', 'available', 2],
] as const)('a creation from S3 that is %s ends as %s, with %i keys', async (serverlessFromS3, Status, keys) => {
  const { redis, call, finish, backUp } = accountWith('serverless', { serverlessExport: 'several', serverlessFromS3 });
  await finish('CreateServerlessCache', createRequest({ SnapshotArnsToRestore: await backUp() }));
  expect(await call('DescribeServerlessCaches', createRequest())).toMatchObject({ ServerlessCaches: [{ Status }] });
  expect(redis.truth.keys(restored)).toBe(keys);
});

const file = { SnapshotArnsToRestore: [`arn:aws:s3:::${bucket}/none.rdb`] };

test.each<[object, Partial<Behaviour>, string]>([
  [{ ServerlessCacheName: 'carts' }, {}, 'already exists'],
  [{ SubnetIds: ['subnet-1'] }, { resourceFaults: { 'subnet-1': 'absent' } }, 'subnet-1 does not exist'],
  [{ SecurityGroupIds: ['sg-1'] }, { resourceFaults: { 'sg-1': 'unfit' } }, 'sg-1 does not exist or cannot be used'],
  [{ UserGroupId: 'shop' }, { resourceFaults: { shop: 'absent' } }, 'User group shop not found'],
  [{ MajorEngineVersion: '8.1' }, {}, 'no major version 8.1'],
  [file, {}, 'none.rdb does not exist'],
  [file, { serverlessFromS3: 'refused' }, 'is not the ARN of a snapshot'],
])('the serverless cache %j is rejected, given %j', async (more, behaviour, message) => {
  await expect(accountWith('serverless', behaviour).call('CreateServerlessCache', createRequest(more))).rejects.toThrow(
    message,
  );
});

test('a Region allows 40 serverless caches, and each allows 24 snapshots per day', async () => {
  const { call, take } = accountWith('serverless');
  for (let count = 0; count < 24; count += 1) {
    await take();
    await call('DeleteServerlessCacheSnapshot', monday);
  }
  await expect(take()).rejects.toMatchObject({ code: 'ServerlessCacheSnapshotQuotaExceededFault' });
  for (let count = 1; count < 40; count += 1)
    await call('CreateServerlessCache', createRequest({ ServerlessCacheName: `c${count}` }));
  await expect(call('CreateServerlessCache', createRequest())).rejects.toMatchObject({
    code: 'ServerlessCacheQuotaForCustomerExceededFault',
  });
});

test('a deleted serverless cache leaves its final snapshot, which can only be exported to a bucket with a policy', async () => {
  const { s3, elasticache, call, finish } = accountWith('serverless');
  await expect(call('DescribeServerlessCacheSnapshots', monday)).rejects.toThrow('not found');
  elasticache.behaviour.unknownServerlessSnapshot = 'empty';
  expect(await call('DescribeServerlessCacheSnapshots', monday)).toEqual({ ServerlessCacheSnapshots: [] });
  await finish('DeleteServerlessCache', { ServerlessCacheName: 'carts', FinalSnapshotName: 'monday' });
  expect(await call('DescribeServerlessCaches', {})).toEqual({ ServerlessCaches: [] });
  s3.setBucketPolicy(bucket, { Statement: [] });
  await expect(call('ExportServerlessCacheSnapshot', { ...monday, S3BucketName: bucket })).rejects.toThrow(
    'has not been granted',
  );
});

/** Requests INFO sections from the serverless cache, as a function does. */
const answersTo = async (
  { clock, redis }: ReturnType<typeof accountWith>,
  sections: readonly string[],
  password = 'secret',
) => {
  const host = redis.endpoints(home).configuration ?? '';
  const target = { host, port: 6379, tls: true, cluster: true, credentials: { username: 'app', password } };
  const answers = redis
    .networkFrom(home.region)
    .open({ host, port: 6379, servername: host }, target)
    .then(({ call }) => Promise.all(sections.map((section) => call('INFO', section))))
    .catch((error) => [error.message]);
  await clock.advance(1000);
  return (await answers).join('');
};

test("a serverless cache's INFO shows its role, but no keyspace or replication id", async () => {
  const text = await answersTo(accountWith('serverless'), ['keyspace', 'replication']);
  expect(text).toMatch(/^# Replication\r\nrole:master.*port=6380/s);
  expect(text).not.toMatch(/replid|keys=/);
});

test.each([
  ['carts/?Action=connect&ResourceType=ServerlessCache', 'role:master'],
  ['carts/?Action=connect', 'WRONGPASS'],
])('the model responds to the IAM token %s with %s', async (token, answer) => {
  expect(await answersTo(accountWith('serverless'), ['replication'], token)).toContain(answer);
});

test('each subnet has its own zone, and an invalid subnet is missing or in another VPC', async () => {
  const [ec2] = accountWith('serverless', { resourceFaults: { gone: 'absent', far: 'unfit' } }).elasticache.neighbours;
  const found = [];
  for (const id of ['one', 'two', 'one', 'gone', 'far'])
    found.push(await callService(Object(ec2))('DescribeSubnets', { 'subnet-id': id }));
  const inZone = (zone: string, vpc = 1) => [
    { availabilityZone: `us-east-1${zone}`, vpcId: `vpc-${'0'.repeat(16)}${vpc}` },
  ];
  expect(found).toMatchObject([inZone('a'), inZone('b'), inZone('a'), [], inZone('c', 2)]);
});
