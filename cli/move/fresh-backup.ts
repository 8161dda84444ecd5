import { chooseBackup } from '../../functions/backups/choose-backup.ts';
import type { BackupState } from '../../functions/contract/backup-run.ts';
import { dateOf, durationOf, hourMs, minuteMs } from '../../functions/shared/time.ts';
import { readStoredIn } from '../caches/read-stored.ts';
import { explain } from '../failure.ts';
import { pause } from '../in-turns.ts';
import { backupWorkflow, runBackup, stateOf } from '../runs/back-up-cache.ts';
import type { Ended } from '../runs/run-workflow.ts';
import type { Session } from '../session.ts';
import type { Move, Reporter } from './move.ts';

/** A backup that a move has made. */
export interface Made {
  readonly backup: string;
  readonly dataFrom: string;
}

/** Makes a backup that has every write from before this call, from the primary node if possible. */
export const backUpNow = async (
  session: Session,
  { name, from, reporter }: Move & { readonly reporter: Reporter },
): Promise<Ended> => {
  const workflow = reporter.following({ ...backupWorkflow, isFresh: true });
  const run = { workflow, region: from.region, request: { cache: name } };
  return warningOfLag(await runBackup(session, run, reporter.say), reporter);
};

const warningOfLag = (run: Ended, reporter: Reporter): Ended => {
  const text = lagWarning(stateOf(run));
  if (text !== undefined) reporter.warn(text);
  return run;
};

/**
 * What to check if a snapshot may be of a replica all the same: with cluster mode ElastiCache chooses the nodes, and an
 * older release always takes a replica. Pure.
 */
export const lagWarning = ({ backup, manifest }: Partial<BackupState>): string | undefined => {
  if (!backup?.source || !manifest || backup.source.replicas === 0) return undefined;
  if (backup.fromPrimary && !backup.source.cluster && !manifest.fromReplica) return undefined;
  return `${backup.name} may be a snapshot of replicas, which lacks the last writes if they lagged. Before you delete ${backup.source.replicationGroupId}, check that its metric ReplicationLag was near zero at ${dateOf(manifest.dataFrom)}.`;
};

const maxWaitMs = hourMs;
const pollMs = 2000;

interface Awaiting extends Pick<Move, 'name'> {
  readonly to: Pick<Move['to'], 'region'>;
  readonly reporter: Pick<Reporter, 'say'>;
}

/** Waits until S3 has copied the backup. Returns why gdf gave up, or undefined. */
export const waitForCopy = async (
  session: Session,
  { name, to: { region: to }, reporter }: Awaiting,
  made: Made,
): Promise<string | undefined> => {
  const began = Date.now();
  let toldMinutes = 0;
  for (;;) {
    const { found } = await readStoredIn(session, { region: to, name });
    const copy = found.outcome === 'answered' ? chooseBackup(found.value, made.backup) : undefined;
    // Both Regions may have made a backup in that minute, and a restore takes its own.
    if (copy && 'manifest' in copy)
      return copy.manifest.dataFrom === made.dataFrom ? undefined : `${to} has another backup called ${made.backup}`;
    const state =
      found.outcome === 'answered'
        ? `${made.backup} is not complete in ${to}`
        : explain(found.detail, session.place(to));
    const waitedMs = Date.now() - began;
    if (waitedMs >= maxWaitMs) return `after ${durationOf(maxWaitMs)}, ${state}`;
    const minutes = Math.floor(waitedMs / minuteMs);
    if (minutes > toldMinutes) reporter.say(`  ${minutes} of at most ${maxWaitMs / minuteMs} min: ${state}`);
    toldMinutes = minutes;
    await pause(session, minutes === 0 ? pollMs : 5 * pollMs);
  }
};
