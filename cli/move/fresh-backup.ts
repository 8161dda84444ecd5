import { chooseBackup } from '../../functions/backups/choose-backup.ts';
import type { BackupState } from '../../functions/contract/backup-run.ts';
import { formatDateTime, formatDuration, hourMs, minuteMs } from '../../functions/shared/time.ts';
import { listRegionBackups } from '../caches/list-stored-backups.ts';
import { pause } from '../concurrency.ts';
import { explainFailure } from '../failure.ts';
import { backupWorkflow, getBackupState, runBackup } from '../runs/back-up-cache.ts';
import type { FinishedRun } from '../runs/run-workflow.ts';
import type { Session } from '../session.ts';
import type { Move, Reporter } from './move.ts';

/** A backup that was created for a move. */
export interface FreshBackup {
  readonly backup: string;
  readonly dataFrom: string;
}

/** Creates a backup that includes every write from before this call, using the primary node if possible. */
export const backUpNow = async (
  session: Session,
  { name, from, reporter }: Move & { readonly reporter: Reporter },
): Promise<FinishedRun> => {
  const workflow = reporter.withProgress({ ...backupWorkflow, isFresh: true });
  const run = { workflow, region: from.region, request: { cache: name } };
  return warnAboutLag(await runBackup(session, run, reporter.printMessage), reporter);
};

const warnAboutLag = (run: FinishedRun, reporter: Reporter): FinishedRun => {
  const text = getLagWarning(getBackupState(run));
  if (text !== undefined) reporter.warn(text);
  return run;
};

/**
 * Returns a warning if the snapshot may still have been taken from a replica. In cluster mode, ElastiCache chooses the
 * nodes, and older releases always use a replica. Pure.
 */
export const getLagWarning = ({ backup, manifest }: Partial<BackupState>): string | undefined => {
  if (!backup?.source || !manifest || backup.source.replicas === 0) return undefined;
  if (backup.fromPrimary && !backup.source.cluster && !manifest.fromReplica) return undefined;
  return `${backup.name} may have been taken from replicas, so it is missing the last writes if they were lagging. Before you delete ${backup.source.replicationGroupId}, check that its ReplicationLag metric was near zero at ${formatDateTime(manifest.dataFrom)}.`;
};

const maxWaitMs = hourMs;
const pollMs = 2000;

interface CopyWaitOptions extends Pick<Move, 'name'> {
  readonly to: Pick<Move['to'], 'region'>;
  readonly reporter: Pick<Reporter, 'printMessage'>;
}

/** Waits until S3 has replicated the backup. Returns the reason if gdf gives up, and undefined otherwise. */
export const waitForCopy = async (
  session: Session,
  { name, to: { region: to }, reporter }: CopyWaitOptions,
  freshBackup: FreshBackup,
): Promise<string | undefined> => {
  const startedAt = Date.now();
  let reportedMinutes = 0;
  for (;;) {
    const { backups: listResult } = await listRegionBackups(session, { region: to, name });
    const copy = listResult.outcome === 'answered' ? chooseBackup(listResult.value, freshBackup.backup) : undefined;
    // Both Regions may have created a backup in the same minute, in which case a restore uses the local one.
    if (copy && 'manifest' in copy)
      return copy.manifest.dataFrom === freshBackup.dataFrom
        ? undefined
        : `${to} has a different backup named ${freshBackup.backup}`;
    const state =
      listResult.outcome === 'answered'
        ? `${freshBackup.backup} is not complete in ${to}`
        : explainFailure(listResult.detail, session.target(to));
    const waitedMs = Date.now() - startedAt;
    if (waitedMs >= maxWaitMs) return `after ${formatDuration(maxWaitMs)}, ${state}`;
    const minutes = Math.floor(waitedMs / minuteMs);
    if (minutes > reportedMinutes)
      reporter.printMessage(`  ${minutes} of at most ${maxWaitMs / minuteMs} min: ${state}`);
    reportedMinutes = minutes;
    await pause(session, minutes === 0 ? pollMs : 5 * pollMs);
  }
};
