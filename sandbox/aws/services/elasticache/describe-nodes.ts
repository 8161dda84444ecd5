import type {
  CacheCluster,
  CacheClusterMessage,
  CacheParameterGroupDetails,
  DescribeCacheClustersCommandInput,
  DescribeCacheParametersCommandInput,
} from '@aws-sdk/client-elasticache';
import { AwsError, type Call } from '../../service.ts';
import { type AccountState, listNodeBasedClusters } from './account-state.ts';
import { getClusterStatus, getNodeZone, getSpecPort, hasEndpoints } from './describe-clusters.ts';
import { paginateByMarker } from './describe-global.ts';
import { getClusterNetwork } from './describe-networks.ts';
import { elasticacheErrors } from './errors.ts';
import type { ClusterSpec } from './model.ts';
import { buildRegionalArn, getEndpointNames } from './names.ts';

export const describeCacheClusters =
  (state: AccountState) =>
  (input: DescribeCacheClustersCommandInput, call: Call): CacheClusterMessage => {
    const id = input.CacheClusterId?.toLowerCase();
    const nodes = listNodeBasedClusters(state, call.region).flatMap((cluster) =>
      toCacheClusters(state, cluster, input.ShowCacheNodeInfo === true).filter(
        (node) => !id || node.CacheClusterId === id,
      ),
    );
    if (id && nodes.length === 0) throw elasticacheErrors.nodeNotFound(id);
    const requestedNodes = nodes.filter(
      (node) => !(input.ShowCacheClustersNotInReplicationGroups && node.ReplicationGroupId),
    );
    const { items, Marker } = paginateByMarker(requestedNodes, input);
    return { ...(Marker && { Marker }), CacheClusters: items };
  };

/** Lists only the parameters that the product reads, plus any that a cluster overrides. */
export const describeCacheParameters =
  (state: AccountState) =>
  ({ CacheParameterGroupName: name }: DescribeCacheParametersCommandInput, call: Call): CacheParameterGroupDetails => {
    const cluster = listNodeBasedClusters(state, call.region).find(
      (candidate) => getParameterGroupName(candidate) === name,
    );
    if (!cluster) throw new AwsError('CacheParameterGroupNotFound', `${name} not found.`, { status: 404 });
    const values = { 'min-replicas-max-lag': '10', 'min-replicas-to-write': '0', ...cluster.parameters };
    return {
      Parameters: Object.entries(values).map(([ParameterName, ParameterValue]) => ({ ParameterName, ParameterValue })),
    };
  };

/** Each cluster has its own parameter group, as Global Datastore members do. */
export const getParameterGroupName = ({ id }: ClusterSpec): string => `${id}-parameters`;

export const toCacheClusters = (state: AccountState, cluster: ClusterSpec, showEndpoints: boolean): CacheCluster[] => {
  const status = getClusterStatus(state, cluster);
  const { nodesPerShard = 2 } = cluster;
  const { subnetGroup, securityGroups } = getClusterNetwork(state.core, cluster);
  return getEndpointNames(cluster).nodes.map(({ id, host }, index) => ({
    CacheClusterId: id,
    ...(cluster.kind === undefined && { ReplicationGroupId: cluster.id }),
    CacheClusterStatus: status,
    CacheClusterCreateTime: new Date(cluster.createdAt ?? Date.UTC(2026, 0)),
    CacheNodeType: cluster.nodeType ?? 'cache.r7g.large',
    Engine: cluster.engine ?? 'valkey',
    EngineVersion: cluster.engineVersion ?? '8.0.1',
    NumCacheNodes: 1,
    CacheParameterGroup: { CacheParameterGroupName: getParameterGroupName(cluster), ParameterApplyStatus: 'in-sync' },
    CacheSubnetGroupName: subnetGroup,
    SecurityGroups: securityGroups.map((SecurityGroupId) => ({ SecurityGroupId, Status: 'active' })),
    PreferredAvailabilityZone: getNodeZone(cluster, index % nodesPerShard),
    ...(showEndpoints &&
      hasEndpoints(status) && {
        CacheNodes: [
          { CacheNodeId: '0001', CacheNodeStatus: status, Endpoint: { Address: host, Port: getSpecPort(cluster) } },
        ],
      }),
    AuthTokenEnabled: cluster.authToken ?? false,
    TransitEncryptionEnabled: cluster.tls ?? false,
    AtRestEncryptionEnabled: true,
    ARN: buildRegionalArn(state.core.account, cluster.region, `cluster:${id}`),
  }));
};
