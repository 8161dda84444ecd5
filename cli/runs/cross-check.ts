import { stillHasData } from '../../functions/backups/advice/condition.ts';
import { describeRefusalRemedy } from '../../functions/backups/advice/messages.ts';
import { advice, machineName, withStatement } from '../../functions/contract/advice.ts';
import { parseKnownParts } from '../../functions/contract/known-parts.ts';
import { names } from '../../functions/contract/names.ts';
import { type ClusterInUse, RestoreReport } from '../../functions/contract/restore.ts';
import { composePage } from '../../functions/paging/pages/compose.ts';
import type { Page } from '../../functions/paging/pages/page.ts';
import { storedAdvice } from '../../functions/shared/stored-advice.ts';
import { formatAsInPage } from '../format-advice.ts';
import { terminal } from '../terminal.ts';
import type { RunPlan } from './dry-run-then-run.ts';
import type { EndedRun } from './follow-run.ts';

/**
 * During a network partition, a run concludes that the clients' Region is down. gdf may be able to reach both Regions
 * and cross-check that conclusion.
 */

/** Returns the active cluster if gdf can see that it still has its data but the dry run cannot. Pure. */
export const findClusterMissedByRun = (
  report: RestoreReport,
  seen: ClusterInUse | undefined,
): ClusterInUse | undefined => {
  // Regions on 0.3.0 or earlier do not report why writes fail. Any other result from the run is more recent than the
  // records that gdf reads.
  const isUnobserved = report.inUse ? report.inUse.condition === 'unseen' : report.servedBy === undefined;
  return isUnobserved && seen?.region !== report.region && stillHasData(seen?.condition) ? seen : undefined;
};

/** Adjusts the page of such a dry run. Pure. */
export const crossCheckedPage = (
  page: Page,
  { report, seen }: { readonly report: RestoreReport; readonly seen: ClusterInUse },
): Page => {
  const { cache, region, asked, inUse, notes, obstacles } = report;
  const summary = `gdf detects that the cache in ${seen.region} still has its data: ${seen.detail}. The run in ${region} cannot detect this.`;
  const observation = { clients: { state: 'unchecked' }, summary } as const;
  if (asked?.existing)
    return {
      ...page,
      ...observation,
      facts: [`Clients that move will lose any data that exists only in ${seen.region}.`, ...page.facts],
    };
  if (asked?.keepClients || obstacles.length > 0)
    return { ...page, ...observation, todo: page.todo && withStatement('SeenByGdf', page.todo) };
  const why = `To create the cluster anyway, if clients cannot reach ${seen.region}`;
  return {
    ...page,
    ...observation,
    todo:
      seen.condition === 'refusing'
        ? describeRefusalRemedy(seen.refusal, report)
        : 'Do not restore it while your application can write. There may be a network partition between the Regions.',
    facts: [
      withStatement('SeenByGdf', 'A restore would move the clients to older data.'),
      ...notes.map(storedAdvice),
      inUse
        ? 'With --keep-clients, the run only creates the cluster. --existing then moves the clients.'
        : advice`To restore it anyway, start an execution of "${machineName(names.restore)}" in the console.`,
    ],
    requests: inUse ? [{ why, region, machine: names.restore, input: { cache, ...asked, keepClients: true } }] : [],
  };
};

/**
 * Wraps a workflow so that its dry runs include gdf's observations. A dry run is blocked if the run would move clients
 * without an explicit request.
 */
export const withCrossCheck = (
  workflow: RunPlan['workflow'],
  observation: ClusterInUse | undefined,
): RunPlan['workflow'] => {
  const crossCheck = ({ end }: EndedRun) => {
    const report = parseKnownParts(RestoreReport, end.output);
    const seen = report?.outcome === 'planned' ? findClusterMissedByRun(report, observation) : undefined;
    return report && seen && { report, seen, holds: !report.asked?.existing && !report.asked?.keepClients };
  };
  return {
    ...workflow,
    resultOf: (run) => (crossCheck(run)?.holds ? 'held' : workflow.resultOf(run)),
    verdictOf: (run, config) =>
      crossCheck(run)?.holds
        ? 'gdf did not start a restore, because the cache still has its data. Nothing changed.'
        : workflow.verdictOf(run, config),
    pageOf: async (session, run) => {
      const [page, discrepancy] = [await workflow.pageOf(session, run), crossCheck(run)];
      // The JSON is the run's raw output, which cannot explain why gdf stops.
      const shown = discrepancy ? crossCheckedPage(page, discrepancy) : page;
      const { line, todo } = composePage(shown, session.config);
      if (discrepancy && session.output === 'json') terminal.say(line, formatAsInPage(session, todo));
      return shown;
    },
  };
};
