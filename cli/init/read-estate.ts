import {
  DescribeCacheClustersCommand,
  DescribeCacheSubnetGroupsCommand,
  DescribeGlobalReplicationGroupsCommand,
  DescribeReplicationGroupsCommand,
  DescribeServerlessCachesCommand,
  ElastiCacheClient,
} from '@aws-sdk/client-elasticache';
import { allItems, type Listing } from '../../functions/aws/paginate.ts';
import type { Region } from '../../functions/contract/region.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { type Aws, askInTime } from '../aws/reach-aws.ts';
import { cachesIn } from './caches-in.ts';
import type { RegionEstate } from './inventory.ts';
import { despiteThrottling, type Unread } from './unread.ts';

/**
 * Reads all caches in one Region. If one list call fails, only its items are missing. If the replication groups cannot
 * be listed, no inventory is returned. Read-only, and never rejects.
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

/** Returns a warning for each Global Datastore member whose Region could not be read. Pure. */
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
