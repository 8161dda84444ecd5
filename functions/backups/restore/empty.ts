import { emptyOrigin } from '../../contract/lineage.ts';
import type { RestoreRequest, StartedRestore } from '../../contract/restore.ts';
import type { CompleteBackup, StoredBackup } from '../choose-backup.ts';

/** A restore with `empty` creates a cluster with a backup's settings but none of its keys. Pure. */

/**
 * Chooses the backup that provides the cluster's settings: the latest one, even if it is suspect or is missing a file.
 */
export const chooseSettingsBackup = (backups: readonly StoredBackup[]): CompleteBackup | { readonly none: string } =>
  backups
    .flatMap(({ manifest, ...backup }) => (manifest ? { ...backup, manifest } : []))
    .sort((a, b) => b.at - a.at)[0] ?? {
    none: 'there is no backup in this Region to provide the settings for an empty cluster',
  };

/**
 * Returns when clients were moved to an empty cache that has no good backup yet. The empty cache is then the last known
 * state, so a request that does not specify a backup also creates an empty cluster. Undefined for any other request, or
 * if a good backup exists but is missing a file.
 */
export const getEmptyRestoreTime = (
  request: Omit<RestoreRequest, 'cache'>,
  backups: readonly StoredBackup[],
): string | undefined =>
  request.backup !== undefined ||
  request.empty ||
  request.existing ||
  request.test ||
  backups.some(({ manifest }) => manifest && !manifest.doubt)
    ? undefined
    : backups.find(({ rollback }) => rollback?.backup === emptyOrigin)?.rollback?.usedAt;

/** Returns the origin that a run writes into its cluster's description. */
export const getClusterOrigin = ({
  empty,
  manifest,
}: Pick<StartedRestore, 'empty' | 'manifest'>): string | undefined => (empty ? emptyOrigin : manifest?.backup);

/** Describes a cluster's origin, for use after "restored" or "created". */
export const describeOrigin = (origin: string | undefined): string =>
  origin === emptyOrigin ? 'without data' : origin === undefined ? 'without a backup' : `from ${origin}`;
