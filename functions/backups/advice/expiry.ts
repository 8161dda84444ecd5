import type { Contents } from '../../contract/backup-run.ts';
import { intervalMs } from '../../contract/backups.ts';
import { type Bound, boundAt, isMostlyExpired } from '../contents.ts';

/** What pages, runs and gdf say about the keys of a backup that expire. */

/** The share is rounded up, so that it stays a bound. */
export const boundText = ({ atMost, keys }: Bound): string =>
  `at most ${atMost} ${atMost === 1 ? 'key' : 'keys'}${atMost < keys ? ` of ${keys} (${Math.ceil((100 * atMost) / keys)} %)` : ''}`;

interface Schedule {
  readonly every: string;
  /** The backups are of a Global Datastore. */
  readonly isCopy: boolean;
}

/** A warning and its remedy, if most keys of a backup expire before the next one is made. Otherwise nothing. */
export const expiryWarning = (contents: Contents | undefined, { every, isCopy }: Schedule): readonly string[] => {
  const bound = contents && boundAt(contents, intervalMs(every));
  if (!bound || !isMostlyExpired(bound)) return [];
  return [
    `Most keys expire between backups (every: '${every}'). Just before the next one, a restore brings back ${boundText(bound)}.`,
    remedyFor(Number(contents.averageTtlMs), isCopy),
  ];
};

/** Each of these that is shorter than a day divides it, as the setting `at` requires. */
const intervals: readonly string[] = ['7d', '1d', '12h', '6h', '4h', '2h'];

/** The bound is still a half at twice the average. But if all keys got the same time to live, none is left by then. */
const remedyFor = (averageTtlMs: number, isCopy: boolean): string => {
  const shorter = intervals.find((every) => intervalMs(every) <= averageTtlMs);
  if (shorter) return `To restore more keys, set every to '${shorter}' or less.`;
  const why = "Even the shortest interval, '2h', is longer than the average TTL.";
  return isCopy ? why : `${why} Use a Global Datastore, or plan for a cold cache after a restore.`;
};
