import { expect, test } from '@jest/globals';
import config from '../../../failover.config.ts';
import { buildBackupName, listBackupFiles, parseBackupName } from '../../../functions/backups/backup-names.ts';
import type { StoredBackup } from '../../../functions/backups/choose-backup.ts';
import {
  checkKeyCountDrop,
  checkSizeDrop,
  chooseBackup,
  explainSkippedBackups,
  findLatestGoodBackup,
  listExpiredBackups,
  markAbandonedClusterBackups,
} from '../../../functions/backups/choose-backup.ts';
import { buildCreateRequest } from '../../../functions/backups/restore/create-cluster-request.ts';
import { planRestore } from '../../../functions/backups/restore/plan-restore.ts';
import type { Manifest } from '../../../functions/contract/manifest.ts';
import { ago, manifest as aManifest } from './a-backup.ts';
import { aRestoreContext } from './a-situation.ts';

const { catalog: cache } = config.backups ?? {};
if (!cache) throw new Error('the demo names its cache catalog');
const hourMs = 3_600_000;
const manifest = (backup: string, more: Partial<Manifest> = {}): Manifest => ({
  version: 1,
  cache: 'catalog',
  backup,
  region: 'us-east-1',
  dataFrom: '2026-12-22T00:00:00.000Z',
  engine: 'valkey',
  engineVersion: '8.0.1',
  nodeType: 'cache.r7g.large',
  cluster: false,
  port: 6379,
  replicas: 1,
  shards: [],
  keys: 100,
  ...more,
});
const found = (name: string, more: Partial<StoredBackup> = {}): StoredBackup => ({
  name,
  bucket: 'copies',
  keys: [`${name}.json`],
  at: Number(name.at(-1)) * hourMs,
  manifest: manifest(name),
  missing: [],
  ...more,
});
const monday = found('monday-1');
const tuesday = found('monday-2');
const half = found('monday-3', { missing: ['monday-3-0001.rdb'] });
const small = found('monday-4', { manifest: manifest('monday-4', { doubt: 'it has 1 keys' }) });

test('a requested name that looks like a command is not repeated in the reason', () => {
  expect(chooseBackup([monday], 'aws elasticache a --b; echo hi')).toEqual({
    none: 'there is no backup with that name in this Region; available backups: monday-1',
  });
});

test('the latest good backup is restored, unless the request specifies another', () => {
  const all = [monday, small, half, tuesday];
  expect(chooseBackup(all, undefined)).toBe(tuesday);
  expect(chooseBackup(all, 'monday-4')).toBe(small);
  expect(chooseBackup(all, 'monday-3')).toEqual({ none: 'monday-3 is missing monday-3-0001.rdb' });
  expect(chooseBackup(all, 'friday')).toEqual({
    none: 'there is no backup friday in this Region; available backups: monday-1, monday-2, monday-3, monday-4',
  });
  expect(explainSkippedBackups(all, tuesday)).toBe(
    'monday-4 is suspect: it has 1 keys (its data is from 2026-12-22 00:00:00 UTC); monday-3 is missing monday-3-0001.rdb',
  );
  expect(chooseBackup([], undefined)).toEqual({ none: 'there is no complete backup in this Region' });
});

const needless = (all: readonly StoredBackup[], { keep = 1, hours = 100 } = {}) =>
  listExpiredBackups(all, { keep, every: '2h', now: new Date(hours * hourMs) });

test('an old backup is deleted only if a newer one is complete', () => {
  expect(needless([monday, tuesday, half, small])).toEqual([monday]);
  expect(needless([monday, half, small])).toEqual([]);
  expect(needless([found('monday-0', { manifest: undefined }), monday], { keep: 2 })).toMatchObject([
    { name: 'monday-0' },
  ]);
});

test('files that a slow export has written so far are not deleted', () => {
  const unfinished = { name: 'slow', bucket: 'b', keys: [], at: 0, manifest: undefined, missing: [] };
  const found = [unfinished, { ...unfinished, name: 'quick', at: 1, manifest: {} as Manifest }];
  const needlessAfter = (hours: number) =>
    listExpiredBackups(found, { keep: 1, every: '2h', now: new Date(hours * 3_600_000) });
  expect([needlessAfter(5), needlessAfter(24)]).toEqual([[], [unfinished]]);
});

test('manual backups do not displace any backup that is younger than keep × every', () => {
  const all = [monday, tuesday, found('monday-3'), found('monday-4')];
  expect([4.9, 5].map((hours) => needless(all, { keep: 2, hours }))).toEqual([[], [monday]]);
});

test('backups are ordered by the time of their data, regardless of their names', () => {
  const misnamed = found('sunday-0');
  expect(chooseBackup([misnamed, monday], undefined)).toBe(monday);
  expect(explainSkippedBackups([misnamed, monday], monday)).toBeUndefined();
  expect(needless([misnamed, monday])).toEqual([misnamed]);
});

test('a backup with less than half the keys of the previous one is suspect', () => {
  expect(checkKeyCountDrop(49, manifest('monday'))).toBe('it has 49 keys, but monday had 100');
  expect([
    checkKeyCountDrop(50, manifest('monday')),
    checkKeyCountDrop(0, undefined),
    checkKeyCountDrop(undefined, manifest('monday')),
  ]).toEqual([undefined, undefined, undefined]);
});

test('a backup with less than a tenth of the bytes of the previous one is suspect', () => {
  const sized = (bytes: number) => manifest('monday', { shards: [{ key: 'a', bytes, etag: '"1"' }] });
  expect(checkSizeDrop(sized(9), sized(100))).toBe('it has 9 bytes, but monday had 100');
  expect([checkSizeDrop(sized(10), sized(100)), checkSizeDrop(sized(0), undefined)]).toEqual([undefined, undefined]);
});

test('clients can be moved to a cluster while ElastiCache makes a snapshot of it, but not while it is created', () => {
  const request = { cache: 'catalog', existing: true };
  const planFor = (status: string) =>
    planRestore(aRestoreContext({ request, backups: [], cluster: { status } }), () => undefined);
  expect(planFor('snapshotting').blockers).toEqual([]);
  expect(planFor('creating').blockers).toEqual(['catalog-usw2 is creating. Wait until it is available']);
});

test('a backup taken after clients have left the cluster is restored only by name, and does not replace any other backup', () => {
  const of = (region: string, hoursAgo: number) => {
    const name = `${region}-${hoursAgo}`;
    const at = Date.parse(ago(hoursAgo * hourMs));
    return { name, bucket: 'b', keys: [], at, missing: [], manifest: { ...aManifest, backup: name, region } };
  };
  const all = [of('us-east-1', 100), of('us-west-2', 80), of('us-east-1', 70), of('us-east-1', 60)];
  const found = markAbandonedClusterBackups(all, { primaryRegion: 'us-west-2', promotedAt: ago(90 * hourMs) });
  expect(findLatestGoodBackup(found)?.name).toBe('us-west-2-80');
  expect(chooseBackup(found, 'us-east-1-60')).toHaveProperty(
    'manifest.doubt',
    expect.stringContaining('clients have used us-west-2'),
  );
  expect(listExpiredBackups(found, { keep: 2, every: '1d', now: new Date(ago(0)) })).toEqual([]);
  // Without a cutover time or a parameter, the cutover cannot be detected.
  expect(markAbandonedClusterBackups(all, { primaryRegion: 'us-west-2' })).toEqual(all);
  expect(markAbandonedClusterBackups(all, undefined)).toEqual(all);
});

test('a file belongs to a backup only if its name begins with the name of the backup', () => {
  const name = buildBackupName('catalog', new Date('2026-12-22T20:04:59.000Z'));
  expect(name).toBe('catalog-202612222004');
  const files = [
    `${name}-0002.rdb`,
    `${name}-0001.rdb`,
    `${name}.json`,
    'catalog-eu-202612222004-0001.rdb',
    'notes.txt',
  ];
  const listed = files.map((key) => ({ key }));
  expect(listBackupFiles(name, listed).map(({ key }) => key)).toEqual([`${name}-0001.rdb`, `${name}-0002.rdb`]);
  expect(files.map((file) => parseBackupName('catalog', file))).toEqual([name, name, name, undefined, undefined]);
});

test('a restored cluster with cluster mode gets its slot ranges and a parameter group that enables cluster mode', () => {
  const orderOf = (slots: readonly string[], more: Partial<Manifest> = {}) => {
    const shards = slots.map((each, index) => ({ key: `a-000${index + 1}.rdb`, bytes: 1, etag: '"1"', slots: each }));
    const backup = { bucket: 'copies', manifest: manifest('a', { cluster: true, shards, ...more }) };
    return buildCreateRequest(backup, { cache, region: 'us-west-2' });
  };
  const uneven = ['0-99', '100-16383'];
  expect(orderOf(uneven)).toMatchObject({ slots: uneven, parameterGroup: 'default.valkey8.cluster.on' });
  expect(orderOf(['0-99,200-16383', '100-199'])?.slots).toEqual(['0-8191', '8192-16383']);
  const groups = ['7.1', '6.2.6', '5.0.6'].map((engineVersion) => orderOf([], { engine: 'redis', engineVersion }));
  expect(groups.map((order) => order?.parameterGroup)).toEqual([
    'default.redis7.cluster.on',
    'default.redis6.x.cluster.on',
    'default.redis5.0.cluster.on',
  ]);
});
