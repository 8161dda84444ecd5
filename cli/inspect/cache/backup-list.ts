import { getExpiryWarning } from '../../../functions/backups/advice/expiry.ts';
import { isOldClusterBackupName } from '../../../functions/backups/backup-names.ts';
import {
  findLatestGoodBackup,
  getBackupBytes,
  isComplete,
  type StoredBackup,
} from '../../../functions/backups/choose-backup.ts';
import { findSavedWrites } from '../../../functions/backups/old-clusters/backups.ts';
import { adviseOnSavedWrites } from '../../../functions/backups/situation/stranded-writes.ts';
import type { Advice } from '../../../functions/contract/advice.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { formatDateTime } from '../../../functions/shared/time.ts';
import { formatSize, indented, type Line, type Piece, table, warning } from '../../output/text.ts';
import type { RegionBackups } from './list-stored-backups.ts';

/** The backups of a cache, most recent first. This is also the JSON output of `gdf backups`. */
export interface BackupList {
  readonly cache: string;
  readonly backups: readonly BackupEntry[];
  /**
   * The default backup for a restore, for each restore Region that could be read. Null if the Region has no usable
   * backup.
   */
  readonly restoreTakes: Readonly<Record<Region, string | null>>;
  readonly unread: readonly Region[];
}

/**
 * A backup and its copy. Without a manifest, only the name is known. `doubt` is the reason why the backup is suspect.
 */
interface BackupEntry {
  readonly backup: string;
  readonly dataFrom: string | undefined;
  readonly madeIn: Region | undefined;
  readonly keys: number | undefined;
  readonly bytes: number | undefined;
  readonly completeIn: readonly Region[];
  /** The files that are missing, replaced or unreadable, for each Region that has the manifest. */
  readonly missing: Readonly<Record<Region, readonly string[]>>;
  readonly doubt: string | undefined;
  /** Set for the backup of an old cluster: its ID, or null without a manifest. No restore uses such a backup. */
  readonly oldCluster?: string | null;
}

type RegionalBackup = StoredBackup & { readonly region: Region };

/** Merges the backups stored in all Regions into one list. Pure. */
export const buildBackupList = (
  [name, cache]: readonly [string, BackedUpCache],
  regionBackups: readonly RegionBackups[],
): BackupList => {
  const allCopies = regionBackups.flatMap(({ region, backups, oldClusterBackups = [] }) =>
    [...(valueOrUndefined(backups) ?? []), ...oldClusterBackups].map((item) => ({ ...item, region })),
  );
  const getEarliestTime = (copies: readonly RegionalBackup[]): number => Math.min(...copies.map(({ at }) => at));
  const defaultBackups = regionBackups.flatMap(({ region, backups }) =>
    backups.outcome === 'answered' && cache.restore[region]
      ? [[region, findLatestGoodBackup(backups.value)?.name ?? null]]
      : [],
  );
  return {
    cache: name,
    backups: [...Map.groupBy(allCopies, (item) => item.name)]
      .sort(([, a], [, b]) => getEarliestTime(b) - getEarliestTime(a))
      .map(toBackupEntry),
    restoreTakes: Object.fromEntries(defaultBackups),
    unread: regionBackups.flatMap(({ region, backups }) => (backups.outcome === 'answered' ? [] : region)),
  };
};

const toBackupEntry = ([backup, copies]: readonly [string, readonly RegionalBackup[]]): BackupEntry => {
  const manifests = copies.flatMap(({ manifest }) => manifest ?? []);
  const [manifest] = manifests;
  return {
    backup,
    dataFrom: manifest?.dataFrom,
    madeIn: manifest?.region,
    keys: manifest?.keys,
    bytes: manifest && getBackupBytes(manifest),
    completeIn: copies.flatMap((item) => (isComplete(item) ? item.region : [])),
    missing: Object.fromEntries(
      copies.flatMap(({ region, missing }) => (missing.length > 0 ? [[region, missing]] : [])),
    ),
    doubt: manifests.find(({ doubt }) => doubt !== undefined)?.doubt,
    ...(isOldClusterBackupName(backup) && { oldCluster: manifest?.clusterId ?? null }),
  };
};

/** Formats the list for the terminal. Pure. */
export const formatBackupListLines = ({ cache, backups, restoreTakes, unread }: BackupList): readonly Line[] => {
  const title: Line = { text: cache, style: 'strong' };
  if (backups.length === 0)
    return [title, unread.length > 0 ? '  No backups could be read.' : '  There are no backups yet.'];
  const regionsByBackup = Map.groupBy(Object.keys(restoreTakes), (region) => restoreTakes[region]);
  // For a few minutes, one Region may lack a new backup, or not know that one is suspect.
  const latest = backups.find(
    ({ completeIn, doubt, oldCluster }) => completeIn.length > 0 && doubt === undefined && oldCluster === undefined,
  );
  const rows = backups.map((item) => toRow(item, item === latest));
  const notes = [
    ...(latest ? [`* ${latest.backup} is the last good backup.`] : []),
    ...[...regionsByBackup].map(([backup, regions]) =>
      backup
        ? `A restore in ${regions.join(' or ')} would use ${backup}.`
        : `A restore in ${regions.join(' or ')} would not find a complete, good backup.`,
    ),
    ...backups.flatMap(formatBackupNotes),
    ...(backups.some(({ oldCluster }) => oldCluster !== undefined)
      ? ['+ marks the backup of an old cluster, which no restore uses.']
      : []),
  ];
  const lines = table(['BACKUP', 'DATA FROM', 'KEYS', 'SIZE', 'COMPLETE IN'], rows).map(indented);
  return [title, ...lines, ...(notes.length > 0 ? ['', ...notes.map(indented)] : [])];
};

/** Says how to load the latest backup of each old cluster, even if that cluster has been deleted. Pure. */
export const listOldClusterAdvice = (name: string, regionBackups: readonly RegionBackups[]): readonly Advice[] => {
  // Only the Region that was not read may know of a rollback.
  if (regionBackups.some(({ oldClusterBackups }) => !oldClusterBackups)) return [];
  const backups = regionBackups.flatMap(({ oldClusterBackups = [] }) => oldClusterBackups);
  const sources = backups.flatMap(({ manifest }) =>
    manifest ? { region: manifest.region, id: String(manifest.clusterId) } : [],
  );
  return [...new Map(sources.map((source) => [`${source.id}@${source.region}`, source])).values()].flatMap((source) => {
    const backup = findSavedWrites(
      backups.map((each) => ({ ...each, releasedAt: undefined })),
      source,
    );
    return backup ? [adviseOnSavedWrites(name, { id: source.id, backup })] : [];
  });
};

/** Finds the latest good backup in those Regions that could be read. Pure. */
export const findLatestListedBackup = (regionBackups: readonly RegionBackups[]) =>
  findLatestGoodBackup(regionBackups.flatMap(({ backups }) => valueOrUndefined(backups) ?? []));

/** The warning printed after the list if most keys in the last good backup will expire before the next backup. Pure. */
export const formatExpiryWarning = (
  { every }: BackedUpCache,
  regionBackups: readonly RegionBackups[],
): readonly Line[] => {
  const lastGoodBackup = findLatestListedBackup(regionBackups);
  const notes = getExpiryWarning(lastGoodBackup?.manifest, {
    every,
    isCopy: lastGoodBackup?.isDatastoreBackup === true,
  });
  return notes.map(warning).map(indented);
};

const toRow = (
  { backup, dataFrom, keys, bytes, completeIn, doubt, oldCluster }: BackupEntry,
  isLatest: boolean,
): readonly Piece[] => [
  {
    text: `${backup}${isLatest ? ' *' : ''}${doubt ? ' ?' : ''}${oldCluster === undefined ? '' : ' +'}`,
    style: doubt ? 'warn' : undefined,
  },
  dataFrom === undefined ? '-' : formatDateTime(dataFrom),
  String(keys ?? '-'),
  bytes === undefined ? '-' : formatSize(bytes),
  completeIn.join(', ') || '-',
];

const formatBackupNotes = ({ backup, doubt, missing }: BackupEntry): readonly string[] => [
  ...(doubt === undefined ? [] : [`? ${backup} is suspect: ${doubt}.`]),
  ...Object.entries(missing).map(([region, files]) => `Missing or damaged in ${region}: ${files.join(', ')}.`),
];
