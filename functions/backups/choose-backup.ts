import type { BackedUpCache } from '../contract/backups.ts';
import { intervalMs } from '../contract/backups.ts';
import { emptyOrigin, type UsedRestore } from '../contract/lineage.ts';
import type { Manifest } from '../contract/manifest.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { dayMs, formatDateTime } from '../shared/time.ts';

/** A backup found in one of this Region's buckets. */
export interface FoundBackup {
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
  readonly isOfDatastore?: boolean;
  /** The restore that rolled back to this backup or to an older one. */
  readonly rollback?: UsedRestore;
}

/** A backup that may be restored. */
export interface CompleteBackup extends FoundBackup {
  readonly manifest: Manifest;
}

export const isComplete = (backup: FoundBackup): backup is CompleteBackup =>
  backup.manifest !== undefined && backup.missing.length === 0;

const newestFirst = (a: FoundBackup, b: FoundBackup): number => b.at - a.at;

/**
 * Marks backups as suspect if they were taken from a cluster that clients had already left. A partitioned Region does
 * not detect the cutover, so its stale data would otherwise become the latest backup. `inUse` is the published
 * parameter.
 */
export const markAbandonedClusterBackups = (
  found: readonly FoundBackup[],
  inUse: Pick<PublishedEndpoint, 'primaryRegion' | 'promotedAt'> | undefined,
): readonly FoundBackup[] =>
  found.map((backup) => {
    const { manifest, at, isOfDatastore } = backup;
    if (isOfDatastore || !inUse) return backup;
    const { primaryRegion, promotedAt } = inUse;
    if (!manifest || manifest.region === primaryRegion || promotedAt === undefined || at <= Date.parse(promotedAt))
      return backup;
    const doubt = `it comes from the cluster in ${manifest.region}, but clients have used ${primaryRegion} since ${formatDateTime(promotedAt)}`;
    return { ...backup, manifest: { ...manifest, doubt } };
  });

/**
 * Marks backups as suspect if an operator skipped them in favour of an older backup or an empty cache. The backup that
 * the operator chose is never suspect. For each backup, the most recent decision applies.
 */
export const markSkippedBackups = (
  found: readonly FoundBackup[],
  restores: readonly UsedRestore[],
): readonly FoundBackup[] =>
  found.map((backup) => {
    if (!backup.manifest) return backup;
    const { doubt: own, ...manifest } = backup.manifest;
    const last = restores
      .filter(({ dataFrom }) => backup.at >= Date.parse(dataFrom))
      .filter(({ region, openedAt, usedAt }) => backup.at < Date.parse(region === manifest.region ? openedAt : usedAt))
      .sort((a, b) => b.usedAt.localeCompare(a.usedAt))[0];
    if (!last) return backup;
    if (last.dataFrom === manifest.dataFrom) return { ...backup, manifest, ...(last.isRollback && { rollback: last }) };
    const replacement = last.backup === emptyOrigin ? 'an empty cache' : `the older backup ${last.backup}`;
    const doubt = own ?? `clients were moved to ${replacement} on ${formatDateTime(last.usedAt)}`;
    return { ...backup, manifest: { ...manifest, doubt }, rollback: last };
  });

/** Returns the backup that is restored by default: the latest complete backup that is not suspect. */
export const findLatestGoodBackup = (found: readonly FoundBackup[]): CompleteBackup | undefined =>
  found
    .filter(isComplete)
    .filter(({ manifest }) => manifest.doubt === undefined)
    .sort(newestFirst)[0];

/** Returns the backup to restore, or the reason that there is none. */
export const chooseBackup = (
  found: readonly FoundBackup[],
  requested: string | undefined,
): CompleteBackup | { readonly none: string } => {
  if (requested === undefined)
    return (
      findLatestGoodBackup(found) ?? {
        none: `there is no complete backup in this Region${found.length > 0 ? `: ${describeUnusable(found)}` : ''}`,
      }
    );
  // During the minute of a cutover, both Regions may create a backup with the same name.
  const named = found.filter(({ name }) => name === requested).sort(newestFirst);
  const names = found.map(({ name }) => name).sort();
  return (
    named.find(isComplete) ?? {
      none:
        named.length > 0
          ? describeUnusable(named)
          : `there is no backup ${requested} in this Region; available backups: ${names.join(', ') || 'none'}`,
    }
  );
};

/** Explains why backups newer than the chosen one were skipped. Undefined if there are none. */
export const explainSkippedBackups = (found: readonly FoundBackup[], chosen: FoundBackup): string | undefined => {
  const newer = found.filter(({ at }) => at > chosen.at);
  return newer.length > 0 ? describeUnusable(newer) : undefined;
};

const describeUnusable = (found: readonly FoundBackup[]): string =>
  found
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
export const checkKeyCountDrop = (keys: number | undefined, before: Manifest | undefined): string | undefined =>
  keys === undefined || before?.keys === undefined || keys * 2 >= before.keys
    ? undefined
    : `it has ${keys} keys, but ${before.backup} had ${before.keys}`;

/**
 * Like `checkKeyCountDrop`, but based on file size. Keys cannot be counted on nodes that have just failed, and a cache
 * may lose its data after the count.
 */
export const checkSizeDrop = (
  backup: Pick<Manifest, 'shards'>,
  before: Pick<Manifest, 'backup' | 'shards'> | undefined,
): string | undefined =>
  before === undefined || getBackupBytes(backup) * 10 >= getBackupBytes(before)
    ? undefined
    : `it has ${getBackupBytes(backup)} bytes, but ${before.backup} had ${getBackupBytes(before)}`;

export const getBackupBytes = ({ shards }: Pick<Manifest, 'shards'>): number =>
  shards.reduce((sum, { bytes }) => sum + bytes, 0);

/**
 * Lists the backups that may be deleted because newer ones replace them. `keep` counts good and suspect backups
 * separately, and an unfinished backup never replaces an older one. Backups younger than `keep` × `every` are never
 * deleted, because a few manual backups of already corrupted data would otherwise push out all the good ones.
 */
export const listExpiredBackups = (
  found: readonly FoundBackup[],
  { keep, every, now }: Pick<BackedUpCache, 'keep' | 'every'> & { readonly now: Date },
): readonly FoundBackup[] => {
  const newest = findLatestGoodBackup(found);
  const replaced = [
    found.filter((each) => isComplete(each) && each.manifest.doubt === undefined),
    found.filter((each) => isComplete(each) && each.manifest.doubt !== undefined),
  ].flatMap((group) => group.toSorted(newestFirst).slice(keep));
  // A slow export may still add files. No run lasts longer than a day.
  const isAbandoned = ({ at }: FoundBackup) => newest !== undefined && at < newest.at && now.getTime() - at >= dayMs;
  const unfinished = found.filter((each) => !isComplete(each) && isAbandoned(each));
  return [...replaced, ...unfinished].filter(({ at }) => now.getTime() - at >= keep * intervalMs(every));
};
