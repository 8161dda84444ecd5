import { formatDateTime, formatDuration } from '../../../functions/shared/time.ts';
import { findCreatingRuns, hasOnlyCreatedCluster } from '../../../report/creating-runs.ts';
import type { Run } from './read-runs.ts';

/**
 * Replaces a cutover and the runs that created its cluster with one row. The row has the cutover's name, because that
 * run's report covers them all. Pure.
 */
export const joinRestores = (runs: readonly Run[]): readonly Run[] => {
  const joined = new Set(runs.flatMap(({ report }) => findCreatingRuns(report, runs)));
  return runs
    .filter((run) => !joined.has(run))
    .map((run) => {
      const [creation] = findCreatingRuns(run.report, runs);
      if (!run.report || !creation?.report) return run;
      const { dataFrom, openedAt, replicationGroupId: id } = creation.report;
      const duration = formatDuration(Date.parse(run.report.closedAt) - Date.parse(openedAt));
      const contents = dataFrom ? `with data as of ${formatDateTime(dataFrom)}` : 'without data';
      const reason = `the endpoint moved to ${id} after ${duration}, ${contents}`;
      return { ...run, startedAt: creation.startedAt, outcome: 'restored', reason };
    });
};

/** The outcome `held` covers both a blocked run and one that created its cluster. Pure. */
export const labelCreation = (run: Run): Run =>
  run.report && hasOnlyCreatedCluster(run.report)
    ? {
        ...run,
        outcome: 'created',
        reason: `clients were not moved to ${run.report.replicationGroupId}: ${run.reason}`,
      }
    : run;
