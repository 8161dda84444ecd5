import { objects } from '../aws/objects.ts';
import { snapshots } from '../aws/snapshots.ts';
import type { BackupPorts } from '../backup-ports.ts';
import { getBackedUpCache } from '../backups/cache-entry.ts';
import { checkBackupDeadline, hasManifest } from '../backups/io/read-backups.ts';
import { listBackupSources } from '../contract/backup-clusters.ts';
import { BackupInput, type Progress } from '../contract/backup-run.ts';
import { BackupFailed } from '../contract/errors.ts';
import type { Settings } from '../contract/settings.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';

/**
 * Task state `TakeSnapshot`: asks ElastiCache to back up the cluster, and checks whether the snapshot is complete. The
 * workflow polls it until it is. Each invocation reads before it acts, so that only one snapshot is created.
 */
export const takeSnapshot =
  (ports: Pick<BackupPorts, 'clock' | 'objects' | 'snapshots'>, settings: Settings) =>
  async ({ state: { backup } }: BackupInput): Promise<Progress> => {
    const ids = listBackupSources(settings.config, getBackedUpCache(settings.config, backup.cache), settings.region);
    // A payload can only choose one of the configured IDs.
    const id = ids.find((sourceId) => sourceId === backup.source?.replicationGroupId) ?? ids[0];
    if (!backup.source || id === undefined) throw new BackupFailed('clients do not use the cluster in this Region');
    const snapshot = await ports.snapshots.read(backup.name);
    if (!snapshot && (await hasManifest(ports, settings, backup.name))) return { isOver: true, detail: 'complete' };
    // Runs would pile up if they waited indefinitely for a busy cluster.
    if (!snapshot && backup.skipAt !== undefined && ports.clock.now().getTime() > Date.parse(backup.skipAt))
      return checkBackupDeadline(ports.clock, backup, { isOver: false, isSkipped: true, detail: `${id} was busy` });
    if (!snapshot) await ports.snapshots.take(backup.name, id, backup.fromPrimary ? 'primary' : 'replica');
    if (snapshot?.status.endsWith('failed'))
      throw new BackupFailed(`ElastiCache could not create the snapshot ${backup.name}`);
    return checkBackupDeadline(ports.clock, backup, {
      isOver: snapshot?.status === 'available',
      detail: snapshot?.status ?? 'begun',
    });
  };

export const takeSnapshotStep = step(BackupInput, { clock, objects, snapshots }, takeSnapshot);
export const handler = toLambdaHandler(takeSnapshotStep);
