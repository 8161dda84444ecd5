import type { Client } from './clients/redis-client.ts';
import type { StoredKey } from './observation.ts';

const BATCH_SIZE = 500;

/** Reads the given keys from a cache, skipping any that do not exist. */
export const readStoredKeys = async (
  cache: Client,
  { keys, now }: { readonly keys: readonly string[]; readonly now: () => number },
): Promise<ReadonlyMap<string, StoredKey>> => {
  const storedKeys = new Map<string, StoredKey>();
  for (let start = 0; start < keys.length; start += BATCH_SIZE)
    await Promise.all(
      keys.slice(start, start + BATCH_SIZE).map(async (key) => {
        const [value, timeToLiveMs] = await Promise.all([cache.get(key), cache.pttl(key)]);
        if (value !== null) storedKeys.set(key, { value, timeToLiveMs, at: now() });
      }),
    );
  return storedKeys;
};
