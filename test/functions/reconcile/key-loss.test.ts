import { expect, test } from '@jest/globals';
import example from '../../../failover.config.ts';
import { buildDataLossPage } from '../../../functions/paging/pages/outage.ts';
import {
  findNewKeyLoss,
  getReplicatedLoss,
  listAffectedBackups,
  listRecentKeyLosses,
  planReplicatedLoss,
} from '../../../functions/reconcile/key-loss.ts';
import { updateRoleState } from '../../../functions/reconcile/pass-state.ts';
import { messageOf } from '../../support/printed.ts';
import { primaryLost, probeMemory } from '../../support/readings.ts';
import { ago } from '../../support/sessions.ts';
import { memory } from '../../support/standing.ts';
import { away, catalog, home } from '../backups/a-backup.ts';

test.each([
  ['nothing was recorded', undefined, { at: ago(10), shards: ['0', '1'] }],
  ['the first loss was recorded', ago(600), { at: ago(10), shards: ['1'] }],
  ['Reconcile saw the last loss before Probe', ago(130), undefined],
])('a loss of keys is reported once: %s', (_, emptiedNotedAt, emptied) => {
  const shards = [ago(600), ago(10), ago(86_400), undefined].map((emptiedAt, at) => ({ shard: `${at}`, emptiedAt }));
  const look = primaryLost({ probe: probeMemory({ shards }) });
  expect(findNewKeyLoss({ observation: look, state: { ...memory(1), emptiedNotedAt } })).toEqual(
    emptied && { ...emptied, isFlush: false, notedAt: look.readAt },
  );
});

test('a flush is reported once, and does not hide a restart immediately after it', () => {
  const newsOf = (shard: object, emptiedNotedAt?: number) =>
    findNewKeyLoss({
      observation: primaryLost({ probe: probeMemory({ shards: [{ shard: '0', flushedAt: ago(30), ...shard }] }) }),
      state: { ...memory(1), emptiedNotedAt },
    });
  const flush = newsOf({});
  expect(flush).toMatchObject({ isFlush: true, at: ago(30) });
  expect(newsOf({}, flush?.notedAt)).toBeUndefined();
  expect(newsOf({ emptiedAt: ago(10) }, flush?.notedAt)).toMatchObject({ isFlush: false, at: ago(10) });
});

test('a flush is full only if every shard was flushed at about the same time', () => {
  const isFull = (flushedAt: number | undefined) => {
    const shards = [
      { shard: '0', flushedAt: ago(10) },
      { shard: '1', flushedAt },
    ];
    const observation = primaryLost({ probe: probeMemory({ shards }) });
    return findNewKeyLoss({ observation, state: memory(1) })?.isFullFlush;
  };
  expect([ago(70), ago(600), undefined].map(isFull)).toEqual([true, undefined, undefined]);
});

test("a secondary records its primary's loss, but an old primary does not record its own", () => {
  const at = ago(10);
  const observation = primaryLost({ probe: probeMemory({ shards: [{ shard: '0', emptiedAt: at, flushedAt: at }] }) });
  const secondary = { ...memory(1), ...updateRoleState(undefined, observation) };
  expect(getReplicatedLoss({ observation, state: secondary }, { at })).toMatchObject({ isFlush: true });
  const replaced = { ...secondary, secondaryAtEpoch: { counter: 0, region: home } };
  expect(getReplicatedLoss({ observation, state: replaced }, { at })).toBeUndefined();
});

test.each([
  ['leave', 'the primary accepts writes', { isPrimaryDown: false }],
  ['leave', 'another secondary is preferred', { isPreferred: false }],
  ['wait', 'the primary may only be restarting', { now: 179_000 }],
  ['page', 'the primary stays down', {}],
])('a secondary chooses to %s with a replicated loss if %s', (action, _, facts) => {
  expect(planReplicatedLoss({ at: 0 }, { isPrimaryDown: true, isPreferred: true, now: 180_000, ...facts })).toBe(
    action,
  );
});

const atStake = (region: string, flushedOnPurpose = false) => {
  const replicationGroups = { ...catalog.replicationGroups, [home]: 'sessions-use1' };
  const config = { ...example, backups: { catalog, copy: { ...catalog, replicationGroups, flushedOnPurpose } } };
  return listAffectedBackups({ config, region }, { datastore: 'sessions', isFlush: true });
};

test('a flush concerns the backups of its datastore, unless it is on purpose', () => {
  const withSetting = (backup?: false | { flushedOnPurpose: true }) => {
    const datastores = { sessions: { ...example.datastores.sessions, backup } } as typeof example.datastores;
    return listAffectedBackups(
      { config: { ...example, datastores }, region: away },
      { datastore: 'sessions', isFlush: true },
    );
  };
  expect([withSetting(), withSetting(false), withSetting({ flushedOnPurpose: true })]).toMatchObject([
    [{ name: 'sessions-backup', backupRegion: away, settingsPath: 'datastores.sessions.backup' }],
    [],
    [],
  ]);
  expect([atStake(away), atStake('eu-west-1'), atStake(away, true)]).toMatchObject([
    [{ name: 'copy', backupRegion: away }],
    [{ name: 'copy', backupRegion: home }],
    [],
  ]);
});

test.each(['sessions', 'copy'])(
  'a DATA LOST page for %s that knows no backup offers a load, but no rollback',
  (datastore) => {
    const availability = { state: 'served', detail: 'a test write succeeded' } as const;
    const facts = { datastore, region: away, availability, at: 0, shards: ['0'], shardCount: 1, isFlush: true };
    const { body } = messageOf(buildDataLossPage({ ...facts, backups: atStake(away)[0] }));
    expect(body).toMatch(/^(?!.*gdf restore).*gdf status copy.*gdf load copy.*network path/s);
    expect(body).toContain('gdf backup copy --region us-west-2 --accept');
  },
);

test('a DATA LOST page names default backups by their datastore', () => {
  const availability = { state: 'served', detail: 'a test write succeeded' } as const;
  const loss = { datastore: 'sessions', isFlush: true };
  const [backups] = listAffectedBackups({ config: example, region: away }, loss);
  const { body } = messageOf(
    buildDataLossPage({ ...loss, region: away, availability, at: 0, shards: ['0'], shardCount: 1, backups }),
  );
  expect(body).toMatch(/gdf load sessions\n.*datastores\.sessions\.backup\.flushedOnPurpose.*gdf backup sessions /s);
});

test('a backup learns from Probe only what the primary has just lost', () => {
  const shards = [
    { shard: '0', emptiedAt: ago(600) },
    { shard: '1', flushedAt: ago(10) },
  ];
  expect(listRecentKeyLosses(probeMemory({ role: 'PRIMARY', shards }))).toMatchObject([{ isFlush: true }]);
  expect(listRecentKeyLosses(probeMemory({ role: 'SECONDARY', shards }))).toEqual([]);
});
