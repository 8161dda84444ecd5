import { expect, test } from '@jest/globals';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { away, cache, datastore, home, init, keyIn, readComments, subnets, toAway, user } from './mock-account.ts';

const secured = cache(
  'catalog-use1',
  { TransitEncryptionEnabled: true, UserGroupIds: { member: 'shop' }, KmsKeyId: keyIn(home) },
  { CacheParameterGroup: { CacheParameterGroupName: 'tuned' } },
);
const withIam = [secured, subnets('caches'), user('default', 'no-password', 'off -@all'), user('failover', 'iam')];
const mirrored = [
  subnets('other'),
  subnets('caches'),
  cache('catalog-usw2', { DataTiering: 'enabled' }),
  { UserGroups: [{ UserGroupId: 'other' }, { UserGroupId: 'shop' }] },
  { CacheParameterGroups: [{ CacheParameterGroupName: 'other' }, { CacheParameterGroupName: 'tuned' }] },
];
const plain = { [home]: [cache('catalog'), subnets('caches')] };

test('gdf init writes a complete entry if it can read everything, and lists every cache and the cost', async () => {
  const others = {
    CacheClusters: [{ CacheClusterId: 'catalog-use1-b', Engine: 'memcached' }],
    ServerlessCaches: [{ ServerlessCacheName: 'jobs', Engine: 'memcached' }],
  };
  const { status, err, out, config } = await init({ regions: { [home]: [...withIam, others], [away]: mirrored } }, [
    ...toAway,
    '--json',
  ]);
  const settings = {
    subnetGroup: 'caches',
    securityGroups: ['sg-00000001'],
    parameterGroup: 'tuned',
    userGroups: ['shop'],
  };
  expect({ status, printed: JSON.parse(out) }).toEqual({ status: 0, printed: config });
  expect(defineConfig(config).backups?.catalog).toMatchObject({
    replicationGroups: { [home]: 'catalog-use1', [away]: 'catalog-usw2-2' },
    restore: {
      [home]: { ...settings, kmsKey: keyIn(home), spare: 'catalog-use1-c' },
      [away]: { ...settings, kmsKey: keyIn(away), spare: 'catalog-usw2-2-b' },
    },
    access: { tls: true, auth: { iam: { user: 'failover' } } },
  });
  expect(config).not.toHaveProperty('witness');
  expect(err).toMatch(
    /catalog-use1 +us-east-1 +[\d.]+ +daily backups in us-west-2, as catalog\n.*Memcached.*\njobs .*Memcached.*\n.*data tiering.*\n\nTotal: about US\$ [\d.]+ .*\nNot included: a week of backups/,
  );
});

test('gdf init leaves placeholders for what the recovery Region lacks or what it cannot read, and reports them', async () => {
  const denied = ['DescribeUsers', 'DescribeUserGroups', 'DescribeCacheParameterGroups', 'kms'];
  const [empty, unread] = await Promise.all([
    init({ regions: { [home]: withIam }, denied: ['kms'] }, toAway),
    init({ regions: { [home]: withIam, [away]: mirrored }, denied }, toAway),
  ]);
  const open = { parameterGroup: 'FILL IN', userGroups: ['FILL IN'], kmsKey: 'FILL IN' };
  expect([empty.status, unread.status]).toEqual([1, 1]);
  expect(empty.config.backups.catalog.restore[away]).toMatchObject({
    ...open,
    subnetGroup: 'FILL IN',
    securityGroups: ['FILL IN'],
  });
  expect(await readComments({ regions: { [home]: withIam } }, toAway)).toMatch(
    /there is no subnet group.*a parameter group equivalent to tuned/,
  );
  expect(empty.err).toMatch(
    /replace each FILL IN in catalog.*\n.*create the recovery network, parameter groups and KMS key: rm (\S+) && \S+ init --backup-region us-west-2 --to \1 --bootstrap/,
  );
  expect(empty.err.match(/FILL IN/g)).toHaveLength(1);
  expect(unread.config.backups.catalog).toMatchObject({
    restore: { [away]: open },
    access: { auth: { secret: { [away]: 'FILL IN' } } },
  });
  expect(unread.err.match(/^Could not read/gm)).toHaveLength(denied.length);
});

test('gdf init does not guess between subnet groups or between security groups', async () => {
  const other = { SecurityGroups: { member: { SecurityGroupId: 'sg-00000002' } } };
  const [networks, groups] = await Promise.all([
    readComments({ regions: { ...plain, [away]: [subnets('a'), subnets('b')] } }, toAway),
    init({ regions: { ...plain, [away]: [subnets('caches'), cache('a'), cache('b', {}, other)] } }, [
      'catalog',
      ...toAway,
    ]),
  ]);
  expect(networks).toContain('choose a subnet group from a (vpc-1), b (vpc-1)');
  expect(groups.config.backups.catalog.restore[away]).toMatchObject({
    subnetGroup: 'caches',
    securityGroups: ['FILL IN'],
  });
});

test('gdf init prompts for the recovery Region in a terminal, and otherwise leaves a placeholder', async () => {
  const [asked, piped] = await Promise.all([
    init({ regions: plain, environment: { TYPED: away, COLUMNS: '100' } }),
    init({ regions: plain }),
  ]);
  expect(asked.config.regions).toEqual([home, away]);
  expect(piped).toMatchObject({ status: 1, config: { regions: [home, 'FILL IN REGION'] } });
  expect(piped.err).toContain('--backup-region REGION');
});

test('each cache is backed up to a Region other than its own', async () => {
  const regions = { ...plain, [away]: [cache('carts'), subnets('caches')] };
  const [both, one] = await Promise.all([
    init({ regions }, ['--backup-region', `${away},${home}`]),
    init({ regions }, toAway),
  ]);
  expect(both).toMatchObject({
    status: 0,
    config: { backups: { carts: { replicationGroups: { [home]: 'carts-use1' } } } },
  });
  expect(one).toMatchObject({ status: 1, err: expect.stringContaining('no recovery Region is specified for carts.') });
});

const mixed = {
  [home]: [...datastore('sessions'), cache('catalog'), cache('carts'), subnets('caches')],
  [away]: [...datastore('sessions'), subnets('caches')],
};

test('if there is a Global Datastore, even an unreadable one, gdf init only includes other caches on request', async () => {
  const [usual, all, unread] = await Promise.all([
    init({ regions: mixed }),
    init({ regions: mixed }, ['--all', ...toAway]),
    init({ regions: mixed, denied: ['DescribeGlobalReplicationGroups'] }),
  ]);
  expect(usual).toMatchObject({
    status: 0,
    err: expect.stringContaining('nothing yet: specify catalog, or add --all'),
  });
  expect(Object.keys(usual.config.backups)).toEqual(['sessions-backup']);
  expect(all).toMatchObject({
    status: 0,
    config: { datastores: { sessions: {} }, backups: { catalog: {}, carts: {} } },
  });
  expect(unread).toMatchObject({ status: 2, config: undefined });
});

test('gdf init detects what is deployed in the recovery Region', async () => {
  const [own, foreign] = await Promise.all([
    init({ regions: plain, deployed: { [away]: ['carts'] } }, toAway),
    init({ regions: plain, deployed: { [away]: ['catalog', 'shop'] } }, toAway),
  ]);
  expect(own.err).toContain('would no longer be protected: carts');
  expect(foreign.err).toContain('backups.catalog: the deployment shop already uses this name in us-west-2');
});

test.each([
  ['none', 'no user has a password', []],
  ['a secret', 'any user has a password', [user('shop', 'password')]],
])('with an open default user, auth is %s if %s', async (login, _, others) => {
  const here = [secured, subnets('caches'), user('default', 'no-password'), ...others];
  const { config } = await init({ regions: { [home]: here, [away]: mirrored } }, toAway);
  expect(config.backups.catalog.access.auth).toEqual(
    login === 'none' ? 'none' : { secret: { [home]: 'FILL IN', [away]: 'FILL IN' } },
  );
});

const withDatastore = (group: object = {}) => {
  const member = [...datastore('sessions', group), subnets('caches')];
  return { regions: { [home]: member, [away]: member } };
};

test("a datastore's backups are written out with its secondary's settings, under the default's name", async () => {
  const { status, config } = await init(withDatastore(), toAway);
  expect([status, defineConfig(config).backups]).toMatchObject([
    0,
    {
      'sessions-backup': {
        replicationGroups: { [home]: 'sessions', [away]: 'sessions-backup-usw2' },
        restore: { [away]: { subnetGroup: 'caches', securityGroups: ['sg-00000001'] } },
      },
    },
  ]);
});

test('a datastore keeps its default backups if its secret would have to be filled in twice', async () => {
  const { config } = await init(withDatastore({ AuthTokenEnabled: true, TransitEncryptionEnabled: true }));
  expect([config.backups, config.datastores.sessions.backup]).toEqual([undefined, undefined]);
});

test('a datastore with data tiering declines backups', async () => {
  const { config, err } = await init(withDatastore({ DataTiering: 'enabled' }));
  expect([config.backups, config.datastores.sessions.backup]).toEqual([undefined, false]);
  expect(err).not.toContain('daily backups');
});
