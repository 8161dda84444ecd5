import { restorePage } from '../../functions/backups/restore-pages.ts';
import { names } from '../../functions/contract/names.ts';
import { RestoreReport, RestoreState } from '../../functions/contract/restore.ts';
import { knownParts } from '../known-parts.ts';
import { failedPage } from './failed-page.ts';
import type { Step } from './follow-run.ts';
import type { EndedRun, Result, Workflow } from './run-workflow.ts';

const detailOf = ({ kind, state, payload }: Step): string | undefined => {
  if (kind === 'entered') return undefined;
  const { restore, cluster, warm, published } = knownParts(RestoreState.partial(), payload) ?? {};
  switch (state) {
    case 'OpenRestore':
      return restore?.obstacles[0] ?? 'nothing speaks against it';
    case 'CreateCluster':
    case 'CheckCluster':
      return cluster?.detail;
    case 'WarmUp':
      return warm?.isOver ? 'the cache is filled' : 'your function fills the cache';
    case 'PublishCache':
      return published?.held ?? 'clients are led to the restored cache';
    default:
      return undefined;
  }
};

const results: Readonly<Record<RestoreReport['outcome'], Result>> = {
  restored: 'done',
  published: 'done',
  planned: 'done',
  held: 'held',
  failed: 'failed',
};

const resultOf = ({ end }: EndedRun): Result => {
  const report = knownParts(RestoreReport, end.output);
  if (report?.outcome === 'planned' && report.obstacles.length > 0) return 'held';
  return report ? results[report.outcome] : 'failed';
};

/** The workflow that restores caches from their backups. */
export const restoreWorkflow: Workflow = {
  machine: names.restore,
  detailOf,
  resultOf,
  pageOf: async (session, run) => {
    const report = knownParts(RestoreReport, run.end.output);
    if (!report) return failedPage(session, run, 'Backups');
    const error = knownParts(RestoreState.pick({ error: true }), run.state)?.error;
    return restorePage(report, { execution: run.arn, error, config: session.config });
  },
};
