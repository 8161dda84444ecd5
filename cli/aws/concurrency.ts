import type { Clock } from '../../functions/ports.ts';
import type { Session } from './session.ts';

/** Sleeps using the session's clock. */
export const pause = (session: Pick<Session, 'config' | 'world'>, ms: number): Promise<void> =>
  session.world(session.config.regions[0] ?? '').clock.sleep(ms);

/** Starts one item every `ms` to stay within an AWS quota. Results are returned in item order. */
export const mapThrottled = <Item, Result>(
  session: Pick<Session, 'config' | 'world'>,
  { items, ms }: { readonly items: readonly Item[]; readonly ms: number },
  processItem: (item: Item) => Promise<Result>,
): Promise<Result[]> =>
  Promise.all(items.map((item, index) => pause(session, index * ms).then(() => processItem(item))));

/** Returns a function to await before each call, so that at most `perSecond` calls start per second. */
export const createRateLimiter = (clock: Clock, perSecond: number): (() => Promise<void>) => {
  let nextSlot = 0;
  return async () => {
    const now = clock.now().getTime();
    const slot = Math.max(now, nextSlot);
    nextSlot = slot + 1000 / perSecond;
    if (slot > now) await clock.sleep(slot - now);
  };
};

/** Processes at most `limit` items concurrently. Results are returned in item order. */
export const mapWithConcurrency = async <Item, Result>(
  limit: number,
  items: readonly Item[],
  processItem: (item: Item) => Promise<Result>,
): Promise<Result[]> => {
  const results: Result[] = [];
  // All workers share one iterator.
  const queue = items.entries();
  const worker = async (): Promise<void> => {
    for (const [index, item] of queue) results[index] = await processItem(item);
  };
  await Promise.all(Array.from({ length: limit }, worker));
  return results;
};
