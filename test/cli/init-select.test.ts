import { expect, test } from '@jest/globals';
import { assignCacheNames } from '../../cli/setup/draft/cache-names.ts';
import { assignRecoveryRegions, parseRegionList } from '../../cli/setup/draft/recovery-region.ts';
import { type AccountCaches, selectCaches } from '../../cli/setup/draft/select.ts';

const region = 'us-east-1';
const clusterOf = (id: string) => ({
  region,
  group: { ReplicationGroupId: id },
  vpc: '',
  subnets: [],
  securityGroups: [],
});
const candidates = assignCacheNames(['catalog-use1', 'carts'].map(clusterOf), []);
const mixed: AccountCaches = {
  datastores: [{ id: 'ldgnf-sessions', clusters: [clusterOf('sessions-use1')] }],
  candidates,
  excluded: [{ id: 'pages', region, reason: 'it is Memcached' }],
  hasDatastore: true,
  deployed: [],
  regionsWithCaches: [region],
};
const plain = { ...mixed, datastores: [], hasDatastore: false };
const shopHas = (...names: string[]) => ({ deployed: names.map((name) => ({ name, region, deployment: 'shop' })) });

const taken = (choices: AccountCaches, words: readonly string[]): readonly string[] => {
  const specifiedNames = words.filter((word) => word !== '--all');
  const { datastores, caches } = selectCaches(choices, {
    specifiedNames,
    wantsAll: words.includes('--all'),
    deployment: undefined,
  });
  return [...datastores.map(({ id }) => id), ...caches.map(({ name }) => name)];
};

test.each<[string[], string[], AccountCaches]>([
  [[], ['catalog', 'carts'], plain],
  [[], ['carts'], { ...plain, ...shopHas('catalog') }],
  [[], ['ldgnf-sessions'], mixed],
  [['catalog'], ['catalog'], mixed],
  [['sessions', 'catalog-use1'], ['ldgnf-sessions', 'catalog'], mixed],
  [['--all'], ['catalog', 'carts'], { ...mixed, ...shopHas('sessions') }],
])('gdf init %j selects %j', (words, names, choices) => {
  expect(taken(choices, words)).toEqual(names);
});

test.each<[string[], string, AccountCaches]>([
  [['catalgo'], 'did you mean catalog', mixed],
  [['pages'], 'pages in us-east-1 cannot be protected: it is Memcached', mixed],
  [['catalog', 'carts'], 'catalog belongs to the deployment shop', { ...plain, ...shopHas('catalog') }],
  [[], 'and carts belongs to the deployment shop', { ...plain, ...shopHas('catalog', 'carts') }],
])('gdf init %j is rejected: %s', (words, why, choices) => {
  expect(() => taken(choices, words)).toThrow(why);
});

test('the recovery Region must exist in the partition and differ from the home Region, and datastores ignore it', async () => {
  expect(() => parseRegionList('us-west2', region)).toThrow('did you mean us-west-2');
  expect(() => parseRegionList('us-west-2,cn-north-1', region)).toThrow('cn-north-1 is not in the same partition');
  expect(await assignRecoveryRegions([], { specifiedRegions: [region], canPrompt: false })).toEqual([]);
  await expect(assignRecoveryRegions(candidates, { specifiedRegions: [region], canPrompt: false })).rejects.toThrow(
    'lost together',
  );
});

test('if two caches have the same id, the serverless cache can only be selected on its own', () => {
  const twins = assignCacheNames([clusterOf('carts'), { ...clusterOf('carts'), kind: 'serverless' }], []);
  const choices = { ...plain, candidates: twins };
  expect([[], ['carts'], ['carts2']].map((words) => taken(choices, words))).toEqual([['carts'], ['carts'], ['carts2']]);
  expect(() => taken(choices, ['carts', 'carts2'])).toThrow('needs its own deployment');
});
