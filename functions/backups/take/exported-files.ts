import type { ObjectView, SnapshotView } from '../../backup-ports.ts';
import type { Progress } from '../../contract/backup-run.ts';
import { BackupFailed } from '../../contract/errors.ts';
import { minuteMs } from '../../shared/time.ts';
import { listBackupFiles, manifestKey } from '../catalog.ts';

interface Export {
  readonly backup: string;
  readonly bucket: string;
  readonly snapshot: SnapshotView;
  /** Every object whose key begins with the backup name. */
  readonly listed: readonly ObjectView[];
  readonly now: Date;
}

/** If ElastiCache does not report that it is exporting, only a pause after the last file shows that it has finished. */
const settledAfterMs = minuteMs;
const stuckAfterMs = 10 * minuteMs;

/**
 * Returns the progress of a snapshot export, and whether the export must be started. Throws `BackupFailed` if
 * ElastiCache finished with files that are not a valid backup. Pure.
 */
export const evaluateExport = ({ backup, bucket, snapshot, listed, now }: Export): Progress & { isDue: boolean } => {
  const files = listBackupFiles(backup, listed);
  if (snapshot.status.endsWith('failed')) throw new BackupFailed(`the snapshot ${backup} is ${snapshot.status}`);
  // A snapshot cannot be deleted while ElastiCache is exporting it.
  const isIdle = snapshot.status === 'available';
  if (!snapshot.hidesShards) {
    const wanted = snapshot.shards.length;
    const detail = `${files.length} of ${wanted} files are in ${bucket}`;
    return { isOver: isIdle && files.length === wanted, isDue: isIdle && files.length === 0, detail };
  }
  const written = listed.filter(({ key }) => key !== manifestKey(backup));
  const detail = `${bucket} has ${files.length} of its files, and the snapshot is ${snapshot.status}`;
  if (!isIdle || written.length === 0) return { isOver: false, isDue: isIdle, detail };
  const quietMs = now.getTime() - Math.max(...written.map(({ writtenAt }) => Date.parse(writtenAt)));
  const flaw = findExportFlaw(files);
  if (flaw === undefined || quietMs < stuckAfterMs)
    return { isOver: flaw === undefined && quietMs >= settledAfterMs, isDue: false, detail };
  const keys = written.slice(0, 5).map(({ key }) => key);
  throw new BackupFailed(
    `ElastiCache exported ${backup} ${flaw}: ${bucket} has ${keys.join(', ')}${written.length > keys.length ? ', …' : ''}. These files are kept. Please report their names to this project`,
  );
};

/** ElastiCache numbers the files in an export. It is not known whether the numbering starts at 0 or 1. */
export const findExportFlaw = (files: readonly ObjectView[]): string | undefined => {
  if (files.length === 0) return 'without any .rdb file';
  const numbers = files.flatMap(({ key }) => /-(\d{4})\.rdb$/.exec(key)?.[1] ?? []).map(Number);
  return Math.max(...numbers) > files.length ? 'with a gap in its file numbering' : undefined;
};
