import type { WriteHistory } from '../../backup-ports.ts';
import type { Cluster } from '../../contract/backup-clusters.ts';
import { parseIntervalMs } from '../../contract/backups.ts';
import type { CompletedCutover, StrandedWrites } from '../../contract/lineage.ts';
import { dayMs, hourMs, minuteMs } from '../../shared/time.ts';
import type { StoredBackup } from '../choose-backup.ts';
import { maxMoveMs } from '../watch/cluster-record.ts';
import type { OldClusterUsage } from './writes.ts';

/**
 * Decides when an old cluster is backed up. Pure.
 *
 * Invariant: a cluster that has had clients is backed up at least once, unless it has no data or a planned move is known
 * to have left it without writes. A needless backup costs little, and a missing one loses data.
 */

interface Lineage {
  readonly backups: readonly StoredBackup[];
  readonly restores: readonly CompletedCutover[];
  /** The time of the latest cutover. */
  readonly promotedAt: string;
}

/** Returns when clients left a cluster. Its Region may have been down during several cutovers. */
export const findLeftAt = ({ region, id }: Cluster, { backups, restores, promotedAt }: Lineage): string => {
  const times = backups.flatMap(({ manifest, at }) =>
    manifest?.region === region && manifest.clusterId === id ? at : [],
  );
  const later = restores.filter(({ usedAt }) => times.length > 0 && Date.parse(usedAt) > Math.max(...times));
  const firstAt = Math.min(Date.parse(promotedAt), ...later.map(({ usedAt }) => Date.parse(usedAt)));
  return new Date(firstAt).toISOString();
};

/** Returns the time of the backup that was restored, if clients left the cluster in a planned move. */
export const findMoveStart = (leftAt: string, restores: readonly CompletedCutover[]): Date | undefined => {
  const [cutover] = restores
    .filter(({ usedAt }) => usedAt >= leftAt)
    .toSorted((a, b) => a.usedAt.localeCompare(b.usedAt));
  return cutover?.isPlanned && Date.parse(leftAt) - Date.parse(cutover.dataFrom) <= maxMoveMs
    ? new Date(cutover.dataFrom)
    : undefined;
};

/** The writers stop just before the backup, and a data point may include the minute before its timestamp. */
const overlapMs = 2 * minuteMs;

/**
 * Whether CloudWatch has reported up to the cutover, and shows no write since a move's backup. Only a move that counts the
 * writes can be quiet, because the health checks write during any other.
 */
export const wasQuiet = (
  { writes, reportedAt }: WriteHistory,
  { from, leftAt }: { readonly from: Date; readonly leftAt: string },
): boolean =>
  reportedAt.some((at) => at.getTime() >= Date.parse(leftAt)) &&
  writes.every(({ at, value }) => value === 0 || at.getTime() < from.getTime() + overlapMs);

/** Records the clients' latest write, because CloudWatch is read only a few hours back. */
export const withLatestWrite = (stranded: StrandedWrites, usage: OldClusterUsage | undefined): StrandedWrites => {
  const writtenAt = usage?.writes && new Date(usage.writes.lastAt).toISOString();
  return writtenAt && writtenAt > (stranded.writtenAt ?? '') ? { ...stranded, writtenAt } : stranded;
};

const isAfterMinute = (time: string | undefined, minute: string): boolean =>
  time !== undefined && Date.parse(time) >= Date.parse(minute) + minuteMs;

/** Whether a run that `WatchCaches` started may still complete its backup. No run lasts longer than a day. */
export const isBackupPending = ({ attempt, backup }: StrandedWrites, now: Date): boolean =>
  attempt !== undefined &&
  now.getTime() - Date.parse(attempt.at) < dayMs &&
  // Runs that start in the same minute share a backup.
  !(backup && Date.parse(backup.dataFrom) >= Date.parse(attempt.at) - minuteMs);

const retryAfterMs = hourMs;
/** Longer than CloudWatch's delay, and shorter than the idle time after which `gdf cleanup` deletes the cluster. */
const minPauseMs = 7 * minuteMs;
/** ElastiCache allows only 20 backups of a node in a day, and `gdf cleanup` needs two of them. */
const minGapMs = 2 * hourMs;

interface Schedule {
  readonly every: string;
  readonly usage: OldClusterUsage | undefined;
  readonly now: Date;
}

/**
 * Returns the attempt to record if a backup is due: at once, then on the cache's schedule, and when the writes have
 * stopped. A scheduled job stops after each of its runs, so a second pause in a row counts only once the cluster is idle.
 * A backup that has not completed is retried once.
 */
export const planAttempt = (stranded: StrandedWrites, { every, usage, now }: Schedule): StrandedWrites['attempt'] => {
  const { writtenAt, emptyAt, attempt, backup } = stranded;
  if (writtenAt === undefined || [backup?.dataFrom, emptyAt].some((at) => isAfterMinute(at, writtenAt)))
    return undefined;
  const at = now.toISOString();
  if (!attempt) return { at, reason: 'first' };
  const { reason } = attempt;
  const sinceMs = now.getTime() - Date.parse(attempt.at);
  if (sinceMs >= parseIntervalMs(every)) return { at, reason: 'schedule' };
  const isPaused = usage?.isReporting && now.getTime() - Date.parse(writtenAt) >= minPauseMs;
  const isPauseDue = reason === 'first' || usage?.isIdle || (reason !== 'pause' && sinceMs >= minGapMs);
  if (isPaused && isPauseDue && !isAfterMinute(attempt.at, writtenAt)) return { at, reason: 'pause' };
  return reason !== 'retry' && sinceMs >= retryAfterMs && isBackupPending(stranded, now)
    ? { at, reason: 'retry' }
    : undefined;
};
