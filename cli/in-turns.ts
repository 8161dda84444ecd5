import type { Clock } from '../functions/ports.ts';
import type { Session } from './session.ts';

/** Waits by the session's clock. */
export const pause = (session: Pick<Session, 'config' | 'world'>, ms: number): Promise<void> =>
  session.world(session.config.regions[0] ?? '').clock.sleep(ms);

/** Begins the work on one item every `ms`, to stay within a quota of AWS. The results are in the order of the items. */
export const paced = <Item, Result>(
  session: Pick<Session, 'config' | 'world'>,
  { items, ms }: { readonly items: readonly Item[]; readonly ms: number },
  work: (item: Item) => Promise<Result>,
): Promise<Result[]> => Promise.all(items.map((item, index) => pause(session, index * ms).then(() => work(item))));

/** Returns a function to wait for before each call, so that no more than `perSecond` calls begin in a second. */
export const rateLimit = (clock: Clock, perSecond: number): (() => Promise<void>) => {
  let next = 0;
  return async () => {
    const now = clock.now().getTime();
    const turn = Math.max(now, next);
    next = turn + 1000 / perSecond;
    if (turn > now) await clock.sleep(turn - now);
  };
};

/** Works on at most `limit` items at a time. The results are in the order of the items. */
export const atMost = async <Item, Result>(
  limit: number,
  items: readonly Item[],
  work: (item: Item) => Promise<Result>,
): Promise<Result[]> => {
  const results: Result[] = [];
  // All workers take from the same iterator.
  const waiting = items.entries();
  const worker = async (): Promise<void> => {
    for (const [index, item] of waiting) results[index] = await work(item);
  };
  await Promise.all(Array.from({ length: limit }, worker));
  return results;
};
