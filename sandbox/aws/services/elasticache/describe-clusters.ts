import type {
  DescribeReplicationGroupsCommandInput,
  NodeGroup,
  ReplicationGroup,
  ReplicationGroupMessage,
} from '@aws-sdk/client-elasticache';
import type { Call } from '../../service.ts';
import { type AccountState, type Condition, findGroup, findMembership, listClustersByKind } from './account-state.ts';
import { getSlotRange, paginateByMarker } from './describe-global.ts';
import { elasticacheErrors } from './errors.ts';
import type { ClusterSpec } from './model.ts';
import { buildRegionalArn, type EndpointNames, getEndpointNames } from './names.ts';

export const getSpecPort = ({ port = 6379 }: ClusterSpec): number => port;

export const describeReplicationGroups =
  (state: AccountState) =>
  (input: DescribeReplicationGroupsCommandInput, call: Call): ReplicationGroupMessage => {
    const id = input.ReplicationGroupId;
    const requestedGroup = id ? findGroup(state, call.region, id) : undefined;
    if (id && !requestedGroup) throw elasticacheErrors.clusterNotFound(id);
    const clusters = requestedGroup ? [requestedGroup] : listClustersByKind(state, undefined, call.region);
    const { items, Marker } = paginateByMarker(clusters, input);
    return { ...(Marker && { Marker }), ReplicationGroups: items.map((cluster) => toReplicationGroup(state, cluster)) };
  };

export const toReplicationGroup = (state: AccountState, cluster: ClusterSpec): ReplicationGroup => {
  const names = getEndpointNames(cluster);
  const membership = findMembership(state, cluster);
  const failover = cluster.automaticFailover ?? 'enabled';
  const status = getGroupStatus(state, cluster);
  return {
    ReplicationGroupId: cluster.id,
    ReplicationGroupCreateTime: new Date(cluster.createdAt ?? Date.UTC(2026, 0)),
    Description: cluster.description ?? ' ',
    GlobalReplicationGroupInfo: membership
      ? { GlobalReplicationGroupId: membership.view.id, GlobalReplicationGroupMemberRole: membership.member.role }
      : {},
    Status: status === 'restore-failed' ? 'create-failed' : status,
    MemberClusters: names.nodes.map(({ id }) => id),
    ...(hasEndpoints(status) && { NodeGroups: toNodeGroups(cluster, names, status) }),
    AutomaticFailover: failover,
    MultiAZ: failover,
    ...(hasEndpoints(status) &&
      names.configuration && { ConfigurationEndpoint: { Address: names.configuration, Port: getSpecPort(cluster) } }),
    ClusterEnabled: cluster.clusterEnabled ?? false,
    ClusterMode: cluster.clusterEnabled ? 'enabled' : 'disabled',
    ...(cluster.isCompatible && { ClusterEnabled: true, ClusterMode: 'compatible' }),
    CacheNodeType: cluster.nodeType ?? 'cache.r7g.large',
    ...(cluster.nodeType?.startsWith('cache.r6gd.') && { DataTiering: 'enabled' }),
    Engine: cluster.engine ?? 'valkey',
    AuthTokenEnabled: cluster.authToken ?? false,
    TransitEncryptionEnabled: cluster.tls ?? false,
    ...(cluster.tls && { TransitEncryptionMode: cluster.isTlsOptional ? 'preferred' : 'required' }),
    AtRestEncryptionEnabled: !cluster.isUnencrypted,
    ...(cluster.durability && { Durability: cluster.durability, EffectiveDurability: cluster.durability }),
    ...(cluster.userGroups && { UserGroupIds: [...cluster.userGroups] }),
    ...(cluster.logs && { LogDeliveryConfigurations: [...cluster.logs] }),
    ARN: buildRegionalArn(state.core.account, cluster.region, `replicationgroup:${cluster.id}`),
  };
};

type Status = Condition | 'available' | 'modifying';

/**
 * AWS does not document whether a member is `modifying` while its group is. The sandbox assumes that it is, which is
 * the stricter case.
 */
export const getClusterStatus = (state: AccountState, cluster: ClusterSpec): Status => {
  const condition = state.conditions.get(cluster);
  if (condition) return condition;
  const status = findMembership(state, cluster)?.view.status;
  return status === 'modifying' || status === 'creating' ? 'modifying' : 'available';
};

/** With cluster mode disabled, a snapshot covers a single node. */
const getGroupStatus = (state: AccountState, cluster: ClusterSpec): Status => {
  const status = getClusterStatus(state, cluster);
  return status === 'snapshotting' && !cluster.clusterEnabled ? state.core.behaviour.groupDuringNodeSnapshot : status;
};

/** Whether the cluster was created successfully and therefore has endpoints. */
export const hasEndpoints = (status: Status): boolean =>
  !['creating', 'create-failed', 'restore-failed'].includes(status);

/** With cluster mode enabled, shards have no endpoints and nodes have no roles (NodeGroup service model). */
const toNodeGroups = (cluster: ClusterSpec, names: EndpointNames, status: string): NodeGroup[] => {
  const shards = [...new Set(names.nodes.map(({ shard }) => shard))];
  const toEndpoint = (Address: string): { Address: string; Port: number } => ({ Address, Port: getSpecPort(cluster) });
  return shards.map((shard, index) => ({
    NodeGroupId: shard,
    Status: status,
    ...(names.primary && { PrimaryEndpoint: toEndpoint(names.primary) }),
    ...(names.reader && { ReaderEndpoint: toEndpoint(names.reader) }),
    ...(cluster.clusterEnabled && { Slots: getSlotRange(index, shards.length) }),
    NodeGroupMembers: names.nodes
      .filter((node) => node.shard === shard)
      .map(({ id, host }, position) => ({
        CacheClusterId: id,
        CacheNodeId: '0001',
        ...(!cluster.clusterEnabled && { ReadEndpoint: toEndpoint(host) }),
        PreferredAvailabilityZone: getNodeZone(cluster, position),
        ...(!cluster.clusterEnabled && { CurrentRole: position === 0 ? 'primary' : 'replica' }),
      })),
  }));
};

export const getNodeZone = ({ region }: ClusterSpec, position: number): string => region + 'abc'.charAt(position % 3);
