import type { CreateServerlessCacheRequest, CreateServerlessCacheResponse } from '@aws-sdk/client-elasticache';
import { AwsError, type Call } from '../../../service.ts';
import type { Content } from '../../s3.ts';
import { type AccountState, clustersOfKind, findOfKind } from '../account-state.ts';
import { fileAt, refuseForNow, startCreation } from '../create-cluster.ts';
import type { Core, NewCluster, ServerlessSettings } from '../model.ts';
import { layoutOfKind } from '../names.ts';
import { identifier, refusals, required } from '../refusals.ts';
import { tagsAndLogsOf } from '../tags-and-logs.ts';
import { shownCache } from './caches.ts';

/** User guide "Quotas for ElastiCache". */
const cachesPerRegion = 40;

/** The latest version is the default. */
const majorVersions: Readonly<Record<string, readonly string[]>> = { valkey: ['7', '8', '9'], redis: ['7'] };

/**
 * The cache goes from `creating` to `available` or `create-failed`. `Behaviour.serverlessFromS3` determines its data.
 */
export const createServerlessCache =
  (state: AccountState) =>
  (input: CreateServerlessCacheRequest, call: Call): CreateServerlessCacheResponse => {
    const { core } = state;
    const { region } = call;
    const id = identifier(required(input.ServerlessCacheName, 'ServerlessCacheName'), 'ServerlessCacheName');
    refuseForNow(core);
    if (findOfKind(state, 'serverless', { region, id }))
      throw new AwsError('ServerlessCacheAlreadyExistsFault', `Serverless cache ${id} already exists.`);
    if (clustersOfKind(state, 'serverless', region).length >= cachesPerRegion)
      throw new AwsError('ServerlessCacheQuotaForCustomerExceededFault', `${region} has ${cachesPerRegion} caches.`);
    refuseFlaws(core, input);
    const port = core.backing.portOfServerless?.({ region, id });
    const cache = { ...orderOf(core, input), ...(port !== undefined && { port }), region, id };
    const files = input.SnapshotArnsToRestore ?? [];
    const fails = files.length > 0 && core.behaviour.serverlessFromS3 === 'create-failed';
    startCreation(state, { cluster: cache, contents: loadedFrom(core, files, call), fails });
    return { ServerlessCache: shownCache(state, cache) };
  };

const loadedFrom = (core: Core, arns: readonly string[], call: Call): readonly Content[] => {
  const { serverlessFromS3 } = core.behaviour;
  if (arns.length > 0 && serverlessFromS3 === 'refused')
    throw refusals.value(`${arns[0]} is not the ARN of a snapshot.`);
  const contents = arns.map((arn) => fileAt(core, arn, call));
  if (serverlessFromS3 === 'empty') return [];
  return serverlessFromS3 === 'first-file' ? contents.slice(0, 1) : contents;
};

const orderOf = (core: Core, input: CreateServerlessCacheRequest): Omit<NewCluster, 'id' | 'region'> => {
  const { Description: description = '', UserGroupId, KmsKeyId } = input;
  const engine = required(input.Engine, 'Engine').toLowerCase();
  const offered = majorVersions[engine] ?? [];
  const major = input.MajorEngineVersion ?? offered.at(-1) ?? '';
  if (!offered.includes(major) || core.behaviour.flaws[`${engine} ${major}`])
    throw refusals.value(`${engine} has no major version ${major} for serverless caches.`);
  if (description.length > 255) throw refusals.value('The Description may have at most 255 characters.');
  return {
    ...layoutOfKind('serverless'),
    tls: true,
    description,
    createdAt: core.clock.now(),
    engine,
    engineVersion: `${major}.1`,
    tags: tagsAndLogsOf(core, input).tags ?? {},
    ...(UserGroupId !== undefined && { userGroups: [UserGroupId] }),
    ...(KmsKeyId !== undefined && { kmsKey: KmsKeyId }),
    serverless: settingsOf(input),
  };
};

const settingsOf = (input: CreateServerlessCacheRequest): ServerlessSettings => {
  const { CacheUsageLimits, SubnetIds, SecurityGroupIds, SnapshotRetentionLimit = 0, DailySnapshotTime } = input;
  const { DataStorage, ECPUPerSecond } = CacheUsageLimits ?? {};
  if (SnapshotRetentionLimit > 35) throw refusals.value('The SnapshotRetentionLimit may be at most 35 days.');
  if (DataStorage && DataStorage.Unit !== 'GB') throw refusals.value('The unit of DataStorage must be GB.');
  // Zero removes a limit. https://github.com/hashicorp/terraform-provider-aws/issues/35648
  if ([ECPUPerSecond?.Minimum, ECPUPerSecond?.Maximum].some((limit) => limit && (limit < 1000 || limit > 15_000_000)))
    throw refusals.value('Invalid value for ECPUPerSecond limit. Must be between 1000 and 15000000.');
  return {
    SnapshotRetentionLimit,
    ...(CacheUsageLimits && { CacheUsageLimits }),
    ...(SubnetIds && { SubnetIds }),
    ...(SecurityGroupIds && { SecurityGroupIds }),
    ...(DailySnapshotTime && { DailySnapshotTime }),
  };
};

/** The API model only has dedicated errors for the user group. */
const refuseFlaws = ({ behaviour: { flaws } }: Core, input: CreateServerlessCacheRequest): void => {
  const { UserGroupId = '', SubnetIds = [], SecurityGroupIds = [], KmsKeyId = '' } = input;
  if (flaws[UserGroupId] === 'absent')
    throw new AwsError('UserGroupNotFound', `User group ${UserGroupId} not found.`, { status: 404 });
  if (flaws[UserGroupId]) throw new AwsError('InvalidUserGroupState', `User group ${UserGroupId} is not active.`);
  const flawed = [...SubnetIds, ...SecurityGroupIds, KmsKeyId].find((name) => flaws[name]);
  if (flawed) throw refusals.value(`${flawed} does not exist or cannot be used for this cache.`);
};
