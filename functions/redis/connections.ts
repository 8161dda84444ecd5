import type { Target } from '../contract/touch.ts';
import type { CacheConnection, CacheNetwork, Node } from '../middleware/cache-network.ts';
import type { Clock } from '../ports.ts';
import { trackWait } from './timeout.ts';

export interface ConnectionContext {
  readonly network: CacheNetwork;
  readonly clock: Clock;
}

/**
 * How long each part of a request waits, in milliseconds. This keeps the response on time even if a connection hangs.
 */
const partMs = 2000;

/** How long a part may take, including the function's own work. Lambda times out the function one second later. */
const maxPartMs = 4000;

/** The function was too busy to give the cache its full timeout. This does not indicate a problem with the cache. */
export class TooSlow extends Error {
  override readonly name = 'TooSlow';

  constructor() {
    super(`the function itself needed more than ${maxPartMs / 1000} s: increase functionMemory in the configuration`);
  }
}

/** The number of connections that are started before the thread processes responses again. */
const connectBatchSize = 10;

export type Open = (node: Node, target: Target) => Promise<CacheConnection>;

/**
 * Runs one part of a request, and rejects in the same way as `withPartTimeout`. Every connection that the part opens is
 * closed, even if it is established late, so that no connection outlives the request.
 */
export const withConnections = async <T>(context: ConnectionContext, work: (open: Open) => Promise<T>): Promise<T> => {
  const { network } = context;
  const opened = new Set<CacheConnection>();
  let isFinished = false;
  let nextBatch = Promise.resolve();
  let requested = 0;
  const open: Open = async (node, target) => {
    // If all connections started together, they would all finish together, after the deadline, and each would use
    // memory until then.
    requested += 1;
    if (requested % connectBatchSize === 0) nextBatch = nextBatch.then(network.thread?.caughtUp);
    await nextBatch;
    if (isFinished) throw new TooSlow();
    const connection = await network.open(node, target);
    if (isFinished) connection.close();
    else opened.add(connection);
    return {
      call: (...command) => connection.call(...command),
      close: () => opened.delete(connection) && connection.close(),
    };
  };

  try {
    return await withPartTimeout(context, work(open));
  } finally {
    isFinished = true;
    for (const connection of opened) connection.close();
    opened.clear();
  }
};

/** Rejects with a `TimeoutError` after `partTimeoutMs` of waiting, or with `TooSlow` after `maxPartMs` in total. */
export const withPartTimeout = async <T>({ network, clock }: ConnectionContext, work: Promise<T>): Promise<T> => {
  const done = work.then((value) => ({ value }));
  for (let waitMs = partMs, spentMs = 0; waitMs > 0; ) {
    const sleepMs = Math.min(waitMs, maxPartMs - spentMs);
    if (sleepMs === 0) throw new TooSlow();
    const leftMs = trackWait(network.thread, sleepMs);
    const result = await Promise.race([done, clock.sleep(sleepMs)]);
    if (result) return result.value;
    spentMs += sleepMs;
    waitMs += leftMs() - sleepMs;
  }
  throw Object.assign(new Error('request timed out'), { name: 'TimeoutError' });
};
