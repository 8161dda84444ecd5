import { Duration, RemovalPolicy, Validations } from 'aws-cdk-lib';
import { PolicyStatement, Role, ServicePrincipal } from 'aws-cdk-lib/aws-iam';
import type { IFunction } from 'aws-cdk-lib/aws-lambda';
import {
  BlockPublicAccess,
  Bucket,
  BucketEncryption,
  type BucketProps,
  type IBucket,
  type ReplicationRule,
} from 'aws-cdk-lib/aws-s3';
import { Construct } from 'constructs';
import type { Config } from '../../functions/contract/config.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { acknowledgeWildcard } from './acknowledge.ts';
import { addBackupReaderRole, denyDownloads, tagAsBackupReader } from './backup-access.ts';
import { getSameAccountCondition } from './grants/backups.ts';
import { applyPlatformSettings } from './platform.ts';
import type { RegionContext } from './region-context.ts';
import { createArnBuilder, listLocalBackups, listLocalCaches, listRegionsLocalFirst } from './region-context.ts';
import { resolveConfig, resolveStackContext } from './stack-context.ts';

/**
 * ElastiCache can use these buckets only with S3 managed encryption (SSE-S3). A deleted file can be recovered for a
 * week.
 */
const commonProps: BucketProps = {
  encryption: BucketEncryption.S3_MANAGED,
  versioned: true,
  enforceSSL: true,
  blockPublicAccess: BlockPublicAccess.BLOCK_ALL,
  lifecycleRules: [
    { noncurrentVersionExpiration: Duration.days(7), abortIncompleteMultipartUploadAfter: Duration.days(2) },
  ],
  // The bucket is deleted only when a first deployment rolls back, so that the deployment can be retried.
  removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
};

/**
 * The permissions that ElastiCache needs to restore from a bucket.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/backups-seeding-redis.html
 */
const readActions = ['s3:GetObject', 's3:ListBucket', 's3:GetBucketAcl'];
/**
 * The additional permissions that ElastiCache needs to export to a bucket.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/backups-exporting.html
 */
const writeActions = ['s3:PutObject', 's3:ListMultipartUploadParts', 's3:ListBucketMultipartUploads'];

/**
 * Access logging is left to the user, because an account usually has one central log bucket that this stack does not
 * know about.
 */
export const acknowledgeNoAccessLog = (bucket: Bucket): void =>
  Validations.of(bucket).acknowledge({
    id: 'AwsSolutions::AwsSolutions-S1',
    reason: 'Access logs need a separate bucket, which is usually shared by the account.',
  });

/**
 * AWS documents this policy without `aws:SourceAccount` and does not say whether ElastiCache sends that key. An unmet
 * condition would block every backup and restore. SECURITY.md explains how the buckets are protected instead.
 */
const grantElastiCacheAccess = (bucket: Bucket, { region }: RegionContext, actions: string[]): void => {
  bucket.addToResourcePolicy(
    new PolicyStatement({
      sid: 'ElastiCache',
      principals: [new ServicePrincipal(`${region}.elasticache-snapshot.amazonaws.com`)],
      actions,
      resources: [bucket.bucketArn, bucket.arnForObjects('*')],
    }),
  );
};

/**
 * The bucket that receives backups from other Regions, and the role that downloads this Region's backups. S3 can
 * replicate only to an existing bucket, so put this construct in its own stack and deploy it in every Region before any
 * `GlobalDatastoreFailover`.
 */
export class BackupCopies extends Construct {
  readonly bucket: IBucket;

  constructor(scope: Construct, id: string, props: { readonly config: Config }) {
    super(scope, id);
    const config = resolveConfig(props.config);
    const context = resolveStackContext(this, { config, allowedRegions: config.regions });
    applyPlatformSettings(this, context);
    const bucketName = deploymentNames(context.config).copyBucket(context.region);
    const bucket = new Bucket(this, 'Copies', { ...commonProps, bucketName });
    acknowledgeNoAccessLog(bucket);
    grantElastiCacheAccess(bucket, context, readActions);
    denyDownloads(bucket, context);
    addBackupReaderRole(this, context);
    this.bucket = bucket;
  }
}

/**
 * Fails the synthesis of an app that has only datastores and lacks `BackupCopies`, because CloudFormation would reject
 * the replication rules only after creating most of the stack. An app with entries under `backups` may deploy that
 * construct from elsewhere.
 */
export const requireBackupCopies = (scope: Construct, context: RegionContext): void => {
  if (listLocalCaches(context).length > 0) return;
  scope.node.addValidation({
    validate: () =>
      scope.node.root.node.findAll().some((construct) => construct instanceof BackupCopies)
        ? []
        : [
            'datastores are backed up by default: add BackupCopies in a stack of its own in each Region (docs/stacks.md), or set backup: false on each datastore',
          ],
  });
};

/** The bucket that this Region's backups are written to. S3 replicates each backup to the cache's other Regions. */
export class BackupBucket extends Construct {
  readonly bucket: IBucket;

  constructor(scope: Construct, id: string, { context }: { readonly context: RegionContext }) {
    super(scope, id);
    const { config, region } = context;
    // The CDK's default role has a fixed name, so only one Region per account could use it.
    const replicationRole = new Role(this, 'Replication', { assumedBy: new ServicePrincipal('s3.amazonaws.com') });
    const bucket = new Bucket(this, 'Backups', {
      ...commonProps,
      bucketName: deploymentNames(config).backupBucket(region),
      replicationRole,
      replicationRules: listReplicationRules(this, context),
    });
    acknowledgeNoAccessLog(bucket);
    grantElastiCacheAccess(bucket, context, [...readActions, ...writeActions]);
    denyDownloads(bucket, context);
    allowReplication(replicationRole, context);
    this.bucket = bucket;
  }

  /**
   * Exempts a function from the Deny in both buckets' policies. ElastiCache checks that its caller may read the files,
   * and AWS does not say whether the Deny applies to that check.
   */
  exempt({ role }: IFunction): void {
    if (!role) throw new Error('expected a function with a role');
    tagAsBackupReader(role);
    // An update must tag the role before it adds the Deny.
    this.bucket.policy?.node.addDependency(role.node.defaultChild ?? role);
  }
}

/**
 * A rule has one destination, and needs a unique ID and priority. S3 applies every rule that matches an object, unless
 * two have the same destination.
 */
const listReplicationRules = (scope: Construct, context: RegionContext): ReplicationRule[] => {
  const caches = listLocalBackups(context);
  const { copyBucket } = deploymentNames(context.config);
  return caches.flatMap(([name, cache], cacheIndex) =>
    listRegionsLocalFirst(cache, context)
      .slice(1)
      .map((region, regionIndex) => {
        const id = regionIndex === 0 ? name : `${name}.${region}`;
        return {
          id,
          priority: regionIndex * caches.length + cacheIndex,
          filter: { prefix: `${name}-` },
          destination: Bucket.fromBucketName(scope, `Copies-${id}`, copyBucket(region)),
          // Deletions are not replicated, so a compromised Region cannot delete the backups in another Region.
          deleteMarkerReplication: false,
        };
      }),
  );
};

/**
 * Allows S3 to replicate the backups.
 * https://docs.aws.amazon.com/AmazonS3/latest/userguide/setting-repl-config-perm-overview.html
 */
const allowReplication = (role: Role, context: RegionContext): void => {
  const { config, region } = context;
  const arn = createArnBuilder(context);
  const localBucket = arn.bucket(deploymentNames(config).backupBucket(region));
  const otherRegions = new Set(
    listLocalBackups(context).flatMap(([, cache]) => listRegionsLocalFirst(cache, context).slice(1)),
  );
  const copyBucketArns = [...otherRegions].map(
    (otherRegion) => `${arn.bucket(deploymentNames(config).copyBucket(otherRegion))}/*`,
  );
  const allow = (sid: string, actions: string[], resources: string[]) =>
    role.addToPrincipalPolicy(
      new PolicyStatement({ sid, actions, resources, conditions: getSameAccountCondition(context) }),
    );
  allow('ReadRules', ['s3:GetReplicationConfiguration', 's3:ListBucket'], [localBucket]);
  allow(
    'ReadVersions',
    ['s3:GetObjectVersionForReplication', 's3:GetObjectVersionAcl', 's3:GetObjectVersionTagging'],
    [`${localBucket}/*`],
  );
  allow('WriteCopies', ['s3:ReplicateObject', 's3:ReplicateTags'], copyBucketArns);
  acknowledgeWildcard(role, {
    resources: [`${localBucket}/*`, ...copyBucketArns],
    reason: 'Every backup in the bucket is replicated.',
  });
};
