import type { WatchPorts } from '../../backup-ports.ts';
import { listClusterIdsInRegion } from '../../contract/backup-clusters.ts';
import type { Outage } from '../../contract/journal.ts';
import { attempt, valueOrUndefined } from '../../shared/call-result.ts';
import { readClusterRecord } from '../../state/io/cluster-record.ts';
import type { LocalCache } from '../cache-entry.ts';
import { hasRestoreFinished } from '../watch/finished-restore.ts';
import { readParameters } from './publish.ts';
import { toClusterRecordKey } from './records.ts';

/** Reads whether a restore that is no longer running has dealt with this outage. Never rejects. */
export const checkForFinishedRestore = async (
  ports: Pick<WatchPorts, 'clock' | 'journal' | 'parameters'>,
  localCache: LocalCache,
  { outage, movedAt }: { readonly outage: Outage; readonly movedAt: string | undefined },
): Promise<boolean> => {
  const readRecord = (id: string) =>
    attempt(() => readClusterRecord(ports.journal, toClusterRecordKey(localCache, id)));
  const [parameters, ...records] = await Promise.all([
    attempt(() => readParameters(ports, localCache)).then(valueOrUndefined),
    ...listClusterIdsInRegion(localCache.cache, localCache.localRegion).map(readRecord),
  ]);
  return hasRestoreFinished(outage, {
    records: records.flatMap((record) => valueOrUndefined(record) ?? []),
    cutovers: [...(parameters?.values() ?? [])].flatMap((result) => valueOrUndefined(result)?.promotedAt ?? []),
    movedAt,
    now: ports.clock.now().getTime(),
  });
};
