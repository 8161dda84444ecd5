import type { Outage } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import { notePaged } from '../domain/outage.ts';
import { cacheFollowsPage } from '../domain/pages/cache-page.ts';
import { renderPage } from '../domain/pages/page.ts';
import type { WatchedCache, WatchPorts } from './watch-cache.ts';

/**
 * Notes that clients leave this Region's cluster. This has to be noted before the parameter changes: afterwards nothing
 * distinguishes the cluster from one that clients never used. The note stays until people were paged. Returns whether
 * it was written.
 */
export const noteMove = async ({ clock, journal, log }: WatchPorts, { here, name }: WatchedCache): Promise<boolean> => {
  try {
    const { outage: from } = await journal.readIncident(name);
    const since = clock.now().toISOString();
    const to = { since, told: [], replaced: here, revision: (from?.revision ?? 0) + 1 };
    return await journal.changeOutage(name, { from, to });
  } catch (error) {
    log.warn('that clients move could not be noted', { name, reason: String(error) });
    return false;
  }
};

export const pageMove = (ports: WatchPorts, assessed: WatchedCache, published: Region): Promise<void> =>
  ports.pager.page(renderPage(cacheFollowsPage({ ...assessed, published })));

/** Pages people about the noted move, and notes that they know. */
export const pageMoveOnce = async (
  ports: WatchPorts,
  assessed: WatchedCache,
  { published, from }: { readonly published: Region; readonly from: Outage },
): Promise<void> => {
  await pageMove(ports, assessed, published);
  const { replaced: _, ...outage } = from;
  const to = notePaged(outage, { topic: 'follows', now: ports.clock.now().getTime() });
  await ports.journal.changeOutage(assessed.name, { from, to });
};
