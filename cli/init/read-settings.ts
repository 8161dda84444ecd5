import {
  DescribeCacheParameterGroupsCommand,
  DescribeUserGroupsCommand,
  DescribeUsersCommand,
  ElastiCacheClient,
  type User,
} from '@aws-sdk/client-elasticache';
import { DescribeKeyCommand, KMSClient } from '@aws-sdk/client-kms';
import { allItems } from '../../functions/aws/paginate.ts';
import { type Aws, askInTime } from '../aws/reach-aws.ts';
import type { Candidate } from './cache-names.ts';
import type { Found } from './compose-config.ts';
import type { Cluster } from './inventory.ts';
import { despiteThrottling, type Unread } from './unread.ts';

/** A cache to back up, with its recovery Region if the user specified one. */
export interface Planned extends Candidate {
  readonly away: string | undefined;
}

/** A planned cache, plus related settings from the account. Values that could not be read are absent. */
export interface Surveyed extends Planned {
  /** The users in the cluster's user group. */
  readonly users?: readonly User[] | undefined;
  /** The equivalent parameter group, user group and KMS key in the recovery Region. */
  readonly abroad: Readonly<Partial<Record<'parameterGroup' | 'userGroup' | 'kmsKey', string | undefined>>>;
}

interface Survey {
  readonly caches: readonly Surveyed[];
  /** The users of each Global Datastore member. */
  readonly users: ReadonlyMap<Cluster, Surveyed['users']>;
  readonly unread: readonly Unread[];
}

/** Looks up only the resources that these clusters use, fetching each list once. Read-only, and never rejects. */
export const survey = async (
  aws: Aws,
  { planned, found }: { readonly planned: readonly Planned[]; readonly found: readonly Found[] },
): Promise<Survey> => {
  const unread: Unread[] = [];
  const once = <T>(what: string, call: (aws: Aws, region: string) => Promise<T>) => {
    const answers = new Map<string, Promise<T | undefined>>();
    return (region: string): Promise<T | undefined> => {
      const answer = answers.get(region) ?? read(what, region, () => call(aws, region));
      answers.set(region, answer);
      return answer;
    };
  };
  const read = async <T>(what: string, region: string, call: () => Promise<T>): Promise<T | undefined> => {
    const result = await askInTime(aws, region, call);
    if (result.outcome === 'answered') return result.value;
    if (!unread.some((each) => each.what === what && each.region === region))
      unread.push({ what, region, detail: result.detail });
    return undefined;
  };
  const users = once('the users', usersIn);
  const userGroups = once('the user groups', userGroupsIn);
  const parameterGroups = once('the parameter groups', parameterGroupsIn);

  const usersOf = async ({ region, group: { UserGroupIds: [own] = [] } }: Cluster) =>
    own ? (await users(region))?.filter(({ UserGroupIds = [] }) => UserGroupIds.includes(own)) : undefined;
  const surveyed = async (cache: Planned): Promise<Surveyed> => {
    const { away, cluster } = cache;
    const { UserGroupIds: [userGroup] = [], KmsKeyId: key } = cluster.group;
    const alsoAbroad = async (name: string | undefined, list: typeof userGroups) =>
      away && name && (await list(away))?.includes(name) ? name : undefined;
    return {
      ...cache,
      users: await usersOf(cluster),
      abroad: {
        parameterGroup: await alsoAbroad(cluster.parameterGroup, parameterGroups),
        userGroup: await alsoAbroad(userGroup, userGroups),
        kmsKey: away && key && (await read('the KMS replica keys', away, () => replicaOf(aws, key, away))),
      },
    };
  };
  const members = found.flatMap(({ clusters }) => clusters).map(async (each) => [each, await usersOf(each)] as const);
  return { caches: await Promise.all(planned.map(surveyed)), users: new Map(await Promise.all(members)), unread };
};

const usersIn = (aws: Aws, region: string): Promise<readonly User[]> => {
  const client = aws.connect(ElastiCacheClient, region);
  return allItems('Users', (Marker) => despiteThrottling(() => client.send(new DescribeUsersCommand({ Marker }))));
};

const userGroupsIn = async (aws: Aws, region: string): Promise<readonly string[]> => {
  const client = aws.connect(ElastiCacheClient, region);
  const groups = await allItems('UserGroups', (Marker) =>
    despiteThrottling(() => client.send(new DescribeUserGroupsCommand({ Marker }))),
  );
  return groups.flatMap(({ UserGroupId }) => UserGroupId ?? []);
};

const parameterGroupsIn = async (aws: Aws, region: string): Promise<readonly string[]> => {
  const client = aws.connect(ElastiCacheClient, region);
  const groups = await allItems('CacheParameterGroups', (Marker) =>
    despiteThrottling(() => client.send(new DescribeCacheParameterGroupsCommand({ Marker }))),
  );
  return groups.flatMap(({ CacheParameterGroupName }) => CacheParameterGroupName ?? []);
};

/**
 * Returns the ARN of a multi-Region key's replica, if it exists and is enabled. The two ARNs differ only in the Region.
 * https://docs.aws.amazon.com/kms/latest/developerguide/multi-region-keys-overview.html
 */
const replicaOf = async (aws: Aws, key: string, region: string): Promise<string | undefined> => {
  if (!key.includes(':key/mrk-')) return undefined;
  const KeyId = key.split(':').with(3, region).join(':');
  try {
    const client = aws.connect(KMSClient, region);
    const { KeyMetadata } = await despiteThrottling(() => client.send(new DescribeKeyCommand({ KeyId })));
    return KeyMetadata?.Enabled ? KeyId : undefined;
  } catch (error) {
    if (Object(error).name === 'NotFoundException') return undefined;
    throw error;
  }
};
