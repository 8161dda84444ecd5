import type { BackupState } from '../../../functions/contract/backup-run.ts';
import { formatDateTime } from '../../../functions/shared/time.ts';
import type { Session } from '../../aws/session.ts';
import type { FinishedRun } from '../../runs/run-workflow.ts';
import { backupWorkflow, getBackupState, runBackup } from '../backup/back-up-cache.ts';
import type { Move, Reporter } from './move.ts';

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
 * nodes. Pure.
 */
export const getLagWarning = ({ backup, manifest }: Partial<BackupState>): string | undefined => {
  if (!backup?.source || !manifest || backup.source.replicas === 0) return undefined;
  if (backup.fromPrimary && !backup.source.cluster && !manifest.fromReplica) return undefined;
  return `${backup.name} may have been taken from replicas, so it is missing the last writes if they were lagging. Before you delete ${backup.source.replicationGroupId}, check that its ReplicationLag metric was near zero at ${formatDateTime(manifest.dataFrom)}.`;
};
