/**
 * The names of backups and their files. A request can choose the timestamp in a name, so names are never used for
 * ordering.
 */

/** For example, `catalog-202612222004`. The ElastiCache snapshot has this name, and all file names begin with it. */
export const buildBackupName = (cache: string, at: Date): string =>
  `${cache}-${at.toISOString().slice(0, 16).replace(/\D/g, '')}`;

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
export const parseBackupName = (cache: string, key: string): string | undefined => {
  const [, time, rest = ''] = (key.startsWith(cache) && /^(-\d{12})(.*)$/.exec(key.slice(cache.length))) || [];
  return fileSuffix.test(rest) ? `${cache}${time}` : undefined;
};
