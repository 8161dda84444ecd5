import config from '../../../failover.config.ts';
import type { CountedCluster } from '../../../functions/backups/restore/compare-clusters.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import type { Manifest } from '../../../functions/contract/manifest.ts';
import type { StartedRestore } from '../../../functions/contract/restore.ts';

export const [home, away] = ['us-east-1', 'us-west-2'];
export const catalog = config.backups?.catalog as BackedUpCache;
export const now = new Date('2026-12-22T03:00:00.000Z');
export const ago = (ms: number): string => new Date(now.getTime() - ms).toISOString();

export const [atHome, abroad] = [
  { region: home, id: 'catalog-use1' },
  { region: away, id: 'catalog-usw2' },
];
export const spare = { region: home, id: 'catalog-use1-b' };
const settings = { subnetGroup: 'caches', securityGroups: ['sg-0'] };

/** The same cache with a spare in the home Region, and without a network path between its Regions. */
export const withSpare: BackedUpCache = {
  ...catalog,
  restore: { [home]: { ...settings, spare: spare.id }, [away]: settings },
  network: { [home]: { reachesOthers: false }, [away]: { reachesOthers: false } },
};

export const answered = <T>(value: T) => ({ outcome: 'answered', value }) as const;
export const denied = { outcome: 'refused', detail: 'AccessDenied: no', code: 'AccessDenied' } as const;

/** A backup of `catalog` that is three hours old. */
export const manifest: Manifest = {
  version: 1,
  cache: 'catalog',
  backup: 'catalog-202612220000',
  region: home,
  dataFrom: ago(3 * 3_600_000),
  engine: 'valkey',
  engineVersion: '8.0.1',
  nodeType: 'cache.r7g.large',
  cluster: false,
  port: 6379,
  replicas: 1,
  shards: [{ key: 'catalog-202612220000-0001.rdb', bytes: 1, etag: '"1"' }],
  keys: 10,
  expiring: 0,
};

const inSubnets = { subnets: ['subnet-1', 'subnet-2'], securityGroups: ['sg-0'] };

/** Serverless versions of the same cache and backup. A serverless cache does not report which keys expire. */
export const serverless: BackedUpCache = {
  ...withSpare,
  kind: 'serverless',
  restore: { [home]: { ...inSubnets, spare: spare.id }, [away]: inSubnets },
};
const { nodeType: _, expiring: __, ...shared } = manifest;
export const ofServerless: Manifest = {
  ...shared,
  version: 2,
  engineVersion: '8',
  cluster: true,
  replicas: 0,
  keys: 1000,
  settings: { limits: { maxGb: 10 } },
};

/** A run that began ten minutes ago. */
export const aRestoration = (more: Partial<StartedRestore> = {}): StartedRestore => ({
  cache: 'catalog',
  region: away,
  replicationGroupId: 'catalog-usw2',
  next: 'create',
  obstacles: [],
  notes: [],
  execution: { id: 'arn:one', name: 'one', startedAt: ago(600_000) },
  openedAt: ago(600_000),
  manifest,
  ...more,
});

/** The parameter in the home Region, which ElastiCache contradicts. */
export const aDoubt = {
  region: home,
  parameter: {
    datastore: 'catalog',
    epoch: { counter: 1, region: home },
    primaryRegion: home,
    primary: 'host',
    port: 6379,
    tls: false,
  },
  verdict: 'refuted',
  reason: 'it is wrong',
} as const;

/** Builds the key count for a Region's cluster. Without `keys`, the cluster cannot be counted. */
export const counted = (region: string, keys?: number): CountedCluster => ({
  region,
  id: String(catalog.replicationGroups[region]),
  count: keys === undefined ? { outcome: 'unknown', detail: 'no answer' } : answered({ keys, isEmpty: keys === 0 }),
});

export const aRun = { cache: 'catalog', region: away, arn: 'arn:two', asked: { backup: 'b' }, startedAt: ago(600_000) };
