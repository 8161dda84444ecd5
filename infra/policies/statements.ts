import { listCacheClusters, type WithClusters } from '../../functions/contract/backup-clusters.ts';
import type { Config } from '../../functions/contract/config.ts';
import { listBackupEntries } from '../../functions/contract/default-backups.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { getClusterKind } from '../../functions/contract/kinds.ts';
import { names } from '../../functions/contract/names.ts';
import { listConfiguredCaches } from '../../functions/contract/protected-caches.ts';
import { getClusterArn } from '../constructs/grants/kinds.ts';
import { createArnBuilder, type RegionContext } from '../constructs/region-context.ts';

/** The IAM statements that users attach to their own roles. All functions are pure. */

export interface Statement {
  readonly Sid: string;
  readonly Effect: 'Allow' | 'Deny';
  readonly Action: readonly string[];
  readonly Resource: readonly string[];
  readonly Condition?: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>;
}

export const formatPolicy = (statements: readonly Statement[]): string =>
  JSON.stringify({ Version: '2012-10-17', Statement: statements }, undefined, 2);

/** Keeps Terraform and CloudFormation from undoing a failover or a restore. See docs/terraform.md. */
export const listPipelineStatements = (config: Config): readonly Statement[] => {
  const arn = createArnBuilder(toContext(config));
  const clusters = listConfiguredCaches(config).flatMap(([, cache]) => listCacheClusters(cache));
  const serverless = clusters.filter((cluster) => getClusterKind(config, cluster) === 'serverless');
  const nodes = clusters.filter((cluster) => getClusterKind(config, cluster) === 'node');
  // Includes the standalone nodes, because a restore replaces a node with a replication group.
  const groups = clusters.filter((cluster) => !serverless.includes(cluster));
  return [
    ...denyElastiCache('KeepThePrimary', {
      actions: ['FailoverGlobalReplicationGroup', 'DisassociateGlobalReplicationGroup', 'DeleteGlobalReplicationGroup'],
      resources: Object.values(config.datastores).map((datastore) =>
        arn.globalReplicationGroup(datastore.globalReplicationGroupId),
      ),
    }),
    ...denyElastiCache('KeepTheClusters', {
      actions: ['DeleteReplicationGroup', 'CreateReplicationGroup', 'CreateGlobalReplicationGroup'],
      resources: groups.map(({ id, region }) => arn.replicationGroup(id, region)),
    }),
    ...denyElastiCache('KeepTheServerlessCaches', {
      actions: ['DeleteServerlessCache', 'CreateServerlessCache'],
      resources: serverless.map(({ id, region }) => arn.serverlessCache(id, region)),
    }),
    ...denyElastiCache('KeepTheNodes', {
      actions: ['DeleteCacheCluster', 'CreateCacheCluster'],
      resources: nodes.map(({ id, region }) => arn.cluster(id, region)),
    }),
  ];
};

/** Keeps engineers from bypassing the workflows and from downloading backups. See SECURITY.md. */
export const listEngineerStatements = (config: Config): readonly Statement[] => {
  const arn = createArnBuilder(toContext(config));
  const { stem, backupBucket, copyBucket, backupReaderRole } = deploymentNames(config);
  // The names of TouchCache and FenceCache have no deployment prefix.
  const functions = [...new Set(['failover', stem])].map((prefix) => arn.function(`${prefix}-*-*`, '*'));
  // A bucket outlives its stack, but its policy does not, so the files are denied here too.
  const files = [backupBucket, copyBucket].map((bucket) => arn.bucket(`${bucket('*')}/*.rdb`));
  const backups = [...files, arn.role(backupReaderRole('*'))];
  return [
    { Sid: 'NoFunctionsByHand', Effect: 'Deny', Action: ['lambda:Invoke*'], Resource: functions },
    ...(listBackupEntries(config).length > 0
      ? [{ Sid: 'NoBackups', Effect: 'Deny', Action: ['s3:GetObject*', 'sts:AssumeRole'], Resource: backups } as const]
      : []),
  ];
};

/** The placeholder for the name of the approvers' role, which the configuration does not have. */
export const approverRole = 'APPROVER_ROLE';

/** Keeps a role with broad Step Functions permissions from approving in the console. See SECURITY.md. */
export const buildApproverStatement = (config: Config): Statement => {
  const { workflow, partition } = createArnBuilder(toContext(config));
  return {
    Sid: 'OnlyApprovers',
    Effect: 'Deny',
    Action: ['states:StartExecution'],
    Resource: [workflow(names.approval, '*')],
    Condition: { ArnNotLike: { 'aws:PrincipalArn': [`arn:${partition}:iam::${config.account}:role/${approverRole}`] } },
  };
};

/**
 * Lets an ECS execution role read the endpoints of these caches. The Region is a wildcard because one role often serves
 * several Regions, and none of these parameters contains a secret.
 */
export const buildEndpointStatement = (config: Config, caches: readonly string[]): Statement => ({
  Sid: 'ReadCacheEndpoints',
  Effect: 'Allow',
  Action: ['ssm:GetParameters'],
  Resource: caches.map((cache) => createArnBuilder(toContext(config)).parameter(names.parametersOf(cache), '*')),
});

/** Lets an application use IAM authentication with every cluster that can become a cache's endpoint. */
export const buildConnectStatement = (
  config: Config,
  { cache, user }: { readonly cache: WithClusters; readonly user: string },
): Statement => {
  const context = toContext(config);
  return {
    Sid: 'ConnectToEveryCluster',
    Effect: 'Allow',
    Action: ['elasticache:Connect'],
    Resource: [
      ...listCacheClusters(cache).map((cluster) => getClusterArn(context, cluster)),
      ...Object.keys(cache.replicationGroups).map((region) => createArnBuilder(context).cacheUser(user, region)),
    ],
  };
};

export const hasBackups = ({ backups = {} }: Config): boolean => Object.keys(backups).length > 0;

/** Empty without resources, because IAM rejects such a statement. */
const denyElastiCache = (
  Sid: string,
  { actions, resources }: { readonly actions: readonly string[]; readonly resources: readonly string[] },
): readonly Statement[] => {
  if (resources.length === 0) return [];
  const Action = actions.map((action) => `elasticache:${action}`);
  return [{ Sid, Effect: 'Deny', Action, Resource: [...new Set(resources)] }];
};

/** The Region only selects the partition, which is the same for all Regions of a configuration. */
const toContext = (config: Config): RegionContext => ({ config, region: config.regions[0] ?? '' });
