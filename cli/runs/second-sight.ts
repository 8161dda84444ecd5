import { hasItsData } from '../../functions/backups/advice/condition.ts';
import { endRefusal } from '../../functions/backups/advice/words.ts';
import { advice, machineName, stating } from '../../functions/contract/advice.ts';
import { knownParts } from '../../functions/contract/known-parts.ts';
import { names } from '../../functions/contract/names.ts';
import { type InUse, RestoreReport } from '../../functions/contract/restore.ts';
import { composePage } from '../../functions/paging/pages/compose.ts';
import type { Page } from '../../functions/paging/pages/page.ts';
import { storedAdvice } from '../../functions/shared/stored-advice.ts';
import { shownIn } from '../audience.ts';
import { terminal } from '../terminal.ts';
import type { EndedRun } from './follow-run.ts';
import type { Plan } from './rehearse-then-run.ts';

/**
 * During a network partition, a run concludes that the clients' Region is down. gdf may be able to reach both Regions
 * and cross-check that conclusion.
 */

/** Returns the active cluster if gdf can see that it still has its data but the dry run cannot. Pure. */
export const seenByGdfAlone = (report: RestoreReport, seen: InUse | undefined): InUse | undefined => {
  // Regions on 0.3.0 or earlier do not report why writes fail. Any other result from the run is more recent than the
  // records that gdf reads.
  const isBlind = report.inUse ? report.inUse.condition === 'unseen' : report.servedBy === undefined;
  return isBlind && seen?.region !== report.region && hasItsData(seen?.condition) ? seen : undefined;
};

/** Adjusts the page of such a dry run. Pure. */
export const secondSightPage = (
  page: Page,
  { report, seen }: { readonly report: RestoreReport; readonly seen: InUse },
): Page => {
  const { cache, region, asked, inUse, notes, obstacles } = report;
  const summary = `gdf detects that the cache in ${seen.region} still has its data: ${seen.detail}. The run in ${region} cannot detect this.`;
  const sight = { clients: { state: 'unchecked' }, summary } as const;
  if (asked?.existing)
    return {
      ...page,
      ...sight,
      facts: [`Clients that move will lose any data that exists only in ${seen.region}.`, ...page.facts],
    };
  if (asked?.keepClients || obstacles.length > 0)
    return { ...page, ...sight, todo: page.todo && stating('SeenByGdf', page.todo) };
  const why = `To create the cluster anyway, if clients cannot reach ${seen.region}`;
  return {
    ...page,
    ...sight,
    todo:
      seen.condition === 'refusing'
        ? endRefusal(seen.refusal, report)
        : 'Do not restore it while your application can write. There may be a network partition between the Regions.',
    facts: [
      stating('SeenByGdf', 'A restore would move the clients to older data.'),
      ...notes.map(storedAdvice),
      inUse
        ? 'With --keep-clients, the run only creates the cluster. --existing then moves the clients.'
        : advice`To restore it anyway, start an execution of "${machineName(names.restore)}" in the console.`,
    ],
    requests: inUse ? [{ why, region, machine: names.restore, input: { cache, ...asked, keepClients: true } }] : [],
  };
};

/**
 * Wraps a workflow so that its dry runs include gdf's observations, and are held if the run would move clients without
 * an explicit request.
 */
export const withSecondSight = (workflow: Plan['workflow'], sight: InUse | undefined): Plan['workflow'] => {
  const beyond = ({ end }: EndedRun) => {
    const report = knownParts(RestoreReport, end.output);
    const seen = report?.outcome === 'planned' ? seenByGdfAlone(report, sight) : undefined;
    return report && seen && { report, seen, holds: !report.asked?.existing && !report.asked?.keepClients };
  };
  return {
    ...workflow,
    resultOf: (run) => (beyond(run)?.holds ? 'held' : workflow.resultOf(run)),
    verdictOf: (run, config) =>
      beyond(run)?.holds
        ? 'gdf did not start a restore, because the cache still has its data. Nothing changed.'
        : workflow.verdictOf(run, config),
    pageOf: async (session, run) => {
      const [page, more] = [await workflow.pageOf(session, run), beyond(run)];
      // The JSON is the run's raw output, which cannot explain why gdf stops.
      const shown = more ? secondSightPage(page, more) : page;
      const { line, todo } = composePage(shown, session.config);
      if (more && session.output === 'json') terminal.say(line, shownIn(session, todo));
      return shown;
    },
  };
};
