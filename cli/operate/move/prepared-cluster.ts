import type { StoredBackup } from '../../../functions/backups/choose-backup.ts';
import { isUsableStatus } from '../../../functions/backups/clusters.ts';
import type { Cluster } from '../../../functions/contract/backup-clusters.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { findHighestEpochValue } from '../../../functions/state/published-parameter.ts';
import { listObservedClusters } from '../../inspect/cache/cache-clusters.ts';
import type { CacheState } from '../../inspect/cache/read-cache.ts';
import type { FreshBackup } from '../backup/wait-for-copy.ts';

/** A cluster that a move could publish without another restore. */
export interface PreparedCluster extends Cluster {
  readonly copy: FreshBackup;
  readonly isCreating: boolean;
}

/**
 * Finds the latest cluster in a Region that was restored from the cluster in use. Its backup must be newer than the
 * parameter: otherwise, it could undo a rollback, or be a cluster that clients have already used and left. Pure.
 */
export const findPreparedCluster = (
  cacheState: CacheState,
  { region, backups }: { readonly region: Region; readonly backups: readonly StoredBackup[] },
): PreparedCluster | undefined => {
  const parameter = findHighestEpochValue(cacheState.regions.map(({ published }) => valueOrUndefined(published)));
  const changedAt = Date.parse(parameter?.promotedAt ?? '');
  return listObservedClusters(cacheState)
    .filter((cluster) => cluster.region === region)
    .flatMap(({ id, view }) => {
      const { backup, status } = valueOrUndefined(view) ?? {};
      const manifest = backups.find(({ name }) => name === backup)?.manifest;
      if (!manifest || manifest.doubt || manifest.region !== parameter?.primaryRegion) return [];
      const isCreating = status === 'creating';
      const copy = { backup: manifest.backup, dataFrom: manifest.dataFrom };
      return Date.parse(copy.dataFrom) > changedAt && (isCreating || isUsableStatus(status))
        ? { region, id, copy, isCreating }
        : [];
    })
    .toSorted((a, b) => Date.parse(b.copy.dataFrom) - Date.parse(a.copy.dataFrom))[0];
};
