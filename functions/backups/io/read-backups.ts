import type { BackupPorts, ObjectView } from '../../backup-ports.ts';
import { findBackedUpDatastore } from '../../contract/backup-clusters.ts';
import type { Backup, Progress } from '../../contract/backup-run.ts';
import { deploymentNames } from '../../contract/deployment.ts';
import { BackupFailed } from '../../contract/errors.ts';
import { type CompletedCutover, getReleaseKey } from '../../contract/lineage.ts';
import { Manifest } from '../../contract/manifest.ts';
import { parseJson } from '../../contract/parse-json.ts';
import type { Settings } from '../../contract/settings.ts';
import type { Clock } from '../../ports.ts';
import { hourMs } from '../../shared/time.ts';
import { getManifestKey, isOldClusterBackupName, parseBackupName, parseOldClusterBackupName } from '../backup-names.ts';
import { getBackedUpCache } from '../cache-entry.ts';
import { markSkippedBackups, type StoredBackup } from '../choose-backup.ts';
import { isDiscarded, type OldClusterBackup } from '../old-clusters/backups.ts';
import { readCompletedCutovers } from './lineage.ts';

type StoragePorts = Pick<BackupPorts, 'objects'>;

/**
 * Reads every backup of a cache that is stored in this Region, both local backups and copies from the other Region.
 * Backups that an operator skipped are marked as suspect. The backups of old clusters are left out.
 */
export const readBackups = async (
  ports: StoragePorts,
  settings: Pick<Settings, 'config' | 'region'>,
  cache: string,
): Promise<readonly StoredBackup[]> => (await readBuckets(ports, settings, { cache, parse: parseBackupName })).backups;

/** What this Region's buckets have for a cache. */
export interface BucketContents {
  readonly backups: readonly StoredBackup[];
  readonly oldClusterBackups: readonly OldClusterBackup[];
  readonly restores: readonly CompletedCutover[];
}

/** Like `readBackups`, but also reads the backups of old clusters. */
export const readAllBackups = (
  ports: StoragePorts,
  settings: Pick<Settings, 'config' | 'region'>,
  cache: string,
): Promise<BucketContents> =>
  readBuckets(ports, settings, {
    cache,
    parse: (_, key) => parseBackupName(cache, key) ?? parseOldClusterBackupName(cache, key),
  });

interface Selection {
  readonly cache: string;
  readonly parse: typeof parseBackupName;
}

const readBuckets = async (
  ports: StoragePorts,
  { config, region }: Pick<Settings, 'config' | 'region'>,
  selection: Selection,
): Promise<BucketContents> => {
  const sources: readonly Bucket[] = [
    { bucket: deploymentNames(config).backupBucket(region), isCopy: false },
    { bucket: deploymentNames(config).copyBucket(region), isCopy: true },
  ];
  const bucketContents = await Promise.all(sources.map((source) => readBucket(ports, source, selection)));
  const { old = [], regular = [] } = Object.groupBy(
    bucketContents.flatMap(({ backups }) => backups),
    ({ name }) => (isOldClusterBackupName(name) ? 'old' : 'regular'),
  );
  const restores = bucketContents.flatMap((entry) => entry.restores);
  const backups =
    findBackedUpDatastore(config, getBackedUpCache(config, selection.cache)) === undefined
      ? markSkippedBackups(regular, restores)
      : regular.map((backup) => ({ ...backup, isDatastoreBackup: true }));
  const objects = bucketContents.flatMap((entry) => entry.objects);
  const oldClusterBackups = old.map((backup) => ({
    ...backup,
    isDiscarded: isDiscarded(backup, restores),
    releasedAt: objects.find(({ key }) => key === getReleaseKey(backup.name))?.writtenAt,
  }));
  return { backups, oldClusterBackups, restores };
};

interface Bucket {
  readonly bucket: string;
  readonly isCopy: boolean;
}

const readBucket = async (
  ports: StoragePorts,
  source: Bucket,
  { cache, parse }: Selection,
): Promise<Omit<BucketContents, 'oldClusterBackups'> & { readonly objects: readonly ObjectView[] }> => {
  const objects = await ports.objects.list(source.bucket, `${cache}-`);
  const byBackup = Map.groupBy(objects, ({ key }) => parse(cache, key));
  const [restores, ...backups] = await Promise.all([
    readCompletedCutovers(ports, { bucket: source.bucket, cache, objects }),
    ...[...byBackup].flatMap(([name, files]) =>
      name === undefined ? [] : [readBackup(ports, { name, files }, source)],
    ),
  ]);
  return { backups, restores, objects };
};

/**
 * A file counts as missing if its size or ETag differs from the manifest, because that means that it was replaced. The
 * ETag of a multipart upload depends on the parts, and S3 does not guarantee the same ETag for a copy, so only the size
 * of such a copy is compared.
 */
const readBackup = async (
  { objects }: StoragePorts,
  { name, files }: { readonly name: string; readonly files: readonly ObjectView[] },
  { bucket, isCopy }: Bucket,
): Promise<StoredBackup> => {
  const keys = files.map(({ key }) => key);
  const lastWrite = Math.max(...files.map(({ writtenAt }) => Date.parse(writtenAt)));
  const unfinished = { name, bucket, keys, at: lastWrite, manifest: undefined };
  if (!keys.includes(getManifestKey(name))) return { ...unfinished, missing: [] };
  const { data: manifest } = Manifest.safeParse(parseJson(await objects.read(bucket, getManifestKey(name))));
  if (!manifest || (manifest.version === 1 && !manifest.nodeType))
    return { ...unfinished, missing: [getManifestKey(name)] };
  const missing = manifest.shards.flatMap(({ key, bytes, etag }) => {
    const file = files.find((entry) => entry.key === key);
    const etagMatches = file?.etag === etag || (isCopy && etag.includes('-'));
    return file?.bytes === bytes && etagMatches ? [] : [key];
  });
  return { name, bucket, keys, at: Date.parse(manifest.dataFrom), manifest, missing };
};

/**
 * Whether a backup in this Region has its manifest. Another run for the same backup may have completed it and deleted
 * the snapshot.
 */
export const hasManifest = async (
  { objects }: Pick<BackupPorts, 'objects'>,
  { config, region }: Pick<Settings, 'config' | 'region'>,
  backup: string,
): Promise<boolean> =>
  (await objects.list(deploymentNames(config).backupBucket(region), getManifestKey(backup))).length > 0;

/** Less than the execution's timeout, because no page would be sent if Step Functions ended the run. */
const maxHours = 20;

/** Returns ElastiCache's progress, or throws `BackupFailed` if the backup is taking too long. */
export const checkBackupDeadline = (clock: Clock, { name, openedAt }: Backup, progress: Progress): Progress => {
  const hours = (clock.now().getTime() - Date.parse(openedAt)) / hourMs;
  if (progress.isOver || hours < maxHours) return progress;
  throw new BackupFailed(`ElastiCache did not finish ${name} within ${maxHours} hours: ${progress.detail}`);
};
