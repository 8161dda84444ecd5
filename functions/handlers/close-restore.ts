import { bus } from '../aws/bus.ts';
import { journal } from '../aws/journal.ts';
import { pager } from '../aws/pager.ts';
import { noteRecordPaged } from '../backups/io/differences.ts';
import { keepLastPublished, noteTest } from '../backups/io/notes.ts';
import { pageRefused, type Refused } from '../backups/io/page-refused.ts';
import { restorePage } from '../backups/restore-pages.ts';
import { restoreReport } from '../backups/restore-report.ts';
import { restoreSummary } from '../backups/summary.ts';
import { isGdfDryRun } from '../contract/execution-name.ts';
import { names } from '../contract/names.ts';
import { CloseRestoreInput, type RestoreReport } from '../contract/restore.ts';
import type { Settings } from '../contract/settings.ts';
import { withSummary } from '../contract/summary.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock, log } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { notifyAll, pageOnce, throwIfNobodyNotified } from '../paging/io/notify.ts';
import { renderPage } from '../paging/pages/page.ts';
import type { Ports } from '../ports.ts';

/**
 * Task state `CloseRestore`: reports the result by a page and an event, and keeps a note. A test that went well pages
 * nobody. May be retried, but people may then be paged twice.
 */
export const closeRestore =
  (ports: Pick<Ports, 'bus' | 'clock' | 'journal' | 'log' | 'pager'>, { region, config }: Settings) =>
  async ({ state, execution: id }: CloseRestoreInput): Promise<RestoreReport | Refused> => {
    const { bus, clock, journal, log } = ports;
    const { restore, error } = state;
    if (!restore) {
      const { cache = 'a cache', backup, nodeType, existing, accept, test, dryRun } = state;
      const asked = { backup, nodeType, existing, accept, test, dryRun };
      const refused = await pageRefused(ports, { workflow: names.restore, cache, asked, region, execution: id, error });
      return withSummary('The restore could not begin.', refused);
    }
    const report = restoreReport({ ...state, restore }, clock.now().toISOString());
    const { cache, execution } = restore;
    // First, because it is repeated until it works: without the note, a test that passed counts for nothing.
    if (report.outcome === 'passed') await noteTest(journal, report, { execution, config });
    const isKept = report.endpoint !== undefined || report.outcome === 'passed';
    const published = state.published?.record;
    const { failed } = await notifyAll(log, {
      // The parameter may be lost before `WatchCaches` has seen it.
      ...(published && { parameter: () => keepLastPublished(journal, published) }),
      people: async () => {
        if (restore.dryRun && isGdfDryRun(execution.name)) return;
        if (report.outcome === 'passed' || report.outcome === 'yielded') return;
        const page = restorePage(report, { execution: execution.id, error, config, published: state.published });
        // Only a restore that ended in a published endpoint is news about the outage. After a dry run, nobody needs to
        // hear of the outage again.
        if (report.endpoint === undefined) return ports.pager.page(renderPage(page));
        return pageOnce(ports, { datastore: cache, topic: 'over', skipsDeduplication: true, page: () => page });
      },
      ...(report.degraded.length > 0 && { record: () => noteRecordPaged(ports, cache) }),
      machines: () => bus.emit({ type: 'Restore Closed', detail: report }),
      journal: () =>
        (isKept ? journal.keep : journal.note)(
          cache,
          `restore ${execution.name}`,
          JSON.stringify(isKept ? { ...report, state } : report),
        ),
      ...(restore.test && error && { tests: () => noteTest(journal, report, { execution, config }) }),
    });
    throwIfNobodyNotified(failed);
    return withSummary(restoreSummary(report), report);
  };

export const closeRestoreStep = step(CloseRestoreInput, { bus, clock, journal, log, pager }, closeRestore);
export const handler = deployed(closeRestoreStep);
