import { expect, test } from '@jest/globals';
import { named } from '../../cli/init/cache-names.ts';
import { regionsIn, withSecondRegions } from '../../cli/init/second-region.ts';
import { type Choices, select } from '../../cli/init/select.ts';

const region = 'us-east-1';
const clusterOf = (id: string) => ({
  region,
  group: { ReplicationGroupId: id },
  vpc: '',
  subnets: [],
  securityGroups: [],
});
const candidates = named(['catalog-use1', 'carts'].map(clusterOf), []);
const mixed: Choices = {
  all: [{ id: 'ldgnf-sessions', clusters: [clusterOf('sessions-use1')] }],
  candidates,
  leftOut: [{ id: 'pages', region, why: 'it is Memcached' }],
  hasDatastore: true,
  deployed: [],
  withCaches: [region],
};
const plain = { ...mixed, all: [], hasDatastore: false };
const shopHas = (...names: string[]) => ({ deployed: names.map((name) => ({ name, region, deployment: 'shop' })) });

const taken = (choices: Choices, words: readonly string[]): readonly string[] => {
  const typed = words.filter((word) => word !== '--all');
  const { found, caches } = select(choices, { typed, wantsAll: words.includes('--all'), deployment: undefined });
  return [...found.map(({ id }) => id), ...caches.map(({ name }) => name)];
};

test.each<[string[], string[], Choices]>([
  [[], ['catalog', 'carts'], plain],
  [[], ['carts'], { ...plain, ...shopHas('catalog') }],
  [[], ['ldgnf-sessions'], mixed],
  [['catalog'], ['catalog'], mixed],
  [['sessions', 'catalog-use1'], ['ldgnf-sessions', 'catalog'], mixed],
  [['--all'], ['catalog', 'carts'], { ...mixed, ...shopHas('sessions') }],
])('gdf init %j selects %j', (words, names, choices) => {
  expect(taken(choices, words)).toEqual(names);
});

test.each<[string[], string, Choices]>([
  [['catalgo'], 'did you mean catalog', mixed],
  [['pages'], 'pages in us-east-1 cannot be protected: it is Memcached', mixed],
  [['catalog', 'carts'], 'catalog belongs to the deployment shop', { ...plain, ...shopHas('catalog') }],
  [[], 'and carts belongs to the deployment shop', { ...plain, ...shopHas('catalog', 'carts') }],
])('gdf init %j is rejected: %s', (words, why, choices) => {
  expect(() => taken(choices, words)).toThrow(why);
});

test('the recovery Region must exist in the partition, be needed, and differ from the home Region', async () => {
  expect(() => regionsIn('us-west2', region)).toThrow('did you mean us-west-2');
  expect(() => regionsIn('us-west-2,cn-north-1', region)).toThrow("'cn-north-1'");
  await expect(withSecondRegions([], { named: [region], mayAsk: false })).rejects.toThrow('specify them, or add --all');
  await expect(withSecondRegions(candidates, { named: [region], mayAsk: false })).rejects.toThrow('lost together');
});

test('if two caches have the same id, the serverless cache can only be selected on its own', () => {
  const twins = named([clusterOf('carts'), { ...clusterOf('carts'), kind: 'serverless' }], []);
  const choices = { ...plain, candidates: twins };
  expect([[], ['carts'], ['carts2']].map((words) => taken(choices, words))).toEqual([['carts'], ['carts'], ['carts2']]);
  expect(() => taken(choices, ['carts', 'carts2'])).toThrow('needs its own deployment');
});
