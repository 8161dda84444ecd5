import { stillHasData } from '../../../functions/backups/advice/condition.ts';
import { describeWriteErrorRemedy } from '../../../functions/backups/advice/messages.ts';
import { listReportNotes } from '../../../functions/backups/restore/notes.ts';
import { withSeverity, withStatement } from '../../../functions/contract/advice.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import { names } from '../../../functions/contract/names.ts';
import { RestoreReport } from '../../../functions/contract/restore.ts';
import { composePage } from '../../../functions/paging/pages/compose.ts';
import type { Page } from '../../../functions/paging/pages/page.ts';
import type { ObservedCluster } from '../../inspect/cache/cache-clients.ts';
import { formatAsInPage } from '../../output/format-advice.ts';
import { terminal } from '../../output/terminal.ts';
import type { RunPlan } from '../../runs/dry-run-then-run.ts';
import type { CompletedRun } from '../../runs/follow-run.ts';

/**
 * During a network partition, a run concludes that the clients' Region is down. gdf may be able to reach both Regions
 * and cross-check that conclusion.
 */

/** Returns the active cluster if gdf can see that it may still have its data but the dry run cannot. Pure. */
export const findClusterMissedByRun = (
  report: RestoreReport,
  seen: ObservedCluster | undefined,
): ObservedCluster | undefined => {
  // Any other result from the run is more recent than the records that gdf reads.
  const isUnobserved = report.inUse?.condition === 'unseen';
  const mayHaveData = stillHasData(seen?.condition) || seen?.isAvailable;
  return isUnobserved && seen?.region !== report.region && mayHaveData ? seen : undefined;
};

/** Adjusts the page of such a dry run. Pure. */
export const applyCrossCheck = (
  page: Page,
  { report, seen }: { readonly report: RestoreReport; readonly seen: ObservedCluster },
): Page => {
  const { cache, region, asked: request, obstacles } = report;
  const finding = seen.isAvailable
    ? `gdf can reach ${seen.region}, and ElastiCache reports the cache there as available`
    : `gdf detects that the cache in ${seen.region} still has its data: ${seen.detail}`;
  const summary = `${finding}. The run in ${region} cannot detect this.`;
  const pageOverrides = { clients: { state: 'unchecked' }, summary } as const;
  if (request?.existing)
    return {
      ...page,
      ...pageOverrides,
      facts: [
        withSeverity('loss', `Clients that move will lose any data that exists only in ${seen.region}.`),
        ...page.facts,
      ],
    };
  if (request?.keepClients || report.isIsolated || obstacles.length > 0)
    return { ...page, ...pageOverrides, action: page.action && withStatement('SeenByGdf', page.action) };
  const purpose = `To create the cluster anyway, if clients cannot reach ${seen.region}`;
  return {
    ...page,
    ...pageOverrides,
    action:
      seen.condition === 'refusing'
        ? describeWriteErrorRemedy(seen.refusal, report)
        : 'Do not restore it while your application can write. There may be a network partition between the Regions.',
    facts: [
      withStatement('SeenByGdf', `A restore ${seen.isAvailable ? 'may' : 'would'} move the clients to older data.`),
      ...listReportNotes(report),
      'With --keep-clients, the run only creates the cluster. --existing then moves the clients.',
    ],
    requests: [
      // biome-ignore lint/plugin: It repeats the operator's request, without its cutover.
      { label: purpose, region, stateMachine: names.restore, input: { cache, ...request, keepClients: true } },
    ],
  };
};

/**
 * Wraps a workflow so that its dry runs include gdf's observations. A dry run is blocked if the run would move clients
 * without an explicit request.
 */
export const withCrossCheck = (
  workflow: RunPlan['workflow'],
  observation: ObservedCluster | undefined,
): RunPlan['workflow'] => {
  const crossCheck = ({ end }: CompletedRun) => {
    const report = parseLenient(RestoreReport, end.output);
    const seen = report?.outcome === 'planned' ? findClusterMissedByRun(report, observation) : undefined;
    return (
      report &&
      seen && {
        report,
        seen,
        holds: !report.asked?.existing && !report.asked?.keepClients && !report.isIsolated,
      }
    );
  };
  return {
    ...workflow,
    getResult: (run) => (crossCheck(run)?.holds ? 'held' : workflow.getResult(run)),
    getSummary: (run, config) => {
      const discrepancy = crossCheck(run);
      if (!discrepancy?.holds) return workflow.getSummary(run, config);
      const reason = discrepancy.seen.isAvailable ? 'may still have' : 'still has';
      return `gdf did not start a restore, because the cache ${reason} its data. Nothing changed.`;
    },
    buildPage: async (session, run) => {
      const [page, discrepancy] = [await workflow.buildPage(session, run), crossCheck(run)];
      // The JSON is the run's raw output, which cannot explain why gdf stops.
      const displayedPage = discrepancy ? applyCrossCheck(page, discrepancy) : page;
      const { line, action } = composePage(displayedPage, session.config);
      if (discrepancy && session.output === 'json') terminal.printMessage(line, formatAsInPage(session, action));
      return displayedPage;
    },
  };
};
