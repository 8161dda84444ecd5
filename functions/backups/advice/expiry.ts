import type { CacheContents } from '../../contract/backup-run.ts';
import { parseIntervalMs } from '../../contract/backups.ts';
import { getRemainingKeysBound, isMostlyExpired, type KeyCountBound } from '../contents.ts';

/** The wording that pages, runs and gdf use for expiring keys in a backup. */

/** The percentage is rounded up, so that it remains an upper bound. */
export const formatKeyBound = ({ maxKeys, keys }: KeyCountBound): string =>
  maxKeys < keys
    ? `at most ${maxKeys} of ${keys} keys (${Math.ceil((100 * maxKeys) / keys)} %)`
    : `at most ${maxKeys} ${maxKeys === 1 ? 'key' : 'keys'}`;

interface Schedule {
  readonly every: string;
  /** The backups come from a Global Datastore. */
  readonly isCopy: boolean;
}

/**
 * Returns a warning and its remedy if most of a backup's keys expire before the next backup. Otherwise returns an empty
 * list.
 */
export const getExpiryWarning = (
  contents: CacheContents | undefined,
  { every, isCopy }: Schedule,
): readonly string[] => {
  const bound = contents && getRemainingKeysBound(contents, parseIntervalMs(every));
  if (!bound || !isMostlyExpired(bound)) return [];
  return [
    `Most keys expire between backups (every: '${every}'). Just before the next backup, a restore recovers ${formatKeyBound(bound)}.`,
    getRemedy(Number(contents.averageTtlMs), isCopy),
  ];
};

/** Each interval shorter than a day divides a day evenly, as the `at` setting requires. */
const intervals: readonly string[] = ['7d', '1d', '12h', '6h', '4h', '2h'];

/**
 * After twice the average TTL, the upper bound is still half of the keys. However, if all keys have the same TTL, they
 * have all expired by then.
 */
const getRemedy = (averageTtlMs: number, isCopy: boolean): string => {
  const shorterInterval = intervals.find((every) => parseIntervalMs(every) <= averageTtlMs);
  if (shorterInterval) return `To restore more keys, set every to '${shorterInterval}'.`;
  const explanation = "Even the shortest interval, '2h', is longer than the average TTL.";
  return isCopy ? explanation : `${explanation} Use a Global Datastore, or plan for a cold cache after a restore.`;
};
