import { expect, test } from '@jest/globals';
import config from '../../../failover.config.ts';
import { getBackedUpCache, listRegionCaches } from '../../../functions/backups/cache-entry.ts';
import { markSkippedBackups } from '../../../functions/backups/choose-backup.ts';
import { getConfiguredClusterId, getRunClusterId } from '../../../functions/backups/clusters.ts';
import { buildCreateRequest, listMissingSettings } from '../../../functions/backups/restore/create-cluster-request.ts';
import { formatNote, withNotes } from '../../../functions/backups/restore/notes.ts';
import { planRestore } from '../../../functions/backups/restore/plan-restore.ts';
import { buildRestoreResultPage } from '../../../functions/backups/restore/restore-pages.ts';
import { buildRestoreReport } from '../../../functions/backups/restore/restore-report.ts';
import { buildRollbackAdvice } from '../../../functions/backups/situation/rollback-advice.ts';
import { toRestoredRecord } from '../../../functions/backups/watch/cluster-record.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import type { Manifest } from '../../../functions/contract/manifest.ts';
import { aDoubt, ago, aRestoration, aRun, atHome, away, catalog, counted, denied, home, manifest } from './a-backup.ts';
import { aRestoreContext, type RunFacts } from './a-situation.ts';

const backupOf = (more: Partial<Manifest> = {}, at = 1) => {
  const own = { ...manifest, ...more };
  return { name: own.backup, bucket: 'b', keys: [], at, manifest: own, missing: [] };
};
const asking = (request: object) => ({ request: { cache: 'catalog', ...request } });
const testing = (more: object = {}) => ({ test: { id: 'test', cluster: undefined, ...more }, isServed: true });
const cluster = (status: string, backup?: string) => ({ cluster: { status, ...(backup && { backup }) } });
const dead = { ...counted(away), isUnresponsive: true } as const;

/** The run works on `catalog-usw2`, and clients use the second ID in its Region. */
const twoIds = { sibling: { isActive: true }, isServed: true };
const planned = (more: RunFacts) => {
  const facts = aRestoreContext({ backups: [backupOf()], ...more });
  const plan = planRestore(facts, (backup) =>
    buildCreateRequest(backup, { cache: catalog, region: facts.slot.region }),
  );
  return { ...plan, notes: plan.notes.map(formatNote) };
};

test.each<[string, RunFacts]>([
  [
    'already use catalog-usw2 in us-west-2$',
    { ...asking({ existing: true }), ...cluster('available'), isPublished: true, isServed: true },
  ],
  [
    'cannot serve clients',
    { ...asking({ existing: true, accept: true }), ...cluster('available'), sourceDatastore: 'sessions' },
  ],
  ['is create-failed$', { ...asking({ existing: true }), ...cluster('create-failed', 'b') }],
  [
    '^(?!.*delete).*member of the Global Datastore',
    { cluster: { status: 'available', globalReplicationGroupId: 'sessions' }, isPublished: true },
  ],
  ['^(?!.*existing).*delete it, and repeat', { ...cluster('available', 'another'), sourceDatastore: 'sessions' }],
  ['^(?!.*delete).*Some clients may be using it', { ...cluster('available', 'another'), hasStaleClients: true }],
  ['in progress in us-east-1', { run: { ...aRun, region: home } }],
  ['a restore is in progress in us-west-2. Wait', { ...cluster('available', 'another'), run: aRun }],
  ['there is no cluster', asking({ existing: true })],
  ['Wait until it is available', { ...asking({ existing: true }), ...cluster('creating') }],
  ['no complete backup', { backups: [] }],
  ['manifest that cannot be read', { backups: [{ ...backupOf(), manifest: undefined, missing: ['json'] }] }],
  ['available backups: none', { ...asking({ backup: 'other' }), backups: [] }],
  ['no manifest yet', { backups: [{ ...backupOf(), manifest: undefined }] }],
  ['no restore is configured', { target: atHome }],
  ['create-failed.*describe-events.*Delete it', cluster('create-failed', 'b')],
  ['clients have changed its data.*--final-snapshot', { ...cluster('available', manifest.backup), isUsed: true }],
  [
    '^(?!.*delete)clients already use catalog-usw2',
    { ...cluster('available', manifest.backup), isUsed: true, isPublished: true },
  ],
  ['^(?!.*delete)clients already use catalog-usw2', { ...cluster('available'), isPublished: true }],
  ['Wait for it', { ...cluster('creating', 'another'), isPublished: true }],
  ['once it is gone: aws elasticache delete-', { ...cluster('available', 'another'), isUsed: false }],
  ['create-snapshot', { ...cluster('available', 'another'), isUsed: undefined }],
  ['being deleted', cluster('deleting')],
  ['by a colleague', cluster('creating', 'another')],
  ['^(?!.*delete).*not created by a restore.*different ID in replicationGroups.us-west-2', cluster('available')],
  ['not responding. To restore under its ID, delete', { ...cluster('available', manifest.backup), contents: dead }],
  ['lost most of its keys.*holds 4 keys', { ...cluster('available', manifest.backup), contents: counted(away, 4) }],
  ['--cluster-id catalog-usw2 .*Otherwise, delete it', { ...twoIds, ...cluster('available'), isUsed: true }],
  ['^(?!.*--existing).*not responding.*--final-snapshot', { ...cluster('available'), isUsed: true, contents: dead }],
  [
    '^(?!.*delete-).*not responding.*keep it',
    { ...cluster('available'), cache: { ...catalog, home: away }, isUsed: true, contents: dead, isUnproven: true },
  ],
  ['^(?!.*held).*currently holds 0 keys', { ...cluster('available'), lastKeyCount: 9, contents: counted(away, 0) }],
  ['the other Region has not reported it', { ...twoIds, isUnreported: true }],
  ['has not reported it', { ...asking({ existing: true }), ...twoIds, isUnreported: true, ...cluster('available') }],
  ['catalog-usw2 and other \\(in use\\). Specify one', { ...asking({ existing: true }), ...twoIds, isAmbiguous: true }],
  ['A test cannot run while an unused cluster exists', { ...testing(), ...cluster('available') }],
  ['real restore may be needed', { ...testing(), isServed: false }],
  ['was not created by a restore test', testing(cluster('available'))],
  ['belongs to another test', testing({ cluster: { status: 'creating', testedBy: 'two' } })],
])('a run is held: %s', (words, facts) => {
  expect(planned(facts).blockers).toEqual([expect.stringMatching(new RegExp(words))]);
});

test.each([
  [
    { snapshotNode: 'catalog-usw2-002' },
    /^(?!.*cluster mode).*create-snapshot [^\n]* --cache-cluster-id catalog-usw2-002 /s,
  ],
  [{}, /^(?!.*cluster mode).*create-snapshot [^\n]* --replication-group-id catalog-usw2 /s],
])('a rollback takes its snapshot from the source that the dry run found: %j', (view, words) => {
  const request = { cache: 'catalog', backup: manifest.backup, dryRun: true };
  const facts = aRestoreContext({ request, cluster: { status: 'available', ...view }, isPublished: true });
  const { notes } = planRestore(facts, (backup) => buildCreateRequest(backup, { cache: catalog, region: away }));
  const report = buildRestoreReport({ restore: withNotes(aRestoration(request), notes) }, ago(0));
  expect(JSON.stringify(buildRollbackAdvice(report, catalog).commands?.[0])).toMatch(words);
});

const later = { backup: 'later', doubt: 'it is small' };
const shrunk = { ...later, dataFrom: ago(0), keys: 1 };
const { keys: _, ...uncounted } = manifest;

test.each<[string, RunFacts]>([
  [
    '2026-12-22 00:00:00 UTC \\(3 hours old when the run began\\).* All later writes are missing.* none of which have a TTL',
    {},
  ],
  [
    'was not confirmed',
    {
      ...asking({ existing: true }),
      ...cluster('available'),
      isPublished: true,
      isServed: true,
      staleParameter: aDoubt,
    },
  ],
  ['Any data that exists only in that cluster is also missing', { leftAt: ago(0) }],
  ['^(?!.*only in that cluster)', { leftAt: '2026-12-21T00:00:00.000Z' }],
  ['The run will use it', cluster('creating', manifest.backup)],
  ['The run will use it', { ...cluster('available', manifest.backup), isPublished: true }],
  [
    'Other backups in this Region: older, later \\(suspect\\).*were skipped',
    { ...asking({ dryRun: true }), backups: [backupOf({ backup: 'older' }, 0), backupOf(), backupOf(later, 2)] },
  ],
  [
    'is suspect.*does not count',
    { ...asking({ test: true, backup: 'later' }), ...testing(), backups: [backupOf(later)] },
  ],
  ['does not count', { ...asking({ test: true, nodeType: 'cache.r7g.xlarge' }), ...testing() }],
  ['The run will use it', { ...twoIds, ...cluster('available', manifest.backup) }],
  ['The spare other cannot be used yet', { sibling: { isUnreported: true } }],
  [
    '^(?!.*already requested).*node type of the restored cluster is cache.r7g.large',
    { ...testing(), ...cluster('available'), isPublished: true },
  ],
  ['^The restored cluster would run on cache.r7g.large', { present: { nodeType: 'cache.m7g.large' } }],
  ['^The backup', { ...asking({ nodeType: 'cache.t4g.small' }), present: { nodeType: 'cache.m7g.large' } }],
  ['The keys in the backup were not counted', { backups: [{ ...backupOf(), manifest: uncounted }] }],
  ['The backup has \\d+ keys, but it is unknown how many have expired', { backups: [backupOf({ expiring: 5 })] }],
  [
    '5 keys .* have a TTL, so some of its 10 keys may have expired',
    { backups: [backupOf({ expiring: 5, averageTtlMs: 864e5 })] },
  ],
  [
    '5 keys .* have a TTL.* at most 6 of 10 keys \\(60 %\\)',
    { backups: [backupOf({ expiring: 5, averageTtlMs: 1000 })] },
  ],
  [
    'Most keys in the backup have expired.* at most 1 of 10 keys',
    { backups: [backupOf({ expiring: 10, averageTtlMs: 1000 })] },
  ],
  ['rerun completed jobs.*backups.catalog.flushedOnPurpose', { backups: [backupOf(), backupOf(shrunk, 2)] }],
  ['^(?!.*flushedOnPurpose).*completed jobs run again', { backups: [backupOf(), backupOf({ ...shrunk, keys: 9 }, 2)] }],
  [
    'lacks these features of the original cache: IPv6',
    { backups: [backupOf({ settings: { networkType: 'dual_stack' } })] },
  ],
])('a run continues and reports: %s', (words, facts) => {
  const { blockers, notes } = planned(facts);
  expect([blockers, notes.join(' ')]).toEqual([[], expect.stringMatching(new RegExp(words))]);
});

const kept = { durability: 'sync', snapshotRetentionDays: 7, maintenanceWindow: 'sun:01:00-sun:02:00' };
const regional = {
  tls: true,
  parameterGroup: 'p',
  userGroup: 'u',
  kmsKey: 'k',
  deliversLogs: true,
  notificationTopic: 't',
};
const own = { parameterGroup: 'p', userGroups: ['u'], kmsKey: 'k', testSchedule: 'cron(0 0 * * ? *)' };

test.each([
  [true, own, undefined, ['log', 'SNS']],
  [true, own, 'cache.t4g.small', ['durability', 'log', 'SNS']],
  [false, {}, undefined, ['durability', 'TLS', 'parameter group', 'user group', 'KMS', 'log', 'SNS']],
])(
  'a restored cluster keeps its settings, or the lost settings are listed: TLS %s, %j, %s',
  (tls, restore, nodeType, lost) => {
    const backup = backupOf({ settings: { ...kept, ...regional } });
    const cache = { ...catalog, access: { tls }, restore: { [away]: { ...catalog.restore[away], ...restore } } };
    const order = buildCreateRequest(backup, { cache: cache as BackedUpCache, region: away, nodeType });
    expect(order).not.toHaveProperty('testSchedule');
    expect(order?.kept).toEqual({ ...kept, ...(lost.includes('durability') && { durability: undefined }) });
    expect(order && listMissingSettings(backup.manifest, order)).toEqual(
      lost.map((words) => expect.stringContaining(words)),
    );
  },
);

test.each([
  ['8', away, '8.0', 'valkey8', 'aws'],
  ['6.2.6', 'cn-north-1', '6.2', 'valkey6.x', 'aws-cn'],
  ['5.0.6', 'xx-new-1', '5.0.6', 'valkey5.0', 'aws'],
])(
  'version %s is requested in %s as %s, with its default parameter group',
  (version, region, engineVersion, family, partition) => {
    const cache = { ...catalog, replicationGroups: { [region]: 'id' }, restore: { [region]: catalog.restore[away] } };
    expect(
      buildCreateRequest(backupOf({ engineVersion: version, cluster: true }), {
        cache: cache as BackedUpCache,
        region,
      }),
    ).toMatchObject({
      engineVersion,
      parameterGroup: `default.${family}.cluster.on`,
      slots: ['0-16383'],
      files: [expect.stringContaining(`arn:${partition}:s3:`)],
    });
  },
);

test('the error for an unconfigured cache or Region lists the configured ones', () => {
  expect(() => getBackedUpCache(config, 'constructor')).toThrow('configured: catalog');
  expect(() => getBackedUpCache({ ...config, datastores: {}, backups: undefined }, 'catalog')).toThrow(
    'configured: none',
  );
  expect(() => getConfiguredClusterId(catalog, 'eu-west-1')).toThrow('only in us-east-1 and us-west-2');
  expect(getRunClusterId({ config, region: away }, { cache: 'catalog', test: true, replicationGroupId: 'any' })).toBe(
    'restore-test-catalog',
  );
  expect(listRegionCaches({ ...config, backups: undefined }, away)).toEqual([]);
});

const moving = (from: number | undefined, to: number | undefined, more: RunFacts = {}) =>
  planned({
    ...asking({ existing: true }),
    ...cluster('available'),
    backups: [backupOf({ keys: 100, expiring: 80 })],
    sides: { from: counted(home, from), to: counted(away, to) },
    ...more,
  });

test('a cutover mentions a backup that is newer than the cluster, even by a minute', () => {
  const notesIfLeft = (leftAt: string) => moving(undefined, 100, { leftAt }).notes.join(' ');
  expect(notesIfLeft(ago(181 * 60_000))).toContain(`The backup ${manifest.backup} is newer`);
  expect(notesIfLeft(ago(179 * 60_000))).not.toContain('is newer');
});

test('a cutover reports how many keys each cluster currently holds', () => {
  expect(moving(undefined, 60).notes.slice(0, 2)).toEqual([
    'catalog-usw2 in us-west-2 currently holds 60 keys.',
    'Cannot currently count the keys in catalog-use1 in us-east-1: no answer.',
  ]);
});

test.each<[string, RegExp | undefined, ReturnType<typeof planned>]>([
  ['half the keys', undefined, moving(100, 50)],
  ['far fewer keys', /less than half as many keys as catalog-use1/, moving(100, 40)],
  ['no key, from an empty cluster', undefined, moving(0, 0)],
  ['no key, from a cluster with one', /less than half/, moving(1, 0)],
  ['keys that cannot be counted', /are unknown/, moving(100, undefined)],
  ['far fewer keys than the backup of a lost cluster', /of the 100 keys in the backup/, moving(undefined, 20)],
  ['the unexpired keys of that backup', undefined, moving(undefined, 20, cluster('available', manifest.backup))],
  [
    'all keys of a backup without expiry data',
    undefined,
    moving(undefined, 10, { ...cluster('available', manifest.backup), backups: [backupOf({ expiring: undefined })] }),
  ],
  [
    'another password',
    /may reject the clients/,
    moving(0, 0, {
      sides: { from: { ...counted(home), count: { ...denied, code: 'WRONGPASS' } }, to: counted(away, 100) },
    }),
  ],
  [
    'data that is a day older than the backup',
    /is missing the writes to other clusters since 2026-12-21/,
    moving(undefined, 100, { leftAt: '2026-12-21T00:00:00.000Z' }),
  ],
  ['any keys, if nothing else is left', undefined, moving(undefined, 0, { backups: [] })],
])('a cutover to a cluster with %s requires accepting: %s', (_, risk, { blockers, needsAccept }) => {
  expect([blockers, needsAccept]).toEqual(risk ? [[expect.stringMatching(risk)], true] : [[], undefined]);
});

test('an operator can accept a cutover to far fewer keys, and the run records that', () => {
  const { blockers, notes } = moving(100, 0, asking({ existing: true, accept: true }));
  expect([blockers, notes.at(-1)]).toEqual([[], expect.stringContaining('accepts this risk: catalog-usw2 holds less')]);
});

const named = { backup: manifest.backup, servedBy: away };
const dated = (dataFrom: string) => backupOf({ dataFrom, region: away }, Date.parse(dataFrom));

test.each<[string, boolean, object, string[], RunFacts]>([
  ['a rollback', true, named, [], {}],
  ['a restore that skipped a backup', true, {}, [ago(3_600_000)], {}],
  ['a planned migration', false, { ...named, keepClients: true }, [], {}],
  ['a restore in an outage', false, { ...named, servedBy: undefined }, [], {}],
  ['another move, an hour before a rollback', false, named, [], { leftAt: ago(3_600_000) }],
  [
    'a rollback, and which was restored since',
    false,
    named,
    [],
    { ...cluster('available', manifest.backup), isUsed: false },
  ],
])(
  'a cutover back to the cluster that clients left by %s must be accepted explicitly: %s',
  (_, isHeld, run, newer, more) => {
    const restore = { ...toRestoredRecord(aRestoration({ region: home, ...run })), usedAt: ago(0) };
    const backups = markSkippedBackups([manifest.dataFrom, ...newer].map(dated), [restore as never]);
    const { blockers } = moving(100, 100, { backups, leftAt: ago(1000), ...more });
    expect(blockers).toEqual(isHeld ? [expect.stringContaining('may contain corrupted data')] : []);
  },
);

test.each([
  ['a backup that is missing', 'pruned', 1],
  ['no backup', undefined, 0],
  ['a backup that is there, but incomplete', manifest.backup, 0],
])('only a missing backup may be among the deleted files: the request specifies %s', (_, backup, count) => {
  const { notes } = planned({ ...asking({ backup }), backups: [{ ...backupOf(), missing: ['file'] }] });
  expect(notes.filter((note) => note.includes('#recover-a-deleted-backup'))).toHaveLength(count);
});

test.each<[Partial<Manifest>, string | undefined]>([
  [{ settings: { isUnencrypted: true, lacksMultiAz: true }, replicas: 1 }, 'encryption at rest and Multi-AZ'],
  [{ settings: { isUnencrypted: true, lacksMultiAz: true }, replicas: 0 }, 'encryption at rest'],
  [{ settings: { lacksMultiAz: true }, replicas: 1 }, 'Multi-AZ'],
  [{ settings: {}, replicas: 1 }, undefined],
])('a restore names only the features that it adds to the original: %j', (original, features) =>
  expect(planned({ backups: [backupOf(original)] }).notes.find((note) => note.startsWith('Unlike'))).toBe(
    features && `Unlike the original, the restored cluster has ${features}.`,
  ),
);

test('a cutover that counts the writes does not say that they are missing', () => {
  const { notes } = planned({
    ...asking({ existing: true, writersStopped: true }),
    ...cluster('available', manifest.backup),
    isServed: true,
  });
  expect(JSON.stringify(notes)).toMatch(/moves clients only if it counts no writes/);
  expect(JSON.stringify(notes)).not.toMatch(/missing those writes/);
});

test('a cutover that its count has held reports the writes, and says how to lose nothing', () => {
  const writes = { outcome: 'written', source: atHome, calls: { set: 1 } } as const;
  const published = { held: 'it has received writes', writes, degraded: [] };
  const restore = aRestoration({ existing: true, writersStopped: true, servedBy: home });
  const report = buildRestoreReport({ restore, published }, ago(0));
  const page = buildRestoreResultPage(report, { execution: 'arn', error: undefined, published, config });
  expect(report).toMatchObject({ outcome: 'held', writes });
  expect(JSON.stringify(page)).toMatch(/To lose nothing, stop all writers/);
});
