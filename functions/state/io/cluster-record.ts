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
  ClusterRecord.safeParse(parseJson(await journal.readNote(cluster.cache, getJournalKey(cluster)))).data ?? {
    shards: [],
  };

/** Updates the record of a cluster. Writes nothing if the record is unchanged or `update` rejects. */
export const updateClusterRecord = async (
  journal: Journal,
  cluster: ClusterRecordKey,
  update: (record: ClusterRecord) => ClusterRecord | Promise<ClusterRecord>,
): Promise<void> => {
  const before = await readClusterRecord(journal, cluster);
  const after = canonicalJson(await update(before));
  if (after !== canonicalJson(before)) await journal.keep(cluster.cache, getJournalKey(cluster), after);
};
