import type { Region } from '../contract/region.ts';
import { followOutage, wasEndPaged } from '../domain/outage.ts';
import { cacheDownPage, cacheUpPage } from '../domain/pages/cache-page.ts';
import { pageOnce } from '../telling/tell-news.ts';
import type { CacheAvailability } from './look-at-service.ts';
import { pageMoveOnce } from './tell-of-move.ts';
import type { WatchedCache, WatchPorts } from './watch-cache.ts';

/** A cluster that heals itself does so within this time, so nobody is paged earlier. */
const unavailableForMs = 3 * 60_000;

/**
 * Tells people that clients now use another Region's cluster. Tells them that clients are not served, again every hour,
 * and once when clients are served again.
 */
export const pageAvailability = async (
  ports: WatchPorts,
  assessed: WatchedCache,
  { service, published }: { readonly service: CacheAvailability; readonly published: Region },
): Promise<void> => {
  const { here, name } = assessed;
  const { outage: from } = await ports.journal.readIncident(name);
  if (from?.replaced === here && published !== here) return await pageMoveOnce(ports, assessed, { published, from });
  // This error raises the alarm on this function, which tells people that it cannot see its own Region's cache.
  if (service.state === 'unknown' && published === here) throw new Error(`${name}: ${service.detail}`);
  if (service.state === 'unknown') return;
  const isServed = service.state === 'served';
  // The Region that clients use tells people about itself. Another Region tells them only if that Region cannot.
  if (!isServed && published !== here && !service.isRegionDark) return;
  const now = ports.clock.now().getTime();
  const to = followOutage(from, { isServed, since: now, now });
  if (to !== from && !(await ports.journal.changeOutage(name, { from, to }))) return;
  if (!to) return;

  const since = Date.parse(to.downSince ?? to.since);
  if (!isServed && now - since < unavailableForMs) return;
  if (isServed && wasEndPaged(to)) return;
  const unused = published === here ? undefined : await statusOf(ports, assessed);
  const facts = { ...assessed, published, unused, detail: service.detail };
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
  const found = await clusters.read(cache.replicationGroups[here] ?? '').catch(() => undefined);
  return found?.status;
};
