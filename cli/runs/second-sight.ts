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

/** Behind a cut link, a run takes the clients' Region for lost. gdf may reach both Regions, and know better. */

/** The cluster in use, if gdf sees that it has its data, and the dry run with this report does not. Pure. */
export const seenByGdfAlone = (report: RestoreReport, seen: InUse | undefined): InUse | undefined => {
  // A Region up to 0.3.0 does not say why writes fail. Any other answer of the run is newer than the notes that gdf reads.
  const isBlind = report.inUse ? report.inUse.condition === 'unseen' : report.servedBy === undefined;
  return isBlind && seen?.region !== report.region && hasItsData(seen?.condition) ? seen : undefined;
};

/** The page of such a dry run. Pure. */
export const secondSightPage = (
  page: Page,
  { report, seen }: { readonly report: RestoreReport; readonly seen: InUse },
): Page => {
  const { cache, region, asked, inUse, notes, obstacles } = report;
  const summary = `gdf sees that the cache in ${seen.region} has its data: ${seen.detail}. The run in ${region} does not see that.`;
  const sight = { clients: { state: 'unchecked' }, summary } as const;
  if (asked?.existing)
    return { ...page, ...sight, facts: [`Clients that move lose what only ${seen.region} holds.`, ...page.facts] };
  if (asked?.keepClients || obstacles.length > 0)
    return { ...page, ...sight, todo: page.todo && stating('SeenByGdf', page.todo) };
  const why = `To create the cluster all the same, if clients cannot reach ${seen.region}`;
  return {
    ...page,
    ...sight,
    todo:
      seen.condition === 'refusing'
        ? endRefusal(seen.refusal, report)
        : 'Do not restore it while your application can write. The link between the Regions may be cut.',
    facts: [
      stating('SeenByGdf', 'A restore would move the clients to older data.'),
      ...notes.map(storedAdvice),
      inUse
        ? 'With --keep-clients, the run only creates the cluster. --existing then moves the clients.'
        : advice`To restore it all the same, start an execution of "${machineName(names.restore)}" in the console.`,
    ],
    requests: inUse ? [{ why, region, machine: names.restore, input: { cache, ...asked, keepClients: true } }] : [],
  };
};

/** A workflow whose dry runs also say what gdf sees, and hold if the run would move clients unasked. */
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
        ? 'gdf starts no restore: the cache has its data. Nothing changed.'
        : workflow.verdictOf(run, config),
    pageOf: async (session, run) => {
      const [page, more] = [await workflow.pageOf(session, run), beyond(run)];
      // The JSON is the run's own output, which cannot say why gdf stops.
      const shown = more ? secondSightPage(page, more) : page;
      const { line, todo } = composePage(shown, session.config);
      if (more && session.output === 'json') terminal.say(line, shownIn(session, todo));
      return shown;
    },
  };
};
