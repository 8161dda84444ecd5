import { expect, test } from '@jest/globals';
import {
  type Finding,
  formatRestoreFinding,
  listPersistentBlockers,
} from '../../../functions/backups/checks/findings.ts';
import { addFallbackNote, downgradeUpgradeFinding } from '../../../functions/backups/checks/upgrade.ts';
import { buildCreateRequest } from '../../../functions/backups/restore/create-cluster-request.ts';
import { compareEngines } from '../../../functions/backups/restore/engine.ts';
import { listAllAttempts } from '../../../functions/backups/restore/fallback-requests.ts';
import { getLastKnownState } from '../../../functions/backups/restore/last-known-state.ts';
import { formatNote } from '../../../functions/backups/restore/notes.ts';
import { planRestore } from '../../../functions/backups/restore/plan-restore.ts';
import { getScaledUpNodeType, listChangeWarnings } from '../../../functions/backups/restore/warnings.ts';
import type { Engine, Manifest } from '../../../functions/contract/manifest.ts';
import type { CreateClusterRequest } from '../../../functions/contract/restore.ts';
import { ago, away, catalog, manifest, ofServerless } from './a-backup.ts';
import { aRestoreContext, type RunFacts } from './a-situation.ts';

const engineOf = (text: string): Engine => {
  const [engine = '', engineVersion = ''] = text.split(' ');
  return { engine, engineVersion };
};
const [redis, valkey] = [engineOf('redis 7.1.0'), engineOf('valkey 8.2.0')];
const backupOf = (own: Manifest) => ({
  name: own.backup,
  bucket: 'b',
  keys: [],
  at: Date.parse(own.dataFrom),
  manifest: own,
  missing: [],
});
const redisBackup = backupOf({ ...manifest, ...redis, cluster: true });
const orderOf = (runningEngine?: Engine) =>
  buildCreateRequest(redisBackup, { cache: catalog, region: away, runningEngine }) as CreateClusterRequest;

test.each([
  ['valkey 7.2.6', 'redis 7.1.0', 1],
  ['valkey 7', 'redis 7', 1],
  ['valkey 8.10.0', 'valkey 8.2.0', 1],
  ['redis 7.0.7', 'redis 6.2.6', 1],
  ['valkey 8.0.1', 'valkey 8.0', 0],
  ['valkey 8', 'valkey 8.2.0', 0],
])('%s against %s: %d', (a, b, order) => {
  const sign = (x: string, y: string) => Math.sign(compareEngines(engineOf(x), engineOf(y)));
  expect([sign(a, b), sign(b, a) + order]).toEqual([order, 0]);
});

test("a restore keeps an upgrade, uses that engine's default parameter group, and never uses an older engine than the backup", () => {
  expect(orderOf(valkey)).toMatchObject({
    engine: 'valkey',
    engineVersion: '8.2',
    parameterGroup: 'default.valkey8.cluster.on',
  });
  expect(orderOf(engineOf('redis 6.2.6'))).toEqual(orderOf());
});

test("only an upgraded create request falls back to the backup's engine, and the fallback is reported", () => {
  const listFallbacks = (order: ReturnType<typeof orderOf>) =>
    listAllAttempts(order, { build: ({ upgrade }) => (upgrade ? orderOf() : order), deploymentTags: {} }).slice(1);
  expect(listFallbacks(orderOf())).toEqual([]);
  expect(listFallbacks(orderOf(valkey))).toMatchObject([
    { request: { engine: 'redis' }, omitted: ['the upgrade to Valkey 8.2'] },
  ]);
});

const checkOf = (seenAt: string) => ({
  checkedAt: seenAt,
  settings: '',
  findings: [],
  present: { runs: valkey, seenAt },
});

test.each([
  ['ElastiCache', { runs: engineOf('valkey 9.0') }, checkOf(ago(0)), [redisBackup], '9.0'],
  ['a check after the latest backup', {}, checkOf(ago(0)), [redisBackup], '8.2.0'],
  ['a check, without a backup', {}, checkOf(ago(0)), [{ ...redisBackup, manifest: undefined }], '8.2.0'],
  ['the latest backup, after the last check', {}, checkOf(ago(9e9)), [redisBackup], '7.1.0'],
  ['the latest backup', {}, undefined, [redisBackup, backupOf({ ...manifest, dataFrom: ago(0) })], '8.0.1'],
])('the current engine is known from %s', (_, read, check, backups, version) => {
  expect(getLastKnownState(read, { check, backups }).runs?.engineVersion).toBe(version);
});

test.each([
  ['would run Valkey 8.0 like its backup, but the cache runs Redis OSS 7.1', manifest, { runs: redis }],
  ['^$', manifest, { runs: valkey, cluster: false }],
  ['cluster mode disabled like its backup', manifest, { cluster: true }],
  ['cluster mode enabled like its backup', { ...manifest, cluster: true }, { cluster: false }],
])('a change that a restore cannot keep is a warning: %s', (words, own, present) => {
  const warnings = listChangeWarnings({ nodeType: manifest.nodeType, replicas: 1 }, { present, manifest: own });
  expect(warnings.map(formatRestoreFinding).join()).toMatch(new RegExp(words));
});

test('the backup of a serverless cache that has moved to nodes is restored on such nodes', () => {
  expect(getScaledUpNodeType({ nodeType: 'cache.t4g.small' }, ofServerless)).toBe('cache.t4g.small');
});

const unfit: Finding = { reason: 'RestoreWouldFail', subject: 'parameterGroup', detail: 'It is for redis7', todo: '' };
const other: Finding = { ...unfit, subject: 'kmsKey' };

test('a parameter group for the old engine is paged immediately, but does not block a restore until the next backup', () => {
  const findings = [...addFallbackNote([unfit, other], { from: redis, to: valkey, withoutUpgrade: [other] })];
  expect(findings[0]?.detail).toMatch(
    /upgraded to Valkey 8.2. It is for redis7. A restore therefore falls back to Redis OSS 7.1/,
  );
  expect(findings.map(({ reason }) => reason)).toEqual(['RestoreWouldFail', 'RestoreWouldFail']);
  expect(findings.map(downgradeUpgradeFinding).map(({ reason }) => reason)).toEqual([
    'RestoreDiffers',
    'RestoreWouldFail',
  ]);
  expect(listPersistentBlockers({ checkedAt: '', settings: '', findings })).toEqual([other]);
});

test('a parameter group that fits neither engine would make the restore fail', () => {
  expect(addFallbackNote([unfit], { from: redis, to: valkey, withoutUpgrade: [unfit] })).toEqual([unfit]);
});

const notesOf = (more: RunFacts): string => {
  const known = aRestoreContext({ backups: [redisBackup], ...more });
  return planRestore(known, () => orderOf(more.present?.runs))
    .notes.map(formatNote)
    .join();
};

test('the dry run mentions the upgrade', () => {
  expect(notesOf({ present: { runs: valkey } })).toMatch(/upgraded from Redis OSS 7.1 after the backup.*Valkey 8.2/);
});

test.each<[string, RunFacts, boolean]>([
  ['a deleted standalone node', { isStandaloneNodeId: true }, true],
  [
    'a standalone node',
    { isStandaloneNodeId: true, cluster: { kind: 'node', status: 'available' }, isUsed: true },
    true,
  ],
  [
    'the group in its place',
    { isStandaloneNodeId: true, cluster: { status: 'available', backup: 'b' }, isUsed: true },
    false,
  ],
  ['a replication group', {}, false],
])('a restore under the id of %s says whether the host changes', (_, facts, isSaid) => {
  expect(/has a different host/.test(notesOf(facts))).toBe(isSaid);
});
