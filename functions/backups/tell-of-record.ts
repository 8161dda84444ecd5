import { cacheUnconfirmedPage, type Unconfirmed } from '../domain/pages/cache-page.ts';
import { renderPage } from '../domain/pages/page.ts';
import { differencePageDue } from '../domain/standing-page.ts';
import type { WatchPorts } from './watch-cache.ts';

/** The other Region repairs what it can within this time, and a call that failed is repeated. */
const unconfirmedForMs = 3 * 60_000;

/** Tells people of a record that is neither confirmed nor repaired, and again every hour. */
export const pageUnconfirmed = async ({ clock, journal, pager }: WatchPorts, seen: Unconfirmed): Promise<void> => {
  const found = { reason: 'Unconfirmed', pageAfterMs: unconfirmedForMs };
  const before = await journal.readReconcile(seen.name);
  const { page, memory, afterPage } = differencePageDue(before, { found, now: clock.now() });
  if (page) await pager.page(renderPage(cacheUnconfirmedPage(seen)));
  const unused = { sawItselfSecondary: false, attempts: 0 };
  await journal.writeReconcile({ datastore: seen.name, ...unused, ...(page ? afterPage : memory) });
};
