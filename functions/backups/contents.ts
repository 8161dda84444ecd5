import type { CacheContents } from '../contract/backup-run.ts';
import type { Kind } from '../contract/backups.ts';
import { getKindTraits } from '../contract/kinds.ts';
import type { ShardReading } from '../contract/touch.ts';
import { minuteMs } from '../shared/time.ts';

/**
 * Whether every key is known to be internal. One key can be a whole stream or queue, so a key that was not identified
 * counts as data.
 */
export const hasOnlyInternalKeys = (
  shards: readonly Pick<ShardReading, 'keys' | 'heartbeat' | 'lacksTimestamp'>[],
  cache: { readonly kind?: Kind | undefined },
): boolean => {
  const { requiresRestoreTest: omitsHeartbeat } = getKindTraits(cache);
  return shards.every(
    ({ keys, heartbeat, lacksTimestamp }) =>
      Number(keys) <= (lacksTimestamp === false ? 1 : 0) + (heartbeat && !omitsHeartbeat ? 1 : 0),
  );
};

/**
 * Sums the contents of all shards. Returns an empty object if any shard could not be counted, and only `keys` if any
 * shard does not report expiring keys.
 */
export const sumShardContents = (shards: readonly CacheContents[]): CacheContents => {
  if (shards.length === 0 || shards.some(({ keys }) => keys === undefined)) return {};
  const sum = (getValue: (shard: CacheContents) => number | undefined) =>
    shards.reduce((total, shard) => total + Number(getValue(shard)), 0);
  const keys = sum((shard) => shard.keys);
  if (shards.some(({ expiring }) => expiring === undefined)) return { keys };
  const expiring = sum((shard) => shard.expiring);
  const totalTtlMs = sum((shard) => Number(shard.expiring) * (shard.averageTtlMs ?? 0));
  const averageTtlMs = expiring === 0 ? 0 : Math.round(totalTtlMs / expiring);
  // Discarding the other shards' average would hide a flush from `mayHaveExpired`.
  const withUnknownTtl = sum((shard) => (shard.averageTtlMs ? 0 : shard.expiring));
  return { keys, expiring, averageTtlMs, ...(withUnknownTtl > 0 && { withUnknownTtl }) };
};

/** An upper bound: out of `keys`, at most `maxKeys` have not expired. */
export interface KeyCountBound {
  readonly keys: number;
  readonly maxKeys: number;
}

/**
 * Returns the maximum number of keys that can remain after a given time, or undefined if the cache did not report
 * enough data. Whatever the TTL distribution, each remaining key contributes at least `ageMs` to the sum of all TTLs
 * (Markov's inequality). Far fewer keys may actually remain.
 *
 * Measure a backup's age from `dataFrom`, not from the earlier key count, because clients kept refreshing the keys
 * until then.
 */
export const getRemainingKeysBound = (contents: CacheContents, ageMs: number): KeyCountBound | undefined => {
  const { keys, expiring, averageTtlMs = 0, withUnknownTtl = 0 } = contents;
  if (keys === undefined || expiring === undefined || (expiring > 0 && averageTtlMs === 0)) return undefined;
  const maxSurviving = Math.ceil((expiring * averageTtlMs) / Math.max(1, ageMs));
  const minExpired = Math.max(0, expiring - withUnknownTtl - maxSurviving);
  // `keys` and `expiring` come from separate commands, so `expiring` may be the larger.
  return { keys, maxKeys: Math.max(0, keys - minExpired) };
};

export const isMostlyExpired = ({ keys, maxKeys }: KeyCountBound): boolean => maxKeys * 2 < keys;

/** The server estimates the average TTL from samples, so the value lags. */
const estimateLagMs = minuteMs;

/**
 * Whether expiry can explain why a cache has fewer keys than before. Keys without a TTL never expire, and expiry
 * reduces each key's TTL by at most the elapsed time, however the TTLs are distributed. A deletion, by contrast,
 * removes a key's entire TTL.
 */
export const mayHaveExpired = (before: CacheContents, now: CacheContents, elapsedMs: number): boolean => {
  const { keys = 0, expiring = 0, averageTtlMs = 0 } = before;
  if (now.keys === undefined || now.expiring === undefined) return false;
  if (expiring === 0 || now.keys * 2 < keys - expiring) return false;
  const expectedTotalTtlMs = expiring * (averageTtlMs - elapsedMs - estimateLagMs);
  // A replica does not estimate the average, and reports zero.
  if (!now.averageTtlMs) return now.expiring > 0 || expectedTotalTtlMs <= 0;
  return now.expiring * now.averageTtlMs * 2 >= expectedTotalTtlMs;
};

/** Counts the keys in a backup that never expire. If it does not say how many have a TTL, all of them may. */
export const countPersistentKeys = ({ keys = 0, expiring = keys }: Partial<CacheContents> = {}): number =>
  keys - expiring;
