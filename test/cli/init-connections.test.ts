import { expect, test } from '@jest/globals';
import { defineConfig } from '../../functions/contract/define-config.ts';
import {
  away,
  cache,
  datastore,
  home,
  init,
  readComments,
  subnets,
  toAway,
  unwrapComments,
  user,
} from './mock-account.ts';
import { container, service } from './mock-ecs.ts';

const host = 'master.sessions.abc123.use1.cache.amazonaws.com';
const endpoint = { NodeGroups: { NodeGroup: { PrimaryEndpoint: { Address: host, Port: 6400 } } } };
const regions = {
  [home]: [...datastore('sessions', endpoint), subnets('caches')],
  [away]: [...datastore('sessions'), subnets('caches')],
};

test('gdf init finds the services in both Regions that use an endpoint or DNS record, and describes the change that they need', async () => {
  const comments = await readComments({
    regions,
    records: { 'sessions.example.internal.': host },
    services: {
      [home]: [service('web', { REDIS_URL: `redis://${host}:6400` }), service('other', { REDIS_HOST: 'localhost' })],
      [away]: [service('web', { REDIS_URL: 'redis://sessions.example.internal:6400' })],
    },
  });
  expect(comments).toContain('production/web in us-east-1; production/web in us-west-2:');
  expect(comments.match(/\{"name".*?\}/g)).toEqual(['{"name": "REDIS_URL", "valueFrom": "/failover/sessions/url"}']);
});

test.each([
  ['failover.config.ts', []],
  ['failover.config.ts', ['--dry-run']],
  ['failover.config.json', ['--json']],
])('passwords from task definitions do not appear in %s %j or in the output', async (file, options) => {
  const password = 'hunter2';
  const url = `redis://:${password}@${host}:6400/1`;
  const services = [
    service('web', { REDIS_URL: url, REDIS_PASSWORD: password, BOTH: `${password}.example.com,${host}` }),
    service('worker', {}, { containers: [{ ...container({}), command: ['run', url], entryPoint: [password, host] }] }),
    service('blue', { REDIS_URL: url }, { shown: { deploymentController: { type: 'CODE_DEPLOY' } } }),
    service('garbled', {}),
  ];
  const intercept = ({ body }: { body: string }) =>
    body.includes('production-garbled') ? `{"value":${password}}` : undefined;
  const { status, out, err, written } = await init(
    { regions, services: { [home]: services }, intercept },
    options,
    file,
  );
  expect(status).toBe(0);
  expect(err).toMatch(/1 of the 4 ECS task definitions.*3 ECS services will not be restarted/s);
  if (file.endsWith('.ts'))
    expect(written ?? out).toMatch(/REDIS_URL.*docs\/url\.md.*The command contains.*production\/blue/s);
  expect(`${out}${err}${written}`).not.toContain(password);
});

test('without ECS and EC2 permissions, gdf init prints one line for each and still writes its file', async () => {
  const { status, err, written } = await init(
    { regions, denied: ['ListClusters', 'DescribeSecurityGroups'] },
    [],
    'failover.config.ts',
  );
  expect(status).toBe(0);
  expect(err.match(/^Could not read.*/gm)).toEqual([
    expect.stringMatching(/the ECS clusters in us-east-1, us-west-2: the permission ecs:ListClusters is missing/),
    expect.stringContaining('the security group rules'),
  ]);
  expect(unwrapComments(written)).toContain('gdf could not check every security group');
});

test('gdf init describes a shared security group only once, and prints its missing rule', async () => {
  const rule = (cidrIp: string) => ({
    ipProtocol: 'tcp',
    fromPort: 6000,
    toPort: 7000,
    ipRanges: { item: { cidrIp } },
  });
  const ipPermissions = { item: [rule('192.168.0.0/16'), rule('10.0.0.0/16')] };
  const asked: string[] = [];
  const { status, err } = await init(
    {
      regions: { [home]: [cache('catalog', endpoint), cache('carts', endpoint), subnets('caches')] },
      securityGroups: { 'sg-00000001': { ipPermissions, ipPermissionsEgress: '' } },
      intercept: ({ action }) => void asked.push(action),
    },
    toAway,
  );
  expect(status).toBe(1);
  expect(asked.filter((action) => action === 'DescribeSecurityGroups')).toHaveLength(1);
  expect(err.match(/aws ec2 .*/g)).toEqual([
    'aws ec2 authorize-security-group-egress --region us-east-1 --group-id sg-00000001 --protocol tcp --port 6400 --source-group sg-00000001',
  ]);
});

test('an unknown security group only has to be filled in once for both the restored cluster and the functions', async () => {
  const account = { regions: { [home]: [cache('catalog'), subnets('caches')], [away]: [subnets('caches')] } };
  const { written = '' } = await init(account, toAway, 'failover.config.ts');
  const filledIn = written
    .replace('FILL IN', 'sg-2')
    .replace(/^import .*/m, 'const defineConfig = (config) => config;');
  const { default: config } = await import(`data:text/javascript,${encodeURIComponent(filledIn)}`);
  const groups = { [away]: { securityGroups: ['sg-2'] } };
  expect(defineConfig(config).backups?.catalog).toMatchObject({ restore: groups, network: groups });
});

test.each([
  ['the IAM user of both members', [user('failover', 'iam'), user('west', 'iam')], { iam: { user: 'failover' } }],
  ['an IAM user to fill in', [user('west', 'iam')], { iam: { user: 'FILL IN' } }],
  ['a secret if one has a password', [user('shop', 'password')], { secret: { [home]: 'FILL IN', [away]: 'FILL IN' } }],
])("a datastore's auth setting is %s", async (_, usersAway, auth) => {
  const member = [
    ...datastore('sessions', { TransitEncryptionEnabled: true, UserGroupIds: { member: 'shop' } }),
    subnets('caches'),
  ];
  const { config } = await init({
    regions: { [home]: [...member, user('failover', 'iam')], [away]: [...member, ...usersAway] },
  });
  expect(config.datastores.sessions.access.auth).toEqual(auth);
});
