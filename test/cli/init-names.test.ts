import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { Cluster } from '../../cli/setup/account/inventory.ts';
import { assignCacheNames, generateSpareId } from '../../cli/setup/draft/cache-names.ts';
import { composeBackups } from '../../cli/setup/draft/compose-backups.ts';
import { composeConfig } from '../../cli/setup/draft/compose-config.ts';
import { estimateMonthlyUsd, monthlyUsd } from '../../cli/setup/draft/overview.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';

const network = { subnetGroup: 'caches', vpc: 'vpc-1', subnets: ['subnet-1'], securityGroups: ['sg-1'] };
const clusterOf = (id: string, region = 'us-east-1'): Cluster => ({
  region,
  group: { ReplicationGroupId: id },
  ...network,
});
const nodeOf = (id: string, region?: string): Cluster => ({ ...clusterOf(id, region), kind: 'node' });

test.each([
  [
    [clusterOf('catalog-use1'), clusterOf('carts-ap-northeast-2', 'ap-northeast-2')],
    ['catalog', 'carts'],
  ],
  [
    [clusterOf('catalog-staging'), clusterOf('catalog')],
    ['catalogstaging', 'catalog'],
  ],
  [
    [clusterOf('catalog'), clusterOf('catalog', 'ap-southeast-2')],
    ['catalog-use1', 'catalog-apse2'],
  ],
  [
    [nodeOf('catalog'), clusterOf('catalog-staging')],
    ['catalog-use1', 'catalog-staging'],
  ],
  [
    [nodeOf('catalog', 'us-west-2'), clusterOf('catalog')],
    ['catalogusw2', 'catalog'],
  ],
  [
    [clusterOf('catalog-use1'), clusterOf('catalog')],
    ['catalog-use1', 'catalog2'],
  ],
  [[clusterOf('sessions')], ['sessions-use1']],
  [[clusterOf('the-catalog-of-the-shop-in-production')], ['the-catalog-of-the-shop']],
])('a cache is named after its id: %#', (clusters, names) => {
  expect(assignCacheNames(clusters, ['sessions']).map(({ name }) => name)).toEqual(names);
});

test.each([
  ['media-library-api-redis-%', ['media-library-api-red-ci', 'media-library-production']],
  ['media-library-api-cac-%', ['media-library-api-cac-ci', 'media-library-production']],
  ['media-library-api-cache-%-redis', ['media-library-api-cac-ci', 'media-library-production']],
  ['medialibraryapirediscache%', ['medialibraryapiredisc-ci', 'medialibrarya-production']],
  ['%-media-library-api-redis', ['ci-media-library-api-red', 'production-media-library']],
])('a shortened name keeps the environment in %s', (pattern, names) => {
  const clusters = ['ci', 'production'].map((environment) => clusterOf(pattern.replace('%', environment)));
  expect(assignCacheNames(clusters, []).map(({ name }) => name)).toEqual(names);
});

test('a shortened name keeps both the environment and the Region', () => {
  const clusters = ['us-east-1', 'us-west-2'].flatMap((region) =>
    ['ci', 'prod'].map((environment) => clusterOf(`media-library-api-redis-${environment}`, region)),
  );
  expect(assignCacheNames(clusters, []).map(({ name }) => name.split('-').slice(-2).join('-'))).toEqual([
    'ci-use1',
    'prod-use1',
    'ci-usw2',
    'prod-usw2',
  ]);
});

test('a cache keeps the truncated name that an earlier release deployed, even if that configuration is unreadable', () => {
  const clusters = ['ci', 'qa'].map((environment) => clusterOf(`media-library-api-redis-${environment}`));
  const deployed = { region: 'us-east-1', name: 'media-library-api-redis', deployment: undefined };
  expect(assignCacheNames(clusters, [], [deployed]).map(({ name }) => name)).toEqual([
    deployed.name,
    'media-library-api-red-qa',
  ]);
});

test.each([
  ['catalog', [], 'catalog-b'],
  ['catalog', ['catalog-b'], 'catalog-c'],
  ['c'.repeat(39), [], `${'c'.repeat(39)}b`],
  [`${'c'.repeat(37)}-cc`, [], `${'c'.repeat(37)}-b`],
  [`${'c'.repeat(38)}-b`, [], `${'c'.repeat(38)}-c`],
  [`${'c'.repeat(38)}-b-ro`, [], `${'c'.repeat(38)}-c`],
])('the spare for %s alongside %j is %s', (id, taken, spare) => {
  expect(generateSpareId(id, new Set(taken))).toBe(spare);
});

test('for any ids in the account, the configuration is valid and no new id is already in use', async () => {
  const regions = ['us-east-1', 'us-west-2'];
  const word = fc.constantFrom('a', 'b', 'ro', 'use1', 'usw2', 'x'.repeat(11), 'y'.repeat(22), 'z'.repeat(36));
  const id = fc
    .array(word, { minLength: 1, maxLength: 4 })
    .map((words) => words.join('-').slice(0, 50).replace(/-$/, ''));
  const ids = fc.uniqueArray(id, { minLength: 1, maxLength: 8 });
  await fc.assert(
    fc.property(fc.tuple(ids, ids), (existing) => {
      const inventories = regions.map((region, at) => {
        const clusters = existing[at]?.map((each) => (each.length > 40 ? nodeOf : clusterOf)(each, region)) ?? [];
        return { region, globals: [], memcached: [], subnetGroups: [network], clusters };
      });
      const caches = assignCacheNames(
        inventories.flatMap(({ clusters }) => clusters),
        [],
      ).map((cache) => ({
        ...cache,
        recoveryRegion: regions.find((region) => region !== cache.cluster.region),
        inRecoveryRegion: {},
      }));
      const backups = composeBackups(caches, { inventories, records: [] });
      defineConfig(composeConfig([], { account: '111122223333', records: [], backups }));
      for (const region of regions) {
        const all = Object.values(backups).flatMap((each) => [
          each.replicationGroups[region],
          each.restore[region]?.spare,
        ]);
        expect(new Set(all).size).toBe(2 * caches.length);
      }
    }),
    { numRuns: 300 },
  );
});

test('the costs that gdf init prints match the measurements', () => {
  const page = readFileSync(new URL('../../docs/measurements.md', import.meta.url), 'utf8');
  const figuresIn = (start: string): number[] =>
    [...(page.split('\n').find((line) => line.startsWith(start)) ?? '').matchAll(/US\$ (\d+\.\d+)/g)].map(([, usd]) =>
      Number(usd),
    );
  const near = (figures: number[]) => figures.map((usd) => expect.closeTo(usd, 0.6));
  expect(figuresIn('| `fast`, which')).toEqual(near([1, 10, 25].map((count) => estimateMonthlyUsd(count, 0))));
  expect(figuresIn('Without a datastore')).toEqual(near([1, 5].map((count) => estimateMonthlyUsd(0, count))));
  expect(figuresIn('| a cache under').slice(1)).toEqual([monthlyUsd.cache.further, monthlyUsd.gigabyte]);
});

test('the work to choose a name does not grow with the number of caches', () => {
  const readsPerCache = (count: number): number => {
    let reads = 0;
    const clusters = Array.from({ length: count }, (_, index) => ({
      ...clusterOf('', index % 2 ? 'us-east-1' : 'us-west-2'),
      get group() {
        reads++;
        return { ReplicationGroupId: `the-catalog-of-the-shop-in-production-${index}` };
      },
    }));
    expect(new Set(assignCacheNames(clusters, []).map(({ name }) => name)).size).toBe(count);
    return reads / count;
  };
  expect(readsPerCache(100)).toBe(readsPerCache(10));
});
