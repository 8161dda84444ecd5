import { expect, test } from '@jest/globals';
import { listPendingLosses, markLossPaged, withUnsavedCheck } from '../../../functions/backups/watch/pending-losses.ts';
import type { ClusterRecord } from '../../../functions/contract/lineage.ts';
import { ago } from './a-backup.ts';

const pendingPage = { shards: ['a'], shardCount: 1 };
const lossAt = (at: string) => ({ since: at, at, isFlush: false, pendingPage });
const [earlier, later] = [lossAt(ago(60_000)), lossAt(ago(0))];
const holding = (keys: number): ClusterRecord => ({ shards: [{ shard: 'a', stream: '1', keys }] });
const [full, emptied] = [holding(900), { ...holding(0), losses: [later] }];

test('a loss is pending until its own page has been sent', () => {
  const record = markLossPaged({ ...full, losses: [earlier, later] }, earlier);
  expect([listPendingLosses(record), record.losses?.length]).toEqual([[later], 2]);
  expect(listPendingLosses(markLossPaged(full, earlier))).toEqual([]);
});

test.each<[string, ClusterRecord, ClusterRecord]>([
  ['applies to an unchanged record', full, emptied],
  ['keeps an unrelated change', { ...full, isCountPending: true }, { ...emptied, isCountPending: true }],
  ['yields to another check', holding(1), holding(1)],
  ['yields to a cutover', { shards: [] }, { shards: [] }],
])('an unsaved check %s', (_, stored, expected) => {
  expect(withUnsavedCheck(stored, { from: full, to: emptied })).toEqual(expected);
  expect(withUnsavedCheck(stored, undefined)).toBe(stored);
});
