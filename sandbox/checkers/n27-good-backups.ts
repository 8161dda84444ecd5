import type { Entry } from '../history.ts';
import type { Checker, RunRecord } from './checker.ts';
import {
  asObject,
  formatRunTime,
  getDetailString,
  getEntries,
  isFromOrchestrator,
  parseJsonOrUndefined,
} from './reading/entries.ts';

/** Returns the reason why a backup must not be restored by default, or undefined if there is none. */
const findBackupProblem = (record: RunRecord, backup: string, at: number): string | undefined => {
  const manifest = getEntries(record, 'call', 's3:PutObject').find(
    (call) => call.at <= at && isFromOrchestrator(call) && asObject(call.detail?.input).Key === `${backup}.json`,
  );
  if (!manifest) return 'it was incomplete';
  const events = getEntries(record, 'effect', 'events:PutEvents').map((event) => asObject(event.detail?.detail));
  if (events.some((event) => event.backup === backup && event.oldCluster)) return 'it was of an old cluster';
  return events.some((event) => event.backup === backup && event.outcome === 'doubtful') ? 'it was suspect' : undefined;
};

/** Whether an operator specified the backup when starting a run. */
const wasRequested = (record: RunRecord, backup: string, at: number): boolean =>
  getEntries(record, 'execution', 'RUNNING').some(
    (run) => run.at <= at && asObject(parseJsonOrUndefined(getDetailString(run, 'input'))).backup === backup,
  );

/**
 * Lists the calls that create a cluster from a backup. Both the file name and its folder start with the backup name.
 */
const listRestoreCalls = (record: RunRecord): readonly { call: Entry; id: unknown; backup: string }[] =>
  ['elasticache:CreateReplicationGroup', 'elasticache:CreateServerlessCache']
    .flatMap((name) => getEntries(record, 'call', name))
    .flatMap((call) => {
      const input = asObject(call.detail?.input);
      const [arn] = [input.SnapshotArns ?? input.SnapshotArnsToRestore].flat();
      if (arn === undefined) return [];
      const [, first = ''] = String(arn).split('/');
      const backup = first.replace(/(-\d{4})?\.rdb$/, '');
      return { call, id: input.ReplicationGroupId ?? input.ServerlessCacheName, backup };
    });

export const n27: Checker = {
  id: 'N27',
  guarantee:
    'A restore never defaults to a backup that is incomplete or suspect, for example because it is unexpectedly small.',
  check: (record) =>
    listRestoreCalls(record).flatMap(({ call, id, backup }) => {
      const problem = isFromOrchestrator(call) ? findBackupProblem(record, backup, call.at) : undefined;
      if (problem === undefined || wasRequested(record, backup, call.at)) return [];
      const message = `${id} was restored from ${backup} at ${formatRunTime(record, call.at)}, though ${problem}`;
      return [{ id: 'N27', at: call.at, message, entries: [call] }];
    }),
};
