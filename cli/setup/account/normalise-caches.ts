import type { CacheCluster, CacheSubnetGroup, ReplicationGroup, ServerlessCache } from '@aws-sdk/client-elasticache';
import type { Region } from '../../../functions/contract/region.ts';
import type { Cluster, RegionInventory, SubnetGroup } from './inventory.ts';

/** The ElastiCache resources in a Region. A list is undefined if it could not be read. */
interface Lists {
  readonly groups: readonly ReplicationGroup[];
  readonly nodes: readonly CacheCluster[] | undefined;
  readonly serverless: readonly ServerlessCache[] | undefined;
  readonly networks: readonly CacheSubnetGroup[] | undefined;
}

/** Normalises the three cache types into one shape. Replication groups come first and serverless caches last. Pure. */
export const normaliseCaches = (region: Region, lists: Lists): Omit<RegionInventory, 'region' | 'globals'> => {
  const { groups, nodes = [], serverless = [], networks = [] } = lists;
  const standaloneNodes = nodes.filter(({ ReplicationGroupId }) => !ReplicationGroupId);
  return {
    clusters: [
      ...groups.map((group) => normaliseGroup(group, { nodes, networks })),
      ...standaloneNodes.filter((node) => !isMemcached(node)).map((node) => normaliseNode(node, networks)),
      ...serverless.filter((cache) => !isMemcached(cache)).map((cache) => normaliseServerlessCache(cache, networks)),
    ].map((cluster) => ({ region, ...cluster })),
    memcached: [
      ...standaloneNodes.filter(isMemcached).flatMap(({ CacheClusterId }) => CacheClusterId ?? []),
      ...serverless.filter(isMemcached).flatMap(({ ServerlessCacheName }) => ServerlessCacheName ?? []),
    ],
    unlisted: [...(lists.nodes ? [] : ['node' as const]), ...(lists.serverless ? [] : ['serverless' as const])],
    subnetGroups: lists.networks
      ?.filter(hasIpv4)
      .map((subnetGroup) => ({ ...toSubnetGroup(subnetGroup), onePerZone: pickOneSubnetPerZone(subnetGroup) })),
  };
};

const isMemcached = ({ Engine }: CacheCluster | ServerlessCache): boolean => Engine?.toLowerCase() === 'memcached';

const normaliseGroup = (
  group: ReplicationGroup,
  { nodes, networks }: { readonly nodes: readonly CacheCluster[]; readonly networks: readonly CacheSubnetGroup[] },
): Omit<Cluster, 'region'> => {
  const members = nodes.filter(({ ReplicationGroupId }) => ReplicationGroupId === group.ReplicationGroupId);
  const nodeHosts = members.flatMap(({ CacheNodes = [] }) =>
    CacheNodes.flatMap(({ Endpoint }) => Endpoint?.Address ?? []),
  );
  return { group, nodeHosts, ...getNodeSettings(members[0], networks) };
};

const normaliseNode = (node: CacheCluster, networks: readonly CacheSubnetGroup[]): Omit<Cluster, 'region'> => ({
  kind: 'node',
  group: {
    ReplicationGroupId: node.CacheClusterId,
    ARN: node.ARN,
    Status: node.CacheClusterStatus,
    CacheNodeType: node.CacheNodeType,
    NetworkType: node.NetworkType,
    TransitEncryptionEnabled: node.TransitEncryptionEnabled,
    AuthTokenEnabled: node.AuthTokenEnabled,
    NodeGroups: [{ PrimaryEndpoint: node.CacheNodes?.[0]?.Endpoint }],
  },
  ...getNodeSettings(node, networks),
  isClassic: !node.CacheSubnetGroupName && (node.CacheSecurityGroups ?? []).length > 0,
});

/**
 * The API does not return a serverless cache's VPC, so it is taken from a subnet group that shares one of its subnets.
 */
const normaliseServerlessCache = (
  cache: ServerlessCache,
  networks: readonly CacheSubnetGroup[],
): Omit<Cluster, 'region'> => {
  const { SubnetIds: subnets = [], SecurityGroupIds: securityGroups = [] } = cache;
  const matchingGroup = networks
    .map(toSubnetGroup)
    .find((group) => group.subnets.some((subnet) => subnets.includes(subnet)));
  return {
    kind: 'serverless',
    group: {
      ReplicationGroupId: cache.ServerlessCacheName,
      ARN: cache.ARN,
      Description: cache.Description,
      // The API reference shows the status in capitals, but recorded responses have it in lowercase.
      Status: cache.Status?.toLowerCase(),
      NetworkType: cache.NetworkType,
      TransitEncryptionEnabled: true,
      UserGroupIds: cache.UserGroupId ? [cache.UserGroupId] : [],
      KmsKeyId: getCustomerKeyArn(cache),
      ConfigurationEndpoint: cache.Endpoint,
    },
    subnetGroup: matchingGroup?.subnetGroup,
    vpc: matchingGroup?.vpc ?? '',
    subnets,
    securityGroups,
  };
};

/** Returns the ARN of the customer managed key. According to the API reference, the response contains the key ID. */
const getCustomerKeyArn = ({ KmsKeyId: key, StorageEncryptionType, ARN }: ServerlessCache): string | undefined => {
  if (!key || StorageEncryptionType === 'sse-elasticache') return undefined;
  const [, partition, , region, account] = ARN?.split(':') ?? [];
  return account && /^(mrk-)?[a-f0-9-]+$/.test(key) ? `arn:${partition}:kms:${region}:${account}:key/${key}` : key;
};

const getNodeSettings = (
  node: CacheCluster | undefined,
  networks: readonly CacheSubnetGroup[],
): Omit<Cluster, 'region' | 'group'> => {
  const network = networks.find(({ CacheSubnetGroupName }) => CacheSubnetGroupName === node?.CacheSubnetGroupName);
  const parameterGroup = node?.CacheParameterGroup?.CacheParameterGroupName;
  return {
    ...toSubnetGroup(network ?? { CacheSubnetGroupName: node?.CacheSubnetGroupName }),
    securityGroups: (node?.SecurityGroups ?? []).flatMap(({ SecurityGroupId }) => SecurityGroupId ?? []),
    parameterGroup: parameterGroup?.startsWith('default.') ? undefined : parameterGroup,
  };
};

const toSubnetGroup = ({ CacheSubnetGroupName, VpcId = '', Subnets = [] }: CacheSubnetGroup): SubnetGroup => ({
  subnetGroup: CacheSubnetGroupName,
  vpc: VpcId,
  subnets: Subnets.flatMap(({ SubnetIdentifier }) => SubnetIdentifier ?? []),
});

const pickOneSubnetPerZone = ({ Subnets = [] }: CacheSubnetGroup): readonly string[] =>
  [...Map.groupBy(Subnets, ({ SubnetAvailabilityZone: zone }) => zone?.Name ?? '')]
    .toSorted(([a], [b]) => a.localeCompare(b))
    .flatMap(([, [firstSubnet]]) => firstSubnet?.SubnetIdentifier ?? []);

const hasIpv4 = ({ SupportedNetworkTypes: types = [] }: CacheSubnetGroup): boolean =>
  types.length === 0 || types.includes('ipv4');
