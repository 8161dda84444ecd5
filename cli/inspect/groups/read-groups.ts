import {
  DescribeCacheParameterGroupsCommand,
  DescribeCacheParametersCommand,
  DescribeUserGroupsCommand,
  DescribeUsersCommand,
  ElastiCacheClient,
  type Parameter,
  type User,
  type UserGroup,
} from '@aws-sdk/client-elasticache';
import { readAllItems } from '../../../functions/aws/paginate.ts';
import { ignoreError } from '../../../functions/aws/responses.ts';
import type { Region } from '../../../functions/contract/region.ts';
import type { CallResult } from '../../../functions/views.ts';
import { mapWithConcurrency } from '../../aws/concurrency.ts';
import { type Aws, callWithTimeout } from '../../aws/connect-to-aws.ts';
import { retryIfThrottled } from '../../aws/retry-throttled.ts';
import type { Comparison, GroupLocation, GroupPair } from './comparison.ts';

/** A pair with the contents of its groups. They are undefined if a group has no name or does not exist. */
export interface ReadPair<Contents> extends GroupPair {
  readonly wanted: Contents | undefined;
  readonly actual: Contents | undefined;
}

interface Reads<Contents> extends Pick<Comparison, 'failures'> {
  readonly pairs: readonly ReadPair<Contents>[];
}

export interface Parameters {
  readonly family: string | undefined;
  readonly parameters: readonly Parameter[];
}

export interface Users {
  /** Undefined if the group does not exist. */
  readonly group: UserGroup | undefined;
  readonly members: readonly User[];
  readonly allInRegion: readonly User[];
}

/** Read-only, and never rejects. */
export const readParameterGroups = (aws: Aws, pairs: readonly GroupPair[]): Promise<Reads<Parameters>> =>
  readPairs(aws, pairs, (region, name) =>
    ignoreError('CacheParameterGroupNotFoundFault', readParameters(aws.connect(ElastiCacheClient, region), name)),
  );

/** Read-only, and never rejects. */
export const readUserGroups = (aws: Aws, pairs: readonly GroupPair[]): Promise<Reads<Users>> => {
  const getUsers = memoise((region: Region) => listUsers(aws, region));
  return readPairs(aws, pairs, async (region, UserGroupId) => {
    const client = aws.connect(ElastiCacheClient, region);
    const readPage = (Marker: string | undefined) =>
      retryIfThrottled(() => client.send(new DescribeUserGroupsCommand({ UserGroupId, Marker })));
    const [groups, allInRegion] = await Promise.all([
      ignoreError('UserGroupNotFoundFault', readAllItems('UserGroups', readPage)),
      getUsers(region),
    ]);
    const group = groups?.find((entry) => entry.UserGroupId === UserGroupId);
    return { group, members: allInRegion.filter(({ UserId = '' }) => group?.UserIds?.includes(UserId)), allInRegion };
  });
};

export const listUsers = (aws: Aws, region: Region): Promise<readonly User[]> => {
  const client = aws.connect(ElastiCacheClient, region);
  return readAllItems('Users', (Marker) => retryIfThrottled(() => client.send(new DescribeUsersCommand({ Marker }))));
};

const readParameters = async (client: ElastiCacheClient, CacheParameterGroupName: string) => {
  const { CacheParameterGroups: groups } = await retryIfThrottled(() =>
    client.send(new DescribeCacheParameterGroupsCommand({ CacheParameterGroupName })),
  );
  const readPage = (Marker: string | undefined) =>
    retryIfThrottled(() => client.send(new DescribeCacheParametersCommand({ CacheParameterGroupName, Marker })));
  // Only the first call shows whether the group exists. The sandbox lists parameters only for a group that is in use.
  const parameters = await ignoreError('CacheParameterGroupNotFoundFault', readAllItems('Parameters', readPage));
  return { family: groups?.[0]?.CacheParameterGroupFamily, parameters: parameters ?? [] };
};

/** Reads each group once, however many caches share it. ElastiCache stores names in lower case. */
const readPairs = async <Contents>(
  aws: Aws,
  pairs: readonly GroupPair[],
  read: (region: Region, name: string) => Promise<Contents | undefined>,
): Promise<Reads<Contents>> => {
  const readOnce = memoise((region: Region, name: string) => callWithTimeout(aws, region, () => read(region, name)));
  const readGroup = async ({ region, name }: GroupLocation): Promise<CallResult<Contents | undefined>> =>
    name === undefined ? { outcome: 'answered', value: undefined } : readOnce(region, name.toLowerCase());
  const results = await mapWithConcurrency(4, pairs, async (pair): Promise<Reads<Contents>> => {
    const [wanted, actual] = await Promise.all([readGroup(pair.original), readGroup(pair.copy)]);
    if (wanted.outcome === 'answered' && actual.outcome === 'answered')
      return { pairs: [{ ...pair, wanted: wanted.value, actual: actual.value }], failures: [] };
    const toFailure = (result: CallResult<unknown>, { region }: GroupLocation) =>
      result.outcome === 'answered' ? [] : [{ cache: pair.cache, region, detail: result.detail }];
    return { pairs: [], failures: [...toFailure(wanted, pair.original), ...toFailure(actual, pair.copy)] };
  });
  return { pairs: results.flatMap((result) => result.pairs), failures: results.flatMap(({ failures }) => failures) };
};

const memoise = <Keys extends readonly string[], T>(read: (...keys: Keys) => Promise<T>): typeof read => {
  const results = new Map<string, Promise<T>>();
  return (...keys) => {
    const result = results.get(keys.join()) ?? read(...keys);
    results.set(keys.join(), result);
    return result;
  };
};
