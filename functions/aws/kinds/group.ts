import {
  type CacheCluster,
  CreateReplicationGroupCommand,
  type CreateReplicationGroupCommandInput,
  DeleteReplicationGroupCommand,
  DescribeCacheClustersCommand,
  DescribeReplicationGroupsCommand,
  type Durability,
  type ElastiCacheClient,
  type LogDeliveryConfiguration,
  type LogDeliveryConfigurationRequest,
  type ReplicationGroup,
  type Tag,
} from '@aws-sdk/client-elasticache';
import type { ClusterView } from '../../backup-ports.ts';
import type { ClusterSettings, Engine, LogDelivery } from '../../contract/manifest.ts';
import type { ClusterOrder } from '../../contract/restore.ts';
import type { MemberView } from '../../ports.ts';
import { given } from '../given.ts';
import { allItems } from '../paginate.ts';
import { descriptionOf, originIn } from './description.ts';

/** Replication groups. Every read throws if the group does not exist. */

export const readGroup = async (client: ElastiCacheClient, id: string): Promise<ClusterView> =>
  viewOf(await describeGroup(client, id));

export const readGroupMember = async (client: ElastiCacheClient, id: string): Promise<MemberView> =>
  memberView(await describeGroup(client, id));

/** A replication group's engine version is only reported on its nodes. */
export const readGroupEngine = async (client: ElastiCacheClient, id: string): Promise<Engine> => {
  const CacheClusterId = given((await describeGroup(client, id)).MemberClusters?.[0], 'a node');
  const { CacheClusters } = await client.send(new DescribeCacheClustersCommand({ CacheClusterId }));
  return engineOf(given(CacheClusters?.[0], 'the node'));
};

export const engineOf = (node: Pick<CacheCluster, 'Engine' | 'EngineVersion'>): Engine => ({
  engine: given(node.Engine, 'an engine').toLowerCase(),
  engineVersion: given(node.EngineVersion, 'an engine version'),
});

export const createGroup = (client: ElastiCacheClient, order: ClusterOrder, AuthToken?: string): Promise<unknown> =>
  client.send(new CreateReplicationGroupCommand({ ...requestOf(order), AuthToken }));

export const removeGroup = (client: ElastiCacheClient, ReplicationGroupId: string): Promise<unknown> =>
  client.send(new DeleteReplicationGroupCommand({ ReplicationGroupId }));

export const describeGroup = async (
  client: ElastiCacheClient,
  ReplicationGroupId: string,
): Promise<ReplicationGroup> => {
  const groups = await allItems('ReplicationGroups', (Marker) =>
    client.send(new DescribeReplicationGroupsCommand({ ReplicationGroupId, Marker })),
  );
  return given(
    groups.find((group) => group.ReplicationGroupId === ReplicationGroupId),
    'the group',
  );
};

const memberView = (group: ReplicationGroup): MemberView => {
  const { ConfigurationEndpoint, NodeGroups, GlobalReplicationGroupInfo: global } = group;
  const listed = given(NodeGroups, 'shards');
  // While a cluster is scaling, it lists shards that do not own slots yet, or no longer do. No keys map to those
  // shards.
  const shards = listed.some(({ Slots }) => Slots) ? listed.filter(({ Slots }) => Slots) : listed;
  // A shard's endpoints are only useful with cluster mode disabled.
  const alone = ConfigurationEndpoint === undefined ? shards[0] : undefined;

  return {
    status: given(group.Status, 'a status'),
    ...(global?.GlobalReplicationGroupMemberRole && { role: global.GlobalReplicationGroupMemberRole }),
    ...(global?.GlobalReplicationGroupId && { globalReplicationGroupId: global.GlobalReplicationGroupId }),
    cluster: group.ClusterEnabled ?? ConfigurationEndpoint !== undefined,
    ...(alone?.PrimaryEndpoint?.Address && { primary: alone.PrimaryEndpoint.Address }),
    ...(alone?.ReaderEndpoint?.Address && { reader: alone.ReaderEndpoint.Address }),
    ...(ConfigurationEndpoint?.Address && { configuration: ConfigurationEndpoint.Address }),
    port: given((ConfigurationEndpoint ?? alone?.PrimaryEndpoint)?.Port, 'a port'),
    shards: shards.map((shard) => ({
      id: given(shard.NodeGroupId, "a shard's id"),
      status: given(shard.Status, "a shard's status"),
      ...(shard.NodeGroupMembers && { nodes: shard.NodeGroupMembers.length }),
    })),
    ...(group.MultiAZ && { isMultiAz: group.MultiAZ === 'enabled' }),
    ...(group.TransitEncryptionMode === 'preferred' && { isTlsOptional: true }),
    ...(group.AuthTokenEnabled && { hasAuthToken: true }),
    ...(group.UserGroupIds?.[0] !== undefined && { userGroups: group.UserGroupIds }),
    nodes: group.MemberClusters ?? [],
  };
};

const viewOf = (group: ReplicationGroup): ClusterView => {
  const { EffectiveDurability = 'disabled', NetworkType = 'ipv4', UserGroupIds: [userGroup] = [] } = group;
  const globalReplicationGroupId = group.GlobalReplicationGroupInfo?.GlobalReplicationGroupId;
  const nodes = (group.NodeGroups ?? []).flatMap(({ NodeGroupMembers = [] }) => NodeGroupMembers);
  const replicas = nodes.flatMap(({ CurrentRole, CacheClusterId = [] }) =>
    CurrentRole === 'replica' ? CacheClusterId : [],
  );
  return {
    status: given(group.Status, 'a status'),
    ...(group.CacheNodeType && { nodeType: group.CacheNodeType }),
    ...(replicas.length > 0 && { replicas }),
    ...originIn(group.Description),
    ...(globalReplicationGroupId && { globalReplicationGroupId }),
    settings: {
      ...(EffectiveDurability !== 'disabled' && { durability: EffectiveDurability }),
      ...(group.SnapshotRetentionLimit !== undefined && { snapshotRetentionDays: group.SnapshotRetentionLimit }),
      ...(group.SnapshotWindow && { snapshotWindow: group.SnapshotWindow }),
      ...(userGroup && { userGroup }),
      ...(NetworkType !== 'ipv4' && { networkType: NetworkType }),
      ...logsOf(group.LogDeliveryConfigurations),
      ...(group.TransitEncryptionEnabled && { tls: true }),
      ...(group.TransitEncryptionMode === 'preferred' && { isTlsOptional: true }),
    },
  };
};

export const logsOf = (configured: readonly LogDeliveryConfiguration[] = []): ClusterSettings => {
  const logs = configured.flatMap(deliveryOf);
  return logs.length > 0 ? { deliversLogs: true, logs } : {};
};

/** Omits a log delivery that is being disabled. */
const deliveryOf = (log: LogDeliveryConfiguration): LogDelivery[] => {
  const { LogType: type, LogFormat: format = 'json', DestinationType: service, DestinationDetails: to } = log;
  const destination = to?.CloudWatchLogsDetails?.LogGroup ?? to?.KinesisFirehoseDetails?.DeliveryStream;
  return type && service && destination && log.Status !== 'disabling' ? [{ type, format, service, destination }] : [];
};

const logRequestOf = ({ type, format, service, destination }: LogDelivery) =>
  ({
    LogType: type,
    LogFormat: format,
    DestinationType: service,
    DestinationDetails:
      service === 'kinesis-firehose'
        ? { KinesisFirehoseDetails: { DeliveryStream: destination } }
        : { CloudWatchLogsDetails: { LogGroup: destination } },
    Enabled: true,
  }) as LogDeliveryConfigurationRequest;

/** The SDK would send an empty list, which IAM may treat as a tagging request. */
export const tagsOf = ({ kept }: ClusterOrder): Tag[] | undefined => {
  const tags = Object.entries({ ...kept?.tags }).map(([Key, Value]) => ({ Key, Value }));
  return tags.length > 0 ? tags : undefined;
};

/** As with tags, the SDK would send an empty list. */
export const filesOf = ({ files }: ClusterOrder): string[] | undefined => (files.length > 0 ? files : undefined);

/** ElastiCache stores the names of subnet groups, parameter groups and user groups in lower case. */
const requestOf = (order: ClusterOrder): CreateReplicationGroupCommandInput => ({
  ReplicationGroupId: order.replicationGroupId,
  ReplicationGroupDescription: descriptionOf(order),
  Engine: order.engine,
  EngineVersion: order.engineVersion,
  CacheNodeType: order.nodeType,
  Port: order.port,
  ...(order.slots.length === 0
    ? { NumCacheClusters: order.replicas + 1 }
    : { NodeGroupConfiguration: order.slots.map((Slots) => ({ Slots, ReplicaCount: order.replicas })) }),
  // In cluster mode, ElastiCache requires this setting, even for a cluster without replicas.
  AutomaticFailoverEnabled: order.replicas > 0 || order.slots.length > 0,
  MultiAZEnabled: order.replicas > 0,
  SnapshotArns: filesOf(order),
  SnapshotRetentionLimit: order.kept?.snapshotRetentionDays ?? 1,
  SnapshotWindow: order.kept?.snapshotWindow,
  PreferredMaintenanceWindow: order.kept?.maintenanceWindow,
  AutoMinorVersionUpgrade: order.kept?.autoMinorVersionUpgrade,
  Durability: order.kept?.durability as Durability | undefined,
  CacheSubnetGroupName: order.subnetGroup?.toLowerCase(),
  SecurityGroupIds: [...order.securityGroups],
  TransitEncryptionEnabled: order.tls,
  ...(order.kept?.isTlsOptional && { TransitEncryptionMode: 'preferred' }),
  AtRestEncryptionEnabled: true,
  ...(order.parameterGroup !== undefined && { CacheParameterGroupName: order.parameterGroup.toLowerCase() }),
  ...(order.userGroups && { UserGroupIds: order.userGroups.map((id) => id.toLowerCase()) }),
  ...(order.kmsKey !== undefined && { KmsKeyId: order.kmsKey }),
  Tags: tagsOf(order),
  ...(order.kept?.logs?.[0] && { LogDeliveryConfigurations: order.kept.logs.map(logRequestOf) }),
});
