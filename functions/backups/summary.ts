import type { BackupReport } from '../contract/backup-run.ts';
import type { RestoreReport } from '../contract/restore.ts';
import { isWarning } from './checks/findings.ts';

/** What became of a backup, in one sentence. */
export const backupSummary = ({ cache, region, outcome }: BackupReport): string =>
  ({
    complete: `The backup of ${cache} in ${region} is complete.`,
    doubtful: `The backup of ${cache} in ${region} is in doubt.`,
    failed: `The run that backs up ${cache} in ${region} failed.`,
    elsewhere: `No backup of ${cache} was made in ${region}.`,
    skipped: `No backup of ${cache} was made in ${region}.`,
  })[outcome];

/** What became of a restore, in one sentence. */
export const restoreSummary = ({
  cache,
  region,
  outcome,
  obstacles,
  endpoint,
  degraded,
  findings,
  asked,
}: RestoreReport): string => {
  const clear = findings?.some(isWarning)
    ? "a real run would start, but 'notes' begin with a warning"
    : 'nothing was found against a real run';
  const done = {
    restored: `${cache} is restored in ${region}${asked?.empty ? ' without data' : ''}, and its parameter points to ${endpoint}`,
    published: `The parameter of ${cache} points to its cluster in ${region}, ${endpoint}`,
    planned: `Dry run: ${obstacles.length > 0 ? 'a real run would stop or fail' : clear}`,
    passed: `The restore test of ${cache} in ${region} passed`,
    held: `The run stopped, and did not move the clients of ${cache}`,
    yielded: `The restore test of ${cache} in ${region} ended early`,
    failed: `The run for ${cache} in ${region} failed`,
  }[outcome];
  return degraded.length > 0 ? `${done}; 'degraded' lists what did not work.` : `${done}.`;
};
