import type { ClusterView } from '../../../functions/backup-ports.ts';
import { isSameCluster } from '../../../functions/backups/clusters.ts';
import type { Cluster } from '../../../functions/contract/backup-clusters.ts';
import type { ClusterRecord } from '../../../functions/contract/lineage.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { getFirstCluster, getPublishedCluster } from '../../../functions/state/published-cluster.ts';
import { findHighestEpochValue } from '../../../functions/state/published-parameter.ts';
import type { CacheState, DescribedCluster } from './read-cache.ts';

/** Helpers that look up clusters in a `CacheState`. Every function in this file is pure. */

type ClusterLookup = Pick<CacheState, 'cache' | 'regions'>;

/** Returns the cluster in the parameter with the highest epoch. Undefined if no parameter could be read. */
export const findCurrentCluster = ({ cache, regions }: ClusterLookup): Cluster | undefined => {
  const parameter = findHighestEpochValue(regions.map(({ published }) => valueOrUndefined(published)));
  return parameter && getPublishedCluster(cache, parameter);
};

/** Lists every cluster ID of the cache with its ElastiCache description. */
export const listObservedClusters = ({ cache, regions }: ClusterLookup): readonly DescribedCluster[] =>
  regions.flatMap(
    ({ region, cluster, clusters }) => clusters ?? [{ ...getFirstCluster(cache, region), view: cluster }],
  );

/** Undefined if the cluster could not be read or does not exist. */
export const findClusterView = (cacheState: ClusterLookup, cluster: Cluster): ClusterView | undefined =>
  valueOrUndefined(listObservedClusters(cacheState).find((candidate) => isSameCluster(candidate, cluster))?.view);

export const findClusterRecord = ({ regions }: ClusterLookup, { region, id }: Cluster): ClusterRecord | undefined =>
  valueOrUndefined(regions.find((each) => each.region === region)?.journal)?.clusters?.get(id);
