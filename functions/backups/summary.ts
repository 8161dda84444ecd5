import type { BackupReport } from '../contract/backup-run.ts';
import type { RestoreReport } from '../contract/restore.ts';
import { isWarning } from './checks/findings.ts';

/** Summarises a backup's outcome in one sentence. */
export const formatBackupSummary = ({ cache: name, oldCluster, region, outcome }: BackupReport): string => {
  const cache = oldCluster === undefined ? name : `the old cluster ${oldCluster}`;
  return {
    complete: `The backup of ${cache} in ${region} is complete.`,
    doubtful: `The backup of ${cache} in ${region} is suspect.`,
    failed: `The backup run for ${cache} in ${region} failed.`,
    elsewhere: `No backup of ${cache} was created in ${region}.`,
    skipped: `No backup of ${cache} was created in ${region}.`,
  }[outcome];
};

/** Summarises a restore's outcome in one sentence. */
export const formatRestoreSummary = ({
  cache,
  region,
  outcome,
  obstacles,
  endpoint,
  degraded,
  findings,
  asked,
  nextRuns,
}: RestoreReport): string => {
  const unblockedText = findings?.some(isWarning)
    ? "a real run would start, but 'notes' begins with a warning"
    : 'nothing would block a real run';
  const summary = {
    restored: `${cache} was restored in ${region}${asked?.empty ? ' without data' : ''}, and its parameter points to ${endpoint}`,
    published: `The parameter for ${cache} points to its cluster in ${region}, ${endpoint}`,
    planned: `Dry run: ${obstacles.length > 0 ? 'a real run would stop or fail' : unblockedText}`,
    passed: `The restore test of ${cache} in ${region} passed`,
    held: `The run stopped without moving the clients of ${cache}`,
    yielded: `The restore test of ${cache} in ${region} ended early`,
    failed: `The run for ${cache} in ${region} failed`,
  }[outcome];
  if (degraded.length > 0) return `${summary}; 'degraded' lists what did not work.`;
  return nextRuns ? `${summary}; 'nextRuns' has the input for the next step.` : `${summary}.`;
};
