import { BackupReport, type BackupState } from '../../../functions/contract/backup-run.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import { formatDateTime, minuteMs } from '../../../functions/shared/time.ts';
import { pause } from '../../aws/concurrency.ts';
import type { Session } from '../../aws/session.ts';
import type { FinishedRun } from '../../runs/run-workflow.ts';
import { backupWorkflow, getBackupState, runBackup } from '../backup/back-up-cache.ts';
import type { Move, Reporter } from './move.ts';

/** ECS gives a stopped task up to two minutes to exit. */
const maxWaitMs = 2 * minuteMs;
const retryMs = 10_000;

/**
 * Creates a backup that includes every write from before this call, using the primary node if possible. If the move is
 * counted, waits for the last writers to exit, and returns a skipped backup if they do not.
 */
export const backUpNow = async (
  session: Session,
  { name, from, isCounted, reporter }: Move & { readonly reporter: Reporter },
): Promise<FinishedRun> => {
  const workflow = reporter.withProgress({ ...backupWorkflow, isFresh: true });
  const options = { workflow, region: from.region, request: { cache: name, writersStopped: isCounted || undefined } };
  const deadline = Date.now() + maxWaitMs;
  for (;;) {
    const run = await runBackup(session, options, reporter.printMessage);
    const { writes, reason } = { ...parseLenient(BackupReport, run.output) };
    if (!writes) return warnAboutLag(run, reporter);
    if (writes.outcome === 'unsupported' || Date.now() >= deadline) return run;
    reporter.printMessage(`  waiting, because ${reason}`);
    await pause(session, retryMs);
  }
};

const warnAboutLag = (run: FinishedRun, reporter: Reporter): FinishedRun => {
  const text = getLagWarning(getBackupState(run));
  if (text !== undefined) reporter.warn(text);
  return run;
};

/**
 * Returns a warning if the snapshot may still have been taken from a replica. In cluster mode, ElastiCache chooses the
 * nodes. A baseline in the restored cluster proves that they were not behind. Pure.
 */
export const getLagWarning = ({ backup, manifest }: Partial<BackupState>): string | undefined => {
  if (!backup?.source || !manifest || backup.source.replicas === 0 || backup.baselineAt) return undefined;
  if (backup.fromPrimary && !backup.source.cluster && !manifest.fromReplica) return undefined;
  return `${backup.name} may have been taken from replicas, so it is missing the last writes if they were lagging. Before you delete ${backup.source.replicationGroupId}, check that its ReplicationLag metric was near zero at ${formatDateTime(manifest.dataFrom)}.`;
};
