import { listClusterIdsInRegion } from '../../../functions/contract/backup-clusters.ts';
import type { Restore } from '../../../functions/contract/backups.ts';
import { createArnBuilder, listLocalCaches, type RegionContext } from '../region-context.ts';
import { combineGrants, type Grant, grant } from './grant.ts';
import { isServerless } from './kinds.ts';
import { connectNodes, listTestClusters } from './restore-tests.ts';

/** The permissions that a restore needs to create its cluster. */

/**
 * A backup inherits its cluster's tags, so AWS lists `AddTagsToResource` as a dependent action of each of these calls.
 * https://docs.aws.amazon.com/service-authorization/latest/reference/list_amazonelasticache.html
 */
export const withTags = (action: string): string[] => [`elasticache:${action}`, 'elasticache:AddTagsToResource'];

/**
 * ElastiCache uses a customer managed key with the caller's permissions. AWS requires both service names.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/at-rest-encryption.html
 */
export const kmsViaElastiCache = ({ region }: RegionContext) => ({
  sid: 'UseKeys',
  actions: ['kms:DescribeKey', 'kms:CreateGrant', 'kms:GenerateDataKey', 'kms:Decrypt'],
  conditions: {
    StringEquals: { 'kms:ViaService': ['elasticache', 'dax'].map((service) => `${service}.${region}.amazonaws.com`) },
  },
});

/** Allows creating the configured clusters and the test clusters, with their users and keys. */
export const restoreClusters = (context: RegionContext): Grant => {
  const { region } = context;
  const targets = listLocalCaches(context).flatMap(([, cache]) => {
    const settings = cache.restore[region];
    return settings ? listClusterIdsInRegion(cache, region).map((id) => ({ id, settings, cache })) : [];
  });
  const groups = targets.filter(({ cache }) => !isServerless(cache));
  const serverlessTargets = targets.filter(({ cache }) => isServerless(cache));
  return combineGrants(
    ...(groups.length > 0 ? [restoreGroups(context, groups), connectNodes] : []),
    ...(serverlessTargets.length > 0
      ? [restoreServerless(context, serverlessTargets), connectServerless(context)]
      : []),
    grant({ ...kmsViaElastiCache(context), resources: targets.flatMap(({ settings }) => settings.kmsKey ?? []) }),
  );
};

type RestoreTargets = readonly { readonly id: string; readonly settings: Restore }[];

const restoreGroups = (context: RegionContext, targets: RestoreTargets): Grant => {
  const arn = createArnBuilder(context);
  const getClusterAndNodeArns = (id: string) => [arn.replicationGroup(id, context.region), arn.cluster(`${id}-*`)];
  return grant({
    sid: 'RestoreClusters',
    actions: withTags('CreateReplicationGroup'),
    resources: [
      ...listTestClusters(context, (cache) => !isServerless(cache)).flatMap(getClusterAndNodeArns),
      ...targets.flatMap(({ id, settings }) => [
        ...getClusterAndNodeArns(id),
        ...(settings.subnetGroup ? [arn.cacheSetting('subnetgroup', settings.subnetGroup)] : []),
        // If a request does not specify a parameter group, IAM checks the literal `parametergroup:*`.
        arn.cacheSetting('parametergroup', settings.parameterGroup ?? '*'),
        ...(settings.userGroups ?? []).map((group) => arn.cacheSetting('usergroup', group)),
      ]),
    ],
    because: 'ElastiCache generates the node names, and the default parameter group depends on the engine.',
  });
};

/**
 * The AWS examples allow every snapshot and user group in addition to the cache. It is not known which of them IAM
 * checks for a request that specifies none of them, or that specifies a file in S3.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/IAM.ConditionKeys.html
 */
const restoreServerless = (context: RegionContext, targets: RestoreTargets): Grant => {
  const arn = createArnBuilder(context);
  const ids = [...listTestClusters(context, isServerless), ...targets.map(({ id }) => id)];
  const users = new Set(targets.flatMap(({ settings }) => settings.userGroups ?? '*'));
  return combineGrants(
    grant({
      sid: 'RestoreServerlessCaches',
      actions: withTags('CreateServerlessCache'),
      resources: ids.map((id) => arn.serverlessCache(id, context.region)),
    }),
    grant({
      sid: 'UseInServerlessCaches',
      actions: ['elasticache:CreateServerlessCache'],
      resources: [
        arn.serverlessSnapshot('*'),
        arn.snapshot('*'),
        ...[...users].map((group) => arn.cacheSetting('usergroup', group)),
      ],
      because:
        'IAM may check a literal * for a resource that the request omits. The cache itself must also be allowed.',
    }),
  );
};

/**
 * ElastiCache creates a serverless cache's VPC endpoint on behalf of the caller. The conditions come from the AWS
 * managed policy. The IAM reference also lists `DeleteVpcEndpoints`, which could disconnect any serverless cache. It is
 * omitted, as in the managed policy, because ElastiCache deletes endpoints with its service-linked role.
 * https://docs.aws.amazon.com/aws-managed-policy/latest/reference/AmazonElastiCacheFullAccess.html
 * https://docs.aws.amazon.com/aws-managed-policy/latest/reference/ElastiCacheServiceRolePolicy.html
 */
const connectServerless = (context: RegionContext): Grant => {
  const { anyEc2Resource } = createArnBuilder(context);
  const endpoints = { resources: [anyEc2Resource('vpc-endpoint')], because: 'Endpoint IDs are not known in advance.' };
  return combineGrants(
    grant({
      sid: 'CreateEndpoints',
      actions: ['ec2:CreateVpcEndpoint'],
      ...endpoints,
      conditions: { StringLike: { 'ec2:VpceServiceName': 'com.amazonaws.elasticache.serverless.*' } },
    }),
    grant({
      sid: 'PlaceEndpoints',
      actions: ['ec2:CreateVpcEndpoint'],
      resources: ['vpc', 'subnet', 'security-group', 'route-table'].map(anyEc2Resource),
      because: 'The endpoint itself must also be allowed, and only serverless cache endpoints are.',
    }),
    grant({
      sid: 'TagNewEndpoints',
      actions: ['ec2:CreateTags'],
      ...endpoints,
      conditions: { StringEquals: { 'ec2:CreateAction': 'CreateVpcEndpoint' } },
    }),
    grant({
      sid: 'ReadNetwork',
      actions: ['SecurityGroups', 'Subnets', 'Tags', 'VpcEndpoints', 'Vpcs'].map(
        (resourceType) => `ec2:Describe${resourceType}`,
      ),
      resources: ['*'],
      because: 'These actions have no resource-level permissions.',
    }),
  );
};
