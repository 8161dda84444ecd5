import { expect, test } from '@jest/globals';
import { normaliseCaches } from '../../cli/setup/account/normalise-caches.ts';
import { chooseRecoveryNetwork } from '../../cli/setup/draft/recovery-network.ts';
import { listBackupCandidates, listUnsupportedCaches } from '../../cli/setup/draft/unsupported-caches.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { away, cache, datastore, home, init, keyIn, node, serverless, subnets, toAway, user } from './mock-account.ts';

test('gdf init writes a complete entry for a serverless cache, and ends by suggesting a restore test', async () => {
  const carts = serverless('carts', { UserGroupId: 'shop', KmsKeyId: 'mrk-1234abcd' });
  const peer = serverless('carts-usw2', { SubnetIds: { SubnetId: ['subnet-c', 'subnet-d'] } });
  const { status, err, config } = await init(
    {
      regions: {
        [home]: [serverless('first'), carts, user('failover', 'iam')],
        [away]: [peer, { UserGroups: [{ UserGroupId: 'shop' }] }],
      },
      records: { 'carts.example.internal.': 'carts-abc123.serverless.use1.cache.amazonaws.com' },
    },
    ['carts', ...toAway],
  );
  const [atHome, abroad] = [
    ['subnet-a', 'subnet-b'],
    ['subnet-c', 'subnet-d'],
  ].map((subnets) => ({ subnets, securityGroups: ['sg-0000000a'] }));
  expect(status).toBe(0);
  expect(config.backups).toEqual({
    'carts-use1': {
      home,
      kind: 'serverless',
      replicationGroups: { [home]: 'carts', [away]: 'carts-use1-usw2' },
      every: '1d',
      keep: 7,
      restore: {
        [home]: { ...atHome, spare: 'carts-b', userGroups: ['shop'], kmsKey: keyIn(home) },
        [away]: { ...abroad, spare: 'carts-use1-usw2-b', userGroups: ['shop'], kmsKey: keyIn(away) },
      },
      access: { tls: true, auth: { iam: { user: 'failover' } } },
      network: { [home]: { vpc: 'vpc-a', ...atHome }, [away]: { vpc: 'vpc-c', ...abroad } },
      dns: { zone: 'Z1', record: 'carts.example.internal', ttl: 5 },
    },
  });
  expect(err).toMatch(/is unproven until a restore test passes in your account: carts-use1\n/);
});

test('gdf init writes a complete entry for a standalone node with a maximum-length id', async () => {
  const id = 'n'.repeat(50);
  const { status, err, config } = await init(
    {
      regions: { [home]: [node(id), subnets('caches')], [away]: [cache('other'), subnets('caches')] },
      records: { 'old.example.internal.': `${id}.abc123.0001.use1.cache.amazonaws.com` },
    },
    [id, ...toAway],
  );
  expect(status).toBe(0);
  expect(defineConfig(config).backups?.['n'.repeat(24)]).toMatchObject({
    kind: 'node',
    replicationGroups: { [home]: id },
    restore: { [home]: { subnetGroup: 'caches', spare: `${'n'.repeat(38)}-b` } },
    access: { tls: false, auth: 'none' },
    dns: { record: 'old.example.internal' },
  });
  expect(err).not.toContain('unproven');
});

test('gdf init reports what it cannot read about serverless caches, and does not claim a complete search', async () => {
  const regions = { [home]: [serverless('carts')] };
  const [noVpc, noList] = await Promise.all([
    init({ regions, denied: ['DescribeSubnets'] }, toAway),
    init({ regions, denied: ['DescribeServerlessCaches'] }, toAway),
  ]);
  expect(noVpc).toMatchObject({
    status: 1,
    config: { backups: { carts: { network: { [home]: { vpc: 'FILL IN' } } } } },
  });
  expect(noVpc.err).toMatch(/Could not read the VPCs of serverless caches in us-east-1: .*not authorized/);
  expect(noList.err).toMatch(/Could not read the serverless caches.*; 0 of \d+ Regions could be searched/s);
});

test('a serverless cache with the same id as a member is neither mistaken for that member nor added alongside it', async () => {
  const member = [...datastore('sessions'), subnets('caches')];
  const { status, err, config } = await init(
    { regions: { [home]: [...member, serverless('sessions')], [away]: member } },
    ['--all'],
  );
  expect(status).toBe(0);
  expect(Object.keys(config.backups)).toEqual(['sessions-backup']);
  expect(err).toMatch(/needs its own deployment: \S*gdf init sessions-use1 --deployment NAME/);
});

type Lists = Parameters<typeof normaliseCaches>[1];
const buildInventory = (lists: Partial<Lists>, region = home) => ({
  region,
  globals: [],
  ...normaliseCaches(region, { groups: [], nodes: [], serverless: [], networks: [], ...lists }),
});
const aNode = (more: object) => ({ nodes: [{ CacheClusterId: 'old', Engine: 'valkey', ...more }] });
const aServerless = (more: object) => ({ serverless: [{ ServerlessCacheName: 'jobs', Engine: 'redis', ...more }] });

test.each<[string, Partial<Lists>, string?]>([
  ['a node that is being created', aNode({ CacheClusterStatus: 'creating' })],
  ['a node that is being deleted', aNode({ CacheClusterStatus: 'deleting' }), 'its status is deleting'],
  ['a node of the oldest type', aNode({ CacheNodeType: 'cache.t1.micro' }), 'Change its node type'],
  ['a node with only IPv6', aNode({ NetworkType: 'ipv6' }), 'an IPv6-only cache. Restore a snapshot'],
  ['a node of EC2-Classic', aNode({ CacheSecurityGroups: [{}] }), 'outside a VPC. Restore a snapshot'],
  ['a Memcached cluster', aNode({ Engine: 'memcached' }), 'Run a second pool'],
  [
    'a node with the id of a group',
    { ...aNode({}), groups: [{ ReplicationGroupId: 'old' }] },
    'Make the node the primary',
  ],
  ['a serverless cache with dual stack', aServerless({ Status: 'AVAILABLE', NetworkType: 'dual_stack' })],
  ['a serverless cache with only IPv6', aServerless({ NetworkType: 'ipv6' }), 'an IPv6-only cache'],
  [
    'a serverless cache with a public endpoint',
    aServerless({ Endpoint: { Address: 'carts-x1y2z3.public.serverless.use1.cache.amazonaws.com' } }),
    'it has a public endpoint',
  ],
  ['a serverless cache that failed', aServerless({ Status: 'CREATE-FAILED' }), 'its status is create-failed'],
  ['serverless Memcached', aServerless({ Engine: 'memcached' }), 'Run a second pool'],
  [
    'a restore test cache',
    aServerless({ Description: 'carts, tested by run-1, restored from carts-1' }),
    'test cluster for carts',
  ],
  ['a restored cache', aServerless({ Description: 'carts, restored from carts-1' }), 'belongs to the deployed'],
])('gdf init includes a cache of any kind, or explains why not: %s', (_, lists, why = undefined) => {
  const inventories = [buildInventory(lists)];
  const deployed = [{ region: home, name: 'carts', deployment: undefined }];
  expect(listUnsupportedCaches(inventories, deployed).map((each) => each.reason)).toEqual(
    why ? [expect.stringContaining(why)] : [],
  );
  expect(listBackupCandidates(inventories, deployed).filter(({ kind }) => kind)).toHaveLength(why ? 0 : 1);
});

const groupOf = (CacheSubnetGroupName: string, zones: string) => ({
  CacheSubnetGroupName,
  VpcId: 'vpc-1',
  Subnets: [...zones].map((Name, at) => ({ SubnetIdentifier: `subnet-${at}`, SubnetAvailabilityZone: { Name } })),
});
const peersIn = (...subnets: string[]) => subnets.map((subnet) => ({ SubnetIds: [subnet] }));

test.each<[string, Partial<Lists>, string[]]>([
  [
    'three zones of the only subnet group',
    { networks: [groupOf('default', 'aabcd')] },
    ['subnet-0', 'subnet-2', 'subnet-3'],
  ],
  [
    'those of the subnet group with the same name as in the home Region',
    { networks: [groupOf('a', 'abc'), groupOf('caches', 'ab')] },
    ['subnet-0', 'subnet-1'],
  ],
  ['none of a subnet group with one zone', { networks: [groupOf('caches', 'aa')] }, []],
  [
    'those of its peers',
    { networks: [groupOf('caches', 'ab')], serverless: peersIn('subnet-a', 'subnet-a') },
    ['subnet-a'],
  ],
  ['none of peers that differ', { serverless: peersIn('subnet-a', 'subnet-b') }, []],
])("a serverless cache's subnets in the recovery Region are %s", (_, lists, expected) => {
  const { clusters } = buildInventory({
    ...aServerless({ SubnetIds: ['subnet-0'] }),
    networks: [groupOf('caches', 'ab')],
  });
  const networks = clusters.map((cluster) =>
    chooseRecoveryNetwork({ cluster, recoveryRegion: away }, [buildInventory(lists, away)]),
  );
  expect(networks).toMatchObject([{ subnets: expected }]);
});

test('gdf init warns about a recovery Region that does not list serverless caches', () => {
  const { clusters } = buildInventory(aServerless({}));
  const inventories = [buildInventory({ serverless: undefined }, away)];
  expect(
    clusters.flatMap((cluster) => chooseRecoveryNetwork({ cluster, recoveryRegion: away }, inventories).reasons),
  ).toContainEqual(expect.stringContaining('check that AWS offers them there'));
});
