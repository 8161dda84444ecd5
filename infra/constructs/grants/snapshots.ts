import { Effect } from 'aws-cdk-lib/aws-iam';
import { idsIn, sourcesIn } from '../../../functions/contract/backup-clusters.ts';
import { namesIn } from '../../../functions/contract/deployment.ts';
import { arns, cachesAt, type RegionContext } from '../region-context.ts';
import { type Grant, grant, together } from './grant.ts';
import { isServerless } from './kinds.ts';
import { listsOwnNames } from './own-names.ts';
import { throughElastiCache, withTags } from './restores.ts';

export const namedByTime = 'Backup names include a timestamp, so they are not known in advance.';

/** The permissions for ElastiCache snapshots. Serverless caches have separate actions and ARNs. */
export const snapshotGrants = (context: RegionContext) => {
  const [ofNodes, serverless] = [snapshotsOfNodes(context), serverlessSnapshots(context)];
  return {
    readSnapshots: together(ofNodes.read, serverless.read),
    takeSnapshots: together(ofNodes.take, serverless.take),
    removeSnapshots: together(ofNodes.remove, serverless.remove),
    exportSnapshots: together(ofNodes.export, serverless.export, writeExports(context)),
    useKeysOfClusters: grant({
      ...throughElastiCache(context),
      resources: [arns(context).anyKey],
      because:
        'The configuration does not specify the key of an existing cluster. Only ElastiCache can use it this way.',
    }),
  };
};

/**
 * A backup name ends in twelve digits. `catalog-*` would also match the backups of another deployment's
 * `catalog-staging`.
 */
const backupsOf = (context: RegionContext, name: string): string =>
  `${name}-${listsOwnNames(context) ? '?'.repeat(12) : '*'}`;

type OnSnapshots = Readonly<Record<'read' | 'take' | 'remove' | 'export', Grant>>;

const snapshotsOfNodes = (context: RegionContext): OnSnapshots => {
  const { config, region } = context;
  const arn = arns(context);
  const caches = cachesAt(context).filter(([, cache]) => !isServerless(cache));
  const ids = [
    ...caches.flatMap(([, cache]) => idsIn(cache, region)),
    ...caches.flatMap(([, cache]) => sourcesIn(config, cache, region)),
  ];
  const groups = [...new Set(ids)].map((id) => arn.replicationGroup(id, region));
  const resources = caches.map(([name]) => arn.snapshot(backupsOf(context, name)));
  const own = { resources, because: namedByTime };
  return {
    read: grant({ sid: 'ReadSnapshots', actions: ['elasticache:DescribeSnapshots'], ...own }),
    take: together(
      grant({
        sid: 'TakeSnapshots',
        actions: withTags('CreateSnapshot'),
        ...own,
        resources: [...resources, ...groups],
      }),
      ...(caches.length > 0 ? [useAnyNode(context)] : []),
    ),
    remove: grant({ sid: 'RemoveSnapshots', actions: ['elasticache:DeleteSnapshot'], ...own }),
    export: grant({ sid: 'ExportSnapshots', actions: withTags('CopySnapshot'), ...own }),
  };
};

/**
 * Any node can be the source of a snapshot, but nodes must not be taggable, because tags can grant access. According to
 * the IAM reference, `CreateSnapshot` tags only the snapshot. If AWS also checks `AddTagsToResource` on the node, the
 * second statement allows our request, which does not specify any tags.
 */
const useAnyNode = (context: RegionContext): Grant => {
  const nodes = {
    resources: [arns(context).cluster('*')],
    because: 'A node that predates its replication group can have any name.',
  };
  return together(
    grant({ sid: 'ReadAnyNode', actions: ['elasticache:CreateSnapshot'], ...nodes }),
    grant({
      sid: 'NameNoTags',
      actions: ['elasticache:AddTagsToResource'],
      ...nodes,
      conditions: { Null: { 'aws:TagKeys': 'true' } },
    }),
  );
};

const serverlessSnapshots = (context: RegionContext): OnSnapshots => {
  const { region } = context;
  const arn = arns(context);
  const caches = cachesAt(context).filter(([, cache]) => isServerless(cache));
  const sources = caches.flatMap(([, cache]) => idsIn(cache, region)).map((id) => arn.serverlessCache(id, region));
  const resources = caches.map(([name]) => arn.serverlessSnapshot(backupsOf(context, name)));
  const own = { resources, because: namedByTime };
  return {
    read: grant({
      sid: 'ReadServerlessSnapshots',
      actions: ['elasticache:DescribeServerlessCacheSnapshots'],
      resources: caches.length > 0 ? [...resources, arn.serverlessCache('*', region)] : [],
      because: `${namedByTime} The request does not specify a cache, so IAM may check the literal serverlesscache:*.`,
    }),
    take: grant({
      sid: 'TakeServerlessSnapshots',
      actions: withTags('CreateServerlessCacheSnapshot'),
      ...own,
      resources: [...resources, ...sources],
    }),
    remove: grant({ sid: 'RemoveServerlessSnapshots', actions: ['elasticache:DeleteServerlessCacheSnapshot'], ...own }),
    export: grant({ sid: 'ExportServerlessSnapshots', actions: ['elasticache:ExportServerlessCacheSnapshot'], ...own }),
  };
};

/**
 * ElastiCache requires the caller to have these permissions to export a snapshot.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/backups-exporting.html
 */
const writeExports = (context: RegionContext): Grant => {
  const own = arns(context).bucket(namesIn(context.config).backupBucket(context.region));
  return together(
    grant({
      sid: 'FindBucket',
      actions: ['s3:GetBucketLocation', 's3:GetBucketAcl', 's3:ListBucket'],
      resources: [own],
    }),
    grant({
      sid: 'WriteFiles',
      actions: ['s3:PutObject', 's3:GetObject', 's3:DeleteObject'],
      because: namedByTime,
      resources: [`${own}/*`],
    }),
    // In a shared role, this would also block the steps that write and delete manifests.
    grant({
      sid: 'SpareManifests',
      effect: Effect.DENY,
      actions: ['s3:PutObject', 's3:DeleteObject'],
      resources: context.config.compact ? [] : [`${own}/*.json`],
    }),
    grant({
      sid: 'ListBuckets',
      actions: ['s3:ListAllMyBuckets'],
      resources: ['*'],
      because: 'This action has no resource-level permissions.',
    }),
  );
};
