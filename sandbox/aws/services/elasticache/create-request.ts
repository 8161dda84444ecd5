import type { CreateReplicationGroupMessage } from '@aws-sdk/client-elasticache';
import { getSlotRange } from './describe-global.ts';
import { elasticacheErrors } from './errors.ts';
import type { NewCluster } from './model.ts';

/**
 * Converts a create request to cluster settings. Rejects anything that AWS rejects or that the sandbox cannot create.
 */
export const parseCreateRequest = (input: CreateReplicationGroupMessage): Omit<NewCluster, 'id' | 'region'> => {
  const { NodeGroupConfiguration: groups = [], AuthToken: password } = input;
  if (input.GlobalReplicationGroupId ?? input.SnapshotName ?? input.PrimaryClusterId)
    throw elasticacheErrors.value('The sandbox only creates independent clusters, either empty or from SnapshotArns.');
  if (password && !input.TransitEncryptionEnabled)
    throw elasticacheErrors.combination('AuthToken can be specified only where TransitEncryptionEnabled is true.');
  const isTlsOptional = input.TransitEncryptionMode === 'preferred';
  if (isTlsOptional && (password || input.UserGroupIds?.length))
    throw elasticacheErrors.combination('Transit encryption preferred is not supported with redis access control.');
  if (/[/"@%]/.test(password ?? '')) throw elasticacheErrors.value('Invalid AuthToken provided.');
  const replicas = groups[0]?.ReplicaCount ?? input.ReplicasPerNodeGroup ?? (input.NumCacheClusters ?? 1) - 1;
  const layout = parseShardLayout(input);
  if (layout.clusterEnabled && !input.AutomaticFailoverEnabled)
    throw elasticacheErrors.value('Redis with cluster mode enabled cannot be created with auto failover turned off.');
  if (!layout.clusterEnabled && input.AutomaticFailoverEnabled && replicas < 1)
    throw elasticacheErrors.combination('Automatic failover needs at least one replica.');
  return {
    ...layout,
    nodesPerShard: replicas + 1,
    description: input.ReplicationGroupDescription ?? ' ',
    port: input.Port ?? 6379,
    engine: input.Engine ?? 'redis',
    engineVersion: resolveEngineVersion(input.EngineVersion ?? '7.1'),
    nodeType: input.CacheNodeType ?? 'cache.r7g.large',
    tls: input.TransitEncryptionEnabled ?? false,
    ...(isTlsOptional && { isTlsOptional }),
    ...(input.AtRestEncryptionEnabled === false && { isUnencrypted: true }),
    authToken: password !== undefined,
    automaticFailover: input.AutomaticFailoverEnabled ? 'enabled' : 'disabled',
    ...(password !== undefined && { password }),
    ...(input.KmsKeyId !== undefined && { kmsKey: input.KmsKeyId }),
    ...((input.Durability === 'sync' || input.Durability === 'async') && { durability: input.Durability }),
    placement: { subnetGroup: input.CacheSubnetGroupName ?? 'default', securityGroups: input.SecurityGroupIds ?? [] },
    ...(input.UserGroupIds && { userGroups: input.UserGroupIds }),
  };
};

const parseShardLayout = (input: CreateReplicationGroupMessage): Pick<NewCluster, 'clusterEnabled' | 'shards'> => {
  const slots = (input.NodeGroupConfiguration ?? []).flatMap(({ Slots }) => Slots ?? []);
  const shards = input.NumNodeGroups ?? Math.max(1, input.NodeGroupConfiguration?.length ?? 1);
  const isModeRequested = input.ClusterMode === 'enabled' || /\.cluster\.on$/.test(input.CacheParameterGroupName ?? '');
  // A single-shard cluster only has cluster mode enabled if the request specifies that mode, regardless of any slots in
  // the request.
  const clusterEnabled = isModeRequested || shards > 1;
  if (clusterEnabled && input.SnapshotArns?.length && slots.length !== shards)
    throw elasticacheErrors.combination(
      'Slots must be provided when restoring from snapshot ARNs with cluster mode enabled',
    );
  if (slots.some((range, index) => range !== getSlotRange(index, shards)))
    throw elasticacheErrors.value(`The sandbox distributes slots evenly, not as ${slots.join(', ')}.`);
  return { clusterEnabled, shards };
};

/**
 * From version 6, a request specifies only the major and minor version (`8.0`), and AWS chooses the patch version (user
 * guide, "Supported engine versions").
 */
const resolveEngineVersion = (version: string): string => {
  if (/^([6-9]|\d\d)\.\d+\.\d+$/.test(version))
    throw elasticacheErrors.value(
      `Specific version selection is not allowed for ${version}: name the major and minor version.`,
    );
  return `${version}.1`;
};
