import { expect, test } from '@jest/globals';
import { type ClusterRecord, withLoss } from '../../../../functions/contract/lineage.ts';
import { readClusterRecord, updateClusterRecord } from '../../../../functions/state/io/cluster-record.ts';
import { stage } from '../../../support/ports.ts';

const cluster = { cache: 'catalog' };
const at = '2026-01-01T00:00:00.000Z';
const loss = { since: at, at, isFlush: true };

test('an update keeps a loss that was stored in the meantime', async () => {
  const { journal } = stage().ports;
  await Promise.all([
    updateClusterRecord(journal, cluster, (record) => withLoss(record, loss)),
    updateClusterRecord(journal, cluster, (record) => ({ ...record, isCountPending: true })),
  ]);
  expect(await readClusterRecord(journal, cluster)).toEqual({ shards: [], losses: [loss], isCountPending: true });
});

test('an update rejects if the record keeps changing', async () => {
  const journal = { ...stage().ports.journal, replaceNote: async () => false };
  const update = (record: ClusterRecord) => withLoss(record, loss);
  await expect(updateClusterRecord(journal, cluster, update)).rejects.toThrow(/keeps changing/);
});
