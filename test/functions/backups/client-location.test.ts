import { expect, test } from '@jest/globals';
import { type Condition, getClusterCondition } from '../../../functions/backups/advice/condition.ts';
import {
  checkRecoveryRegionClusters,
  listPersistentBlockers,
} from '../../../functions/backups/checks/recovery-region.ts';
import { evaluateCacheParameter } from '../../../functions/backups/parameter/trust.ts';
import { findClusterInUse, findReasonToSkipCutover } from '../../../functions/backups/restore/client-location.ts';
import { classifyReads } from '../../../functions/backups/watch/signals.ts';
import { unnamedDeployment } from '../../../functions/contract/deployment.ts';
import type { ShardReading } from '../../../functions/contract/touch.ts';
import { abroad, aDoubt, answered, atHome, away, catalog, denied, home, now, spare, withSpare } from './a-backup.ts';

test.each([
  ['OOM', 'refusing'],
  ['MAXCLIENTS', 'refusing'],
  ['LOADING', 'refusing'],
  ['CLUSTERDOWN', 'dead'],
])('a cache that answers %s is %s', (refusal, condition) => {
  expect(getClusterCondition({ state: 'unserved', refusal, isRegionUnresponsive: false })).toBe(condition);
});

test.each([
  ['served', 'refusing'],
  ['failed', 'dead'],
  ['unknown', 'unknown'],
] as const)('a cache that answers CLUSTERDOWN to a write and whose reads are %s is %s', (reads, condition) => {
  const availability = { state: 'unserved', refusal: 'CLUSTERDOWN', reads, isRegionUnresponsive: false } as const;
  expect(getClusterCondition(availability)).toBe(condition);
});

const readable = { shard: '0', role: 'master', keys: 5 } as const;
const reading = (shard: object, rest = {}) =>
  ({ reach: 'alive', shards: [readable, { ...readable, ...shard }] as ShardReading[], ...rest }) as const;

test.each([
  ['served', 'every shard responds', reading({ keys: 0 })],
  ['failed', 'a shard counts its keys but rejects the read', reading({ refusal: 'CLUSTERDOWN' })],
  ['failed', 'a shard does not respond', reading({ keys: undefined })],
  ['failed', 'the shards cannot be listed', reading({}, { reach: 'unreachable', shards: [] })],
  ['unknown', 'the credentials are rejected', reading({}, { refusal: 'WRONGPASS', shards: [] })],
  ['unknown', 'a command is denied', reading({ refusal: 'NOPERM' })],
  ['unknown', 'the function is too slow', reading({ keys: undefined }, { cutShort: 'working' })],
  ['unknown', 'the function fails', undefined],
])('reads are %s if %s', (reads, _, local) => {
  expect(classifyReads(local)).toBe(reads);
});

test('a write that fails only from this Region does not prove that the cache is dead', () => {
  const fromHere = (isRegionUnresponsive: boolean) =>
    getClusterCondition({ state: 'unserved', where: away, isRegionUnresponsive });
  expect([fromHere(true), fromHere(false)]).toEqual(['unseen', 'unknown']);
});

const conditions = ['served', 'refusing', 'dead', 'unseen', 'unknown'] as const;
const at = (condition: Condition) => ({ region: home, condition, detail: 'd' });
const movesOf = (run: object): readonly string[] =>
  conditions.flatMap((start) =>
    conditions.flatMap((end) =>
      findReasonToSkipCutover({ region: away, replicationGroupId: abroad.id, inUse: at(start), ...run }, at(end))
        ? []
        : `${start}, ${end}`,
    ),
  );

test('a restore moves clients only if their cache did not respond at the start and is gone at the end', () => {
  expect(movesOf({})).toEqual(['dead', 'unseen', 'unknown'].flatMap((start) => [`${start}, dead`, `${start}, unseen`]));
  expect(movesOf({ keepClients: true })).toEqual([]);
  expect(movesOf({ region: home })).toHaveLength(conditions.length ** 2);
});

test('the same rule applies alongside the active cluster as in the other Region', () => {
  const stays = (condition: Condition, more = {}) => {
    const inUse = { ...atHome, condition, detail: 'd' };
    return findReasonToSkipCutover({ region: home, replicationGroupId: spare.id, inUse, ...more }, inUse)?.held;
  };
  expect([stays('served'), stays('dead')]).toEqual(['catalog-use1 in us-east-1 is accepting writes', undefined]);
  expect(stays('dead', { keepClients: true })).toMatch(/keeps them on catalog-use1/);
  expect(stays('served', { replicationGroupId: atHome.id })).toBeUndefined();
});

test.each<[string, Condition, object]>([
  ['exists', 'unknown', { member: answered({}) }],
  ['does not exist', 'dead', { member: { ...denied, code: 'ReplicationGroupNotFoundFault' } }],
  ['is in an unresponsive Region', 'unseen', { isUnreachable: true }],
  [
    'is in an unresponsive Region, alongside a wrong parameter',
    'unknown',
    { isUnreachable: true, staleParameter: aDoubt },
  ],
])('if no parameter is trusted and the other cluster %s, that cluster is %s', (_, condition, read) => {
  expect(findClusterInUse({ remoteRegion: home, isUnreachable: false, ...read } as never).condition).toBe(condition);
});

test('a cluster that accepts writes is not the active cluster if DNS shows its successor', () => {
  const read = { remoteRegion: away, isUnreachable: true, testWrite: at('served'), isReplaced: true };
  expect(findClusterInUse(read as never)).toMatchObject({ region: away, condition: 'unseen' });
});

const place = { name: 'catalog', cache: catalog, inUse: abroad, now };
const adviceOf = (more: object, cluster = {}): string =>
  checkRecoveryRegionClusters({
    ...place,
    clusters: [{ id: 'one', cluster: { status: 'available', backup: 'b', ...cluster } }],
    deployment: unnamedDeployment,
    region: home,
    ...more,
  })
    .map(({ todo }) => todo)
    .join();

test('no finding deletes a member of a Global Datastore, or moves clients to a copy', () => {
  expect(adviceOf({})).toMatch(/--existing.*delete it, run: gdf cleanup catalog. Without gdf/);
  expect(adviceOf({}, { status: 'modifying' })).not.toContain('aws ');
  expect(adviceOf({}, { status: 'create-failed' })).toContain('delete it (aws');
  expect(adviceOf({}, { globalReplicationGroupId: 'g' })).not.toMatch(/delete/);
  expect(adviceOf({}, { status: 'deleting' })).toMatch(/^(?!.*delete it).*Wait until/);
  expect(adviceOf({ clusters: [{ id: 'one' }] })).toMatch(/^To fix this, add this/);
  expect(adviceOf({ hasGdf: true }, { backup: undefined })).toMatch(/delete it, run: gdf cleanup one$/);
  expect(adviceOf({}, { backup: undefined })).toMatch(/delete it, run: gdf cleanup one\. Without gdf/);
  expect(adviceOf({ hasGdf: true })).toMatch(/^(?!.*aws ).*idle and delete it, run: gdf cleanup catalog/);
  expect(adviceOf({ hasGdf: true, isCopy: true, region: away })).toContain('delete it (aws');
  expect(adviceOf({ isCopy: true })).toBe('');
  expect(adviceOf({ isCopy: true, region: away })).toMatch(/^(?!.*--existing).*delete it/);
});

const [restored, foreign] = [{ status: 'available', backup: 'b' }, { status: 'available' }];

test.each([
  ['^$', atHome, [foreign, undefined], [spare]],
  ['^$', abroad, [foreign, undefined], [spare]],
  ['^$', undefined, [foreign, restored], [spare]],
  ['^$', atHome, [foreign, undefined], undefined],
  ['Deploy the same configuration', atHome, [foreign, undefined], [atHome]],
  ['--cluster-id catalog-use1 .*gdf cleanup', spare, [foreign, restored], [spare]],
  ['Choose a different ID in restore.us-east-1.spare', atHome, [foreign, foreign], [spare]],
])('a Region with a spare needs a free id that both Regions know: %s', (words, inUse, [first, second], reported) => {
  const clusters = [
    { ...atHome, cluster: first },
    { ...spare, cluster: second },
  ];
  expect(adviceOf({ cache: withSpare, inUse, clusters, reported })).toMatch(new RegExp(words));
});

test("in an outage, a cluster's current state is used instead of the result of the last check", () => {
  const findings = ['cluster', 'login'].map((subject) => ({ reason: 'RestoreWouldFail', subject }));
  expect([listPersistentBlockers({ findings } as never), listPersistentBlockers(undefined)]).toEqual([
    [findings[1]],
    [],
  ]);
});

test.each([
  [home, 'unknown'],
  [away, 'refuted'],
])(
  'during a network partition, if clients were last seen in %s, a parameter that does not point to a home cluster is %s',
  (primaryRegion, verdict) => {
    const { parameter } = aDoubt;
    const sources = {
      cache: catalog,
      published: new Map([[away, denied]]),
      earlierVersions: [],
      member: { ...denied, code: 'ReplicationGroupNotFoundFault' },
    };
    expect(evaluateCacheParameter(parameter, { ...sources, recorded: { ...parameter, primaryRegion } }).verdict).toBe(
      verdict,
    );
  },
);
