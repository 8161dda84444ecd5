import { type Cluster, getSpareId, type WithClusters } from '../../contract/backup-clusters.ts';
import type { Backup, WrittenManifest } from '../../contract/backup-run.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import type { Loss } from '../../contract/lineage.ts';
import type { Manifest } from '../../contract/manifest.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import { formatDateTime } from '../../shared/time.ts';
import { getPublishedCluster } from '../../state/named-cluster.ts';
import { checkKeyCountDrop, checkSizeDrop, type FoundBackup, findLatestGoodBackup } from '../choose-backup.ts';
import { getSiblingCluster, isSameCluster } from '../clusters.ts';
import { mayHaveExpired, ownKeysPerShard } from '../contents.ts';

/**
 * Decides whether a new backup is suspect. The purpose is to protect the last good backup, so the first backup is never
 * suspect.
 */

type Cache = Pick<BackedUpCache, 'flushedOnPurpose'>;

/**
 * Returns the first key loss that still needs a decision. The latest good backup resolves any loss that happened before
 * it.
 */
export const openLoss = (
  losses: readonly Loss[],
  { cache, good }: { readonly cache: Cache; readonly good: Manifest | undefined },
): Loss | undefined =>
  losses
    .filter(({ isFlush }) => !(isFlush && cache.flushedOnPurpose))
    // An operator may accept a loss before a check has detected it.
    .find(({ since, at }) => !good || Date.parse(good.dataFrom) < Date.parse(good.accepted ? since : at));

export interface History extends Pick<Backup, 'afterMove'> {
  readonly cache: Cache;
  readonly found: readonly FoundBackup[];
  /** Undefined if the journal cannot be read. */
  readonly losses: readonly Loss[] | undefined;
  /** When the last shard's snapshot was taken. */
  readonly takenAt: string;
}

/** Returns the reason (`doubt`) that an unaccepted backup is suspect, or an empty object if it is good. */
export const evaluateBackup = (created: Manifest, history: History): Pick<WrittenManifest, 'doubt' | 'isQuiet'> => {
  const { cache, losses, takenAt, afterMove = false } = history;
  const older = history.found.filter(({ at }) => at < Date.parse(created.dataFrom));
  const good = findLatestGoodBackup(older);
  if (!good) return {};
  const counted = findLatestGoodBackup(older.filter(({ manifest }) => manifest?.keys !== undefined))?.manifest;
  const shrunk = describeShrinkage(created, { ...history, good: good.manifest, counted });
  const loss = openLoss(losses ?? [], { cache, good: good.manifest });
  if (loss && Date.parse(takenAt) > Date.parse(loss.since)) {
    const lost = `the check on ${formatDateTime(loss.at)} found that the cache had lost keys`;
    // The page about the flush did not open an incident. That is acceptable only if the cache has filled up again.
    return shrunk ? { doubt: `${shrunk}: ${lost}`, isQuiet: !loss.isFlush } : { doubt: lost, isQuiet: true };
  }
  if (shrunk) return { doubt: shrunk, isQuiet: afterMove };
  // A good backup would permanently mark the loss as resolved.
  const mayHideLoss = !losses && !afterMove && older.some(({ at, manifest }) => at > good.at && manifest?.doubt);
  return mayHideLoss ? { doubt: 'it follows a suspect backup, and the journal could not be read', isQuiet: true } : {};
};

interface PublishedState {
  readonly cache: WithClusters;
  readonly inUse: PublishedEndpoint | undefined;
  readonly takenAt: string;
}

/**
 * Marks a snapshot as suspect if it was taken after clients moved to the other cluster in its Region. A manifest does
 * not identify its cluster, so this could not be detected later.
 */
export const checkAbandonedSource = (
  source: Cluster,
  { cache, inUse, takenAt }: PublishedState,
): Pick<WrittenManifest, 'doubt' | 'isQuiet'> | undefined => {
  const sibling = getSpareId(cache, source.region) === undefined ? undefined : getSiblingCluster(cache, source);
  const since =
    sibling && inUse && isSameCluster(getPublishedCluster(cache, inUse), sibling) ? inUse.promotedAt : undefined;
  if (!sibling || since === undefined || takenAt <= since) return undefined;
  return {
    doubt: `it comes from ${source.id}, but clients have used ${sibling.id} since ${formatDateTime(since)}`,
    isQuiet: true,
  };
};

const describeShrinkage = (
  created: Manifest,
  { good, counted, cache, afterMove }: History & { readonly good: Manifest; readonly counted: Manifest | undefined },
): string | undefined => {
  if (created.keys === undefined) return checkSizeDrop(created, good);
  // If it is unknown which keys have a TTL, half of them may simply have expired.
  const isComparable = created.expiring !== undefined && counted?.expiring !== undefined;
  const fewer = isComparable && !isExpiry(counted, created) ? checkKeyCountDrop(created.keys, counted) : undefined;
  const why = fewer ?? (isExpiry(good, created) ? undefined : checkSizeDrop(created, good));
  if (!afterMove) return cache.flushedOnPurpose ? undefined : why;
  // Clients have had a few seconds to write to a cluster that was empty.
  const isEmpty = (created.keys - ownKeysPerShard * created.shards.length) * 100 <= (counted?.keys ?? 0);
  return why && isEmpty ? `clients were moved to an almost empty cluster: ${why}` : undefined;
};

/**
 * If there are as many expiring keys as before, the files are small for another reason, such as a loss after the count.
 */
const isExpiry = (before: Manifest, created: Manifest): boolean =>
  Number(created.expiring) < Number(before.expiring) &&
  mayHaveExpired(before, created, Date.parse(created.dataFrom) - Date.parse(before.dataFrom));
