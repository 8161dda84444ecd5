import type { Client } from './clients/redis-client.ts';
import type { Stored } from './observation.ts';

const BATCH = 500;

/** Reads the given keys from a cache, skipping any that do not exist. */
export const storedIn = async (
  cache: Client,
  { keys, now }: { readonly keys: readonly string[]; readonly now: () => number },
): Promise<ReadonlyMap<string, Stored>> => {
  const stored = new Map<string, Stored>();
  for (let start = 0; start < keys.length; start += BATCH)
    await Promise.all(
      keys.slice(start, start + BATCH).map(async (key) => {
        const [value, timeToLiveMs] = await Promise.all([cache.get(key), cache.pttl(key)]);
        if (value !== null) stored.set(key, { value, timeToLiveMs, at: now() });
      }),
    );
  return stored;
};
