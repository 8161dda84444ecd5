import { expect, test } from '@jest/globals';
import { type Condition, getClusterCondition } from '../../../functions/backups/advice/condition.ts';
import { listPersistentBlockers } from '../../../functions/backups/checks/findings.ts';
import { evaluateCacheParameter } from '../../../functions/backups/parameter/trust.ts';
import { findClusterInUse, findReasonToSkipCutover } from '../../../functions/backups/restore/client-location.ts';
import { listClusterFindings } from '../../../functions/backups/situation/readiness.ts';
import { markUnreported } from '../../../functions/backups/situation/slots.ts';
import { classifyReads } from '../../../functions/backups/watch/signals.ts';
import type { ShardReading } from '../../../functions/contract/touch.ts';
import { abroad, aDoubt, answered, atHome, away, catalog, denied, home, spare, withSpare } from './a-backup.ts';
import { aCluster, aSituation } from './a-situation.ts';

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

const adviceOf = (
  { region = home, ...more }: Parameters<typeof aSituation>[0] & { region?: string; hasGdf?: boolean },
  cluster = {},
): string =>
  listClusterFindings(
    aSituation({
      cache: catalog,
      active: { ...abroad, condition: 'served' },
      clusters: [aCluster(region === home ? atHome : abroad, { backup: 'b', ...cluster })],
      ...more,
    }),
    { region, ...more },
  )
    .map(({ todo }) => todo)
    .join();

const copy = { sourceDatastore: 'sessions', active: undefined };

test('no finding deletes a member of a Global Datastore, or moves clients to a copy', () => {
  expect(adviceOf({})).toMatch(/--existing.*deleted, run: gdf cleanup catalog-use1 --dry-run. Without gdf/);
  expect(adviceOf({}, { status: 'modifying' })).not.toContain('aws ');
  expect(adviceOf({}, { status: 'create-failed' })).toContain('delete it (aws');
  expect(adviceOf({}, { globalReplicationGroupId: 'g' })).not.toMatch(/delete/);
  expect(adviceOf({}, { status: 'deleting' })).toMatch(/^(?!.*delete it).*Wait until/);
  expect(adviceOf({ clusters: [] })).toMatch(/^To fix this, add this/);
  expect(adviceOf({ hasGdf: true }, { backup: undefined })).toMatch(
    /deleted, run: gdf cleanup catalog-use1 --dry-run$/,
  );
  expect(adviceOf({}, { backup: undefined })).toMatch(/deleted, run: gdf cleanup catalog-use1 --dry-run\. Without gdf/);
  expect(adviceOf({ hasGdf: true })).toMatch(/^(?!.*aws ).*deleted, run: gdf cleanup catalog/);
  expect(adviceOf({ hasGdf: true, ...copy, region: away })).toContain('delete it (aws');
  expect(adviceOf({ ...copy })).toBe('');
  expect(adviceOf({ ...copy, region: away })).toMatch(/^(?!.*--existing).*delete it/);
});

const [restored, foreign] = [{ status: 'available', backup: 'b' }, { status: 'available' }];

test.each([
  ['^$', atHome, [foreign, undefined], [spare]],
  ['^$', abroad, [foreign, undefined], [spare]],
  ['^$', undefined, [foreign, restored], [spare]],
  ['^$', atHome, [foreign, undefined], undefined],
  ['Deploy the same configuration', atHome, [foreign, undefined], [atHome]],
  ['--cluster-id catalog-use1\\..*gdf cleanup', spare, [foreign, restored], [spare]],
  ['Choose a different ID in restore.us-east-1.spare', atHome, [foreign, foreign], [spare]],
])('a Region with a spare needs a free id that both Regions know: %s', (words, inUse, [first, second], reported) => {
  const clusters = markUnreported(withSpare, [aCluster(atHome, first), aCluster(spare, second)], reported);
  expect(adviceOf({ cache: withSpare, active: inUse && { ...inUse, condition: 'served' }, clusters })).toMatch(
    new RegExp(words),
  );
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
