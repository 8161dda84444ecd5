import type { ObjectView, SnapshotView } from '../../backup-ports.ts';
import type { Progress } from '../../contract/backup-run.ts';
import { BackupFailed } from '../../contract/errors.ts';
import { minuteMs } from '../../shared/time.ts';
import { getManifestKey, listBackupFiles } from '../backup-names.ts';

interface Export {
  readonly backup: string;
  readonly bucket: string;
  readonly snapshot: SnapshotView;
  /** Every object whose key begins with the backup name. */
  readonly objects: readonly ObjectView[];
  readonly now: Date;
}

/** If ElastiCache does not report that it is exporting, only a pause after the last file shows that it has finished. */
const settledAfterMs = minuteMs;
const stuckAfterMs = 10 * minuteMs;

/**
 * Returns the progress of a snapshot export, and whether the export must be started. Throws `BackupFailed` if
 * ElastiCache finished with files that are not a valid backup. Pure.
 */
export const evaluateExport = ({ backup, bucket, snapshot, objects, now }: Export): Progress & { isDue: boolean } => {
  const files = listBackupFiles(backup, objects);
  if (snapshot.status.endsWith('failed')) throw new BackupFailed(`the snapshot ${backup} is ${snapshot.status}`);
  // A snapshot cannot be deleted while ElastiCache is exporting it.
  const isIdle = snapshot.status === 'available';
  if (!snapshot.hasHiddenShards) {
    const expectedFiles = snapshot.shards.length;
    const detail = `${files.length} of ${expectedFiles} files are in ${bucket}`;
    return { isOver: isIdle && files.length === expectedFiles, isDue: isIdle && files.length === 0, detail };
  }
  const exportedFiles = objects.filter(({ key }) => key !== getManifestKey(backup));
  const detail = `${bucket} has ${files.length} of its files, and the snapshot is ${snapshot.status}`;
  if (!isIdle || exportedFiles.length === 0) return { isOver: false, isDue: isIdle, detail };
  const idleMs = now.getTime() - Math.max(...exportedFiles.map(({ writtenAt }) => Date.parse(writtenAt)));
  const exportError = validateExportFiles(files);
  if (exportError === undefined || idleMs < stuckAfterMs)
    return { isOver: exportError === undefined && idleMs >= settledAfterMs, isDue: false, detail };
  const keys = exportedFiles.slice(0, 5).map(({ key }) => key);
  throw new BackupFailed(
    `ElastiCache exported ${backup} ${exportError}: ${bucket} has ${keys.join(', ')}${exportedFiles.length > keys.length ? ', …' : ''}. These files are kept. Please report their names to this project`,
  );
};

/** ElastiCache numbers the files in an export. It is not known whether the numbering starts at 0 or 1. */
export const validateExportFiles = (files: readonly ObjectView[]): string | undefined => {
  if (files.length === 0) return 'without any .rdb file';
  const numbers = files.flatMap(({ key }) => /-(\d{4})\.rdb$/.exec(key)?.[1] ?? []).map(Number);
  return Math.max(...numbers) > files.length ? 'with a gap in its file numbering' : undefined;
};
