import type { ClusterView } from '../../backup-ports.ts';
import type { Cluster } from '../../contract/backup-clusters.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import type { Config } from '../../contract/config.ts';
import type { ClusterRecord, RestoredCluster } from '../../contract/lineage.ts';
import { minuteMs } from '../../shared/time.ts';
import { getFirstCluster } from '../../state/published-cluster.ts';
import { findDatastoreByCluster } from '../cache-entry.ts';
import { getIdIfSpare, isSameCluster, isUsableStatus } from '../clusters.ts';
import type { CountedCluster } from '../restore/compare-clusters.ts';
import { getLastKeyCount, hasHadClients, isAwaitingCutover } from '../watch/cluster-record.ts';
import type { Known } from './known.ts';
import { getValue } from './known.ts';

/** A slot is one of a cache's cluster IDs. Only this file decides what a cluster's status and origin mean for advice. */

/** What an observer has read about a cluster ID. */
export interface ClusterFacts extends Cluster {
  readonly view: Known<ClusterView | undefined>;
  /** Absent if the journal in the cluster's Region was not read. */
  readonly history?: ClusterHistory | undefined;
  /** Absent if nobody has tried to count its keys. */
  readonly contents?: CountedCluster | undefined;
  /** When clients left the cluster, if that was before their last cutover. */
  readonly leftAt?: string | undefined;
  /** A parameter points to the ID. */
  readonly isPublished?: boolean | undefined;
  /** The ID is a spare that the other Region has not reported. */
  readonly isUnreported?: boolean | undefined;
}

export interface ClusterHistory {
  /** The key count at its last successful health check. Undefined if it has had none. */
  readonly lastKeyCount: number | undefined;
  /** Clients have used it, although it may have no key count. */
  readonly wasActive?: boolean | undefined;
  /** The restore that created it, if clients have not been moved to it since. */
  readonly restored: RestoredCluster | undefined;
}

/**
 * - `foreign`: nothing shows that the cluster belongs to this cache, or it is a member of a Global Datastore.
 * - `failed`: ElastiCache could not create it, so it has never had clients.
 * - `waiting`: a restore created it, and clients are not known to have used it.
 * - `left`: clients have used it, or it is the original cluster.
 */
export type SlotState =
  'unread' | 'free' | 'deleting' | 'foreign' | 'failed' | 'creating' | 'active' | 'waiting' | 'left';

export interface Slot extends ClusterFacts {
  readonly state: SlotState;
  /** Clients are pointed to the ID, whether or not a cluster has it. */
  readonly isActive: boolean;
  /** The backup that the cluster was restored from. */
  readonly origin: string | undefined;
  /** Undefined without the journal. */
  readonly hasHadClients: boolean | undefined;
  /** The Global Datastore that the cluster is a member of. */
  readonly datastore: string | undefined;
}

interface SlotContext {
  readonly config: Partial<Pick<Config, 'datastores'>>;
  readonly cache: BackedUpCache;
  readonly active: Cluster | undefined;
}

export const toSlot = (facts: ClusterFacts, { config: { datastores = {} }, cache, active }: SlotContext): Slot => {
  const view = getValue(facts.view);
  const isActive = isSameCluster(active, facts);
  const slot = {
    ...facts,
    isUnreported: facts.isUnreported && !isActive,
    isActive,
    origin: view?.backup,
    hasHadClients: facts.history && wasUsed(facts.history),
    datastore: view && (findDatastoreByCluster({ datastores }, facts) ?? view.globalReplicationGroupId),
  };
  return { ...slot, state: classify(slot, cache) };
};

export const wasUsed = ({ lastKeyCount, wasActive }: ClusterHistory): boolean =>
  lastKeyCount !== undefined || wasActive === true;

const classify = (slot: Omit<Slot, 'state'>, cache: BackedUpCache): SlotState => {
  if (typeof slot.view === 'string') return 'unread';
  const status = slot.view.value?.status;
  if (status === undefined) return 'free';
  if (status === 'deleting') return 'deleting';
  // An import into Terraform may replace the description that has the origin.
  const isOwn = slot.origin !== undefined || slot.isActive || slot.hasHadClients || isOriginalId(cache, slot);
  if (!isOwn || slot.datastore !== undefined) return 'foreign';
  if (status.endsWith('failed')) return 'failed';
  if (status === 'creating') return 'creating';
  if (slot.isActive) return 'active';
  return slot.origin !== undefined && !slot.hasHadClients && !slot.isPublished ? 'waiting' : 'left';
};

/** Whether this is the ID that the cache had before any restore. */
export const isOriginalId = (cache: BackedUpCache, cluster: Cluster): boolean =>
  isSameCluster(getFirstCluster(cache, cache.home), cluster);

export const getStatus = ({ view }: Slot): string | undefined => getValue(view)?.status;

/** Whether the ID is known to have a cluster. */
export const isTaken = ({ state }: Slot): boolean => state !== 'free' && state !== 'unread';

/** Whether ElastiCache reports that the cluster is being deleted or does not exist. */
export const isDeleted = (slot: Slot | undefined): boolean => slot?.state === 'free' || slot?.state === 'deleting';

/** Whether the cluster is billed to the cache, although clients are not pointed to it. */
export const isInactive = ({ state, isActive }: Slot): boolean =>
  !isActive && (state === 'waiting' || state === 'left' || state === 'failed');

/** Whether clients could be moved to the cluster without a restore. */
export const isCutoverTarget = (slot: Slot): boolean => isInactive(slot) && isUsableStatus(getStatus(slot));

/** Returns the journal's record of the restore that created the cluster, if clients have not been moved to it since. */
export const findUnpublishedRestore = ({ history, origin }: Slot): RestoredCluster | undefined =>
  history?.restored?.backup === origin ? history?.restored : undefined;

export const toClusterHistory = (record: ClusterRecord): ClusterHistory => ({
  lastKeyCount: getLastKeyCount(record),
  wasActive: hasHadClients(record),
  restored: isAwaitingCutover(record) ? record.restored : undefined,
});

/** A pass runs every minute. */
const maxCheckAgeMs = 3 * minuteMs;

/** Returns what `WatchCaches` has found in an unused cluster, if that is recent. */
export const toRecordedContents = (
  cluster: Cluster,
  { outageCheck }: ClusterRecord,
  now: Date,
): CountedCluster | undefined => {
  if (!outageCheck || now.getTime() - Date.parse(outageCheck.at) > maxCheckAgeMs) return undefined;
  const { keys } = outageCheck;
  return keys === undefined
    ? { ...cluster, isUnresponsive: true, count: { outcome: 'unknown', detail: 'the cluster is not responding' } }
    : { ...cluster, count: { outcome: 'answered', value: { keys, isEmpty: keys === 0 } } };
};

/** Marks the spares that the other Region has not reported. If its report was not read, they are assumed to be usable. */
export const markUnreported = (
  cache: BackedUpCache,
  clusters: readonly ClusterFacts[],
  reported: readonly Cluster[] | undefined,
): readonly ClusterFacts[] =>
  clusters.map((cluster) => ({
    ...cluster,
    isUnreported:
      getIdIfSpare(cache, cluster) !== undefined && reported?.every((each) => !isSameCluster(each, cluster)),
  }));
