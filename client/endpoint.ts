import { setTimeout as wait } from 'node:timers/promises';
import { type EndpointOptions, isNewer, type PublishedEndpoint, readPublished } from './published.ts';

export type { EndpointOptions, PublishedEndpoint } from './published.ts';

export interface Endpoint {
  /** The endpoint of the primary, from memory once a Region has answered. Rejects as long as no Region has answered. */
  current(): Promise<PublishedEndpoint>;
  /**
   * Call this for every failed command, because the primary may have moved. Reads the endpoint again, at most about
   * once a second. Resolves after the endpoint has been read, and never rejects.
   */
  failed(error: unknown): Promise<void>;
}

/**
 * Parameter Store allows 40 reads a second for a whole account and Region, so clients must not read at the same time.
 */
const jittered = (ms: number): number => ms * (0.75 + 0.5 * Math.random());

/**
 * Follows the endpoint that the failover publishes. Reads only Parameter Store, and needs neither DNS nor the lost
 * Region.
 */
export const endpoint = (options: EndpointOptions): Endpoint => {
  const read = readPublished(options);
  let known: PublishedEndpoint | undefined;
  let polling: Promise<void> | undefined;
  let nextPollAt = 0;
  let nextCheck = 0;
  let hasFailed = false;

  const poll = async (): Promise<void> => {
    await wait(Math.max(0, nextPollAt - performance.now()));
    nextPollAt = performance.now() + jittered(1000);
    nextCheck = performance.now() + jittered(60_000);
    const found = await read();
    // A Region that has just returned may publish an older endpoint than the known one.
    // One that somebody mistyped is repaired under the same epoch. That counts only if the known endpoint fails.
    const isRepair = hasFailed && known !== undefined && !isNewer(known, found);
    if (known === undefined || isNewer(found, known) || isRepair) known = found;
    hasFailed = false;
  };
  /** Callers that ask while a read is in progress share its result. */
  const pollSoon = (): Promise<void> => {
    polling ??= poll().finally(() => {
      polling = undefined;
    });
    return polling;
  };

  return {
    current: async () => {
      if (known === undefined) await pollSoon();
      // After a separation, the old primary may still take writes. Then only a regular check notices the change.
      else if (performance.now() > nextCheck) {
        const polled = pollSoon().catch(() => {});
        // Lambda stops what is not awaited.
        if (process.env.AWS_LAMBDA_FUNCTION_NAME) await polled;
      }
      if (known === undefined) throw new Error(`${options.datastore}: no endpoint is known`);
      return known;
    },
    failed: async (error) => {
      if (isOfPrimary(error)) return;
      hasFailed = true;
      // The caller is handling an error already. If no Region answers, the known endpoint stays.
      await pollSoon().catch(() => {});
    },
  };
};

/**
 * Whether an error is the answer of a working primary to a wrong command. Scripts and transactions wrap `READONLY` into
 * other errors, so an error that contains it does not count.
 */
const isOfPrimary = (error: unknown): boolean =>
  /^(WRONGTYPE|NOSCRIPT|ERR)\b(?!.*READONLY)/s.test(String(Object(error).message));
