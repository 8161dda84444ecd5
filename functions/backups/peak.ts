import type { BackedUpCache } from '../contract/backups.ts';
import type { Manifest } from '../contract/manifest.ts';
import type { CountedBackup } from '../contract/restore-checks.ts';
import { dayMs } from '../shared/time.ts';
import { findLatestGoodBackup, listExpiredBackups, listGoodBackups, type StoredBackup } from './choose-backup.ts';

/*
 * A slow loss makes no backup suspect, because each one is compared with the one before it. The *peak*, which is the
 * good backup with the most keys without a TTL, is therefore never pruned. It is derived from the stored backups alone,
 * so each Region protects the best one that it has.
 */

type Cache = Pick<BackedUpCache, 'flushedOnPurpose'>;

/** A small cache can lose half its keys in normal use. */
const minPeakKeys = 100;
/** After this time, a backup that is not low replaces the peak, so that old data is not kept forever. */
const maxPeakAgeMs = 30 * dayMs;

/** Returns the peak. `earlierPeak` takes part even if it is no longer stored. */
export const findPeak = (
  backups: readonly StoredBackup[],
  cache: Cache,
  earlierPeak?: CountedBackup,
): CountedBackup | undefined =>
  cache.flushedOnPurpose
    ? undefined
    : listGoodBackups(backups)
        .filter(({ at }) => !earlierPeak || at > earlierPeak.at)
        .reduceRight((peak: CountedBackup | undefined, { name, bucket, at, manifest, rollback }) => {
          const keys = countKeysWithoutTtl(manifest);
          const candidate = keys !== undefined && keys >= minPeakKeys ? { name, bucket, at, keys } : undefined;
          // An operator has decided that this is the right data.
          if (!peak || manifest.accepted || rollback) return candidate;
          if (!candidate || isLow(candidate.keys, peak)) return peak;
          return candidate.keys >= peak.keys || at - peak.at >= maxPeakAgeMs ? candidate : peak;
        }, earlierPeak);

/** Lists the backups to delete: those that have expired, except for the peak. */
export const listBackupsToPrune = (
  backups: readonly StoredBackup[],
  options: Cache & Parameters<typeof listExpiredBackups>[1],
): readonly StoredBackup[] => {
  const peak = findPeak(backups, options);
  return listExpiredBackups(backups, options).filter(({ name }) => name !== peak?.name);
};

/** Returns a new backup's `low`, or an empty object if it has at least half the peak's keys. */
export const compareWithPeak = (
  manifest: Manifest,
  { backups, cache }: { readonly backups: readonly StoredBackup[]; readonly cache: Cache },
): Pick<Manifest, 'low'> => {
  const [peak, keys] = [findPeak(backups, cache), countKeysWithoutTtl(manifest)];
  const previous = findLatestGoodBackup(backups)?.manifest.low;
  // A backup that could not be counted neither starts nor ends a series of low ones.
  if (!peak || (keys === undefined ? !previous : !isLow(keys, peak))) return {};
  return { low: { since: previous?.since ?? manifest.dataFrom, peak: peak.name, peakKeys: peak.keys } };
};

const isLow = (keys: number, peak: CountedBackup): boolean => keys * 2 < peak.keys;

const countKeysWithoutTtl = ({ keys, expiring }: Manifest): number | undefined =>
  keys === undefined || expiring === undefined ? undefined : keys - expiring;
