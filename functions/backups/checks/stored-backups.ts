import { advice, gdf, print } from '../../contract/advice.ts';
import { type BackedUpCache, parseIntervalMs } from '../../contract/backups.ts';
import type { Deployment } from '../../contract/deployment.ts';
import type { Manifest } from '../../contract/manifest.ts';
import type { Region } from '../../contract/region.ts';
import type { BackupInventory } from '../../contract/restore-checks.ts';
import { dayMs, formatDateTime } from '../../shared/time.ts';
import { findLatestGoodBackup, isComplete, type StoredBackup } from '../choose-backup.ts';
import { findPeak } from '../peak.ts';
import type { Finding } from './findings.ts';

/** Checks of the backups themselves. They need no restore settings. Pure. */

interface StoredBackupsContext {
  readonly deployment: Deployment;
  readonly name: string;
  readonly cache: Pick<BackedUpCache, 'keep' | 'every' | 'flushedOnPurpose'>;
  readonly region: Region;
  readonly now: Date;
}

type Entry = BackupInventory['backups'][number];

/**
 * Compares a Region's backups with those that the last check saw. Damage is reported until it has been repaired, or a
 * good backup has been taken since it was found.
 */
export const checkForDamage = (
  backups: readonly StoredBackup[],
  context: StoredBackupsContext & { readonly previous: BackupInventory | undefined },
): { readonly inventory: BackupInventory; readonly findings: readonly Finding[] } => {
  const { cache, region, previous } = context;
  const now = context.now.getTime();
  const retentionMs = cache.keep * parseIntervalMs(cache.every);
  const expectedPeak = findPeak(backups, cache, previous?.peak);
  // If `keep` has just been raised, a backup may have been pruned under its old value.
  const mustExist = (entry: Entry): boolean =>
    now - entry.at < Math.min(retentionMs, previous?.retentionMs ?? retentionMs) || isSame(entry, expectedPeak);
  const lastGoodAt = findLatestGoodBackup(backups)?.at ?? 0;
  const isOpen = ({ damagedAt = 0 }: Entry): boolean => damagedAt > lastGoodAt;

  const complete = backups.filter(isComplete).map(toEntry);
  const known = previous?.backups ?? [];
  // A local manifest is written after its files, but the copy of a manifest can arrive hours before them.
  const local = backups.filter(({ manifest }) => manifest?.region === region).map(toEntry);
  const damaged = [...known, ...local.filter((entry) => !known.some((other) => isSame(entry, other)))]
    .filter((entry) => !complete.some((other) => isSame(entry, other)) && (mustExist(entry) || isOpen(entry)))
    .map((entry) => ({ damagedAt: now, ...entry }));
  const peak = findPeak(backups, cache);
  return {
    inventory: { retentionMs, backups: [...complete, ...damaged], ...(peak && { peak }) },
    findings: listDamageFindings(damaged.filter(isOpen), backups, context),
  };
};

const toEntry = ({ name, bucket, at }: StoredBackup): Entry => ({ name, bucket, at });

const isSame = (a: Entry, b: Entry | undefined): boolean => a.name === b?.name && a.bucket === b.bucket;

const maxListed = 3;

const listDamageFindings = (
  damaged: readonly Entry[],
  backups: readonly StoredBackup[],
  { deployment, name, region }: StoredBackupsContext,
): readonly Finding[] => {
  if (damaged.length === 0) return [];
  const describe = (entry: Entry): string => {
    const [file] = backups.find((backup) => isSame(entry, backup))?.missing ?? [];
    return file === undefined
      ? `The backup ${entry.name} was deleted early from ${entry.bucket}`
      : `The backup ${entry.name} is damaged: ${file} in ${entry.bucket} is missing or was replaced`;
  };
  const detail = [
    ...damaged
      .toSorted((a, b) => b.at - a.at)
      .slice(0, maxListed)
      .map(describe),
    ...(damaged.length > maxListed ? [`In total, ${damaged.length} backups in ${region} are affected`] : []),
  ].join('. ');
  const todo = advice`Find out what changed the bucket. S3 keeps the original files for 7 days. To take a new backup, run: ${gdf(`backup ${name}`)}`;
  return [{ reason: 'BackupDamaged', subject: 'files', detail, todo: print(deployment, todo) }];
};

/** Longer than a weekly cycle. */
const lowDays = 8;

/** Reports a cache that has had fewer than half the peak's keys for too long, as of its last good backup. */
export const listShrinkageFindings = (
  { low, dataFrom }: Manifest,
  { deployment, name }: Pick<StoredBackupsContext, 'deployment' | 'name'>,
): readonly Finding[] => {
  if (!low || Date.parse(dataFrom) - Date.parse(low.since) < lowDays * dayMs) return [];
  const detail = `The backup ${low.peak} has ${low.peakKeys} keys without a TTL, but every backup since ${formatDateTime(low.since)} has had fewer than half as many. That backup is being kept`;
  const todo = advice`If keys were lost, run: ${gdf(`load ${name} --backup ${low.peak}`)}. Otherwise, run: ${gdf(`backup ${name} --accept`)}`;
  return [{ reason: 'CacheShrunk', subject: 'peak', detail, todo: print(deployment, todo) }];
};
