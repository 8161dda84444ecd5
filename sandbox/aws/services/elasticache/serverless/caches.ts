import type {
  DeleteServerlessCacheRequest,
  DeleteServerlessCacheResponse,
  DescribeServerlessCachesRequest,
  DescribeServerlessCachesResponse,
  ServerlessCache,
} from '@aws-sdk/client-elasticache';
import { AwsError, type Call } from '../../../service.ts';
import { type AccountState, findClusterByKind, listClustersByKind } from '../account-state.ts';
import { startDeletion } from '../delete-cluster.ts';
import { getClusterStatus, getSpecPort, hasEndpoints } from '../describe-clusters.ts';
import { paginateByMarker } from '../describe-global.ts';
import { getClusterNetwork } from '../describe-networks.ts';
import { elasticacheErrors, requireParameter, validateIdentifier } from '../errors.ts';
import type { ClusterSpec, ModelContext } from '../model.ts';
import { buildRegionalArn, getEndpointNames } from '../names.ts';

export const findCache = (state: AccountState, region: string, name: string | undefined): ClusterSpec => {
  const id = requireParameter(name, 'ServerlessCacheName').toLowerCase();
  const cache = findClusterByKind(state, 'serverless', { region, id });
  if (cache) return cache;
  throw new AwsError('ServerlessCacheNotFoundFault', `Serverless cache ${id} not found.`, { status: 404 });
};

export const describeServerlessCaches =
  (state: AccountState) =>
  (input: DescribeServerlessCachesRequest, { region }: Call): DescribeServerlessCachesResponse => {
    const name = input.ServerlessCacheName;
    const caches = name ? [findCache(state, region, name)] : listClustersByKind(state, 'serverless', region);
    const { items, ...pagination } = paginateServerless(caches, input);
    return { ...pagination, ServerlessCaches: items.map((cache) => toServerlessCache(state, cache)) };
  };

export const deleteServerlessCache =
  (state: AccountState) =>
  (input: DeleteServerlessCacheRequest, call: Call): DeleteServerlessCacheResponse => {
    const cluster = findCache(state, call.region, input.ServerlessCacheName);
    const finalSnapshot = input.FinalSnapshotName && validateSnapshotName(input.FinalSnapshotName, 'FinalSnapshotName');
    startDeletion(state, { cluster, finalSnapshot, call, buildError: elasticacheErrors.serverlessState });
    return { ServerlessCache: toServerlessCache(state, cluster) };
  };

export const validateSnapshotName = (name: string | undefined, parameter: string): string =>
  validateIdentifier(requireParameter(name, parameter), parameter, 255);

/** The serverless operations use different pagination members and return 50 items per page. */
export const paginateServerless = <T>(
  allItems: readonly T[],
  { NextToken }: { readonly NextToken?: string | undefined },
): { items: T[]; NextToken?: string } => {
  const { items, Marker } = paginateByMarker(allItems, { MaxRecords: 50, Marker: NextToken });
  return { items, ...(Marker && { NextToken: Marker }) };
};

/** Returns a status in the letter case that `Behaviour` specifies. */
export const applyStatusCase = ({ behaviour }: ModelContext, status: string): string =>
  behaviour.serverlessStates === 'upper' ? status.toUpperCase() : status;

/** The API model has no status for a cache that is taking a snapshot, or for a failed restore. */
const statusOverrides: Readonly<Record<string, string>> = {
  snapshotting: 'available',
  'restore-failed': 'create-failed',
};

export const toServerlessCache = (state: AccountState, cache: ClusterSpec): ServerlessCache => {
  const status = getClusterStatus(state, cache);
  const [major = '8', minor = '0'] = cache.engineVersion?.split('.') ?? [];
  const Address = getEndpointNames(cache).configuration;
  const { subnets, securityGroups } = getClusterNetwork(state.core, cache);
  return {
    ServerlessCacheName: cache.id,
    Description: cache.description ?? '',
    CreateTime: new Date(cache.createdAt ?? Date.UTC(2026, 0)),
    Status: applyStatusCase(state.core, statusOverrides[status] ?? status),
    Engine: cache.engine ?? 'valkey',
    MajorEngineVersion: major,
    FullEngineVersion: `${major}.${minor}`,
    ...(cache.kmsKey && { KmsKeyId: cache.kmsKey }),
    ...(cache.userGroups && { UserGroupId: cache.userGroups[0] }),
    ...(hasEndpoints(status) && {
      Endpoint: { Address, Port: getSpecPort(cache) },
      // A real server only has one port.
      ReaderEndpoint: { Address, Port: state.core.dataPlane.serverlessPort ? getSpecPort(cache) : 6380 },
    }),
    SecurityGroupIds: [...securityGroups],
    SubnetIds: [...subnets],
    SnapshotRetentionLimit: 0,
    NetworkType: 'ipv4',
    ...cache.serverless,
    ARN: buildRegionalArn(state.core.account, cache.region, `serverlesscache:${cache.id}`),
  };
};
