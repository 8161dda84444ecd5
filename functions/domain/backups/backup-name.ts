/** The names of backups and of their files. A request can choose the time in a name, so names order nothing. */

/**
 * For example `catalog-202612222004`. ElastiCache's snapshot has this name, and the names of all files begin with it.
 */
export const backupName = (cache: string, at: Date): string =>
  `${cache}-${at.toISOString().slice(0, 16).replace(/\D/g, '')}`;

export const manifestKey = (backup: string): string => `${backup}.json`;

/**
 * The data files of a backup among all files in its bucket: one file for each shard, in the order of the shards.
 * ElastiCache adds its own suffix to each name.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/backups-exporting.html
 */
export const filesOf = <File extends { readonly key: string }>(backup: string, files: readonly File[]): File[] =>
  files
    .filter(({ key }) => key.startsWith(`${backup}-`) && key.endsWith('.rdb'))
    .sort((a, b) => (a.key < b.key ? -1 : 1));

/** The backup that a file belongs to. Undefined if the file belongs to another cache, or is no backup file. */
export const backupOf = (cache: string, key: string): string | undefined => {
  const [, backup, rest = ''] = /^(.*-\d{12})(-[\w-]+\.rdb|\.json)$/.exec(key) ?? [];
  return rest !== '' && backup?.length === cache.length + 13 && backup.startsWith(`${cache}-`) ? backup : undefined;
};
