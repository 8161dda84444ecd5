import { setTimeout as wait } from 'node:timers/promises';
import { type EndpointOptions, isNewer, type PublishedEndpoint, readPublished } from './published.ts';

export type { EndpointOptions, PublishedEndpoint } from './published.ts';

export interface Endpoint {
  /**
   * Returns the primary's endpoint. The value is cached after the first Region responds. Until then, the promise
   * rejects.
   */
  current(): Promise<PublishedEndpoint>;
  /**
   * Call this after every failed command, because the primary may have moved. It refreshes the endpoint, at most about
   * once per second. Resolves after the endpoint has been read, and never rejects.
   */
  failed(error: unknown): Promise<void>;
}

/** Parameter Store allows 40 reads per second per account and Region, so clients must not all read at the same time. */
const addJitter = (ms: number): number => ms * (0.75 + 0.5 * Math.random());

/**
 * Tracks the endpoint that the failover publishes. Reads only Parameter Store, and does not depend on DNS or on the
 * failed Region.
 */
export const endpoint = (options: EndpointOptions): Endpoint => {
  const read = readPublished(options);
  let cachedEndpoint: PublishedEndpoint | undefined;
  let pendingPoll: Promise<void> | undefined;
  let nextPollAt = 0;
  let nextCheckAt = 0;
  let hasFailed = false;

  const poll = async (): Promise<void> => {
    await wait(Math.max(0, nextPollAt - performance.now()));
    nextPollAt = performance.now() + addJitter(1000);
    nextCheckAt = performance.now() + addJitter(60_000);
    const latestEndpoint = await read();
    // A Region that has just recovered may publish an older endpoint than the cached one. A manually corrupted endpoint
    // is repaired under the same epoch, and the repair is accepted only after the cached endpoint has failed.
    const isRepair = hasFailed && cachedEndpoint !== undefined && !isNewer(cachedEndpoint, latestEndpoint);
    if (cachedEndpoint === undefined || isNewer(latestEndpoint, cachedEndpoint) || isRepair)
      cachedEndpoint = latestEndpoint;
    hasFailed = false;
  };
  /** Concurrent callers share the read that is in progress. */
  const pollSoon = (): Promise<void> => {
    pendingPoll ??= poll().finally(() => {
      pendingPoll = undefined;
    });
    return pendingPoll;
  };

  return {
    current: async () => {
      if (cachedEndpoint === undefined) await pollSoon();
      // After a separation, the old primary may still accept writes, so only a periodic check detects the change.
      else if (performance.now() > nextCheckAt) {
        const refresh = pollSoon().catch(() => {});
        // Lambda freezes any work that is not awaited.
        if (process.env.AWS_LAMBDA_FUNCTION_NAME) await refresh;
      }
      if (cachedEndpoint === undefined) throw new Error(`${options.datastore}: no endpoint is available`);
      return cachedEndpoint;
    },
    failed: async (error) => {
      if (isCommandError(error)) return;
      hasFailed = true;
      // The caller is already handling an error. If no Region responds, keep the cached endpoint.
      await pollSoon().catch(() => {});
    },
  };
};

/**
 * Whether an error is a healthy primary's response to an invalid command. Scripts and transactions wrap `READONLY` in
 * other errors, so any error that contains it is excluded.
 */
const isCommandError = (error: unknown): boolean =>
  /^(WRONGTYPE|NOSCRIPT|ERR)\b(?!.*READONLY)/s.test(String(Object(error).message));
