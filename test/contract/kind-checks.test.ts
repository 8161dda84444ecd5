import { expect, test } from '@jest/globals';
import { defineConfig, type InvalidConfig } from '../../functions/contract/define-config.ts';

const [account, home, away] = ['111122223333', 'us-east-1', 'us-west-2'];
const inSubnets = { subnets: ['subnet-1', 'subnet-2'], securityGroups: ['sg-1'] };
const inGroup = { subnetGroup: 'caches', securityGroups: ['sg-1'] };

const cacheOf =
  (kind: string | undefined, settings: object) =>
  (change: object = {}, atHome: object = {}) => ({
    home,
    kind,
    replicationGroups: { [home]: 'carts', [away]: 'carts' },
    restore: { [home]: { ...settings, ...atHome }, [away]: settings },
    access: { tls: true },
    network: { [home]: {}, [away]: {} },
    dns: 'none',
    ...change,
  });
const [group, node, serverless] = [
  cacheOf(undefined, inGroup),
  cacheOf('node', inGroup),
  cacheOf('serverless', inSubnets),
];
const withUsers = cacheOf('serverless', { ...inSubnets, userGroups: ['shop'] });

const ids = (atHome: string, abroad = 'other') => ({ replicationGroups: { [home]: atHome, [away]: abroad } });
const arnIn = (region: string) => `arn:aws:secretsmanager:${region}:${account}:secret:carts-Ab12Cd`;
const password = { access: { tls: true, auth: { secret: { [home]: arnIn(home), [away]: arnIn(away) } } } };
const iam = { access: { tls: true, auth: { iam: { user: 'failover' } } } };

const problemsOf = (backups: object): readonly string[] => {
  try {
    defineConfig({ account, regions: [home, away], datastores: {}, backups: Object(backups) });
    return [];
  } catch (error) {
    return (error as InvalidConfig).problems;
  }
};

test.each([
  ['a replication group with the longest id', group(ids('g'.repeat(40)))],
  ['a standalone node with the longest id', node(ids('n'.repeat(50)))],
  ['a standalone node with a password', node(password)],
  ['a serverless cache without authentication', serverless()],
  ['a serverless cache that specifies its cluster mode', serverless({ clusterMode: true })],
  ['a serverless cache with a password', withUsers(password)],
  ['a serverless cache with IAM authentication', withUsers(iam)],
])('%s is valid', (_, carts) => {
  expect(problemsOf({ carts })).toEqual([]);
});

const atHome = `restore.${home}`;
const noUsers = { userGroups: undefined };

test.each([
  ["kind: expected 'serverless', 'node', or nothing for a replication group", serverless({ kind: 'severless' })],
  ["kind: expected 'serverless', because restore has subnets", serverless({ kind: undefined })],
  ["kind: expected 'node' or nothing", node({ kind: 'serverless', access: { tls: false } })],
  ['access.tls: expected true', serverless({ access: { tls: false } })],
  ['clusterMode: expected nothing, because a serverless cache', serverless({ clusterMode: false })],
  ['clusterMode: expected nothing, because a standalone node', node({ clusterMode: true })],
  [`${atHome}.subnets[0]: expected the id of a subnet`, serverless({}, { subnets: ['FILL IN'] })],
  [`${atHome}.subnets: expected the subnet ids`, serverless({}, { subnets: undefined })],
  [`${atHome}.subnetGroup: expected only subnets`, serverless({}, { ...inGroup, subnets: undefined })],
  [`${atHome}.nodeType: expected nothing`, serverless({}, { nodeType: 'cache.t4g.micro' })],
  [`${atHome}.parameterGroup: expected nothing`, serverless({}, { parameterGroup: 'tuned' })],
  [`${atHome}.userGroups: expected the user group that contains the cache user`, withUsers(password, noUsers)],
  [`${atHome}.userGroups: expected the user group that contains the`, withUsers(iam, noUsers)],
  [
    `${atHome}.userGroups: expected the user group that contains the IAM user`,
    withUsers(iam, { ...noUsers, spare: 'carts-b' }),
  ],
  [`${atHome}.subnets: expected only a subnetGroup`, group({}, inSubnets)],
  [`${atHome}.subnetGroup: expected the name`, node({}, { subnetGroup: undefined })],
  [`replicationGroups.${home}: expected an id of up to 40 characters, unless kind`, group(ids('g'.repeat(41)))],
  [`replicationGroups.${home}: expected an id of up to 40`, serverless(ids('s'.repeat(41)))],
  [
    `replicationGroups.${away}: expected an id of up to 40 characters, because a restore`,
    node(ids('n', 'n'.repeat(41))),
  ],
  [`replicationGroups.${home}: expected an id as ElastiCache shows it`, node(ids('n'.repeat(51)))],
])('each mistake is reported on a single line: %s', (line, carts) => {
  expect(problemsOf({ carts })).toEqual([expect.stringContaining(`backups.carts.${line}`)]);
});

test('caches of different kinds share an id only in different Regions', () => {
  expect(problemsOf({ carts: serverless(ids('a', 'b')), shop: group(ids('b', 'a')) })).toEqual([]);
  expect(problemsOf({ carts: serverless(ids('a', 'b')), shop: group(ids('a')) })).toEqual([
    expect.stringContaining(`carts.replicationGroups.${home}: expected an id that shop does not use`),
  ]);
});
