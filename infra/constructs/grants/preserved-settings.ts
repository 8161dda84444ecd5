import { listLocalCaches, type RegionContext } from '../region-context.ts';
import type { BackupGrants } from './backups.ts';
import { combineGrants, type Grant, grant } from './grant.ts';
import { isServerless } from './kinds.ts';

/**
 * The permissions needed to give a restored cluster the original cluster's tags and log delivery. They are kept short,
 * because a policy that overflows uses another of the stack's 500 resources.
 */

/** Read this Region's clusters and their tags. */
export const readClustersAndTags = ({ readClusters }: Pick<BackupGrants, 'readClusters'>): Grant => ({
  statements: readClusters.statements.map((statement) => ({
    ...statement,
    actions: [...statement.actions, 'elasticache:ListTagsForResource'],
  })),
});

/**
 * ElastiCache sets up log delivery with the caller's permissions. Its documentation also lists `logs:PutResourcePolicy`
 * and `iam:CreateServiceLinkedRole`. They are omitted because only the first delivery to a destination needs them, and
 * the original cluster has already set that up.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/Logging-destinations.html
 * https://docs.aws.amazon.com/AmazonCloudWatch/latest/logs/AWS-logs-and-resource-policy.html
 */
const deliverLogs = grant({
  sid: 'KeepLogs',
  actions: [
    'logs:CreateLogDelivery',
    'logs:GetLogDelivery',
    'logs:UpdateLogDelivery',
    'logs:DeleteLogDelivery',
    'logs:ListLogDeliveries',
    'logs:DescribeResourcePolicies',
    'logs:DescribeLogGroups',
    'firehose:TagDeliveryStream',
  ],
  resources: ['*'],
  because: 'A log delivery has no ARN, and the configuration does not specify its destination.',
});

/**
 * Read backups and set up log delivery for the restored cluster. A role that can load every file does not need a
 * separate statement for the manifests, which leaves room for the log permissions. Serverless caches do not support log
 * delivery.
 */
export const loadBackupsWithLogs = (
  context: RegionContext,
  { readBackups, loadBackups }: Pick<BackupGrants, 'readBackups' | 'loadBackups'>,
): Grant => {
  if (loadBackups.statements.length === 0) return readBackups;
  const listStatements = readBackups.statements.filter(({ actions }) => !actions.includes('s3:GetObject'));
  const hasLogs = listLocalCaches(context).some(([, cache]) => cache.restore[context.region] && !isServerless(cache));
  return combineGrants({ statements: listStatements }, loadBackups, ...(hasLogs ? [deliverLogs] : []));
};
