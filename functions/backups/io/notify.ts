import { groupIdIn } from '../../contract/config-regions.ts';
import type { Outage } from '../../contract/journal.ts';
import type { Region } from '../../contract/region.ts';
import { pageOnce } from '../../paging/io/notify.ts';
import { followOutage, notePaged, wasEndPaged } from '../../paging/outage-log.ts';
import { renderPage } from '../../paging/pages/page.ts';
import { differenceDue } from '../../paging/repeat.ts';
import { minuteMs } from '../../shared/time.ts';
import type { Unconfirmed } from '../cache-pages.ts';
import { cacheDownPage, cacheFollowsPage, cacheUnconfirmedPage, cacheUpPage } from '../cache-pages.ts';
import type { CacheAvailability } from './availability.ts';
import type { WatchedCache, WatchPorts } from './watch.ts';

/** A cluster that heals itself does so within this time, so nobody is paged earlier. */
const unavailableForMs = 3 * minuteMs;

/**
 * Pages once when clients have moved to another Region's cluster. Pages every hour while they are not served, and once
 * when they are served again.
 */
export const pageAvailability = async (
  ports: WatchPorts,
  watched: WatchedCache,
  { availability, published }: { readonly availability: CacheAvailability; readonly published: Region },
): Promise<void> => {
  const { here, name } = watched;
  const { outage: from } = await ports.journal.readIncident(name);
  if (from?.replaced === here && published !== here) return await pageMoveOnce(ports, watched, { published, from });
  // This Region cannot see its own cache. The error raises the alarm `caches-unwatched`, which pages people.
  if (availability.state === 'unknown' && published === here) throw new Error(`${name}: ${availability.detail}`);
  const isServed = availability.state === 'served';
  // The Region that clients use pages about itself. Another Region pages only if that Region cannot.
  if (!isServed && published !== here && !availability.isRegionSilent) return;
  const now = ports.clock.now().getTime();
  const to = followOutage(from, { isServed, since: now, now });
  if (to !== from && !(await ports.journal.changeOutage(name, { from, to }))) return;
  if (!to) return;

  const since = Date.parse(to.downSince ?? to.since);
  if (!isServed && now - since < unavailableForMs) return;
  if (isServed && wasEndPaged(to)) return;
  const unused = published === here ? undefined : await statusOf(ports, watched);
  const facts = { ...watched, published, unused, detail: availability.detail, dns: availability.dns };
  await pageOnce(ports, {
    datastore: name,
    topic: isServed ? 'over' : 'began',
    isAnswer: false,
    since: isServed ? undefined : since,
    page: (outage) => (isServed ? cacheUpPage : cacheDownPage)({ ...facts, outage }),
  });
};

/** The status of this Region's cluster, for the page. A page without the status is better than no page. */
const statusOf = async ({ clusters }: WatchPorts, { here, cache }: WatchedCache): Promise<string | undefined> => {
  const found = await clusters.read(groupIdIn(cache, here)).catch(() => undefined);
  return found?.status;
};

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

export const pageMove = (ports: WatchPorts, watched: WatchedCache, published: Region): Promise<void> =>
  ports.pager.page(renderPage(cacheFollowsPage({ ...watched, published })));

/** Pages people about the noted move, and notes that they know. */
const pageMoveOnce = async (
  ports: WatchPorts,
  watched: WatchedCache,
  { published, from }: { readonly published: Region; readonly from: Outage },
): Promise<void> => {
  await pageMove(ports, watched, published);
  const { replaced: _, ...outage } = from;
  const to = notePaged(outage, { topic: 'follows', now: ports.clock.now().getTime() });
  await ports.journal.changeOutage(watched.name, { from, to });
};

/** The other Region repairs what it can within this time, and a call that failed is repeated. */
const unconfirmedForMs = 3 * minuteMs;

/** Pages about a parameter that is neither confirmed nor repaired, and again every hour. */
export const pageUnconfirmed = async ({ clock, journal, pager }: WatchPorts, seen: Unconfirmed): Promise<void> => {
  const found = { reason: 'Unconfirmed', pageAfterMs: unconfirmedForMs };
  const before = await journal.readReconcile(seen.name);
  const { due: page, memory, afterPage } = differenceDue(before, { found: [found], now: clock.now() });
  if (page) await pager.page(renderPage(cacheUnconfirmedPage(seen)));
  const unused = { sawItselfSecondary: false, attempts: 0 };
  await journal.writeReconcile({ datastore: seen.name, ...unused, ...(page ? afterPage : memory) });
};
