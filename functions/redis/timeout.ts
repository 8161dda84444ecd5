import { performance } from 'node:perf_hooks';
import { setImmediate } from 'node:timers/promises';
import type { Thread } from '../middleware/cache-network.ts';

export const realThread: Thread = {
  workedMs: () => performance.eventLoopUtilization().active,
  caughtUp: () => setImmediate(),
};

/** A timeout is not extended if the thread was busy for less than this, in milliseconds. */
const usualWorkMs = 100;

/**
 * Starts tracking a wait of `ms`. Once that time has passed, the returned function reports how much longer to wait.
 * Time that the thread spent working does not count, because a response may have arrived without being read yet.
 */
export const trackWait = (thread: Thread | undefined, ms: number): (() => number) => {
  const before = thread?.workedMs() ?? 0;
  return () => {
    const workedMs = (thread?.workedMs() ?? 0) - before;
    return workedMs < usualWorkMs ? 0 : Math.min(ms, Math.round(workedMs));
  };
};

/**
 * Rejects with a `TimeoutError` that mentions `label` after `ms` milliseconds of waiting. The operation itself is not
 * cancelled.
 */
export const within = async <T>(ms: number, what: string, work: Promise<T>): Promise<T> => {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<never>((_, reject) => {
    const wait = (waitMs: number): void => {
      const leftMs = trackWait(realThread, waitMs);
      if (waitMs > 0) timer = setTimeout(() => wait(leftMs()), waitMs);
      else reject(Object.assign(new Error(`request timed out (${what})`), { name: 'TimeoutError' }));
    };
    wait(ms);
  });
  return Promise.race([work, timeout]).finally(() => clearTimeout(timer));
};
