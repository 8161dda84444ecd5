import { type Cluster, getSpareId, type WithClusters } from '../../contract/backup-clusters.ts';
import type { Backup, WrittenManifest } from '../../contract/backup-run.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import { isUrgentLoss, type KeyLoss } from '../../contract/lineage.ts';
import type { Manifest } from '../../contract/manifest.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import { formatDateTime } from '../../shared/time.ts';
import { getPublishedCluster } from '../../state/published-cluster.ts';
import { checkKeyCountDrop, checkSizeDrop, findLatestGoodBackup, type StoredBackup } from '../choose-backup.ts';
import { getSiblingCluster, isSameCluster } from '../clusters.ts';
import { mayHaveExpired } from '../contents.ts';

/**
 * Decides whether a new backup is suspect. The purpose is to protect the last good backup, so the first backup is never
 * suspect.
 */

type Cache = Pick<BackedUpCache, 'flushedOnPurpose'>;

/**
 * Returns the first key loss that still needs a decision. The latest good backup resolves any loss that happened before
 * it.
 */
export const findUnresolvedLoss = (
  losses: readonly KeyLoss[],
  { cache, lastGood: lastGoodBackup }: { readonly cache: Cache; readonly lastGood: Manifest | undefined },
): KeyLoss | undefined =>
  losses
    .filter(({ isFlush }) => !(isFlush && cache.flushedOnPurpose))
    // An operator may accept a loss before a check has detected it.
    .find(
      ({ since, at }) =>
        !lastGoodBackup || Date.parse(lastGoodBackup.dataFrom) < Date.parse(lastGoodBackup.accepted ? since : at),
    );

export interface BackupHistory extends Pick<Backup, 'afterMove'> {
  readonly cache: Cache;
  readonly backups: readonly StoredBackup[];
  /** Undefined if the journal cannot be read. */
  readonly losses: readonly KeyLoss[] | undefined;
  /** When the last shard's snapshot was taken. */
  readonly takenAt: string;
}

/** Returns the reason (`doubt`) that an unaccepted backup is suspect, or an empty object if it is good. */
export const evaluateBackup = (
  newManifest: Manifest,
  history: BackupHistory,
): Pick<WrittenManifest, 'doubt' | 'isQuiet'> => {
  const { cache, losses, takenAt, afterMove = false } = history;
  const olderBackups = history.backups.filter(({ at }) => at < Date.parse(newManifest.dataFrom));
  const lastGoodBackup = findLatestGoodBackup(olderBackups);
  if (!lastGoodBackup) return {};
  const lastCountedBackup = findLatestGoodBackup(
    olderBackups.filter(({ manifest }) => manifest?.keys !== undefined),
  )?.manifest;
  const shrinkage = describeShrinkage(newManifest, {
    ...history,
    lastGood: lastGoodBackup.manifest,
    counted: lastCountedBackup,
  });
  const loss = findUnresolvedLoss(losses ?? [], { cache, lastGood: lastGoodBackup.manifest });
  if (loss && Date.parse(takenAt) > Date.parse(loss.since)) {
    const lossDescription = `the check on ${formatDateTime(loss.at)} found that the cache had lost keys`;
    // A partial deletion did not open an incident. That is acceptable only if the cache has filled up again.
    return shrinkage
      ? { doubt: `${shrinkage}: ${lossDescription}`, isQuiet: isUrgentLoss(loss) }
      : { doubt: lossDescription, isQuiet: true };
  }
  if (shrinkage) return { doubt: shrinkage, isQuiet: afterMove };
  // A good backup would permanently mark the loss as resolved.
  const mayHideLoss =
    !losses && !afterMove && olderBackups.some(({ at, manifest }) => at > lastGoodBackup.at && manifest?.doubt);
  return mayHideLoss ? { doubt: 'it follows a suspect backup, and the journal could not be read', isQuiet: true } : {};
};

/**
 * Marks a backup as suspect if its cluster has taken the place of the last good backup's cluster in the configuration.
 * A replacement with a new ID causes no outage, so no check has recorded it as a loss.
 */
export const checkReplacedSource = (
  { region, clusterId }: Manifest,
  { sourceIds, backups, afterMove }: BackupHistory & { readonly sourceIds: readonly string[] },
): Pick<WrittenManifest, 'doubt' | 'isQuiet'> => {
  const lastGood = findLatestGoodBackup(backups)?.manifest;
  const previousId = lastGood?.region === region ? lastGood.clusterId : undefined;
  return afterMove || previousId === undefined || sourceIds.includes(previousId)
    ? {}
    : { doubt: `it comes from ${clusterId}, which has replaced ${previousId}`, isQuiet: true };
};

interface PublishedState {
  readonly cache: WithClusters;
  readonly inUse: PublishedEndpoint | undefined;
  readonly takenAt: string;
}

/**
 * Marks a snapshot as suspect if it was taken after clients moved to the other cluster in its Region. Readers of the
 * manifest rely on this mark, because a stored manifest may lack `clusterId`.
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

/** A manifest does not say which keys are internal. Too high a guess only keeps the earlier backups for longer. */
const maxInternalKeysPerShard = 2;

const describeShrinkage = (
  newManifest: Manifest,
  {
    lastGood: lastGoodBackup,
    counted: lastCountedBackup,
    cache,
    afterMove,
  }: BackupHistory & { readonly lastGood: Manifest; readonly counted: Manifest | undefined },
): string | undefined => {
  if (newManifest.keys === undefined) return checkSizeDrop(newManifest, lastGoodBackup);
  // If it is unknown which keys have a TTL, half of them may simply have expired.
  const isComparable = newManifest.expiring !== undefined && lastCountedBackup?.expiring !== undefined;
  const keyCountDrop =
    isComparable && !isExplainedByExpiry(lastCountedBackup, newManifest)
      ? checkKeyCountDrop(newManifest.keys, lastCountedBackup)
      : undefined;
  const shrinkReason =
    keyCountDrop ??
    (isExplainedByExpiry(lastGoodBackup, newManifest) ? undefined : checkSizeDrop(newManifest, lastGoodBackup));
  if (!afterMove) return cache.flushedOnPurpose ? undefined : shrinkReason;
  // Clients have had a few seconds to write to a cluster that was empty.
  const isAlmostEmpty =
    (newManifest.keys - maxInternalKeysPerShard * newManifest.shards.length) * 100 <= (lastCountedBackup?.keys ?? 0);
  return shrinkReason && isAlmostEmpty ? `clients were moved to an almost empty cluster: ${shrinkReason}` : undefined;
};

/**
 * If there are as many expiring keys as before, the files are small for another reason, such as a loss after the count.
 */
const isExplainedByExpiry = (previous: Manifest, newManifest: Manifest): boolean =>
  Number(newManifest.expiring) < Number(previous.expiring) &&
  mayHaveExpired(previous, newManifest, Date.parse(newManifest.dataFrom) - Date.parse(previous.dataFrom));
