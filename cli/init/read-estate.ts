import {
  DescribeCacheClustersCommand,
  DescribeCacheSubnetGroupsCommand,
  DescribeGlobalReplicationGroupsCommand,
  DescribeReplicationGroupsCommand,
  DescribeServerlessCachesCommand,
  ElastiCacheClient,
  type GlobalReplicationGroup,
  type ReplicationGroup,
} from '@aws-sdk/client-elasticache';
import { allItems, type Listing } from '../../functions/aws/paginate.ts';
import type { Kind } from '../../functions/contract/backups.ts';
import type { Region } from '../../functions/contract/region.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { type Aws, askInTime } from '../aws/reach-aws.ts';
import { cachesIn } from './caches-in.ts';
import { despiteThrottling, type Unread } from './unread.ts';

/** Where a cluster runs. What could not be read is empty. */
export interface Network {
  readonly subnetGroup?: string | undefined;
  readonly vpc: string;
  readonly subnets: readonly string[];
  readonly securityGroups: readonly string[];
}

/** A replication group, a lone node or a serverless cache, and its network. */
export interface Cluster extends Network {
  readonly region: Region;
  /** Absent for a replication group. */
  readonly kind?: Kind;
  /** For another kind: the same facts under the names that a replication group has for them. */
  readonly group: ReplicationGroup;
  /** The endpoints of the single nodes of a replication group. */
  readonly nodeHosts?: readonly string[];
  /** Absent for a default group, which every Region has. */
  readonly parameterGroup?: string | undefined;
  /** A node of EC2-Classic is in no VPC. */
  readonly isClassic?: boolean;
}

export interface SubnetGroup extends Omit<Network, 'securityGroups'> {
  /** One subnet of each Availability Zone. */
  readonly onePerZone?: readonly string[];
}

/** The caches of one Region. */
export interface RegionEstate {
  readonly region: Region;
  /** Undefined if they could not be listed. */
  readonly globals: readonly GlobalReplicationGroup[] | undefined;
  /** Those of Valkey and Redis OSS. */
  readonly clusters: readonly Cluster[];
  /** The ids of the caches of Memcached, serverless or not. */
  readonly memcached: readonly string[];
  /** The kinds of cache that could not be listed. */
  readonly unlisted?: readonly Kind[];
  /** Those with IPv4, which a restored cluster needs. Undefined if they could not be listed. */
  readonly subnetGroups?: readonly SubnetGroup[] | undefined;
}

/**
 * Reads all caches of one Region. A list that fails costs only what is in it. There is no estate if the clusters cannot
 * be listed. Changes nothing, and never rejects.
 */
export const readEstate = async (
  aws: Aws,
  region: Region,
): Promise<{ readonly estate?: RegionEstate; readonly unread: readonly Unread[] }> => {
  const client = aws.connect(ElastiCacheClient, region);
  const list = <Member extends string, Page extends Listing<Member>>(
    member: Member,
    ask: (Marker: string | undefined) => Promise<Page>,
  ) => askInTime(aws, region, () => allItems(member, (marker) => despiteThrottling(() => ask(marker))));
  const [groups, globals, nodes, networks, serverless] = await Promise.all([
    list('ReplicationGroups', (Marker) => client.send(new DescribeReplicationGroupsCommand({ Marker }))),
    list('GlobalReplicationGroups', (Marker) =>
      client.send(new DescribeGlobalReplicationGroupsCommand({ ShowMemberInfo: true, Marker })),
    ),
    list('CacheClusters', (Marker) =>
      client.send(new DescribeCacheClustersCommand({ ShowCacheNodeInfo: true, Marker })),
    ),
    list('CacheSubnetGroups', (Marker) => client.send(new DescribeCacheSubnetGroupsCommand({ Marker }))),
    list('ServerlessCaches', async (NextToken) => {
      const page = await client.send(new DescribeServerlessCachesCommand({ NextToken }));
      return { ...page, Marker: page.NextToken };
    }),
  ]);
  if (groups.outcome !== 'answered') return { unread: [{ what: 'the caches', region, detail: groups.detail }] };
  const caches = cachesIn(region, {
    groups: groups.value,
    nodes: valueIfAnswered(nodes),
    serverless: valueIfAnswered(serverless),
    networks: valueIfAnswered(networks),
  });
  const lists = {
    'the Global Datastores': globals,
    'the nodes': nodes,
    'the subnet groups': networks,
    'the serverless caches': serverless,
  };
  const unread = Object.entries(lists).flatMap(([what, list]) =>
    list.outcome === 'answered' ? [] : [{ what, region, detail: list.detail }],
  );
  return { estate: { region, globals: valueIfAnswered(globals), ...caches }, unread };
};

/** One line for each member of a Global Datastore whose Region could not be read. Pure. */
export const unreadMembersIn = (estates: readonly RegionEstate[]): readonly string[] => [
  ...new Set(
    estates
      .flatMap(({ globals = [] }) => globals)
      .flatMap(({ GlobalReplicationGroupId: id, Members = [] }) =>
        Members.flatMap(({ ReplicationGroupRegion: member }) =>
          estates.some(({ region }) => region === member)
            ? []
            : `${id} has a member in ${member}, which could not be read: fill in its network`,
        ),
      ),
  ),
];
