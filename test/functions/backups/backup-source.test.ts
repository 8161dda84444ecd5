import { expect, test } from '@jest/globals';
import config from '../../../failover.config.ts';
import { isCacheHost } from '../../../functions/backups/clusters.ts';
import { chooseBackupRegion, getClientsRegion, hasCurrentData } from '../../../functions/backups/take/backup-source.ts';
import { getTestClusterId } from '../../../functions/contract/backup-clusters.ts';
import type { Page } from '../../../functions/contract/page.ts';
import { closeBackup } from '../../../functions/handlers/close-backup.ts';
import { openBackup } from '../../../functions/handlers/open-backup.ts';
import { pruneBackups } from '../../../functions/handlers/prune-backups.ts';
import { takeSnapshot } from '../../../functions/handlers/take-snapshot.ts';
import { messageOf } from '../../support/printed.ts';
import { aDoubt, ago, answered, away, catalog, denied, home, manifest, now } from './a-backup.ts';

const third = 'eu-central-1';

test.each([
  [home, [], [home, away], home],
  [away, [home], [home, away], away],
  [third, [], [home, away, third], home],
  [third, [home], [home, away, third], away],
  [third, [home], [home, third], undefined],
])(
  'with the primary in %s, %j unresponsive, and members in %j, %s creates the backup',
  (primary, unresponsiveRegions, members, maker) => {
    const datastore = { replicationGroups: Object.fromEntries(members.map((region) => [region, 'member'])) };
    expect(chooseBackupRegion({ cache: catalog, datastore, primary, unresponsiveRegions })).toBe(maker);
  },
);

test.each([
  ['PRIMARY', true, [], true],
  ['PRIMARY', false, [0], false],
  [undefined, true, [], true],
  ['SECONDARY', false, [60, 60], true],
  ['SECONDARY', true, [60, 600], false],
  ['SECONDARY', false, [], false],
])('a %s member (published: %s) with heartbeats %j s old has current data: %s', (role, isPublished, ages, is) => {
  const shards = ages.map((age) => ({ heartbeat: { writtenAt: now.getTime() - age * 1000 } })) as never;
  expect(hasCurrentData({ role, isPublished, shards, now })).toBe(is);
});

test('a secondary that is not receiving data is not backed up, and a page is sent', async () => {
  const pages: string[] = [];
  const ports = {
    clock: { now: () => now },
    bus: { emit: async () => {} },
    secrets: { credentials: async () => undefined },
    parameters: { read: async () => answered(undefined) },
    topology: { readMember: async () => answered({ role: 'SECONDARY', primary: 'host', shards: [] }) },
    functions: { touchCache: async () => ({ local: { shards: [{ keys: 1, heartbeat: { writtenAt: 0 } }] } }) },
    pager: { page: async (page: Page) => pages.push(messageOf(page).subject), resolveRecovered: async () => {} },
  } as never;
  const copy = { ...catalog, replicationGroups: { [home]: 'sessions-use1', [away]: 'copy' } };
  const settings = { config: { ...config, backups: { catalog: copy } }, region: home };
  const backup = await openBackup(
    ports,
    settings,
  )({ request: { cache: 'catalog' }, execution: { startedAt: ago(0) } } as never);
  const { reason } = await closeBackup(ports, settings)({ state: { backup }, execution: 'arn' });
  expect([backup.source, reason, pages]).toEqual([
    undefined,
    expect.stringContaining('stale data'),
    ['BACKUP: catalog in us-east-1: failed'],
  ]);
});

test.each([
  [ago(1), undefined, true],
  [ago(1), { status: 'creating' }, undefined],
  [ago(-1), undefined, undefined],
  [undefined, undefined, undefined],
])('a run that may wait until %s, and has the snapshot %j, is skipped: %s', async (skipAt, snapshot, isSkipped) => {
  const snapshots = { read: async () => snapshot, take: async () => {} };
  const ports = { clock: { now: () => now }, snapshots, objects: { list: async () => [] } };
  const backup = { cache: 'catalog', name: manifest.backup, openedAt: ago(0), skipAt, source: {} };
  const progress = await takeSnapshot(ports as never, { config, region: home })({ state: { backup } } as never);
  expect(progress.isSkipped).toBe(isSkipped);
});

test.each([
  ['catalog-use1.abc123.ng.0001.use1.cache.amazonaws.com', true],
  ['master.catalog-use1.abc123.use1.cache.amazonaws.com.', true],
  ['clustercfg.catalog-usw2.abc123.cnn1.cache.amazonaws.com.cn', true],
  ['master.carts-use1.abc123.use1.cache.amazonaws.com', false],
  ['catalog-use1.example.com', false],
])('%s is an endpoint of the cache: %s', (host, is) => {
  expect(isCacheHost(catalog, host)).toBe(is);
});

test('a test cluster never uses a configured id', () => {
  const replicationGroups = { [home]: 'restore-test-catalog', [away]: 'restore-test-catalog-2' };
  expect(getTestClusterId({ ...config, backups: { catalog: { ...catalog, replicationGroups } } }, 'catalog')).toBe(
    'restore-test-catalog-3',
  );
});

test('a cache is backed up in the Region that the highest trusted epoch points to', () => {
  const [home, confirmed] = ['eu-west-1', [{ ...aDoubt, verdict: 'confirmed' } as const]];
  const inDns = (counter: number) => ({ home, dnsEpoch: { counter, region: 'us-west-2' } });
  expect(getClientsRegion([], { home })).toBe(home);
  expect(getClientsRegion(confirmed, inDns(0))).toBe('us-east-1');
  expect(getClientsRegion(confirmed, inDns(2))).toBe('us-west-2');
  expect(() => getClientsRegion([aDoubt], { home })).toThrow('cannot determine');
});

const absent = { ...denied, code: 'ReplicationGroupNotFoundFault' };
const paged = { since: ago(0), downSince: ago(0), told: [], incidents: ['ALARM'], revision: 1 };

test.each([
  [true, 'the cluster does not exist, and its outage has an incident', absent, async () => ({ outage: paged })],
  [false, 'the cluster cannot be read', denied, async () => ({ outage: paged })],
  [false, 'no outage is recorded', absent, async () => ({})],
  [false, 'the outage has no incident', absent, async () => ({ outage: { ...paged, incidents: [] } })],
  [false, 'the outage has ended', absent, async () => ({ outage: { ...paged, servedSince: ago(0) } })],
  [false, 'the journal cannot be read', absent, () => Promise.reject(new Error('down'))],
])('a failed backup leaves the incident to the outage: %s, if %s', async (isQuiet, _, member, readIncident) => {
  const pages: Page[] = [];
  const ports = {
    clock: { now: () => now },
    bus: { emit: async () => {} },
    journal: { readIncident, readNote: async () => undefined },
    parameters: { read: async () => answered(undefined) },
    topology: { readMember: async () => member },
    pager: { page: async (page: Page) => pages.push(page), resolveRecovered: async () => {} },
  } as never;
  const settings = { config: { ...config, backups: { catalog } }, region: home };
  const input = { request: { cache: 'catalog', scheduledAt: ago(0) }, execution: { startedAt: ago(0) } } as never;
  const state = await openBackup(
    ports,
    settings,
  )(input).then(
    (backup) => ({ backup }),
    ({ name }: Error) => ({ cache: 'catalog', error: { Error: name } }),
  );
  // These ports cannot list or delete a backup.
  if ('backup' in state) expect(await pruneBackups(ports, settings)({ state })).toEqual({ removed: [] });
  await closeBackup(ports, settings)({ state, execution: 'arn' });
  const [{ body, pager }] = pages.map((page) => messageOf(page)) as [ReturnType<typeof messageOf>];
  expect([pager.toOpen, body.includes('remove it from the configuration')]).toEqual(
    isQuiet ? [undefined, true] : [{ key: `failover/catalog/${home}/FAILED/backup`, closedBy: 'backup' }, false],
  );
});
