import { clusters } from '../aws/clusters.ts';
import { journal } from '../aws/journal.ts';
import { objects } from '../aws/objects.ts';
import { parameters } from '../aws/parameters.ts';
import { snapshots } from '../aws/snapshots.ts';
import type { BackupPorts, SnapshotView } from '../backup-ports.ts';
import { getManifestKey, listBackupFiles } from '../backups/backup-names.ts';
import { type BackedUpEntry, getBackedUpEntry } from '../backups/cache-entry.ts';
import { markAbandonedClusterBackups, type StoredBackup } from '../backups/choose-backup.ts';
import { readAllBackups } from '../backups/io/read-backups.ts';
import { readLosses, toClusterRecordKey } from '../backups/io/records.ts';
import { compareWithPeak } from '../backups/peak.ts';
import { buildManifest, markAccepted, withOriginalSettings } from '../backups/take/build-manifest.ts';
import { checkAbandonedSource, checkReplacedSource, evaluateBackup } from '../backups/take/suspect-backup.ts';
import { listBackupSources } from '../contract/backup-clusters.ts';
import { type Backup, BackupInput, type WrittenManifest } from '../contract/backup-run.ts';
import { deploymentNames } from '../contract/deployment.ts';
import { BackupFailed } from '../contract/errors.ts';
import type { KeyLoss } from '../contract/lineage.ts';
import type { Settings } from '../contract/settings.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { step } from '../middleware/step.ts';
import { listRecentKeyLosses } from '../reconcile/key-loss.ts';
import { attempt, valueOrUndefined } from '../shared/call-result.ts';
import { readRegionParameter } from '../state/io/read-published.ts';

type HandlerPorts = Pick<BackupPorts, 'clusters' | 'journal' | 'objects' | 'parameters' | 'snapshots'>;

/**
 * Task state `WriteManifest`: writes the manifest, which completes the backup, and deletes the ElastiCache snapshot.
 * Safe to retry, because it writes the same manifest again. A snapshot that hides its shards is the only kind that is
 * deleted first. A failure in between loses that backup, which is better than a manifest with a missing file.
 */
export const writeManifest =
  (ports: HandlerPorts, settings: Settings) =>
  async ({ state: { backup } }: BackupInput): Promise<WrittenManifest> => {
    const bucket = deploymentNames(settings.config).backupBucket(settings.region);
    const { name, cache, accept } = backup;
    // Read the snapshot before the manifests, because another run deletes it after writing the manifest.
    const snapshot = await ports.snapshots.read(name);
    const { backups, oldClusterBackups } = await readAllBackups(ports, settings, cache);
    // An earlier attempt, or another run in the same minute, may already have written the manifest. Only `accept`
    // changes it then.
    const existingManifest = [...backups, ...oldClusterBackups].find(
      (stored) => stored.name === name && stored.bucket === bucket,
    )?.manifest;
    const { isQuiet, ...manifestResult }: WrittenManifest =
      existingManifest ?? (await createManifest(ports, settings, { backup, bucket, snapshot, backups }));
    const manifest = accept ? markAccepted(manifestResult) : manifestResult;
    if (!existingManifest || accept) await ports.objects.write(bucket, getManifestKey(name), JSON.stringify(manifest));
    await ports.snapshots.remove(name);
    return { ...manifest, ...(isQuiet && { isQuiet }) };
  };

interface ManifestInput {
  readonly backup: Backup;
  readonly bucket: string;
  readonly snapshot: SnapshotView | undefined;
  readonly backups: readonly StoredBackup[];
}

const createManifest = async (
  ports: HandlerPorts,
  { config, region }: Settings,
  { backup, bucket, snapshot, backups }: ManifestInput,
): Promise<WrittenManifest> => {
  const { name, cache, source, afterMove } = backup;
  if (!snapshot || !source) throw new BackupFailed(`the snapshot ${name} no longer exists`);
  // ElastiCache rejects the deletion during an export, even if its status does not show one. The workflow then retries.
  if (snapshot.hasHiddenShards) await ports.snapshots.remove(name);
  const cacheEntry = getBackedUpEntry({ config, region }, cache);
  // Only the files are required. A backup without the other details is better than no backup.
  const [objects, group, tags, losses, inUse] = await Promise.all([
    ports.objects.list(bucket, name),
    attempt(() => ports.clusters.read(source.replicationGroupId)).then(valueOrUndefined),
    attempt(() => ports.clusters.tags(source.replicationGroupId)).then(valueOrUndefined),
    attempt(() => readKnownLosses(ports, cacheEntry, source.replicationGroupId)).then(valueOrUndefined),
    readRegionParameter(ports, { region, name: cache }).then(valueOrUndefined),
  ]);
  const files = listBackupFiles(name, objects);
  const exportResult = { region, source, snapshot, bucket, files, group, tags, earlierBackups: backups };
  const { manifest, takenAt } = buildManifest(backup, exportResult);
  // It is not compared with other backups, because it replaces none of them.
  if (backup.oldCluster) return { ...manifest, leftAt: backup.oldCluster.leftAt };
  const history = {
    cache: cacheEntry.cache,
    backups: markAbandonedClusterBackups(backups, inUse),
    losses,
    takenAt,
    afterMove,
    sourceIds: listBackupSources(config, cacheEntry.cache, region),
  };
  const abandonedSourceResult = checkAbandonedSource(
    { region, id: source.replicationGroupId },
    { cache: cacheEntry.cache, inUse, takenAt },
  );
  return {
    ...withOriginalSettings(manifest, { ...exportResult, cache: cacheEntry.cache }),
    ...compareWithPeak(manifest, history),
    ...(abandonedSourceResult ?? checkContents(manifest, history)),
  };
};

/** A drop in the key count comes first, because its page may have to open an incident. */
const checkContents: typeof checkReplacedSource = (manifest, history) => {
  const verdict = evaluateBackup(manifest, history);
  return verdict.doubt === undefined ? checkReplacedSource(manifest, history) : verdict;
};

/** A quick backup of a datastore may finish before the preceding key loss has been paged. */
const readKnownLosses = async (
  { journal }: HandlerPorts,
  cacheEntry: BackedUpEntry,
  id: string,
): Promise<readonly KeyLoss[]> => [
  ...(await readLosses(journal, toClusterRecordKey(cacheEntry, id))),
  ...(cacheEntry.kind === 'copy' ? listRecentKeyLosses(await journal.readProbe(cacheEntry.datastore)) : []),
];

export const writeManifestStep = step(
  BackupInput,
  { clusters, journal, objects, parameters, snapshots },
  writeManifest,
);
export const handler = toLambdaHandler(writeManifestStep);
