import type { ReconcileMemory } from '../../contract/journal.ts';
import { metrics } from '../../contract/names.ts';
import type { Availability } from '../../health/availability.ts';
import { differencePage, settledPage } from '../../paging/pages/difference.ts';
import { renderPage } from '../../paging/pages/page.ts';
import { differencePageDue, endedDifferences } from '../../paging/repeat.ts';
import { canonical } from '../../state/published-record.ts';
import type { Difference, Pass, ReconcilePorts } from '../pass.ts';

interface Seen {
  /** What the journal holds. */
  readonly stored: ReconcileMemory | undefined;
  /** The same, with the failures that only the function itself remembers. */
  readonly memory: ReconcileMemory | undefined;
  /** What this turn saw, except for the difference. */
  readonly remember: Omit<ReconcileMemory, 'datastore' | 'standing'>;
  readonly difference: Difference | undefined;
  readonly service: Availability;
  /** When the outage began, if there is one. */
  readonly outage: string | undefined;
  /** The page about the end of an outage is about to be sent. It covers the differences that ended with the outage. */
  readonly isEndPending: boolean;
  /** When people were told that an outage is over, if that was only some minutes ago. */
  readonly overToldAt: string | undefined;
}

/**
 * Stores what was seen, then pages people, then stores that they were paged. So if the page fails, nothing is
 * forgotten, and the page is sent again the next minute. Once nothing else is wrong, people are also told that a
 * difference is over. While nothing changes, nothing is written.
 */
export const rememberAndPage = async (
  { clock, meter, journal, log, pager }: ReconcilePorts,
  { name, settings: { region } }: Pass,
  { stored, memory: before, remember, difference, service, outage, isEndPending, overToldAt }: Seen,
): Promise<void> => {
  const { page, memory, afterPage } = differencePageDue(before, { found: difference, now: clock.now() });
  if (difference) {
    const { reason, detail } = difference;
    log.warn('difference found', { datastore: name, reason, detail });
    meter.count(metrics.differenceFound, { [metrics.dimension]: name, Reason: reason });
  }
  const after: ReconcileMemory = { datastore: name, ...remember, ...memory };
  if (stored === undefined || canonical(stored) !== canonical(after)) await journal.writeReconcile(after);
  if (difference && page) {
    await pager.page(renderPage(differencePage({ datastore: name, region, service, outage, ...difference })));
    await journal.writeReconcile({ datastore: name, ...remember, ...afterPage });
    return;
  }
  const over = endedDifferences(memory, { now: clock.now(), overToldAt });
  // A turn that has just published something read the situation before that, when clients could not write yet.
  const isServed = service.state === 'served' && !service.misled?.includes(region);
  if (!over.isOver || difference || outage !== undefined || isEndPending || !isServed) return;
  if (over.news.length > 0)
    await pager.page(renderPage(settledPage({ datastore: name, region, service, reasons: over.news })));
  await journal.writeReconcile({ datastore: name, ...remember, ...over.memory });
};
