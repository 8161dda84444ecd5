import type { BackupPorts, ObjectView } from '../../backup-ports.ts';
import { findBackedUpDatastore } from '../../contract/backup-clusters.ts';
import type { Backup, Progress } from '../../contract/backup-run.ts';
import { deploymentNames } from '../../contract/deployment.ts';
import { BackupFailed } from '../../contract/errors.ts';
import type { UsedRestore } from '../../contract/lineage.ts';
import { Manifest } from '../../contract/manifest.ts';
import { parseJson } from '../../contract/parse-json.ts';
import type { Settings } from '../../contract/settings.ts';
import type { Clock } from '../../ports.ts';
import { hourMs } from '../../shared/time.ts';
import { getBackedUpCache, manifestKey, parseBackupName } from '../catalog.ts';
import { type FoundBackup, markSkippedBackups } from '../choose-backup.ts';
import { readUsedRestores } from './lineage.ts';

type StoragePorts = Pick<BackupPorts, 'objects'>;

/**
 * Reads every backup of a cache that is stored in this Region, both local backups and copies from the other Region.
 * Backups that an operator skipped are marked as suspect.
 */
export const readBackups = async (
  ports: StoragePorts,
  { config, region }: Pick<Settings, 'config' | 'region'>,
  cache: string,
): Promise<readonly FoundBackup[]> => {
  const sources: readonly Bucket[] = [
    { bucket: deploymentNames(config).backupBucket(region), isCopy: false },
    { bucket: deploymentNames(config).copyBucket(region), isCopy: true },
  ];
  const read = await Promise.all(sources.map((source) => readBucket(ports, source, cache)));
  const found = read.flatMap(({ backups }) => backups);
  const restores = read.flatMap((each) => each.restores);
  return findBackedUpDatastore(config, getBackedUpCache(config, cache)) === undefined
    ? markSkippedBackups(found, restores)
    : found.map((backup) => ({ ...backup, isOfDatastore: true }));
};

interface Bucket {
  readonly bucket: string;
  readonly isCopy: boolean;
}

const readBucket = async (
  ports: StoragePorts,
  source: Bucket,
  cache: string,
): Promise<{ readonly backups: readonly FoundBackup[]; readonly restores: readonly UsedRestore[] }> => {
  const listed = await ports.objects.list(source.bucket, `${cache}-`);
  const byBackup = Map.groupBy(listed, ({ key }) => parseBackupName(cache, key));
  const [restores, ...backups] = await Promise.all([
    readUsedRestores(ports, { bucket: source.bucket, cache, listed }),
    ...[...byBackup].flatMap(([name, files]) =>
      name === undefined ? [] : [readBackup(ports, { name, files }, source)],
    ),
  ]);
  return { backups, restores };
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
): Promise<FoundBackup> => {
  const keys = files.map(({ key }) => key);
  const lastWrite = Math.max(...files.map(({ writtenAt }) => Date.parse(writtenAt)));
  const unfinished = { name, bucket, keys, at: lastWrite, manifest: undefined };
  if (!keys.includes(manifestKey(name))) return { ...unfinished, missing: [] };
  const { data: manifest } = Manifest.safeParse(parseJson(await objects.read(bucket, manifestKey(name))));
  if (!manifest || (manifest.version === 1 && !manifest.nodeType))
    return { ...unfinished, missing: [manifestKey(name)] };
  const missing = manifest.shards.flatMap(({ key, bytes, etag }) => {
    const file = files.find((each) => each.key === key);
    const isSame = file?.etag === etag || (isCopy && etag.includes('-'));
    return file?.bytes === bytes && isSame ? [] : [key];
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
  (await objects.list(deploymentNames(config).backupBucket(region), manifestKey(backup))).length > 0;

/** Less than the execution's timeout, because no page would be sent if Step Functions ended the run. */
const maxHours = 20;

/** Returns ElastiCache's progress, or throws `BackupFailed` if the backup is taking too long. */
export const checkBackupDeadline = (clock: Clock, { name, openedAt }: Backup, progress: Progress): Progress => {
  const hours = (clock.now().getTime() - Date.parse(openedAt)) / hourMs;
  if (progress.isOver || hours < maxHours) return progress;
  throw new BackupFailed(`ElastiCache did not finish ${name} within ${maxHours} hours: ${progress.detail}`);
};
