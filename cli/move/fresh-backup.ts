import { chooseBackup } from '../../functions/backups/choose-backup.ts';
import { BackupReport, BackupState } from '../../functions/contract/backup-run.ts';
import { knownParts } from '../../functions/contract/known-parts.ts';
import { dateOf, durationOf, hourMs, minuteMs } from '../../functions/shared/time.ts';
import { readStoredIn } from '../caches/read-stored.ts';
import { explain } from '../failure.ts';
import { pause } from '../in-turns.ts';
import { backupWorkflow } from '../runs/back-up-cache.ts';
import { type Ended, runWorkflow } from '../runs/run-workflow.ts';
import type { Session } from '../session.ts';
import type { Move, Reporter } from './move.ts';

/** A backup that a move has made. */
export interface Made {
  readonly backup: string;
  readonly dataFrom: string;
}

/**
 * Makes a backup that has every write from before this call. All runs that start in one minute share one backup, whose
 * snapshot may be older, or of a replica. Then a second run follows, in a later minute. Only times of AWS are compared.
 */
export const backUpNow = async (
  session: Session,
  { name, from, reporter }: Move & { readonly reporter: Reporter },
): Promise<Ended> => {
  const workflow = reporter.following({ ...backupWorkflow, isFresh: true });
  const backUp = () => runWorkflow(session, { workflow, region: from.region, request: { cache: name } });
  const first = await backUp();
  const report = knownParts(BackupReport, first.output);
  if (report?.dataFrom === undefined) return first;
  const { backup, manifest } = stateOf(first);
  const startedAt = Date.parse(backup?.execution.startedAt ?? report.closedAt);
  if (Date.parse(report.dataFrom) >= startedAt && !manifest?.fromReplica) return warningOfLag(first, reporter);
  reporter.say(`Another run had begun ${report.backup}, so it may lack the last writes. A new backup follows.`);
  const nextMinute = startedAt - (startedAt % minuteMs) + minuteMs;
  await pause(session, Math.max(0, nextMinute - Date.parse(report.closedAt)) + clockSkewMs);
  return warningOfLag(await backUp(), reporter);
};

const stateOf = ({ state }: Ended): Partial<BackupState> =>
  knownParts(BackupState.pick({ backup: true, manifest: true }), state) ?? {};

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

/** The clocks of Lambda and of Step Functions differ by less than this. */
const clockSkewMs = 1000;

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
