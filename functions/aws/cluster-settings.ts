import {
  DescribeCacheClustersCommand,
  DescribeCacheParametersCommand,
  DescribeUserGroupsCommand,
  DescribeUsersCommand,
  ElastiCacheClient,
} from '@aws-sdk/client-elasticache';
import type { Adapter } from '../middleware/runtime.ts';
import type { ClusterSettings } from '../ports.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { readWhileThrottled, whileThrottled } from '../shared/while-throttled.ts';
import { createClientCache } from './clients.ts';
import { allItems } from './paginate.ts';
import { ignoreError, requireField } from './responses.ts';
import { singleAttemptTopology } from './topology.ts';

/**
 * Each call makes a single short attempt, because an operator may be waiting for a dry run. All datastores make these
 * calls in the same second.
 */
export const clusterSettings: Adapter<ClusterSettings> = (runtime) => {
  const clients = createClientCache(runtime, (options) => new ElastiCacheClient(options));
  const { readMember } = singleAttemptTopology(runtime);
  return {
    memberOf: async (region, id) => {
      const read = await readWhileThrottled(runtime, () => readMember(region, id));
      if (read.outcome === 'refused') throw Object.assign(new Error(read.detail), { name: read.code });
      return valueIfAnswered(read);
    },

    parametersOf: async (CacheClusterId) => {
      const client = clients(runtime.settings.region, 'there');
      const { CacheClusters } = await whileThrottled(runtime, () =>
        client.send(new DescribeCacheClustersCommand({ CacheClusterId })),
      );
      const name = requireField(CacheClusters?.[0]?.CacheParameterGroup?.CacheParameterGroupName, 'a parameter group');
      const all = await allItems('Parameters', (Marker) =>
        whileThrottled(runtime, () =>
          client.send(new DescribeCacheParametersCommand({ CacheParameterGroupName: name, Marker })),
        ),
      );
      return { name, values: new Map(all.map((each) => [each.ParameterName, each.ParameterValue])) };
    },

    usersOf: async (region, id) =>
      (await whileThrottled(runtime, () => readUserGroup(clients(region, 'there'), id)))?.users ?? [],
  };
};

/** Reads a user group and the names of its users. Undefined if the group does not exist. */
export const readUserGroup = async (client: ElastiCacheClient, id: string) => {
  const command = new DescribeUserGroupsCommand({ UserGroupId: id.toLowerCase() });
  const [group] = (await ignoreError('UserGroupNotFoundFault', client.send(command)))?.UserGroups ?? [];
  if (!group) return undefined;
  // A group lists the IDs of its users, and a user's name may differ from its ID.
  const all = await allItems('Users', (Marker) => client.send(new DescribeUsersCommand({ Marker })));
  const users = all.filter(({ UserId = '' }) => group.UserIds?.includes(UserId));
  return { status: requireField(group.Status, 'a status'), users: users.flatMap(({ UserName }) => UserName ?? []) };
};
