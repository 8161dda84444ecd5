import { expect, test } from '@jest/globals';
import { clusters } from '../../../functions/aws/clusters.ts';
import { prerequisites } from '../../../functions/aws/prerequisites.ts';
import { secrets } from '../../../functions/aws/secrets.ts';
import { topology } from '../../../functions/aws/topology.ts';
import { isClusterAbsent } from '../../../functions/backups/parameter/trust.ts';
import { buildCreateRequest } from '../../../functions/backups/restore/create-cluster-request.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import { AwsError, type Service } from '../../../sandbox/aws/service.ts';
import { atHome, away, home, ofServerless, serverless, withSpare } from '../backups/a-backup.ts';
import { frontWorld } from './front-world.ts';

const worldOf = (catalog: BackedUpCache, operations: Service['operations']) => {
  const { world } = frontWorld([{ id: 'elasticache', operations }]);
  return { ...world, settings: { ...world.settings, config: { ...world.settings.config, backups: { catalog } } } };
};
const notFound = (what: string) => () => Promise.reject(new AwsError(`${what}NotFoundFault`, 'no', { status: 404 }));

test('a serverless cache is created from all files, with its limits, its users and its major version', async () => {
  const settings = { subnets: ['subnet-1'], securityGroups: ['sg-1'], userGroups: ['App'] };
  const cache = { ...serverless, restore: { [away]: settings } };
  const manifest = { ...ofServerless, settings: { limits: { maxGb: 10, minEcpu: 1000 } } };
  const requests: unknown[] = [];
  const CreateServerlessCache = (input: unknown) => ({ count: requests.push(input) });
  const order = buildCreateRequest({ manifest, bucket: 'own' }, { cache, region: away });
  await clusters(worldOf(cache, { CreateServerlessCache })).create(order as never, undefined);
  expect(requests).toEqual([
    {
      ServerlessCacheName: 'catalog-usw2',
      Description: `catalog, restored from ${manifest.backup}`,
      Engine: 'valkey',
      MajorEngineVersion: '8',
      SnapshotArnsToRestore: [`arn:aws:s3:::own/${manifest.backup}-0001.rdb`],
      SubnetIds: ['subnet-1'],
      SecurityGroupIds: ['sg-1'],
      UserGroupId: 'app',
      CacheUsageLimits: { DataStorage: { Maximum: 10, Unit: 'GB' }, ECPUPerSecond: { Minimum: 1000 } },
      SnapshotRetentionLimit: 1,
    },
  ]);
});

test.each([
  [7, '03:00'],
  [0, undefined],
])(
  'a serverless cache that keeps snapshots for %i days is created with the time %s',
  async (snapshotRetentionDays, time) => {
    const manifest = { ...ofServerless, settings: { snapshotRetentionDays, dailySnapshotTime: '03:00' } };
    const times: unknown[] = [];
    const CreateServerlessCache = (input: unknown) => ({ count: times.push(Object(input).DailySnapshotTime) });
    const order = buildCreateRequest({ manifest, bucket: 'own' }, { cache: serverless, region: away });
    await clusters(worldOf(serverless, { CreateServerlessCache })).create(order as never, undefined);
    expect(times).toEqual([time]);
  },
);

test('a limit of zero means no limit', async () => {
  const CacheUsageLimits = { DataStorage: { Maximum: 0, Unit: 'GB' }, ECPUPerSecond: { Maximum: 5000 } };
  const DescribeServerlessCaches = () => ({ ServerlessCaches: [{ Status: 'AVAILABLE', CacheUsageLimits }] });
  const view = await clusters(worldOf(serverless, { DescribeServerlessCaches })).read(atHome.id, home);
  expect([view?.status, view?.settings?.limits]).toEqual(['available', { maxEcpu: 5000 }]);
});

test('a subnet is read with its Availability Zone', async () => {
  const DescribeSubnets = () => [{ subnetId: 'subnet-1', vpcId: 'vpc-1', availabilityZone: 'us-west-2a' }];
  const { world } = frontWorld([{ id: 'ec2', operations: { DescribeSubnets } }]);
  expect(await prerequisites(world).subnet('subnet-1')).toEqual({ vpc: 'vpc-1', zone: 'us-west-2a' });
});

test('an IAM token specifies that its cache is serverless', async () => {
  const access = { tls: true, auth: { iam: { user: 'failover' } } };
  const tokenOf = (cache: BackedUpCache) => secrets(worldOf({ ...cache, access }, {})).credentials('catalog', away);
  expect((await tokenOf(serverless))?.password).toContain('ResourceType=ServerlessCache');
  expect((await tokenOf(withSpare))?.password).not.toContain('ResourceType');
});

const node = () => ({ CacheClusters: [{ CacheClusterStatus: 'available' }] });
const group = (Description: string) => () => ({
  ReplicationGroups: [{ ReplicationGroupId: atHome.id, Status: 'creating', Description }],
});

test.each([
  ['the node', 'available', node, notFound('ReplicationGroup')],
  ["the node, alongside someone else's group", 'available', node, group('other')],
  ['the restored group, alongside a node that was created again', 'creating', node, group('catalog, restored from b')],
  ['any group, once the node is gone', 'creating', notFound('CacheCluster'), group('other')],
  ['nothing', undefined, notFound('CacheCluster'), notFound('ReplicationGroup')],
])(
  'the id of a standalone node resolves to %s',
  async (_, status, DescribeCacheClusters, DescribeReplicationGroups) => {
    const world = worldOf({ ...withSpare, kind: 'node' }, { DescribeCacheClusters, DescribeReplicationGroups });
    expect((await clusters(world).read(atHome.id, home))?.status).toBe(status);
  },
);

test.each([
  ['serverless', 'carts', { DescribeServerlessCaches: notFound('ServerlessCache') }],
  ['node', 'n'.repeat(41), { DescribeCacheClusters: notFound('CacheCluster') }],
] as const)('a cache of the kind %s that ElastiCache does not find is absent', async (kind, id, operations) => {
  const world = worldOf({ ...withSpare, kind, replicationGroups: { [home]: id } }, operations);
  expect(isClusterAbsent(await topology(world).readMember(home, id))).toBe(true);
});
