import type { Cluster } from '../../contract/backup-clusters.ts';
import { type BackedUpCache, parseIntervalMs } from '../../contract/backups.ts';
import { type CompletedCutover, emptyOrigin } from '../../contract/lineage.ts';
import { dayMs } from '../../shared/time.ts';
import { type CompleteBackup, getBackupBytes, isComplete, type StoredBackup } from '../choose-backup.ts';
import { isSameCluster } from '../clusters.ts';

/** The stored backups of old clusters: which one has a cluster's stranded writes, and how long each is kept. Pure. */

export interface OldClusterBackup extends StoredBackup {
  /** A rollback or an empty restore has given up the cluster's data, so no advice may bring it back. */
  readonly isDiscarded: boolean;
  /** When the cluster's Region found that the cluster was deleted, or active again. */
  readonly releasedAt: string | undefined;
}

/** What advice needs to know about the backup of an old cluster. */
export interface SavedWrites {
  readonly name: string;
  readonly dataFrom: string;
  readonly canLoad: boolean;
}

export const isDiscarded = ({ manifest }: StoredBackup, restores: readonly CompletedCutover[]): boolean =>
  restores.some(
    ({ usedAt, isRollback, backup }) => usedAt >= (manifest?.leftAt ?? '') && (isRollback || backup === emptyOrigin),
  );

/**
 * Returns the latest complete backup of a cluster. `backups` may have a copy from each Region, and only one of them may
 * know of a rollback yet.
 */
export const findSavedWrites = (backups: readonly OldClusterBackup[], cluster: Cluster): SavedWrites | undefined => {
  const [latest] = backups
    .filter(({ releasedAt }) => releasedAt === undefined)
    .filter(isComplete)
    .filter((backup) => isSameCluster(getSource(backup), cluster))
    .toSorted((a, b) => b.at - a.at);
  if (!latest) return undefined;
  const canLoad = !backups.some(({ name, isDiscarded }) => name === latest.name && isDiscarded);
  return { name: latest.name, dataFrom: latest.manifest.dataFrom, canLoad };
};

const getSource = ({ manifest }: CompleteBackup): Cluster => ({
  region: manifest.region,
  id: String(manifest.clusterId),
});

interface LocalClusters {
  readonly region: string;
  /** The cache's cluster IDs in this Region that have a cluster. */
  readonly existingIds: readonly string[];
  readonly active: Cluster | undefined;
}

/** Lists this Region's backups whose cluster is no longer an old cluster of the cache. */
export const listBackupsToRelease = (
  backups: readonly OldClusterBackup[],
  { region, existingIds, active }: LocalClusters,
): readonly StoredBackup[] =>
  backups
    .filter(({ releasedAt, manifest }) => releasedAt === undefined && manifest?.region === region)
    .filter(isComplete)
    .filter((backup) => !existingIds.includes(getSource(backup).id) || isSameCluster(active, getSource(backup)));

/**
 * Lists the backups that may be deleted. One is kept for `keep` × `every` after it was taken if a later one replaces it,
 * and otherwise for that long after its release.
 */
export const listExpiredOldClusterBackups = (
  backups: readonly OldClusterBackup[],
  { keep, every, now }: Pick<BackedUpCache, 'keep' | 'every'> & { readonly now: Date },
): readonly StoredBackup[] => {
  const retentionMs = keep * parseIntervalMs(every);
  return backups.filter((backup) => {
    const { at, releasedAt } = backup;
    // A slow export may still add files. No run lasts longer than a day.
    if (!isComplete(backup)) return now.getTime() - at >= Math.max(retentionMs, dayMs);
    const isReplaced = backups.filter(isComplete).some((later) => replaces(later, backup));
    return now.getTime() - (isReplaced ? at : Date.parse(releasedAt ?? now.toISOString())) >= retentionMs;
  });
};

/** Nothing watches an old cluster's keys, so a much smaller backup may follow a restart or a flush. */
const replaces = (later: CompleteBackup, earlier: CompleteBackup): boolean =>
  later.at > earlier.at &&
  isSameCluster(getSource(later), getSource(earlier)) &&
  later.manifest.leftAt === earlier.manifest.leftAt &&
  getBackupBytes(later.manifest) * 2 >= getBackupBytes(earlier.manifest);
