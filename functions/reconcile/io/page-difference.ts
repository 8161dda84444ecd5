import { metrics } from '../../contract/names.ts';
import { differencePage, settledPage } from '../../paging/pages/difference.ts';
import { renderPage } from '../../paging/pages/page.ts';
import { differenceDue, endedDifferences } from '../../paging/repeat.ts';
import { canonical } from '../../state/published-parameter.ts';
import { rememberPass } from '../memory.ts';
import type { Paged, ReconcilePorts } from '../pass.ts';
import { logUnsent, type OutageStatus } from './page-outage.ts';

/**
 * Stores what the pass saw, then pages a difference, then stores that it was paged. So a page that fails is sent
 * again the next minute. Once only reminders are left, the end of a difference is paged too. While nothing is wrong
 * and nothing changes, nothing is written.
 */
export const pageDifference = async (
  { clock, meter, journal, log, pager }: ReconcilePorts,
  pass: Paged,
  { since: outage, isEndPending, endPagedAt }: OutageStatus,
): Promise<void> => {
  const { observation, assessed, stored, difference, reminders } = pass;
  const { name: datastore, here: region } = observation;
  const { availability } = assessed.situation;
  const found = difference ? [difference, ...reminders] : reminders;
  const { due, memory, afterPage } = differenceDue(pass.memory, { found, now: clock.now() });
  for (const { reason, detail } of found) {
    log.warn('difference found', { datastore, reason, detail });
    meter.count(metrics.differenceFound, { [metrics.dimension]: datastore, Reason: reason });
  }
  const seen = rememberPass(pass);
  if (canonical(stored) !== canonical({ ...seen, ...memory })) await journal.writeReconcile({ ...seen, ...memory });
  if (due) {
    await pager.page(renderPage(differencePage({ datastore, region, availability, outage, ...due })));
    return journal.writeReconcile({ ...seen, ...afterPage });
  }
  const ended = endedDifferences(memory, { now: clock.now(), endPagedAt });
  // A pass that has just published observed the time before that, when clients could not write yet.
  const isServed = availability.state === 'served' && !availability.misled?.includes(region);
  if (!ended.isOver || difference || outage !== undefined || isEndPending || !isServed) return;
  const settled = (reasons: readonly string[]) =>
    renderPage(settledPage({ datastore, region, availability, reasons, remaining: ended.remaining }));
  if (ended.news.length > 0) await pager.page(settled(ended.news));
  if (ended.covered.length > 0) await pager.resolve(settled(ended.covered)).catch(logUnsent({ log }));
  await journal.writeReconcile({ ...seen, ...ended.memory });
};
