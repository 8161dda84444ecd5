import { expect, test } from '@jest/globals';
import demo from '../../failover.config.ts';
import { defineConfig, type InvalidConfig } from '../../functions/contract/define-config.ts';
import { cheapCaches } from '../support/cheap-caches.ts';

const [home, away] = ['us-east-1', 'us-west-2'];
const settings = { subnetGroup: 'caches', securityGroups: ['sg-1'] };

const cacheOf = (name: string, [atHome, abroad]: readonly object[] = [], change: object = {}) => ({
  home,
  replicationGroups: { [home]: `${name}-use1`, [away]: `${name}-usw2` },
  restore: { [home]: { ...settings, ...atHome }, [away]: { ...settings, ...abroad } },
  access: { tls: true },
  network: { [home]: {}, [away]: {} },
  dns: 'none',
  ...change,
});

const problemsOf = (change: object): readonly string[] => {
  try {
    defineConfig({ account: demo.account, regions: [home, away], datastores: {}, ...change });
    return [];
  } catch (error) {
    return (error as InvalidConfig).problems;
  }
};
const catalogProblems = (restore: readonly object[], change?: object) =>
  problemsOf({ backups: { catalog: cacheOf('catalog', restore, change) } });
const { witness, datastores } = demo;

test.each([
  ['catalog-use1', 'a different id from the one in replicationGroups'],
  ['sessions-use1', 'an id that sessions does not use in us-east-1'],
  ['carts-use1', 'an id that carts does not use'],
  ['carts-use1-b', 'an id that carts does not use'],
  ['catalog-use1-ro', 'an id that differs from catalog-use1 by more than -ro'],
  ['catalog--b', 'an id without consecutive or trailing hyphens'],
  ['catalog-', 'an id without consecutive or trailing hyphens'],
  ['c'.repeat(41), 'an id as ElastiCache shows it'],
])('the spare %s is rejected: expected %s', (spare, expected) => {
  const backups = { catalog: cacheOf('catalog', [{ spare }]), carts: cacheOf('carts', [{ spare: 'carts-use1-b' }]) };
  expect(problemsOf({ witness, datastores, backups })[0]).toContain(
    `backups.catalog.restore.us-east-1.spare: expected ${expected}`,
  );
});

test('a spare may have an id that is used only in the other Region', () => {
  expect(catalogProblems([{ spare: 'catalog-usw2' }, { spare: 'catalog-use1' }])).toEqual([]);
  expect(catalogProblems([{ spare: 'catalog-b' }, { spare: 'catalog-b' }])).toEqual([]);
});

test('the copy of a datastore has no spare', () => {
  const replicationGroups = { [home]: 'sessions-use1', [away]: 'copy-usw2' };
  const backups = { copy: cacheOf('copy', [{}, { spare: 'copy-usw2-b' }], { replicationGroups }) };
  expect(problemsOf({ witness, datastores, backups })).toEqual([
    expect.stringContaining('us-west-2.spare: expected none, because this is a copy of the datastore sessions'),
  ]);
});

test('IAM authentication requires a user group in the recovery Region, and in the home Region only if it has a spare', () => {
  const access = { tls: true, auth: { iam: { user: 'failover' } } };
  const grouped = { userGroups: ['caches'] };
  expect(catalogProblems([{}, grouped], { access })).toEqual([]);
  expect(catalogProblems([{ spare: 'b', ...grouped }, grouped], { access })).toEqual([]);
  expect(catalogProblems([{ spare: 'b' }, {}], { access })).toEqual(
    [home, away].map((region) => expect.stringContaining(`restore.${region}.userGroups: expected the user group`)),
  );
});

test('the home Region can have scheduled tests only if it has a spare', () => {
  const testSchedule = 'cron(0 10 ? * WED#1 *)';
  expect(catalogProblems([{ testSchedule, spare: 'b' }])).toEqual([]);
  expect(catalogProblems([{ testSchedule }])).toEqual([expect.stringContaining('unless the home Region has a spare')]);
});

test.each<[string, object]>([
  ['nodeType', { backups: { catalog: cacheOf('catalog', [{ nodeType: 'r7g.large' }]) } }],
  ['backups: expected an object', { backups: 5 }],
  ['backup: expected no such member', { backup: { catalog: cacheOf('catalog') } }],
  ['datastores: expected an object', { datastores: undefined }],
  ['catalog.replicationGroups', { backups: { catalog: cacheOf('catalog', [], { home: 'us-east-2' }) } }],
])('a mistake is reported once, without a second error for `regions`: %s', (mistake, change) => {
  expect(problemsOf(change)).toEqual([expect.stringContaining(mistake)]);
});

test('`regions` is reported for a Region that no cache uses, but not for a Region that a cache is missing', () => {
  expect(catalogProblems([], { replicationGroups: { [home]: 'catalog' } }).join('\n')).not.toMatch(/^regions/m);
  expect(problemsOf({ regions: [home, away, 'eu-west-1'], backups: { catalog: cacheOf('catalog') } })).toEqual([
    expect.stringMatching(/^regions: .*eu-west-1, which has none/),
  ]);
});

const arnOf = (service: string, resource: string) => `arn:aws:${service}:${home}:111122223333:${resource}`;

test.each<[string, object, object?]>([
  ['a multi-Region key', { kmsKey: arnOf('kms', 'key/mrk-1234abcd12ab34cd56ef1234567890ab') }],
  ['the latest version', { warmUp: arnOf('lambda', 'function:warm:$LATEST') }],
  ['the latest published version', { warmUp: arnOf('lambda', 'function:warm:$LATEST.PUBLISHED') }],
  ['a record with underscores', {}, { dns: { zone: 'Z1', record: 'catalog_cache.eu_prod.internal' } }],
])('a value that AWS allows is accepted: %s', (_, atHome, change = {}) => {
  expect(catalogProblems([atHome], change)).toEqual([]);
});

test("ElastiCache's built-in IAM user and every valid email address are accepted", () => {
  const access = { tls: true, auth: { iam: { user: 'default.iam-user' } } };
  const backups = { catalog: cacheOf('catalog', [{}, { userGroups: ['caches'] }], { access }) };
  expect(problemsOf({ backups, pageTo: ['r&d@example.com', 'team=cache@example.xn--p1ai'] })).toEqual([]);
});

test.each<[string, object, object?]>([
  ['kmsKey: expected the ARN of a KMS key', { kmsKey: arnOf('kms', 'alias/caches') }],
  ['subnetGroup: expected the name', { subnetGroup: 'FILL IN' }],
  ['parameterGroup: expected the name', { parameterGroup: 'FILL IN' }],
  ['userGroups[0]: expected the id', { userGroups: ['FILL IN'] }],
  ['dns.record', {}, { dns: { zone: 'Z1', record: '_failover.catalog.internal' } }],
])('an unusable value is rejected: %s', (problem, atHome, change = {}) => {
  expect(catalogProblems([atHome], change)).toEqual([expect.stringContaining(problem)]);
});

test('too many caches for one stack are rejected in each Region that exceeds the limit', () => {
  const others = ['us-west-2', 'eu-west-1'];
  expect(() => defineConfig(cheapCaches(100, others))).not.toThrow();
  expect(() => defineConfig(cheapCaches(101, others))).toThrow(
    /^backups: expected no more datastores and caches in us-east-1 than fit in one stack \(usually at least 25 with compact: see docs\/deployments.md#split-a-deployment\), got 101$/,
  );
});
