import { ClusterRecord } from '../../contract/lineage.ts';
import { parseJson } from '../../contract/parse-json.ts';
import type { Journal } from '../../ports.ts';
import { canonicalJson } from '../published-parameter.ts';

/** Identifies a local cluster of a cache under `backups`: the spare with this id, or otherwise the first cluster. */
export interface ClusterRecordKey {
  readonly cache: string;
  readonly spare?: string | undefined;
}

const getJournalKey = ({ spare }: ClusterRecordKey): string =>
  spare === undefined ? 'shards held' : `shards held by ${spare}`;

export const hasClusterRecord = async (journal: Journal, cluster: ClusterRecordKey): Promise<boolean> =>
  (await journal.readNote(cluster.cache, getJournalKey(cluster))) !== undefined;

/** Reads this Region's record of a cluster. */
export const readClusterRecord = async (journal: Journal, cluster: ClusterRecordKey): Promise<ClusterRecord> =>
  (await openClusterRecord(journal, cluster)).record;

interface OpenClusterRecord {
  readonly record: ClusterRecord;
  /** Returns false if another writer has changed the record since it was read. An unchanged record is not written. */
  readonly replace: (record: ClusterRecord) => Promise<boolean>;
}

/** Reads a cluster's record for a conditional write. */
export const openClusterRecord = async (journal: Journal, cluster: ClusterRecordKey): Promise<OpenClusterRecord> => {
  const key = getJournalKey(cluster);
  const from = await journal.readNote(cluster.cache, key);
  const record = ClusterRecord.safeParse(parseJson(from)).data ?? { shards: [] };
  return {
    record,
    replace: async (next) => {
      const to = canonicalJson(next);
      return to === canonicalJson(record) || journal.replaceNote(cluster.cache, key, { from, to });
    },
  };
};

const maxAttempts = 3;

/** Updates the record of a cluster. After a write conflict, `update` is called again with the newer record. */
export const updateClusterRecord = async (
  journal: Journal,
  cluster: ClusterRecordKey,
  update: (record: ClusterRecord) => ClusterRecord | Promise<ClusterRecord>,
): Promise<void> => {
  for (let attempt = 0; attempt < maxAttempts; attempt++) {
    const { record, replace } = await openClusterRecord(journal, cluster);
    if (await replace(await update(record))) return;
  }
  throw new Error(`${cluster.cache}: the cluster's record in the journal keeps changing`);
};
