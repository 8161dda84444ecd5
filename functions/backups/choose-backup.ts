import type { BackedUpCache } from '../contract/backups.ts';
import { parseIntervalMs } from '../contract/backups.ts';
import { type CompletedCutover, emptyOrigin } from '../contract/lineage.ts';
import type { Manifest } from '../contract/manifest.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { dayMs, formatDateTime } from '../shared/time.ts';
import { isOldClusterBackupName } from './backup-names.ts';

/** A backup found in one of this Region's buckets. */
export interface StoredBackup {
  readonly name: string;
  readonly bucket: string;
  /** The keys of all its files, including the manifest. */
  readonly keys: readonly string[];
  /**
   * The time of its data according to ElastiCache, as Unix time in milliseconds. Without a manifest, the time when S3
   * received its last file. A request cannot influence either.
   */
  readonly at: number;
  /**
   * Undefined while the backup is unfinished, because the manifest is written last. Also undefined if the manifest
   * cannot be parsed.
   */
  readonly manifest: Manifest | undefined;
  /**
   * Files that the manifest lists but that are missing or were replaced. A manifest that cannot be parsed is also
   * listed here.
   */
  readonly missing: readonly string[];
  /**
   * The backup comes from a Global Datastore. No client follows a parameter under this cache's name, even if one
   * exists.
   */
  readonly isDatastoreBackup?: boolean;
  /** The restore that rolled back to this backup or to an older one. */
  readonly rollback?: CompletedCutover;
}

/** A backup that may be restored. */
export interface CompleteBackup extends StoredBackup {
  readonly manifest: Manifest;
}

export const isComplete = <Backup extends StoredBackup>(backup: Backup): backup is Backup & CompleteBackup =>
  backup.manifest !== undefined && backup.missing.length === 0;

const newestFirst = (a: StoredBackup, b: StoredBackup): number => b.at - a.at;

/**
 * Marks backups as suspect if they were taken from a cluster that clients had already left. A partitioned Region does
 * not detect the cutover, so its stale data would otherwise become the latest backup. `inUse` is the published
 * parameter.
 */
export const markAbandonedClusterBackups = (
  backups: readonly StoredBackup[],
  inUse: Pick<PublishedEndpoint, 'primaryRegion' | 'promotedAt'> | undefined,
): readonly StoredBackup[] =>
  backups.map((backup) => {
    const { manifest, at, isDatastoreBackup } = backup;
    if (isDatastoreBackup || !inUse) return backup;
    const { primaryRegion, promotedAt } = inUse;
    if (!manifest || manifest.region === primaryRegion || promotedAt === undefined || at <= Date.parse(promotedAt))
      return backup;
    const suspectReason = `it comes from the cluster in ${manifest.region}, but clients have used ${primaryRegion} since ${formatDateTime(promotedAt)}`;
    return { ...backup, manifest: { ...manifest, doubt: suspectReason } };
  });

/**
 * Marks backups as suspect if an operator skipped them in favour of an older backup or an empty cache. The backup that
 * the operator chose is never suspect. For each backup, the most recent decision applies.
 */
export const markSkippedBackups = (
  backups: readonly StoredBackup[],
  restores: readonly CompletedCutover[],
): readonly StoredBackup[] =>
  backups.map((backup) => {
    if (!backup.manifest) return backup;
    const { doubt: existingReason, ...manifest } = backup.manifest;
    const lastRestore = restores
      .filter(({ dataFrom }) => backup.at >= Date.parse(dataFrom))
      .filter(({ region, openedAt, usedAt }) => backup.at < Date.parse(region === manifest.region ? openedAt : usedAt))
      .sort((a, b) => b.usedAt.localeCompare(a.usedAt))[0];
    if (!lastRestore) return backup;
    if (lastRestore.dataFrom === manifest.dataFrom)
      return { ...backup, manifest, ...(lastRestore.isRollback && { rollback: lastRestore }) };
    const replacement =
      lastRestore.backup === emptyOrigin ? 'an empty cache' : `the older backup ${lastRestore.backup}`;
    const suspectReason =
      existingReason ?? `clients were moved to ${replacement} on ${formatDateTime(lastRestore.usedAt)}`;
    return { ...backup, manifest: { ...manifest, doubt: suspectReason }, rollback: lastRestore };
  });

/** Lists the complete backups that are not suspect, newest first. */
export const listGoodBackups = (backups: readonly StoredBackup[]): readonly CompleteBackup[] =>
  backups
    .filter(isComplete)
    .filter(({ manifest }) => manifest.doubt === undefined)
    .sort(newestFirst);

/** Returns the backup that is restored by default: the latest complete backup that is not suspect. */
export const findLatestGoodBackup = (backups: readonly StoredBackup[]): CompleteBackup | undefined =>
  listGoodBackups(backups)[0];

/**
 * Returns why the active cluster's latest backup is suspect, if it is. Backups from before the last cutover or from the
 * other Region are of another cluster, and need no decision.
 */
export const findSuspectReason = (
  backups: readonly StoredBackup[],
  inUse: PublishedEndpoint | undefined,
): string | undefined => {
  const movedAt = inUse?.promotedAt === undefined ? 0 : Date.parse(inUse.promotedAt);
  return backups
    .filter(({ at, manifest }) => manifest && at > movedAt && (!inUse || manifest.region === inUse.primaryRegion))
    .toSorted((a, b) => b.at - a.at)[0]?.manifest?.doubt;
};

/** Returns the backup to restore, or the reason that there is none. */
export const chooseBackup = (
  backups: readonly StoredBackup[],
  requestedName: string | undefined,
): CompleteBackup | { readonly none: string } => {
  if (requestedName === undefined)
    return (
      findLatestGoodBackup(backups) ?? {
        none: `there is no complete backup in this Region${backups.length > 0 ? `: ${describeUnusable(backups)}` : ''}`,
      }
    );
  // During the minute of a cutover, both Regions may create a backup with the same name.
  const matches = backups.filter(({ name }) => name === requestedName).sort(newestFirst);
  if (matches.length === 0 && isOldClusterBackupName(requestedName) && isPrintable(requestedName))
    return { none: `${requestedName} is the name of an old cluster's backup, which can be loaded but not restored` };
  const names = backups.map(({ name }) => name).sort();
  return (
    matches.find(isComplete) ?? {
      none:
        matches.length > 0
          ? describeUnusable(matches)
          : `there is no backup ${isPrintable(requestedName) ? requestedName : 'with that name'} in this Region; available backups: ${names.join(', ') || 'none'}`,
    }
  );
};

/** The reason is later searched for commands, so it must not contain free text from the request. */
const isPrintable = (name: string): boolean => /^[\w.-]+$/.test(name);

/** Explains why backups newer than the chosen one were skipped. Undefined if there are none. */
export const explainSkippedBackups = (
  backups: readonly StoredBackup[],
  selectedBackup: StoredBackup,
): string | undefined => {
  const newerBackups = backups.filter(({ at }) => at > selectedBackup.at);
  return newerBackups.length > 0 ? describeUnusable(newerBackups) : undefined;
};

const describeUnusable = (backups: readonly StoredBackup[]): string =>
  backups
    .toSorted(newestFirst)
    .slice(0, 3)
    .map(({ name, manifest, missing }) => {
      if (!manifest) return `${name} has ${missing.length > 0 ? 'a manifest that cannot be read' : 'no manifest yet'}`;
      return missing.length > 0
        ? `${name} is missing ${missing.join(', ')}`
        : `${name} is suspect: ${manifest.doubt} (its data is from ${formatDateTime(manifest.dataFrom)})`;
    })
    .join('; ');

/**
 * If all nodes fail, they restart with no data, and the empty cache is backed up as usual. A backup with fewer than
 * half the keys of the previous one is therefore suspect: it is kept, but restored only if requested by name.
 */
export const checkKeyCountDrop = (keys: number | undefined, previous: Manifest | undefined): string | undefined =>
  keys === undefined || previous?.keys === undefined || keys * 2 >= previous.keys
    ? undefined
    : `it has ${keys} keys, but ${previous.backup} had ${previous.keys}`;

/**
 * Like `checkKeyCountDrop`, but based on file size. Keys cannot be counted on nodes that have just failed, and a cache
 * may lose its data after the count.
 */
export const checkSizeDrop = (
  backup: Pick<Manifest, 'shards'>,
  previous: Pick<Manifest, 'backup' | 'shards'> | undefined,
): string | undefined =>
  previous === undefined || getBackupBytes(backup) * 10 >= getBackupBytes(previous)
    ? undefined
    : `it has ${getBackupBytes(backup)} bytes, but ${previous.backup} had ${getBackupBytes(previous)}`;

export const getBackupBytes = ({ shards }: Pick<Manifest, 'shards'>): number =>
  shards.reduce((sum, { bytes }) => sum + bytes, 0);

/**
 * Lists the backups that may be deleted because newer ones replace them. `keep` counts good and suspect backups
 * separately, and an unfinished backup never replaces an older one. Backups younger than `keep` × `every` are never
 * deleted, because a few manual backups of already corrupted data would otherwise push out all the good ones.
 */
export const listExpiredBackups = (
  backups: readonly StoredBackup[],
  { keep, every, now }: Pick<BackedUpCache, 'keep' | 'every'> & { readonly now: Date },
): readonly StoredBackup[] => {
  const latestGoodBackup = findLatestGoodBackup(backups);
  const supersededBackups = [
    backups.filter((backup) => isComplete(backup) && backup.manifest.doubt === undefined),
    backups.filter((backup) => isComplete(backup) && backup.manifest.doubt !== undefined),
  ].flatMap((group) => group.toSorted(newestFirst).slice(keep));
  // A slow export may still add files. No run lasts longer than a day.
  const isAbandoned = ({ at }: StoredBackup) =>
    latestGoodBackup !== undefined && at < latestGoodBackup.at && now.getTime() - at >= dayMs;
  const unfinishedBackups = backups.filter((backup) => !isComplete(backup) && isAbandoned(backup));
  return [...supersededBackups, ...unfinishedBackups].filter(
    ({ at }) => now.getTime() - at >= keep * parseIntervalMs(every),
  );
};
