import { type Cluster, getSpareId } from '../contract/backup-clusters.ts';
import type { BackedUpCache } from '../contract/backups.ts';

/**
 * The names of backups and their files. A request can choose the timestamp in a name, so names are never used for
 * ordering.
 */

/** For example, `catalog-202612222004`. The ElastiCache snapshot has this name, and all file names begin with it. */
export const buildBackupName = (cache: string, at: Date): string => `${cache}-${formatMinute(at)}`;

/**
 * For example, `catalog-old1-2612222004`. `parseBackupName` does not recognise this form in any release, so nothing
 * restores, compares or prunes such a backup by mistake. The digit keeps a cache's four cluster IDs apart, and the
 * century is omitted because a snapshot name has at most 40 characters.
 */
export const buildOldClusterBackupName = (
  { name, cache }: { readonly name: string; readonly cache: BackedUpCache },
  { region, id, at }: Cluster & { readonly at: Date },
): string => {
  const number = (region === cache.home ? 1 : 3) + (id === getSpareId(cache, region) ? 1 : 0);
  return `${name}-old${number}-${formatMinute(at).slice(2)}`;
};

export const isOldClusterBackupName = (backup: string): boolean => /-old\d-\d{10}$/.test(backup);

const formatMinute = (at: Date): string => at.toISOString().slice(0, 16).replace(/\D/g, '');

export const getManifestKey = (backup: string): string => `${backup}.json`;

/**
 * The part of a file's key after the backup name. ElastiCache adds a suffix for each shard. One export of a serverless
 * cache put the files in a folder, and AWS does not document the layout for serverless caches.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/backups-exporting.html
 */
const fileSuffix = /^((-[\w-]+)?\.rdb|\.json|\/.*)$/;

/** Selects a backup's data files from all the files in its bucket, in shard order. */
export const listBackupFiles = <File extends { readonly key: string }>(
  backup: string,
  files: readonly File[],
): File[] =>
  files
    .filter(({ key }) => key.startsWith(backup) && fileSuffix.test(key.slice(backup.length)) && key.endsWith('.rdb'))
    .sort((a, b) => a.key.localeCompare(b.key));

/**
 * Returns the backup that a file belongs to. Undefined if the file belongs to another cache or is not a backup file.
 */
export const parseBackupName = (cache: string, key: string): string | undefined =>
  parseName(/^(-\d{12})(.*)$/, { cache, key });

/** Like `parseBackupName`, but for the backups of old clusters. */
export const parseOldClusterBackupName = (cache: string, key: string): string | undefined =>
  parseName(/^(-old\d-\d{10})(.*)$/, { cache, key });

const parseName = (pattern: RegExp, { cache, key }: Readonly<Record<'cache' | 'key', string>>): string | undefined => {
  const [, time, rest = ''] = (key.startsWith(cache) && pattern.exec(key.slice(cache.length))) || [];
  return fileSuffix.test(rest) ? `${cache}${time}` : undefined;
};
