import type { CreateServerlessCacheRequest, CreateServerlessCacheResponse } from '@aws-sdk/client-elasticache';
import { AwsError, type Call } from '../../../service.ts';
import type { ObjectContent } from '../../s3.ts';
import { type AccountState, findClusterByKind, listClustersByKind } from '../account-state.ts';
import { readSeedFile, rejectIfCreationDeferred, startCreation } from '../create-cluster.ts';
import { elasticacheErrors, requireParameter, validateIdentifier } from '../errors.ts';
import type { ModelContext, NewCluster, ServerlessSettings } from '../model.ts';
import { getLayoutForKind } from '../names.ts';
import { parseTagsAndLogs } from '../tags-and-logs.ts';
import { toServerlessCache } from './caches.ts';

/** User guide "Quotas for ElastiCache". */
const cachesPerRegion = 40;

/** The latest version is the default. */
const majorVersions: Readonly<Record<string, readonly string[]>> = { valkey: ['7', '8', '9'], redis: ['7'] };

/**
 * The cache goes from `creating` to `available` or `create-failed`. `Behaviour.serverlessFromS3` controls which data is
 * loaded into it.
 */
export const createServerlessCache =
  (state: AccountState) =>
  (input: CreateServerlessCacheRequest, call: Call): CreateServerlessCacheResponse => {
    const { core: context } = state;
    const { region } = call;
    const id = validateIdentifier(
      requireParameter(input.ServerlessCacheName, 'ServerlessCacheName'),
      'ServerlessCacheName',
    );
    rejectIfCreationDeferred(context);
    if (findClusterByKind(state, 'serverless', { region, id }))
      throw new AwsError('ServerlessCacheAlreadyExistsFault', `Serverless cache ${id} already exists.`);
    if (listClustersByKind(state, 'serverless', region).length >= cachesPerRegion)
      throw new AwsError('ServerlessCacheQuotaForCustomerExceededFault', `${region} has ${cachesPerRegion} caches.`);
    rejectUnusableResources(context, input);
    const port = context.dataPlane.serverlessPort?.({ region, id });
    const cache = { ...parseCreateRequest(context, input), ...(port !== undefined && { port }), region, id };
    const files = input.SnapshotArnsToRestore ?? [];
    const shouldFail = files.length > 0 && context.behaviour.serverlessFromS3 === 'create-failed';
    startCreation(state, { cluster: cache, contents: readSeedFiles(context, files, call), fails: shouldFail });
    return { ServerlessCache: toServerlessCache(state, cache) };
  };

const readSeedFiles = (context: ModelContext, arns: readonly string[], call: Call): readonly ObjectContent[] => {
  const { serverlessFromS3 } = context.behaviour;
  if (arns.length > 0 && serverlessFromS3 === 'refused')
    throw elasticacheErrors.value(`${arns[0]} is not the ARN of a snapshot.`);
  const contents = arns.map((arn) => readSeedFile(context, arn, call));
  if (serverlessFromS3 === 'empty') return [];
  return serverlessFromS3 === 'first-file' ? contents.slice(0, 1) : contents;
};

const parseCreateRequest = (
  context: ModelContext,
  input: CreateServerlessCacheRequest,
): Omit<NewCluster, 'id' | 'region'> => {
  const { Description: description = '', UserGroupId, KmsKeyId } = input;
  const engine = requireParameter(input.Engine, 'Engine').toLowerCase();
  const supportedVersions = majorVersions[engine] ?? [];
  const major = input.MajorEngineVersion ?? supportedVersions.at(-1) ?? '';
  if (!supportedVersions.includes(major) || context.behaviour.resourceFaults[`${engine} ${major}`])
    throw elasticacheErrors.value(`${engine} has no major version ${major} for serverless caches.`);
  if (description.length > 255) throw elasticacheErrors.value('The Description may have at most 255 characters.');
  return {
    ...getLayoutForKind('serverless'),
    tls: true,
    description,
    createdAt: context.clock.now(),
    engine,
    engineVersion: `${major}.1`,
    tags: parseTagsAndLogs(context, input).tags ?? {},
    ...(UserGroupId !== undefined && { userGroups: [UserGroupId] }),
    ...(KmsKeyId !== undefined && { kmsKey: KmsKeyId }),
    placement: { subnets: input.SubnetIds ?? [], securityGroups: input.SecurityGroupIds ?? [] },
    serverless: parseSettings(input),
  };
};

const parseSettings = (input: CreateServerlessCacheRequest): ServerlessSettings => {
  const { CacheUsageLimits, SubnetIds, SecurityGroupIds, SnapshotRetentionLimit = 0, DailySnapshotTime } = input;
  const { DataStorage, ECPUPerSecond } = CacheUsageLimits ?? {};
  if (SnapshotRetentionLimit > 35) throw elasticacheErrors.value('The SnapshotRetentionLimit may be at most 35 days.');
  if (DataStorage && DataStorage.Unit !== 'GB') throw elasticacheErrors.value('The unit of DataStorage must be GB.');
  // Zero removes a limit. https://github.com/hashicorp/terraform-provider-aws/issues/35648
  if ([ECPUPerSecond?.Minimum, ECPUPerSecond?.Maximum].some((limit) => limit && (limit < 1000 || limit > 15_000_000)))
    throw elasticacheErrors.value('Invalid value for ECPUPerSecond limit. Must be between 1000 and 15000000.');
  return {
    SnapshotRetentionLimit,
    ...(CacheUsageLimits && { CacheUsageLimits }),
    ...(SubnetIds && { SubnetIds }),
    ...(SecurityGroupIds && { SecurityGroupIds }),
    ...(DailySnapshotTime && { DailySnapshotTime }),
  };
};

/** The API model only has dedicated errors for the user group. */
const rejectUnusableResources = (
  { behaviour: { resourceFaults } }: ModelContext,
  input: CreateServerlessCacheRequest,
): void => {
  const { UserGroupId = '', SubnetIds = [], SecurityGroupIds = [], KmsKeyId = '' } = input;
  if (resourceFaults[UserGroupId] === 'absent')
    throw new AwsError('UserGroupNotFound', `User group ${UserGroupId} not found.`, { status: 404 });
  if (resourceFaults[UserGroupId])
    throw new AwsError('InvalidUserGroupState', `User group ${UserGroupId} is not active.`);
  const unusableResource = [...SubnetIds, ...SecurityGroupIds, KmsKeyId].find((name) => resourceFaults[name]);
  if (unusableResource)
    throw elasticacheErrors.value(`${unusableResource} does not exist or cannot be used for this cache.`);
};
