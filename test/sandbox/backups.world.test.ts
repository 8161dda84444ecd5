import { afterEach, expect, test } from '@jest/globals';
import { Redis } from 'ioredis';
import { createElasticache, noDelays } from '../../sandbox/aws/services/elasticache.ts';
import { createS3 } from '../../sandbox/aws/services/s3.ts';
import { realClock } from '../../sandbox/clock.ts';
import { History } from '../../sandbox/history.ts';
import { Network } from '../../sandbox/network.ts';
import { startWorldRedis } from '../../sandbox/world/redis-servers.ts';
import { callService } from '../support/call-service.ts';
import { eventually } from '../support/eventually.ts';

const account = '111122223333';
const home = { region: 'us-east-1', id: 'catalog' };
const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
});

/** A cache in one Region on real servers, and a bucket that ElastiCache may use. */
const world = async (cache: object = {}) => {
  const history = new History(realClock);
  const network = new Network(['us-east-1', 'us-west-2'], history);
  const redis = await startWorldRedis({
    network,
    port: 0,
    datastores: [{ name: 'catalog', primary: home, secondaries: [], ...cache }],
    onStarted: (servers) => ends.push(servers.stop),
  });
  const core = { clock: realClock, history, network, account };
  const s3 = createS3({ ...core, authorize: () => ({ allowed: true }) });
  s3.ensureBucket({ name: 'backups', region: 'us-east-1', versioned: true, replication: [] });
  const Principal = { Service: 'us-east-1.elasticache-snapshot.amazonaws.com' };
  s3.setBucketPolicy('backups', { Statement: { Effect: 'Allow', Principal, Action: 's3:*', Resource: '*' } });
  const elasticache = createElasticache({ ...core, random: () => 0, s3, dataPlane: redis, delays: noDelays });
  const port = redis.of.get('catalog')?.port ?? 0;
  elasticache.addReplicationGroup({ ...home, port });
  const client = (cluster: string) => {
    const host = `${cluster}.sbx001.ng.0001.use1.cache.amazonaws.com`;
    const client = new Redis({ host: redis.names().get(host) ?? '', port, maxRetriesPerRequest: 1 });
    ends.push(() => client.disconnect());
    return client;
  };
  return { call: callService(elasticache.service), client, port, s3, redis };
};

test("a restored cache has the backup's data, with the same expiry times", async () => {
  const { call, client, port, s3 } = await world();
  const cache = client('catalog');
  await cache.set('plain', 'kept');
  await cache.set('short', 'gone by then', 'PX', 300);
  await cache.set('long', 'kept', 'EX', 3600);
  const end = await cache.call('PEXPIRETIME', 'long');
  await cache.wait(1, 10_000);

  await call('CreateSnapshot', { SnapshotName: 'monday', CacheClusterId: 'catalog-002' });
  const status = async () => JSON.stringify(await call('DescribeSnapshots', { SnapshotName: 'monday' }));
  await eventually(async () => (await status()).includes('"available"'));
  await cache.set('later', 'not in the backup');
  await call('CopySnapshot', { SourceSnapshotName: 'monday', TargetSnapshotName: 'monday', TargetBucket: 'backups' });
  await eventually(async () => s3.read({ bucket: 'backups', key: 'monday-0001.rdb' }) !== undefined);

  const createRequest = { ReplicationGroupId: 'restored', ReplicationGroupDescription: 'of monday', Port: port };
  const SnapshotArns = ['arn:aws:s3:::backups/monday-0001.rdb'];
  await call('CreateReplicationGroup', { ...createRequest, SnapshotArns, NumCacheClusters: 2 });
  const groups = async () =>
    JSON.stringify(await call('DescribeReplicationGroups', { ReplicationGroupId: 'restored' }));
  await eventually(async () => (await groups()).includes('"Status":"available"'));
  const copy = client('restored');
  expect(await copy.mget('plain', 'long', 'later')).toEqual(['kept', 'kept', null]);
  expect(await copy.call('PEXPIRETIME', 'long')).toBe(end);
  await eventually(async () => (await copy.get('short')) === null);
  expect(await copy.set('written', 'there')).toBe('OK');
  expect(await cache.get('written')).toBeNull();

  s3.write({ bucket: 'backups', key: 'other' }, { size: 6, etag: '"1"', bytes: () => Buffer.from('no RDB') });
  await call('CreateReplicationGroup', {
    ...createRequest,
    ReplicationGroupId: 'broken',
    SnapshotArns: ['arn:aws:s3:::backups/other'],
  });
  const nodes = async () => JSON.stringify(await call('DescribeCacheClusters', { CacheClusterId: 'broken-001' }));
  await eventually(async () => (await nodes()).includes('restore-failed'));
}, 60_000);

test('a dead cluster can be deleted even though its final snapshot fails', async () => {
  const { call, redis } = await world();
  await redis.serversOf(home)?.kill('catalog-001');
  await call('DeleteReplicationGroup', { ReplicationGroupId: 'catalog', FinalSnapshotIdentifier: 'final' });
  await eventually(() => redis.serversOf(home) === undefined);
  expect(await call('DescribeSnapshots', {})).toMatchObject({ Snapshots: [{ SnapshotStatus: 'failed' }] });
});

test('a serverless cache rejects KEYS, and an IAM token for another cache', async () => {
  const { redis, port } = await world({ kind: 'serverless', tls: true, login: { password: 'other', iamUser: 'app' } });
  const [host = ''] = redis.names().values();
  const asUser = async (password: string, command: string, ...words: string[]) => {
    const login = { ...redis.clientOptionsAt({ host, port }), username: 'app', password };
    const client = new Redis({ host, port, ...login, retryStrategy: null, disconnectTimeout: 50 });
    ends.push(() => client.disconnect());
    return await new Promise((resolve, reject) =>
      client
        .on('error', reject)
        .call(command, ...words)
        .then(resolve, reject),
    );
  };
  const token = 'catalog/?Action=connect&ResourceType=ServerlessCache&User=app';
  expect(await asUser(token, 'DBSIZE')).toBe(3);
  await expect(asUser(token, 'KEYS', '*')).rejects.toThrow('NOPERM');
  await expect(asUser('catalog/?Action=connect&User=app', 'DBSIZE')).rejects.toThrow('WRONGPASS');
  await expect(asUser(token.replace('catalog', 'other'), 'DBSIZE')).rejects.toThrow('WRONGPASS');
});

test('if one cache cannot start, the error waits for the others, so that the caller can stop them', async () => {
  const { port } = await world();
  const started: (readonly string[])[] = [];
  const starting = startWorldRedis({
    network: new Network(['us-east-1'], new History(realClock)),
    port,
    datastores: ['taken', 'free'].map((id) => ({ name: id, primary: { ...home, id }, secondaries: [] })),
    onStarted: ({ nodes, stop }) => {
      started.push(nodes);
      ends.push(stop);
    },
  });
  await expect(starting).rejects.toMatchObject({ name: 'SandboxError' });
  expect(started).toEqual([expect.arrayContaining(['free-001'])]);
});
