import type { BackedUpCache } from '../contract/backups.ts';
import { intervalMs } from '../contract/backups.ts';
import { emptyOrigin, type UsedRestore } from '../contract/lineage.ts';
import type { Manifest } from '../contract/manifest.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { dateOf, dayMs } from '../shared/time.ts';

/** A backup that was found in a bucket of this Region. */
export interface FoundBackup {
  readonly name: string;
  readonly bucket: string;
  /** The keys of all its files, including the manifest. */
  readonly keys: readonly string[];
  /**
   * The time of its data by ElastiCache, as Unix time in milliseconds. Without a manifest, when S3 got its last file.
   * No request can choose either.
   */
  readonly at: number;
  /**
   * Undefined while the backup is unfinished, because the manifest is written last. Also undefined if the manifest
   * cannot be parsed.
   */
  readonly manifest: Manifest | undefined;
  /**
   * Files that the manifest names, but that are absent or were replaced. A manifest that cannot be parsed is listed
   * here too.
   */
  readonly missing: readonly string[];
  /** It is of a Global Datastore. No client follows a parameter under the backup's cache, even if there is one. */
  readonly isOfDatastore?: boolean;
  /** The restore by which people went back to this backup, or to an older one. */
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
 * Puts in doubt what a cluster backed up after its clients had left. A Region that is cut off does not learn of the
 * move, so its old data would make the newest backup. `inUse` is the published parameter.
 */
export const doubtingLeftClusters = (
  found: readonly FoundBackup[],
  inUse: Pick<PublishedEndpoint, 'primaryRegion' | 'promotedAt'> | undefined,
): readonly FoundBackup[] =>
  found.map((backup) => {
    const { manifest, at, isOfDatastore } = backup;
    if (isOfDatastore || !inUse) return backup;
    const { primaryRegion, promotedAt } = inUse;
    if (!manifest || manifest.region === primaryRegion || promotedAt === undefined || at <= Date.parse(promotedAt))
      return backup;
    const doubt = `it is of the cluster in ${manifest.region}, and clients have used ${primaryRegion} since ${dateOf(promotedAt)}`;
    return { ...backup, manifest: { ...manifest, doubt } };
  });

/**
 * Puts in doubt the backups that people passed over when they gave clients an older one, or an empty cache. The backup
 * that they chose is beyond doubt. For each backup, their last decision counts.
 */
export const doubtingPassedOver = (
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
    const got = last.backup === emptyOrigin ? 'an empty cache' : `the older backup ${last.backup}`;
    const doubt = own ?? `clients got ${got} on ${dateOf(last.usedAt)}`;
    return { ...backup, manifest: { ...manifest, doubt }, rollback: last };
  });

/** The backup that is restored if people name none: the newest complete backup without a `doubt`. */
export const newestBackup = (found: readonly FoundBackup[]): CompleteBackup | undefined =>
  found
    .filter(isComplete)
    .filter(({ manifest }) => manifest.doubt === undefined)
    .sort(newestFirst)[0];

/** The backup to restore, or why there is none. */
export const chooseBackup = (
  found: readonly FoundBackup[],
  asked: string | undefined,
): CompleteBackup | { readonly none: string } => {
  if (asked === undefined)
    return (
      newestBackup(found) ?? { none: `there is no complete backup here${found.length > 0 ? `: ${whyNot(found)}` : ''}` }
    );
  // In the minute of a move, both Regions may make a backup of the same name.
  const named = found.filter(({ name }) => name === asked).sort(newestFirst);
  const names = found.map(({ name }) => name).sort();
  return (
    named.find(isComplete) ?? {
      none:
        named.length > 0 ? whyNot(named) : `there is no backup ${asked} here; there are: ${names.join(', ') || 'none'}`,
    }
  );
};

/** Why the backups that are newer than the chosen one were not chosen. Undefined if there are none. */
export const whyNoNewer = (found: readonly FoundBackup[], chosen: FoundBackup): string | undefined => {
  const newer = found.filter(({ at }) => at > chosen.at);
  return newer.length > 0 ? whyNot(newer) : undefined;
};

const whyNot = (found: readonly FoundBackup[]): string =>
  found
    .toSorted(newestFirst)
    .slice(0, 3)
    .map(({ name, manifest, missing }) => {
      if (!manifest) return `${name} has ${missing.length > 0 ? 'a manifest that cannot be read' : 'no manifest yet'}`;
      return missing.length > 0
        ? `${name} lacks ${missing.join(', ')}`
        : `${name} is in doubt: ${manifest.doubt} (its data is of ${dateOf(manifest.dataFrom)})`;
    })
    .join('; ');

/**
 * If all nodes fail, they come back empty, and the empty cache is then backed up like any other. So a backup with fewer
 * than half the keys of its predecessor is in doubt: it is kept, but restored only if people name it.
 */
export const doubtAbout = (keys: number | undefined, before: Manifest | undefined): string | undefined =>
  keys === undefined || before?.keys === undefined || keys * 2 >= before.keys
    ? undefined
    : `it has ${keys} keys, and ${before.backup} had ${before.keys}`;

/**
 * The same by the size of the files. Nodes that just failed cannot be counted, and a cache may lose its data after it
 * was counted.
 */
export const whyTooSmall = (
  backup: Pick<Manifest, 'shards'>,
  before: Pick<Manifest, 'backup' | 'shards'> | undefined,
): string | undefined =>
  before === undefined || bytesOf(backup) * 10 >= bytesOf(before)
    ? undefined
    : `it has ${bytesOf(backup)} bytes, and ${before.backup} had ${bytesOf(before)}`;

export const bytesOf = ({ shards }: Pick<Manifest, 'shards'>): number =>
  shards.reduce((sum, { bytes }) => sum + bytes, 0);

/**
 * The backups that may be deleted because newer ones replace them. `keep` counts backups with and without a `doubt`
 * separately. An unfinished backup never replaces an older one. None that is younger than `keep` × `every` is deleted:
 * otherwise a few backups by hand, of data that is damaged already, would push all good ones out.
 */
export const needlessBackups = (
  found: readonly FoundBackup[],
  { keep, every, now }: Pick<BackedUpCache, 'keep' | 'every'> & { readonly now: Date },
): readonly FoundBackup[] => {
  const newest = newestBackup(found);
  const replaced = [
    found.filter((each) => isComplete(each) && each.manifest.doubt === undefined),
    found.filter((each) => isComplete(each) && each.manifest.doubt !== undefined),
  ].flatMap((those) => those.toSorted(newestFirst).slice(keep));
  // A slow export may still add files. No run lasts longer than a day.
  const isAbandoned = ({ at }: FoundBackup) => newest !== undefined && at < newest.at && now.getTime() - at >= dayMs;
  const unfinished = found.filter((each) => !isComplete(each) && isAbandoned(each));
  return [...replaced, ...unfinished].filter(({ at }) => now.getTime() - at >= keep * intervalMs(every));
};
