import type { Cluster, WithClusters } from '../../contract/backup-clusters.ts';
import { emptyOrigin } from '../../contract/lineage.ts';
import type { Manifest } from '../../contract/manifest.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { compareEpochs } from '../../shared/epoch.ts';
import { describeWriteRejection } from '../../shared/redis-errors.ts';
import { formatDateTime, hourMs, minuteMs } from '../../shared/time.ts';
import { getPublishedCluster } from '../../state/published-cluster.ts';
import type { CallResult } from '../../views.ts';
import type { StoredBackup } from '../choose-backup.ts';
import { isSameCluster } from '../clusters.ts';

/**
 * A cache's clusters do not share any data, so an operator needs to know what each one contains before moving clients.
 */

/** A cluster with its current key count. */
export interface CountedCluster extends Cluster {
  /** `TouchCache` tried to count the keys, and at least one shard did not respond. */
  readonly isUnresponsive?: true;
  /** An empty cluster may still have internal keys. */
  readonly count: CallResult<{ readonly keys: number; readonly isEmpty: boolean }>;
  /** The error code, if a test write was attempted and rejected. */
  readonly errorCode?: string | undefined;
}

/** Describes a cluster's key count in one sentence. */
export const formatKeyCount = ({ region, id, count, errorCode }: CountedCluster): string => {
  if (count.outcome !== 'answered')
    return `Cannot currently count the keys in ${id} in ${region}: ${count.detail.replace(/\.$/, '')}.`;
  const errorNote = errorCode === undefined ? '' : `, but returns ${describeWriteRejection({ refusal: errorCode })}`;
  return `${id} in ${region} currently holds ${count.value.keys} ${count.value.keys === 1 ? 'key' : 'keys'}${errorNote}.`;
};

/** Precedes advice to delete a cluster, which may not be responding and still have its data. */
export const formatLastKeyCount = (id: string, keys: number | undefined): readonly string[] =>
  keys === undefined
    ? []
    : [
        `${id} held ${keys} ${keys === 1 ? 'key' : 'keys'} at its last successful health check, and may have changed since.`,
      ];

/** Whether a cluster is known to have fewer than half as many keys as another. */
export const hasFarFewerKeys = (cluster: Partial<CountedCluster>, other: Partial<CountedCluster>): boolean => {
  const [count, otherCount] = [valueOrUndefined(cluster.count), valueOrUndefined(other.count)];
  if (!count || !otherCount || otherCount.isEmpty) return false;
  return count.isEmpty || isUnderHalf(count.keys, otherCount.keys);
};

export const holdsNothing = ({ count }: CountedCluster): boolean => count.outcome === 'answered' && count.value.isEmpty;

export const isUnderHalf = (keys: number, otherKeys: number): boolean => keys * 2 < otherKeys;

/** The known facts about a cluster that clients do not use. */
interface UnusedCluster {
  /** The backup that it was restored from. */
  readonly origin: string | undefined;
  /** Whether clients have used it. Undefined if its Region's journal was not read. */
  readonly isUsed: boolean | undefined;
  /** When clients moved to another cluster. */
  readonly departedAt: string | undefined;
  readonly backups: readonly StoredBackup[];
}

interface ParameterHistory {
  readonly cache: WithClusters;
  readonly parameter: PublishedEndpoint;
  /** Earlier versions of this Region's parameter, latest first. */
  readonly earlierVersions: readonly PublishedEndpoint[];
}

/**
 * Returns when clients left a cluster. They may have moved again since. If no version points to the cluster, they left
 * before the oldest version.
 */
export const findDepartureTime = (
  cluster: Cluster,
  { cache, parameter, earlierVersions }: ParameterHistory,
): string | undefined => {
  const versions = [parameter, ...earlierVersions.filter(({ epoch }) => compareEpochs(epoch, parameter.epoch) < 0)];
  const lastIndex = versions.findIndex((version) => isSameCluster(getPublishedCluster(cache, version), cluster));
  return versions.at(lastIndex > 0 ? lastIndex - 1 : lastIndex)?.promotedAt;
};

/** Returns the time after which an unused cluster is missing client writes, or undefined if it cannot be determined. */
export const getDataTime = ({ origin, isUsed, departedAt, backups }: UnusedCluster): string | undefined => {
  if (origin === undefined) return departedAt;
  // The backup may have been deleted since, but its name contains the minute in which its run began.
  const timeFromName = origin.replace(/^.*-(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)$/, '$1-$2-$3T$4:$5:00.000Z');
  const backupTime = backups.find(({ name }) => name === origin)?.manifest?.dataFrom ?? timeFromName;
  if (backupTime === origin) return departedAt;
  return isUsed !== false && departedAt !== undefined && departedAt > backupTime ? departedAt : backupTime;
};

/** A restore is recorded within this time after the parameter changes. */
const recordedWithinMs = 10 * minuteMs;

/**
 * Returns the backup that clients were rolled back to when they left an unused cluster, if any. The cluster then
 * contains the data that the rollback discarded.
 */
export const findRollbackBackup = (cluster: UnusedCluster): string | undefined => {
  const { departedAt, backups } = cluster;
  if (departedAt === undefined || getDataTime(cluster) !== departedAt) return undefined;
  return backups
    .flatMap(({ rollback }) => rollback ?? [])
    .find(({ usedAt }) => usedAt >= departedAt && Date.parse(usedAt) - Date.parse(departedAt) < recordedWithinMs)
    ?.backup;
};

/** Describes a cluster's missing writes in one sentence. A run cannot tell whether there were any. */
export const formatMissingWrites = (id: string, dataFrom: string): string =>
  `If clients have written to another cluster since ${formatDateTime(dataFrom)}, ${id} is missing those writes.`;

/** Mentions any backup that was created after clients left a cluster, however soon after. */
export const formatNewerBackupNotes = (backup: Manifest | undefined, dataFrom: string): readonly string[] =>
  backup && Date.parse(backup.dataFrom) > Date.parse(dataFrom)
    ? [
        `The backup ${backup.backup} is newer. It contains the data that clients had at ${formatDateTime(backup.dataFrom)}.`,
      ]
    : [];

/**
 * The backup that follows a cutover is slightly newer than the cluster that clients left, which is not a reason to
 * avoid that cluster.
 */
const isMuchNewer = (backup: Manifest, dataFrom: string): boolean =>
  Date.parse(backup.dataFrom) - Date.parse(dataFrom) > hourMs;

export interface CutoverComparison {
  /** A count is absent if nobody has tried to take it. */
  readonly from: Cluster & Partial<CountedCluster>;
  readonly to: Cluster & Partial<CountedCluster>;
  /** The latest backup, which substitutes for a cluster that cannot be counted. */
  readonly backup: Manifest | undefined;
  /** The backup that the `to` cluster was restored from. */
  readonly origin: string | undefined;
  /** The time of the data in `to`. See `getDataTime`. */
  readonly dataFrom?: string | undefined;
  /** See `findRollbackBackup`. */
  readonly rollbackBackup?: string | undefined;
}

/** The wording that `describeCutoverRisk` uses for `isUnderHalf`. */
export const lessThanHalfText = 'less than half';

/** Describes every risk that an operator must accept before clients are moved. Undefined if there is none. */
export const describeCutoverRisk = (comparison: CutoverComparison): string | undefined =>
  [findKeyCountRisk, findRollbackRisk, findPasswordRisk, findAgeRisk]
    .flatMap((findRisk) => findRisk(comparison) ?? [])
    .join('; ') || undefined;

const findKeyCountRisk = ({ from, to, backup, origin }: CutoverComparison): string | undefined => {
  const keys = valueOrUndefined(to.count)?.keys;
  if (keys === undefined) return to.count && `the contents of ${to.id} are unknown`;
  if (from.count?.outcome === 'answered')
    return hasFarFewerKeys(to, from) ? `${to.id} holds ${lessThanHalfText} as many keys as ${from.id}` : undefined;
  if (backup?.keys === undefined) return undefined;
  // A new restore of the same backup would also be missing the expired keys.
  const expected = backup.keys - (origin === backup.backup ? (backup.expiring ?? 0) : 0);
  return isUnderHalf(keys, expected)
    ? `${to.id} holds ${lessThanHalfText} of the ${backup.keys} keys in the backup ${backup.backup}`
    : undefined;
};

const findRollbackRisk = ({ to, rollbackBackup }: CutoverComparison): string | undefined => {
  if (rollbackBackup === undefined) return undefined;
  return rollbackBackup === emptyOrigin
    ? `clients left ${to.id} for an empty cache and would get its old keys back`
    : `clients left ${to.id} to roll back to ${rollbackBackup}, so it may contain corrupted data`;
};

/** The passwords are known to differ only if one cluster accepts what the other rejects. */
const findPasswordRisk = ({ from, to }: CutoverComparison): string | undefined =>
  to.count?.outcome === 'answered' && from.count?.outcome !== 'answered' && from.count?.code === 'WRONGPASS'
    ? `${to.id} has a different password from ${from.id}, so it may reject the clients`
    : undefined;

const findAgeRisk = ({ from, to, backup, dataFrom }: CutoverComparison): string | undefined =>
  from.count?.outcome !== 'answered' && backup && dataFrom !== undefined && isMuchNewer(backup, dataFrom)
    ? `${to.id} is missing the writes to other clusters since ${formatDateTime(dataFrom)}, while the backup ${backup.backup} includes them up to ${formatDateTime(backup.dataFrom)}`
    : undefined;
