import type { Contents } from '../contract/backup-run.ts';
import { minuteMs } from '../shared/time.ts';

/** Even an empty cache holds our test write and ElastiCache's timestamp in each shard. */
export const ownKeysPerShard = 2;

/** What all shards hold together. Empty if any shard could not be counted, and only `keys` if one does not say what expires. */
export const contentsOf = (shards: readonly Contents[]): Contents => {
  if (shards.length === 0 || shards.some(({ keys }) => keys === undefined)) return {};
  const sum = (of: (shard: Contents) => number | undefined) =>
    shards.reduce((total, shard) => total + Number(of(shard)), 0);
  const keys = sum((shard) => shard.keys);
  if (shards.some(({ expiring }) => expiring === undefined)) return { keys };
  const expiring = sum((shard) => shard.expiring);
  const ttl = sum((shard) => Number(shard.expiring) * (shard.averageTtlMs ?? 0));
  const averageTtlMs = expiring === 0 ? 0 : Math.round(ttl / expiring);
  // To discard the average of the other shards would hide a flush from `mayHaveExpired`.
  const withUnknownTtl = sum((shard) => (shard.averageTtlMs ? 0 : shard.expiring));
  return { keys, expiring, averageTtlMs, ...(withUnknownTtl > 0 && { withUnknownTtl }) };
};

/** Of so many keys, at most so many have not expired. */
export interface Bound {
  readonly keys: number;
  readonly atMost: number;
}

/**
 * How many keys can be left after some time. Undefined if the cache did not say enough. However the times to live are
 * spread, each key that is left has taken at least `ageMs` of their sum (Markov's inequality). Far fewer may be left.
 *
 * Count the age of a backup from `dataFrom`, not from the earlier count: until then, clients renewed the keys.
 */
export const boundAt = (contents: Contents, ageMs: number): Bound | undefined => {
  const { keys, expiring, averageTtlMs = 0, withUnknownTtl = 0 } = contents;
  if (keys === undefined || expiring === undefined || (expiring > 0 && averageTtlMs === 0)) return undefined;
  const mayLast = Math.ceil((expiring * averageTtlMs) / Math.max(1, ageMs));
  const expired = Math.max(0, expiring - withUnknownTtl - mayLast);
  // Two commands count `keys` and `expiring`, so the second may be the larger.
  return { keys, atMost: Math.max(0, keys - expired) };
};

export const isMostlyExpired = ({ keys, atMost }: Bound): boolean => atMost * 2 < keys;

/** A server estimates the average time to live from samples, so the figure lags. */
const estimateLagMs = minuteMs;

/**
 * Whether expiry can explain that a cache holds less than before. Expiry spares the keys without a time to live. And
 * however the times are spread, it takes at most the elapsed time from each. A deletion takes a key's whole time.
 */
export const mayHaveExpired = (before: Contents, now: Contents, elapsedMs: number): boolean => {
  const { keys = 0, expiring = 0, averageTtlMs = 0 } = before;
  if (now.keys === undefined || now.expiring === undefined) return false;
  if (expiring === 0 || now.keys * 2 < keys - expiring) return false;
  const dueMs = expiring * (averageTtlMs - elapsedMs - estimateLagMs);
  // A replica estimates no average, and reports zero.
  if (!now.averageTtlMs) return now.expiring > 0 || dueMs <= 0;
  return now.expiring * now.averageTtlMs * 2 >= dueMs;
};
