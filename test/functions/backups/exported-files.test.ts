import { expect, test } from '@jest/globals';
import { listBackupFiles, parseBackupName } from '../../../functions/backups/backup-names.ts';
import { buildManifest } from '../../../functions/backups/take/build-manifest.ts';
import { evaluateExport } from '../../../functions/backups/take/exported-files.ts';
import { minuteMs } from '../../../functions/shared/time.ts';
import { ago, home, now, ofServerless } from './a-backup.ts';

const { backup } = ofServerless;
const hidden = {
  status: 'available',
  engine: 'valkey',
  engineVersion: '8',
  shards: [{}],
  hasHiddenShards: true,
} as const;
const { hasHiddenShards: _, ...shown } = { ...hidden, nodeType: 'cache.t4g.small', shards: [{}, {}] };
const written = (minutes: number, ...ends: string[]) =>
  ends.map((end) => ({ key: `${backup}${end}`, bytes: 1, etag: '1', writtenAt: ago(minutes * minuteMs) }));
const judged = (snapshot: object, objects: ReturnType<typeof written>) =>
  evaluateExport({ backup, bucket: 'own', snapshot: { ...shown, ...snapshot }, objects, now });

test.each([`/${backup}-0001.rdb`, '-0001.rdb', '.rdb', '/part/one.rdb'])('a backup has the file <name>%s', (end) => {
  const key = `${backup}${end}`;
  expect([listBackupFiles(backup, [{ key }]), parseBackupName('catalog', key)]).toEqual([[{ key }], backup]);
});

test.each(['catalog-proof.json', 'catalog-eu-202612220000.json', 'other-202612220000.json', `${backup}1.rdb`])(
  '%s does not belong to any backup of catalog',
  (key) => expect([listBackupFiles(backup, [{ key }]), parseBackupName('catalog', key)]).toEqual([[], undefined]),
);

test.each([
  ['is started if no file is there', hidden, [], 'due'],
  ['is not started twice', { ...hidden, status: 'exporting' }, [], 'waits'],
  ['ends a minute after its last file', hidden, written(1, '-0001.rdb', '-0002.rdb', '.json'), 'over'],
  ['waits for that minute', hidden, [...written(5, '-0001.rdb'), ...written(0.9, '-0002.rdb')], 'waits'],
  ['waits while ElastiCache exports', { ...hidden, status: 'exporting' }, written(30, '-0001.rdb'), 'waits'],
  ['waits for a file that is not used', hidden, written(9, '-0001.rdb', '-0003.rdb'), 'waits'],
  ['may have a file without a number', hidden, written(1, '.rdb'), 'over'],
  ['may number its files from zero', hidden, written(1, '-0000.rdb', '-0001.rdb'), 'over'],
  ['of known shards is started too', {}, [], 'due'],
  ['of known shards waits for each', {}, written(30, '-0001.rdb'), 'waits'],
  ['of known shards ends immediately', {}, written(0, '-0001.rdb', '-0002.rdb'), 'over'],
])('an export %s', (_, snapshot, listed, state) => {
  const { isOver, isDue } = judged(snapshot, listed);
  expect([isOver && 'over', isDue && 'due'].find(Boolean) ?? 'waits').toBe(state);
});

test.each([
  [/without any \.rdb file: own has catalog-\d+\/one.gz\. /, hidden, written(10, '/one.gz')],
  [/with a gap .*-0005.rdb, …\. .* are kept/, hidden, written(10, ...[1, 2, 3, 4, 5, 7].map((n) => `-000${n}.rdb`))],
  [/is export-failed/, { ...hidden, status: 'export-failed' }, []],
])('an export fails: %s', (words, snapshot, listed) => {
  expect(() => judged(snapshot, listed)).toThrow(words);
});

const described = (more: object) =>
  buildManifest({ cache: 'catalog', name: backup, openedAt: ago(0) } as never, {
    region: home,
    source: { replicationGroupId: 'catalog-use1', cluster: true, port: 6379, replicas: 0, contents: { keys: 5 } },
    snapshot: { ...hidden, storedBytes: 7 },
    bucket: 'own',
    files: written(1, '-0001.rdb', '-0002.rdb'),
    group: undefined,
    ...more,
  }).manifest;

test('the manifest of a serverless cache has version 2 and lists every exported file', () => {
  expect(described({})).toMatchObject({ version: 2, storedBytes: 7, shards: [{ bytes: 1 }, { bytes: 1 }] });
  expect(() => described({ files: [] })).toThrow(/without any \.rdb file/);
  expect(() => described({ files: written(0, '-0001.rdb', '-0003.rdb') })).toThrow(/with a gap/);
});

test('a backup keeps the last limits only if the cache cannot be read', () => {
  const earlierBackups = [{ at: 1, manifest: ofServerless }];
  const limitsWith = (group: object | undefined) => described({ earlierBackups, group }).settings?.limits;
  expect([limitsWith(undefined), limitsWith({ settings: { limits: {} } })]).toEqual([{ maxGb: 10 }, {}]);
});
