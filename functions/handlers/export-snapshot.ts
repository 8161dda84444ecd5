import { objects } from '../aws/objects.ts';
import { snapshots } from '../aws/snapshots.ts';
import type { BackupPorts } from '../backup-ports.ts';
import { checkBackupDeadline, hasManifest } from '../backups/io/read-backups.ts';
import { evaluateExport } from '../backups/take/exported-files.ts';
import { BackupInput, type Progress } from '../contract/backup-run.ts';
import { deploymentNames } from '../contract/deployment.ts';
import { BackupFailed } from '../contract/errors.ts';
import type { Settings } from '../contract/settings.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';

/**
 * Task state `ExportSnapshot`: asks ElastiCache to export the snapshot to this Region's bucket, and checks whether
 * every file has arrived. The workflow polls it until they have. A file appears in S3 only once it is complete.
 */
export const exportSnapshot =
  (ports: Pick<BackupPorts, 'clock' | 'objects' | 'snapshots'>, settings: Settings) =>
  async ({ state: { backup } }: BackupInput): Promise<Progress> => {
    const { objects, snapshots } = ports;
    const bucket = deploymentNames(settings.config).backupBucket(settings.region);
    const snapshot = await snapshots.read(backup.name);
    if (!snapshot && (await hasManifest(ports, settings, backup.name))) return { isOver: true, detail: 'complete' };
    if (!snapshot) throw new BackupFailed(`the snapshot ${backup.name} no longer exists`);
    const files = await objects.list(bucket, backup.name);
    const { isDue, ...progress } = evaluateExport({
      backup: backup.name,
      bucket,
      snapshot,
      objects: files,
      now: ports.clock.now(),
    });
    if (isDue) await snapshots.export(backup.name, bucket);
    return checkBackupDeadline(ports.clock, backup, progress);
  };

export const exportSnapshotStep = step(BackupInput, { clock, objects, snapshots }, exportSnapshot);
export const handler = toLambdaHandler(exportSnapshotStep);
