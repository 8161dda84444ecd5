import { clusters } from '../aws/clusters.ts';
import { journal } from '../aws/journal.ts';
import { objects } from '../aws/objects.ts';
import { parameters } from '../aws/parameters.ts';
import { snapshots } from '../aws/snapshots.ts';
import type { BackupPorts, SnapshotView } from '../backup-ports.ts';
import { listBackupFiles, manifestKey } from '../backups/catalog.ts';
import { type FoundBackup, markAbandonedClusterBackups } from '../backups/choose-backup.ts';
import { readBackups } from '../backups/io/read-backups.ts';
import { readLosses, toClusterHolder } from '../backups/io/records.ts';
import { type BackedUpEntry, getBackedUpEntry } from '../backups/subject.ts';
import { asAccepted, buildManifest } from '../backups/take/build-manifest.ts';
import { checkAbandonedSource, evaluateBackup } from '../backups/take/suspect-backup.ts';
import { type Backup, BackupInput, type WrittenManifest } from '../contract/backup-run.ts';
import { deploymentNames } from '../contract/deployment.ts';
import { BackupFailed } from '../contract/errors.ts';
import type { Loss } from '../contract/lineage.ts';
import type { Settings } from '../contract/settings.ts';
import { deployed } from '../middleware/deployed.ts';
import { step } from '../middleware/step.ts';
import { freshLosses } from '../reconcile/emptied.ts';
import { attempt, valueIfAnswered } from '../shared/call-result.ts';
import { readPublishedIn } from '../state/io/read-published.ts';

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
    const found = await readBackups(ports, settings, cache);
    // An earlier attempt, or another run in the same minute, may already have written the manifest. Only `accept`
    // changes it then.
    const written = found.find((each) => each.name === name && each.bucket === bucket)?.manifest;
    const { isQuiet, ...evaluated }: WrittenManifest =
      written ?? (await createManifest(ports, settings, { backup, bucket, snapshot, found }));
    const manifest = accept ? asAccepted(evaluated) : evaluated;
    if (!written || accept) await ports.objects.write(bucket, manifestKey(name), JSON.stringify(manifest));
    await ports.snapshots.remove(name);
    return { ...manifest, ...(isQuiet && { isQuiet }) };
  };

interface ManifestInput {
  readonly backup: Backup;
  readonly bucket: string;
  readonly snapshot: SnapshotView | undefined;
  readonly found: readonly FoundBackup[];
}

const createManifest = async (
  ports: HandlerPorts,
  { config, region }: Settings,
  { backup, bucket, snapshot, found }: ManifestInput,
): Promise<WrittenManifest> => {
  const { name, cache, source, afterMove } = backup;
  if (!snapshot || !source) throw new BackupFailed(`the snapshot ${name} no longer exists`);
  // ElastiCache rejects the deletion during an export, even if its status does not show one. The workflow then retries.
  if (snapshot.hidesShards) await ports.snapshots.remove(name);
  const subject = getBackedUpEntry({ config, region }, cache);
  // Only the files are required. A backup without the other details is better than no backup.
  const [listed, group, tags, losses, inUse] = await Promise.all([
    ports.objects.list(bucket, name),
    attempt(() => ports.clusters.read(source.replicationGroupId)).then(valueIfAnswered),
    attempt(() => ports.clusters.tags(source.replicationGroupId)).then(valueIfAnswered),
    attempt(() => readSeenLosses(ports, subject, source.replicationGroupId)).then(valueIfAnswered),
    readPublishedIn(ports, { region, name: cache }).then(valueIfAnswered),
  ]);
  const files = listBackupFiles(name, listed);
  const exported = { region, source, snapshot, bucket, files, group, tags, earlier: found };
  const { manifest, takenAt } = buildManifest(backup, exported);
  const history = {
    cache: subject.cache,
    found: markAbandonedClusterBackups(found, inUse),
    losses,
    takenAt,
    afterMove,
  };
  const left = checkAbandonedSource(
    { region, id: source.replicationGroupId },
    { cache: subject.cache, inUse, takenAt },
  );
  return { ...manifest, ...(left ?? evaluateBackup(manifest, history)) };
};

/** A quick backup of a datastore may finish before the preceding key loss has been paged. */
const readSeenLosses = async (
  { journal }: HandlerPorts,
  subject: BackedUpEntry,
  id: string,
): Promise<readonly Loss[]> => [
  ...(await readLosses(journal, toClusterHolder(subject, id))),
  ...(subject.kind === 'copy' ? freshLosses(await journal.readProbe(subject.datastore)) : []),
];

export const writeManifestStep = step(
  BackupInput,
  { clusters, journal, objects, parameters, snapshots },
  writeManifest,
);
export const handler = deployed(writeManifestStep);
