import type { Entry } from '../history.ts';
import type { Checker, RunRecord } from './checker.ts';
import { clock, entriesOf, isOurs, json, object, text } from './reading/entries.ts';

/** Returns the reason why a backup must not be restored by default, or undefined if there is none. */
const doubtAbout = (record: RunRecord, backup: string, at: number): string | undefined => {
  const manifest = entriesOf(record, 'call', 's3:PutObject').find(
    (call) => call.at <= at && isOurs(call) && object(call.detail?.input).Key === `${backup}.json`,
  );
  if (!manifest) return 'it was incomplete';
  const told = entriesOf(record, 'effect', 'events:PutEvents').map((event) => object(event.detail?.detail));
  return told.some((event) => event.backup === backup && event.outcome === 'doubtful') ? 'it was suspect' : undefined;
};

/** Whether an operator specified the backup when starting a run. */
const isAskedFor = (record: RunRecord, backup: string, at: number): boolean =>
  entriesOf(record, 'execution', 'RUNNING').some(
    (run) => run.at <= at && object(json(text(run, 'input'))).backup === backup,
  );

/**
 * Lists the calls that create a cluster from a backup. Both the file name and its folder start with the backup name.
 */
const creationsIn = (record: RunRecord): readonly { call: Entry; id: unknown; backup: string }[] =>
  ['elasticache:CreateReplicationGroup', 'elasticache:CreateServerlessCache']
    .flatMap((name) => entriesOf(record, 'call', name))
    .flatMap((call) => {
      const input = object(call.detail?.input);
      const [arn] = [input.SnapshotArns ?? input.SnapshotArnsToRestore].flat();
      if (arn === undefined) return [];
      const [, first = ''] = String(arn).split('/');
      const backup = first.replace(/(-\d{4})?\.rdb$/, '');
      return { call, id: input.ReplicationGroupId ?? input.ServerlessCacheName, backup };
    });

export const n27: Checker = {
  id: 'N27',
  promise:
    'A restore never defaults to a backup that is incomplete or suspect, for example because it is unexpectedly small.',
  check: (record) =>
    creationsIn(record).flatMap(({ call, id, backup }) => {
      const doubt = isOurs(call) ? doubtAbout(record, backup, call.at) : undefined;
      if (doubt === undefined || isAskedFor(record, backup, call.at)) return [];
      const what = `${id} was restored from ${backup} at ${clock(record, call.at)}, though ${doubt}`;
      return [{ id: 'N27', at: call.at, what, entries: [call] }];
    }),
};
