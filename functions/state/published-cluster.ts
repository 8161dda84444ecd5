import { type Cluster, getSpareId, type WithClusters } from '../contract/backup-clusters.ts';
import { getReplicationGroupId } from '../contract/config-regions.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Region } from '../contract/region.ts';
import { isEndpointOf } from '../shared/host.ts';
import { listEndpointHosts } from './published-parameter.ts';

/** A parameter only contains a Region and hosts, so the host is used to distinguish a spare from the first cluster. */

/** Returns the cluster that `replicationGroups` specifies for a Region. */
export const getFirstCluster = (cache: WithClusters, region: Region): Cluster => ({
  region,
  id: getReplicationGroupId(cache, region),
});

/**
 * Returns the cluster that a parameter points to. Any host other than the spare's is attributed to the first cluster.
 */
export const getPublishedCluster = (
  cache: WithClusters,
  parameter: Pick<PublishedEndpoint, 'primaryRegion' | 'primary' | 'configuration'>,
): Cluster => {
  const region = parameter.primaryRegion;
  const id = getSpareId(cache, region);
  return id !== undefined && listEndpointHosts(parameter).some((host) => isEndpointOf(id, host))
    ? { region, id }
    : getFirstCluster(cache, region);
};
