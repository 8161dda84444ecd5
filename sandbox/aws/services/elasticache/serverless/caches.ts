import type {
  DeleteServerlessCacheRequest,
  DeleteServerlessCacheResponse,
  DescribeServerlessCachesRequest,
  DescribeServerlessCachesResponse,
  ServerlessCache,
} from '@aws-sdk/client-elasticache';
import { AwsError, type Call } from '../../../service.ts';
import { type AccountState, clustersOfKind, findOfKind } from '../account-state.ts';
import { startDeletion } from '../delete-cluster.ts';
import { clusterExists, portOf, statusOf } from '../describe-clusters.ts';
import { page } from '../describe-global.ts';
import { networkOf, subnetIds } from '../describe-networks.ts';
import type { ClusterSpec, Core } from '../model.ts';
import { endpointNames, regionalArn } from '../names.ts';
import { identifier, refusals, required } from '../refusals.ts';

export const findCache = (state: AccountState, region: string, name: string | undefined): ClusterSpec => {
  const id = required(name, 'ServerlessCacheName').toLowerCase();
  const cache = findOfKind(state, 'serverless', { region, id });
  if (cache) return cache;
  throw new AwsError('ServerlessCacheNotFoundFault', `Serverless cache ${id} not found.`, { status: 404 });
};

export const describeServerlessCaches =
  (state: AccountState) =>
  (input: DescribeServerlessCachesRequest, { region }: Call): DescribeServerlessCachesResponse => {
    const name = input.ServerlessCacheName;
    const caches = name ? [findCache(state, region, name)] : clustersOfKind(state, 'serverless', region);
    const { items, ...more } = pageOf(caches, input);
    return { ...more, ServerlessCaches: items.map((cache) => shownCache(state, cache)) };
  };

export const deleteServerlessCache =
  (state: AccountState) =>
  (input: DeleteServerlessCacheRequest, call: Call): DeleteServerlessCacheResponse => {
    const cluster = findCache(state, call.region, input.ServerlessCacheName);
    const finalSnapshot = input.FinalSnapshotName && snapshotName(input.FinalSnapshotName, 'FinalSnapshotName');
    startDeletion(state, { cluster, finalSnapshot, call, refuse: refusals.serverlessState });
    return { ServerlessCache: shownCache(state, cluster) };
  };

export const snapshotName = (name: string | undefined, parameter: string): string =>
  identifier(required(name, parameter), parameter, 255);

/** The serverless operations use different pagination members and return 50 items per page. */
export const pageOf = <T>(
  all: readonly T[],
  { NextToken }: { readonly NextToken?: string | undefined },
): { items: T[]; NextToken?: string } => {
  const { items, Marker } = page(all, { MaxRecords: 50, Marker: NextToken });
  return { items, ...(Marker && { NextToken: Marker }) };
};

/** Returns a status in the letter case that `Behaviour` specifies. */
export const spelled = ({ behaviour }: Core, status: string): string =>
  behaviour.serverlessStates === 'upper' ? status.toUpperCase() : status;

/** The API model has no status for a cache that is taking a snapshot, or for a failed restore. */
const shownAs: Readonly<Record<string, string>> = { snapshotting: 'available', 'restore-failed': 'create-failed' };

export const shownCache = (state: AccountState, cache: ClusterSpec): ServerlessCache => {
  const status = statusOf(state, cache);
  const [major = '8', minor = '0'] = cache.engineVersion?.split('.') ?? [];
  const Address = endpointNames(cache).configuration;
  return {
    ServerlessCacheName: cache.id,
    Description: cache.description ?? '',
    CreateTime: new Date(cache.createdAt ?? Date.UTC(2026, 0)),
    Status: spelled(state.core, shownAs[status] ?? status),
    Engine: cache.engine ?? 'valkey',
    MajorEngineVersion: major,
    FullEngineVersion: `${major}.${minor}`,
    ...(cache.kmsKey && { KmsKeyId: cache.kmsKey }),
    ...(cache.userGroups && { UserGroupId: cache.userGroups[0] }),
    ...(clusterExists(status) && {
      Endpoint: { Address, Port: portOf(cache) },
      // A real server only has one port.
      ReaderEndpoint: { Address, Port: state.core.backing.portOfServerless ? portOf(cache) : 6380 },
    }),
    SecurityGroupIds: networkOf.SecurityGroups?.flatMap(({ SecurityGroupId }) => SecurityGroupId ?? []),
    SubnetIds: [...subnetIds],
    SnapshotRetentionLimit: 0,
    NetworkType: 'ipv4',
    ...cache.serverless,
    ARN: regionalArn(state.core.account, cache.region, `serverlesscache:${cache.id}`),
  };
};
