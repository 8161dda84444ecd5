import {
  type CacheUsageLimits,
  CreateServerlessCacheCommand,
  DeleteServerlessCacheCommand,
  DescribeServerlessCachesCommand,
  type ElastiCacheClient,
  type ServerlessCache,
} from '@aws-sdk/client-elasticache';
import type { ClusterView } from '../../backup-ports.ts';
import type { Engine, Limits } from '../../contract/manifest.ts';
import type { CreateClusterRequest } from '../../contract/restore.ts';
import type { MemberView } from '../../views.ts';
import { requireField } from '../responses.ts';
import { buildClusterDescription, parseClusterDescription } from './description.ts';
import { toEngine, toRequestTags, toSnapshotArns } from './group.ts';

/**
 * Serverless caches. Every read throws if the cache does not exist.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/APIReference/API_CreateServerlessCache.html
 */

export const readServerless = async (client: ElastiCacheClient, name: string): Promise<ClusterView> => {
  const cache = await describeCache(client, name);
  const { SnapshotRetentionLimit, DailySnapshotTime, UserGroupId, KmsKeyId = '', NetworkType = 'ipv4' } = cache;
  return {
    kind: 'serverless',
    status: normalizeServerlessStatus(cache.Status),
    ...parseClusterDescription(cache.Description),
    settings: {
      tls: true,
      limits: toLimits(cache.CacheUsageLimits),
      ...(SnapshotRetentionLimit !== undefined && { snapshotRetentionDays: SnapshotRetentionLimit }),
      ...(DailySnapshotTime && { dailySnapshotTime: DailySnapshotTime }),
      ...(UserGroupId && { userGroup: UserGroupId }),
      ...(KmsKeyId !== '' && { kmsKey: KmsKeyId }),
      ...(NetworkType !== 'ipv4' && { networkType: NetworkType }),
    },
  };
};

/** Clients see a single-shard cluster, regardless of how many shards ElastiCache runs behind it. */
export const readServerlessMember = async (client: ElastiCacheClient, name: string): Promise<MemberView> => {
  const { Status, Endpoint, ReaderEndpoint, UserGroupId, CreateTime } = await describeCache(client, name);
  const status = normalizeServerlessStatus(Status);
  return {
    status,
    cluster: true,
    ...(Endpoint?.Address && { configuration: Endpoint.Address }),
    port: requireField(Endpoint?.Port, 'a port'),
    ...(ReaderEndpoint?.Port && { readerPort: ReaderEndpoint.Port }),
    shards: [{ id: '0001', status }],
    ...(CreateTime && { createdAt: CreateTime.toISOString() }),
    ...(UserGroupId && { userGroups: [UserGroupId] }),
    nodes: [],
  };
};

export const readServerlessEngine = async (client: ElastiCacheClient, name: string): Promise<Engine> => {
  const cache = await describeCache(client, name);
  return toEngine({ Engine: cache.Engine, EngineVersion: cache.MajorEngineVersion });
};

export const createServerless = (client: ElastiCacheClient, request: CreateClusterRequest): Promise<unknown> =>
  client.send(
    new CreateServerlessCacheCommand({
      ServerlessCacheName: request.replicationGroupId,
      Description: buildClusterDescription(request),
      Engine: request.engine,
      MajorEngineVersion: request.engineVersion.split('.')[0],
      SnapshotArnsToRestore: toSnapshotArns(request),
      SubnetIds: request.subnets,
      SecurityGroupIds: [...request.securityGroups],
      UserGroupId: request.userGroups?.[0]?.toLowerCase(),
      KmsKeyId: request.kmsKey,
      CacheUsageLimits: toUsageLimits(request.kept?.limits),
      SnapshotRetentionLimit: request.kept?.snapshotRetentionDays ?? 1,
      // The time is meaningless without a retention period, and ElastiCache might reject the combination.
      DailySnapshotTime: request.kept?.snapshotRetentionDays === 0 ? undefined : request.kept?.dailySnapshotTime,
      Tags: toRequestTags(request),
    }),
  );

export const removeServerless = (client: ElastiCacheClient, ServerlessCacheName: string): Promise<unknown> =>
  client.send(new DeleteServerlessCacheCommand({ ServerlessCacheName }));

/** The API reference lists serverless cache statuses in upper case, but users report seeing them in lower case. */
export const normalizeServerlessStatus = (status: string | undefined): string =>
  requireField(status, 'a status').toLowerCase();

const describeCache = async (client: ElastiCacheClient, ServerlessCacheName: string): Promise<ServerlessCache> => {
  const { ServerlessCaches } = await client.send(new DescribeServerlessCachesCommand({ ServerlessCacheName }));
  return requireField(ServerlessCaches?.[0], 'the cache');
};

/** A limit that has been removed is reported as zero. */
const toLimits = ({ DataStorage: storage, ECPUPerSecond: ecpu }: CacheUsageLimits = {}): Limits => ({
  ...(storage?.Minimum && { minGb: storage.Minimum }),
  ...(storage?.Maximum && { maxGb: storage.Maximum }),
  ...(ecpu?.Minimum && { minEcpu: ecpu.Minimum }),
  ...(ecpu?.Maximum && { maxEcpu: ecpu.Maximum }),
});

const toUsageLimits = ({ minGb, maxGb, minEcpu, maxEcpu }: Limits = {}): CacheUsageLimits | undefined => {
  const limits: CacheUsageLimits = {
    ...((minGb ?? maxGb) && { DataStorage: { Minimum: minGb, Maximum: maxGb, Unit: 'GB' } }),
    ...((minEcpu ?? maxEcpu) && { ECPUPerSecond: { Minimum: minEcpu, Maximum: maxEcpu } }),
  };
  return Object.keys(limits).length > 0 ? limits : undefined;
};
