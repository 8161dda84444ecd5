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
const partTimeoutMs = 2000;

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

export type OpenConnection = (node: Node, target: Target) => Promise<CacheConnection>;

/**
 * Runs one part of a request, and rejects in the same way as `withPartTimeout`. Every connection that the part opens is
 * closed, even if it is established late, so that no connection outlives the request.
 */
export const withConnections = async <T>(
  context: ConnectionContext,
  operation: (open: OpenConnection) => Promise<T>,
): Promise<T> => {
  const { network } = context;
  const connections = new Set<CacheConnection>();
  let isFinished = false;
  let nextBatch = Promise.resolve();
  let requestCount = 0;
  const open: OpenConnection = async (node, target) => {
    // If all connections started together, they would all finish together, after the deadline, and each would use
    // memory until then.
    requestCount += 1;
    if (requestCount % connectBatchSize === 0) nextBatch = nextBatch.then(network.thread?.flush);
    await nextBatch;
    if (isFinished) throw new TooSlow();
    const connection = await network.open(node, target);
    if (isFinished) connection.close();
    else connections.add(connection);
    return {
      call: (...command) => connection.call(...command),
      close: () => connections.delete(connection) && connection.close(),
    };
  };

  try {
    return await withPartTimeout(context, operation(open));
  } finally {
    isFinished = true;
    for (const connection of connections) connection.close();
    connections.clear();
  }
};

/** Rejects with a `TimeoutError` after `partTimeoutMs` of waiting, or with `TooSlow` after `maxPartMs` in total. */
export const withPartTimeout = async <T>({ network, clock }: ConnectionContext, operation: Promise<T>): Promise<T> => {
  const completion = operation.then((value) => ({ value }));
  for (let waitMs = partTimeoutMs, spentMs = 0; waitMs > 0;) {
    const sleepMs = Math.min(waitMs, maxPartMs - spentMs);
    if (sleepMs === 0) throw new TooSlow();
    const getRemainingMs = trackWait(network.thread, sleepMs);
    const result = await Promise.race([completion, clock.sleep(sleepMs)]);
    if (result) return result.value;
    spentMs += sleepMs;
    waitMs += getRemainingMs() - sleepMs;
  }
  throw Object.assign(new Error('request timed out'), { name: 'TimeoutError' });
};
