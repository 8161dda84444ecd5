import {
  type Cluster,
  clustersOf,
  isTestedIn,
  spareIn,
  testClusterOf,
  testPrefix,
} from '../../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import { isPasswordTried, kindAt } from '../../../functions/contract/kinds.ts';
import { names } from '../../../functions/contract/names.ts';
import type { RegionContext } from '../region-context.ts';
import { arns, cachesAt, regionsOf } from '../region-context.ts';
import { type Grant, grant, type Statement, together } from './grant.ts';
import { clustersAt, describing, isServerless } from './kinds.ts';
import { hasManyCaches, listsOwnNames, nameOrPattern } from './own-names.ts';

/** The permissions for restore tests and for readiness checks during normal operation. */

/**
 * The dependent actions of CreateReplicationGroup and DeleteReplicationGroup.
 * https://docs.aws.amazon.com/service-authorization/latest/reference/list_amazonelasticache.html
 */
export const connectNodes = grant({
  sid: 'ConnectNodes',
  actions: [
    'ec2:CreateNetworkInterface',
    'ec2:DeleteNetworkInterface',
    'ec2:DescribeNetworkInterfaces',
    'ec2:DescribeSubnets',
    'ec2:DescribeVpcs',
  ],
  resources: ['*'],
  because: 'ElastiCache creates and deletes node network interfaces on behalf of the caller.',
});

export const onePattern = 'One pattern matches every cache, because a list would not fit in the policies.';

/** The ID or pattern that identifies a test cluster in every grant except the delete grant. */
export const testOrPattern = (context: RegionContext, id: string): string =>
  hasManyCaches(context) && !listsOwnNames(context) ? `${testPrefix}*` : id;

/** Lists the IDs of these caches' test clusters in this Region, and the names or patterns that match them. */
export const testsAt = (context: RegionContext, isWanted: (cache: BackedUpCache) => boolean = () => true) => {
  const { config, region } = context;
  const ids = cachesAt(context).flatMap(([name, cache]) =>
    isWanted(cache) && isTestedIn(cache, region) ? [testClusterOf(config, name)] : [],
  );
  return { ids, named: [...new Set(ids.map((id) => testOrPattern(context, id)))] };
};

/**
 * The only permission to delete a cache. It does not include creating snapshots, so a final snapshot cannot retain the
 * data.
 */
export const removeTests = (context: RegionContext): Grant => {
  const arn = arns(context);
  const groups = testsAt(context, (cache) => !isServerless(cache)).ids;
  const serverless = testsAt(context, isServerless).ids;
  return together(
    grant({
      sid: 'RemoveTestClusters',
      actions: ['elasticache:DeleteReplicationGroup'],
      resources: groups.map((id) => arn.replicationGroup(id, context.region)),
    }),
    grant({
      sid: 'RemoveServerlessTests',
      actions: ['elasticache:DeleteServerlessCache'],
      resources: serverless.map((id) => arn.serverlessCache(id, context.region)),
    }),
    grant({
      sid: 'LookAtTests',
      actions: ['states:DescribeExecution'],
      resources: groups.length + serverless.length > 0 ? [arn.executionsOf(names.restore)] : [],
      because: 'Execution names are not known in advance. The pattern matches only this state machine.',
    }),
    ...(groups.length > 0 ? [connectNodes] : []),
    grant({
      sid: 'FindEndpointsOfTests',
      actions: ['ec2:DescribeTags'],
      resources: serverless.length > 0 ? ['*'] : [],
      because: 'DeleteServerlessCache depends on this action, which has no resource-level permissions.',
    }),
  );
};

/** Describe the resources that a restored cluster needs. The responses do not contain passwords or cache data. */
export const readPrerequisites = (context: RegionContext): Grant => {
  const caches = cachesAt(context).flatMap(([, cache]) => (cache.restore[context.region] ? [cache] : []));
  const restored = caches.flatMap(({ restore }) => restore[context.region] ?? []);
  const ofNodes = caches.every(isServerless)
    ? []
    : ['CacheSubnetGroups', 'CacheParameterGroups', 'CacheEngineVersions'];
  return together(
    grant({
      sid: 'ReadPrerequisites',
      actions: [
        ...[...ofNodes, 'UserGroups', 'Users'].map((what) => `elasticache:Describe${what}`),
        'ec2:DescribeSecurityGroups',
        ...(caches.some(isServerless) ? ['ec2:DescribeSubnets'] : []),
      ],
      resources: restored.length > 0 ? ['*'] : [],
      conditions: { StringEquals: { 'aws:RequestedRegion': context.region } },
      because: 'Listing versions, users and security groups requires *.',
    }),
    grant({
      sid: 'ReadKeys',
      actions: ['kms:DescribeKey'],
      resources: [...new Set(restored.flatMap(({ kmsKey }) => kmsKey ?? []))],
    }),
    findWarmUps(context),
  );
};

/** Check whether the `warmUp` functions exist, without access to their code or environment variables. */
const findWarmUps = (context: RegionContext): Grant => {
  const configured = cachesAt(context).flatMap(([, { restore }]) => restore[context.region]?.warmUp ?? []);
  // IAM authorises a call for an alias against the function's ARN.
  const named = [...new Set(configured.flatMap((arn) => [arn, arn.split(':', 7).join(':')]))];
  const isPattern = hasManyCaches(context) && named.length > 0;
  return grant({
    sid: 'FindWarmUps',
    actions: ['lambda:GetFunctionConcurrency', 'lambda:GetAlias', 'lambda:GetRuntimeManagementConfig'],
    resources: isPattern ? [arns(context).function('*', context.region)] : named,
    ...(isPattern && { because: onePattern }),
  });
};

/** Test this Region's secret against the active cluster. With a spare, that cluster can also be in this Region. */
export const tryLogins = (context: RegionContext): Grant => {
  const arn = arns(context);
  const others = cachesAt(context)
    .filter(([, cache]) => isPasswordTried(cache, context.region))
    .flatMap(([name, cache]) =>
      regionsOf(cache, context)
        .slice(spareIn(cache, context.region) === undefined ? 1 : 0)
        .map((region) => ({ name, region })),
    );
  const touched = others.map(({ name, region }) =>
    arn.function(names.touchCache(nameOrPattern(context, name)), region),
  );
  return grant({
    sid: 'TryLogins',
    actions: ['lambda:InvokeFunction'],
    resources: [...new Set(touched)],
    because: onePattern,
  });
};

/** Lists the clusters, in either Region, of every cache that this Region can restore. */
const clustersToRestore = (context: RegionContext): readonly Cluster[] =>
  cachesAt(context).flatMap(([, cache]) => (cache.restore[context.region] ? clustersOf(cache) : []));

/** A replication group's engine version is available only from its nodes. */
const describingNodes = (context: RegionContext): Pick<Statement, 'actions' | 'resources'> => {
  const withNodes = clustersToRestore(context).filter((each) => kindAt(context.config, each) !== 'serverless');
  const resources = [...new Set(withNodes.map(({ region }) => arns(context).cluster('*', region)))];
  return { actions: resources.length > 0 ? ['elasticache:DescribeCacheClusters'] : [], resources };
};

export const readNodes = (context: RegionContext): Grant =>
  grant({ sid: 'ReadNodes', ...describingNodes(context), because: 'Node names are not known in advance.' });

/** Read how the active cluster has changed since its backup. */
export const readClustersInUse = (context: RegionContext): Grant => {
  const parts = [describing(context, clustersToRestore(context), { isPattern: true }), describingNodes(context)];
  return grant({
    sid: 'ReadClustersInUse',
    actions: [...new Set(parts.flatMap(({ actions }) => actions))],
    resources: [...new Set(parts.flatMap(({ resources }) => resources))],
    because: onePattern,
  });
};

/** Read whether a cluster would block a restore and whether clients are using it. */
export const checkAhead = (context: RegionContext): Grant =>
  together(
    grant({
      sid: 'ReadClusters',
      ...describing(context, clustersAt(context), { isPattern: true }),
      because: onePattern,
    }),
    readOwnEndpoints(context),
  );

/**
 * Read whether clients are already using a restored cluster, and whether a real restore would find its `warmUp`
 * function.
 */
export const checkRestored = (context: RegionContext): Grant =>
  together(readOwnEndpoints(context), findWarmUps(context));

const readOwnEndpoints = (context: RegionContext): Grant =>
  grant({
    sid: 'ReadCacheEndpoints',
    actions: ['ssm:GetParameters'],
    resources: [arns(context).parameter(names.endpointParameter('*'))],
    because: onePattern,
  });
