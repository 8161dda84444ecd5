import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { formatKeyBound, getExpiryWarning } from '../../../functions/backups/advice/expiry.ts';
import { getRemainingKeysBound, sumShardContents } from '../../../functions/backups/contents.ts';
import type { CacheContents } from '../../../functions/contract/backup-run.ts';
import { dayMs, hourMs, minuteMs } from '../../../functions/shared/time.ts';

/** A number of keys that share one TTL. Without a TTL, they never expire. */
type Keys = readonly [count: number, ttlMs: number | undefined];

const countOf = (mix: readonly Keys[]): number => mix.reduce((sum, [count]) => sum + count, 0);

/** Returns a shard's report, assuming that its average TTL is exact. */
const reportOf = (mix: readonly Keys[]): CacheContents => {
  const expiring = countOf(mix.filter(([, ttlMs]) => ttlMs !== undefined));
  const totalMs = mix.reduce((sum, [count, ttlMs = 0]) => sum + count * ttlMs, 0);
  return { keys: countOf(mix), expiring, averageTtlMs: expiring === 0 ? 0 : totalMs / expiring };
};

test('no mix of TTLs leaves more keys than the bound, even if some shards do not report an average', async () => {
  const durations = fc.oneof(
    fc.integer({ min: minuteMs, max: 30 * dayMs }),
    // The bound is tightest if keys either expire immediately or only just outlive the backup's age.
    fc.constantFrom(minuteMs, hourMs, dayMs),
  );
  const keys = fc.tuple(fc.integer({ min: 1, max: 1000 }), fc.option(durations, { nil: undefined }));
  const shard = fc.record({ mix: fc.array(keys, { maxLength: 4 }), hasAverage: fc.boolean() });
  await fc.assert(
    fc.property(fc.array(shard, { minLength: 1, maxLength: 3 }), durations, (shards, ageMs) => {
      const reports = shards.map(({ mix, hasAverage }) => ({
        ...reportOf(mix),
        ...(!hasAverage && { averageTtlMs: 0 }),
      }));
      const all = shards.flatMap(({ mix }) => mix);
      const left = countOf(all.filter(([, ttlMs = ageMs]) => ttlMs >= ageMs));
      const bound = getRemainingKeysBound(sumShardContents(reports), ageMs);
      fc.pre(bound !== undefined);
      expect(bound.maxKeys).toBeGreaterThanOrEqual(left);
      expect(bound.maxKeys).toBeLessThanOrEqual(countOf(all));
    }),
    { numRuns: 2000 },
  );
});

const sessions = (averageTtlMs: number): CacheContents => ({ keys: 2000, expiring: 2000, averageTtlMs });

test.each<[string, CacheContents, ageMs: number, atMost: number | undefined]>([
  ['sessions of 30 minutes after a day', sessions(30 * minuteMs), dayMs, 42],
  ['a backup that is younger than the average', sessions(hourMs), minuteMs, 2000],
  ['a backup that appears to be from the future', sessions(hourMs), -minuteMs, 2000],
  ['keys without a time to live stay', { ...sessions(30 * minuteMs), keys: 3000 }, dayMs, 1042],
  ['no key expires', { keys: 7, expiring: 0 }, dayMs, 7],
  ['keys were added between the two counts', { ...sessions(1), keys: 1990 }, dayMs, 0],
  ['a replica reports an average of zero', sessions(0), dayMs, undefined],
  ['a serverless cache reports only its keys', { keys: 7 }, dayMs, undefined],
  ['the keys were not counted', {}, dayMs, undefined],
])('the bound: %s', (_, contents, ageMs, atMost) => {
  expect(getRemainingKeysBound(contents, ageMs)?.maxKeys).toBe(atMost);
});

test('a percentage is rounded up, and is omitted if the bound includes every key', () => {
  const texts = [1, 999, 1000].map((maxKeys) => formatKeyBound({ keys: 1000, maxKeys }));
  expect(texts).toEqual(['at most 1 of 1000 keys (1 %)', 'at most 999 of 1000 keys (100 %)', 'at most 1000 keys']);
  expect(formatKeyBound({ keys: 1, maxKeys: 1 })).toBe('at most 1 key');
});

test.each<[string, CacheContents | undefined, every: string, isCopy: boolean, RegExp]>([
  ['short sessions', sessions(30 * minuteMs), '1d', false, /at most 42 of 2000 keys \(3 %\).*Global Datastore.*cold/],
  [
    'short sessions in a Global Datastore',
    sessions(30 * minuteMs),
    '1d',
    true,
    /^(?!.*Datastore).*at most 42 of 2000 keys/,
  ],
  ['sessions that outlive a shorter interval', sessions(7 * hourMs), '1d', false, /\(30 %\).*every to '6h'/],
  ['rare backups', sessions(2 * dayMs), '7d', false, /every: '7d'.*every to '1d'/],
  ['half may be left', sessions(12 * hourMs), '1d', false, /^$/],
  ['no average', sessions(0), '1d', false, /^$/],
  ['no backup', undefined, '1d', false, /^$/],
])('operators are warned only if most keys expire between backups: %s', (_, contents, every, isCopy, words) => {
  expect(getExpiryWarning(contents, { every, isCopy }).join(' ')).toMatch(words);
});
