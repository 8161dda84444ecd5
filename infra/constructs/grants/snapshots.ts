import { Effect } from 'aws-cdk-lib/aws-iam';
import { idsIn, sourcesIn } from '../../../functions/contract/backup-clusters.ts';
import { namesIn } from '../../../functions/contract/deployment.ts';
import { arns, cachesAt, type RegionContext } from '../region-context.ts';
import { type Grant, grant, together } from './grant.ts';
import { isServerless } from './kinds.ts';
import { listsOwnNames } from './own-names.ts';
import { throughElastiCache, withTags } from './restores.ts';

export const namedByTime = 'A backup is named when it is made, by the cache and the time.';

/** The permissions for ElastiCache's snapshots. Serverless caches have calls and ARNs of their own. */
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
      because: 'The configuration does not name the key of an existing cluster. Only ElastiCache can use it this way.',
    }),
  };
};

/** A backup's name ends in twelve digits. `catalog-*` also matches those of another deployment's `catalog-staging`. */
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
 * Any node may be the source of a snapshot, but none may be given a tag: tags can grant access. In the IAM reference, only
 * the snapshot of `CreateSnapshot` takes tags. If AWS checks `AddTagsToResource` on the node too, the second statement
 * lets our request pass, because that names no tag.
 */
const useAnyNode = (context: RegionContext): Grant => {
  const nodes = {
    resources: [arns(context).cluster('*')],
    because: 'A node that is older than its group has a name of its own.',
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
      because: `${namedByTime} The request names no cache, so IAM may check the literal serverlesscache:*.`,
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
 * ElastiCache requires these of whoever exports a snapshot.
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
    // In a shared role, this would also stop the steps that write and delete manifests.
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
      because: 'S3 takes no resource for this call.',
    }),
  );
};
