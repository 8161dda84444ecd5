import { createHash } from 'node:crypto';
import { CfnOutput } from 'aws-cdk-lib';
import type { Construct } from 'constructs';
import { getSpareId } from '../../functions/contract/backup-clusters.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { getClusterKind } from '../../functions/contract/kinds.ts';
import { listLocalCaches, listLocalDatastores, listProtectedEntries, type RegionContext } from './region-context.ts';

/**
 * A resource that only one deployment may control. Two deployments would issue competing promotions or move each
 * other's clients.
 */
export interface OwnedResource {
  /** The setting that specifies the resource. */
  readonly setting: string;
  readonly description: string;
  /** Every release must generate the same name for the same resource. */
  readonly exportName: string;
}

/** Lists the Global Datastores, clusters and DNS records that a deployment controls in a Region. Pure. */
export const listOwnedResources = (context: RegionContext): readonly OwnedResource[] => [
  ...listLocalDatastores(context).map(([name, { globalReplicationGroupId: id }]) => ({
    setting: `datastores.${name}.globalReplicationGroupId`,
    description: id,
    exportName: `failover:datastore:${id}`,
  })),
  ...listProtectedEntries(context).map(({ setting, replicationGroups }) => {
    const id = String(replicationGroups[context.region]).toLowerCase();
    return { setting: `${setting}.replicationGroups`, description: id, exportName: getClusterExportName(context, id) };
  }),
  ...listLocalCaches(context).flatMap(([name, cache]) => {
    const id = getSpareId(cache, context.region);
    const setting = `backups.${name}.restore.${context.region}.spare`;
    return id === undefined ? [] : { setting, description: id, exportName: getClusterExportName(context, id) };
  }),
  ...listProtectedEntries(context).flatMap(({ setting, dns }) =>
    dns === 'none'
      ? []
      : { setting: `${setting}.dns.record`, description: dns.record, exportName: getRecordExportName(dns) },
  ),
];

/**
 * Adds an export for each owned resource. Export names are unique per account and Region, so CloudFormation rejects the
 * stack of a second deployment. An output's ID depends only on the export name, so a renamed datastore keeps its
 * output. https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/using-cfn-stack-exports.html
 */
export const exportOwnership = (scope: Construct, context: RegionContext): void => {
  for (const exportName of new Set(listOwnedResources(context).map((resource) => resource.exportName))) {
    const id = `Claim${computeShortHash(exportName)}`;
    new CfnOutput(scope, id, { exportName, value: deploymentNames(context.config).stem }).overrideLogicalId(id);
  }
};

/**
 * A serverless cache can have the same name as a replication group. A standalone node's ID can become a replication
 * group's ID.
 */
const getClusterExportName = ({ config, region }: RegionContext, id: string): string =>
  `failover:${getClusterKind(config, { region, id }) === 'serverless' ? 'serverless' : 'cluster'}:${id}`;

/** An export name cannot contain dots or underscores, and is too short for the longest DNS name. */
const getRecordExportName = ({ zone, record }: { readonly zone: string; readonly record: string }): string =>
  `failover:record:${record.replace(/\..*|[^a-z0-9-]/g, '').slice(0, 24)}:${computeShortHash(`${zone} ${record}`)}`;

const computeShortHash = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 12);
