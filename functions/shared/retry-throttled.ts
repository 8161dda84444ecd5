import type { Ports } from '../ports.ts';
import type { CallResult } from '../views.ts';
import { isThrottled } from './call-result.ts';

type RetryOptions = Pick<Ports, 'clock'> & { readonly maxPauseMs?: number; readonly maxRetryMs?: number };

/**
 * Retries a call for a few seconds while AWS throttles it. Quotas apply to the whole account, and when a Region goes
 * down, the runs for all of its datastores need them in the same second. A throttled call had no effect, so writes can
 * also be retried.
 */
export const retryWhileThrottled = async <T>(options: RetryOptions, call: () => Promise<T>): Promise<T> => {
  const backOff = createBackoff(options);
  for (;;) {
    try {
      return await call();
    } catch (error) {
      if (!(isThrottled(error) || isContended(error)) || !(await backOff())) throw error;
    }
  }
};

/**
 * Parameter Store allows one write to a parameter at a time, and rejects a concurrent write without applying it. The
 * SDK does not retry this error. https://docs.aws.amazon.com/systems-manager/latest/APIReference/API_PutParameter.html
 */
const isContended = (error: unknown): boolean => Object(error).name === 'TooManyUpdates';

/**
 * Like `retryWhileThrottled`, for a read that returns its failure as a result. The adapters do not retry reads from another
 * Region.
 */
export const retryReadWhileThrottled = async <T>(
  options: RetryOptions,
  read: () => Promise<CallResult<T>>,
): Promise<CallResult<T>> => {
  const backOff = createBackoff(options);
  for (;;) {
    const result = await read();
    if (result.outcome === 'answered' || !isThrottled({ name: result.code }) || !(await backOff())) return result;
  }
};

/** Returns a function that waits before the next attempt, or returns false once the time is up. */
const createBackoff = ({ clock, maxPauseMs = 1000, maxRetryMs = 4000 }: RetryOptions): (() => Promise<boolean>) => {
  const startedAt = clock.now().getTime();
  return async () => {
    if (clock.now().getTime() - startedAt > maxRetryMs) return false;
    // The jitter keeps callers from retrying at the same time.
    await clock.sleep(Math.random() * maxPauseMs);
    return true;
  };
};
