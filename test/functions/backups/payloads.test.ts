import { expect, test } from '@jest/globals';
import demo from '../../../failover.config.ts';
import { Backup } from '../../../functions/contract/backup-run.ts';
import { ClusterRefused } from '../../../functions/contract/errors.ts';
import { checkCluster } from '../../../functions/handlers/check-cluster.ts';
import { createCluster } from '../../../functions/handlers/create-cluster.ts';
import { openBackup } from '../../../functions/handlers/open-backup.ts';
import { openRestore } from '../../../functions/handlers/open-restore.ts';
import { publishLocalCache } from '../../../functions/handlers/publish-cache.ts';
import { takeSnapshot } from '../../../functions/handlers/take-snapshot.ts';
import { warmUp } from '../../../functions/handlers/warm-up.ts';

/** These tests cover which values a request or payload can set, and which only the configuration can set. */
const name = 'catalog-202612220000';
const at = '2026-12-22T00:00:00.000Z';
const clock = { now: () => new Date(at) };
const [home, away] = ['us-east-1', 'us-west-2'].map((region) => ({ config: demo, region }) as never) as [never, never];

test('a backup for a time in the future is rejected', async () => {
  const request = { cache: 'catalog', scheduledAt: '2099-01-01T00:00:00Z' };
  await expect(
    openBackup({ clock } as never, home)({ request, execution: { startedAt: at } } as never),
  ).rejects.toMatchObject({
    name: 'InvalidRequest',
    message: expect.stringContaining('2099-01-01T00:00:00Z is in the future'),
  });
});

test('a cluster gets its network and credentials from the configuration, and its files from the backup', async () => {
  const file = { key: `${name}-0001.rdb`, bytes: 1, etag: '"1"', writtenAt: at };
  const manifest = {
    version: 1,
    cache: 'catalog',
    backup: name,
    region: 'us-east-1',
    dataFrom: at,
    shards: [file],
    engine: 'valkey',
    engineVersion: '8.0.1',
    nodeType: 'cache.r7g.large',
    cluster: false,
    port: 6379,
    replicas: 0,
  };
  const made: unknown[] = [];
  const ports = {
    objects: {
      list: async (bucket: string) => (bucket.includes('copies') ? [file, { ...file, key: `${name}.json` }] : []),
      read: async () => JSON.stringify(manifest),
    },
    clusters: { read: async () => undefined, create: async (...order: unknown[]) => made.push(...order) },
    secrets: { credentials: async () => ({ password: 'of the secret' }) },
  };
  const foreign = { securityGroups: ['sg-open'], userGroups: ['anybody'], files: ['another cache'] };
  const order = { backup: name, engine: 'redis', engineVersion: '6.2', ...foreign };
  await createCluster(ports as never, away)({ state: { restore: { cache: 'catalog', order } } } as never);
  const { securityGroups } = demo.backups?.catalog?.restore['us-west-2'] ?? {};
  expect(made).toMatchObject([
    { securityGroups, engine: 'valkey', files: [expect.stringContaining(file.key)] },
    'of the secret',
  ]);

  const crowded = {
    read: async (id: string) => (id === 'restore-test-catalog' ? { testedBy: 'one' } : undefined),
    create: () => Promise.reject(new ClusterRefused('NodeQuotaForCustomerExceededFault: too many')),
  };
  const state = { restore: { cache: 'catalog', order } };
  await expect(createCluster({ ...ports, clusters: crowded } as never, away)({ state } as never)).rejects.toThrow(
    'too many. The test cluster restore-test-catalog uses the same quotas',
  );
});

test('a snapshot is taken of the configured cluster, under a name of that cache', async () => {
  const taken: string[] = [];
  const snapshots = { read: async () => undefined, take: async (_: string, id: string) => taken.push(id) };
  const backup = { cache: 'catalog', name, openedAt: at, source: { replicationGroupId: 'sessions-use1' } };
  const ports = { clock, snapshots, objects: { list: async () => [] } };
  await takeSnapshot(ports as never, home)({ state: { backup } } as never);
  expect(taken).toEqual(['catalog-use1']);

  const execution = { id: 'arn:aws:states:us-east-1:111122223333:execution:backup:one', name: 'one', startedAt: at };
  const isValid = (cache: string) => Backup.safeParse({ cache, name, accept: false, openedAt: at, execution }).success;
  expect(['catalog', 'carts'].map(isValid)).toEqual([true, false]);
});

test.each([
  [{ existing: true }, away, 'one', 'omit "existing"'],
  [{}, home, 'one', 'start the test in us-west-2'],
  [{}, away, 'prüfung', 'must be ASCII'],
])('a test is rejected: %j', async (more, settings, execution, words) => {
  const input = { request: { cache: 'catalog', test: true, ...more }, execution: { name: execution } };
  await expect(openRestore({} as never, settings)(input as never)).rejects.toThrow(words);
});

test('a test neither warms up nor publishes, regardless of what invokes these functions', async () => {
  const input = { state: { restore: { cache: 'catalog', test: true } } } as never;
  for (const step of [warmUp, publishLocalCache])
    await expect(step({} as never, away)(input)).rejects.toThrow('a test');
});

test('a test logs in with a token for its own cluster', async () => {
  const signed: unknown[] = [];
  const ports = {
    clock,
    clusters: {
      read: async (id: string) => (id.includes('test') ? { status: 'available', testedBy: 'one' } : undefined),
    },
    topology: { readMember: async () => ({ outcome: 'answered', value: { primary: 'host', port: 6379 } }) },
    secrets: { credentials: async (...asked: unknown[]) => void signed.push(asked) },
    functions: { touchCache: async () => ({ local: { shards: [{ keys: 1, wrote: true }] } }) },
  };
  const restore = { cache: 'catalog', test: true, execution: { name: 'one' }, openedAt: at };
  await checkCluster(ports as never, away)({ state: { restore } } as never);
  expect(signed).toEqual([['catalog', 'us-west-2', 'restore-test-catalog']]);
});

test('only the configured function warms up a cache', async () => {
  const restore = { cache: 'catalog', warmUp: 'a function of another cache' };
  expect(await warmUp({ clock } as never, away)({ state: { restore } } as never)).toMatchObject({ isOver: true });
});
