import type { ClusterView } from '../../functions/backup-ports.ts';
import type { Condition } from '../../functions/backups/advice/condition.ts';
import {
  chooseRestoreTarget,
  type DescribedCluster,
  listRestoreTargets,
} from '../../functions/backups/advice/restore-targets.ts';
import { isSameCluster, withKnownSpares } from '../../functions/backups/clusters.ts';
import type { Cluster } from '../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../functions/contract/backups.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { getFirstCluster, getPublishedCluster } from '../../functions/state/named-cluster.ts';
import { withHighestEpoch } from '../../functions/state/published-parameter.ts';
import type { CacheState } from './read-cache.ts';

/** Helpers that look up clusters in a `CacheState`. Every function in this file is pure. */

type ClusterLookup = Pick<CacheState, 'cache' | 'regions'>;

/** Returns the cluster in the parameter with the highest epoch. Undefined if no parameter could be read. */
export const clusterInUse = ({ cache, regions }: ClusterLookup): Cluster | undefined => {
  const parameter = withHighestEpoch(regions.map(({ published }) => valueIfAnswered(published)));
  return parameter && getPublishedCluster(cache, parameter);
};

/** Lists every cluster ID of the cache with its ElastiCache description. */
export const listObservedClusters = ({ cache, regions }: ClusterLookup): readonly DescribedCluster[] =>
  regions.flatMap(({ region, cluster, both }) => both ?? [{ ...getFirstCluster(cache, region), found: cluster }]);

/** Undefined if the cluster could not be read or does not exist. */
export const findClusterView = (reading: ClusterLookup, cluster: Cluster): ClusterView | undefined =>
  valueIfAnswered(listObservedClusters(reading).find((each) => isSameCluster(each, cluster))?.found);

/**
 * Returns the cache with the spares that a run would use. If a Region's journal could not be read, its spare is assumed
 * to be usable.
 */
export const withUsableSpares = (reading: ClusterLookup): BackedUpCache => {
  const reported = reading.regions.flatMap(({ region, notes, both = [] }) =>
    (valueIfAnswered(notes)?.spares ?? both).filter((each) => each.region === region),
  );
  return withKnownSpares(reading.cache, { reported, inUse: clusterInUse(reading) });
};

/** Picks the cluster that a restore would create from the given candidates. */
export const pickRestoreTarget = (reading: ClusterLookup, clusters: readonly Cluster[]): DescribedCluster =>
  chooseRestoreTarget(
    listObservedClusters(reading).filter((seen) => clusters.some((each) => isSameCluster(each, seen))),
  );

/** The cluster that a restore would create by default. */
export const defaultRestoreTarget = (
  reading: ClusterLookup,
  inUse: Cluster & { readonly condition: Condition },
): DescribedCluster => pickRestoreTarget(reading, listRestoreTargets(withUsableSpares(reading), inUse));
