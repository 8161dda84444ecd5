import { Tags } from 'aws-cdk-lib';
import {
  AnyPrincipal,
  ArnPrincipal,
  Effect,
  type IRole,
  PolicyDocument,
  PolicyStatement,
  Role,
} from 'aws-cdk-lib/aws-iam';
import type { IBucket } from 'aws-cdk-lib/aws-s3';
import type { Construct } from 'constructs';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { acknowledgeWildcard } from './acknowledge.ts';
import { getSameAccountCondition } from './grants/backups.ts';
import { createArnBuilder, type RegionContext } from './region-context.ts';

const readerTag = 'failover:reads-backups';

/**
 * Keeps the account's principals from downloading a cache's data with a broad policy such as `ReadOnlyAccess`.
 *
 * Keep this statement narrow. `s3:GetObject*` would match the actions of S3 replication, and an `IfExists` operator
 * could match ElastiCache, whose request context AWS does not document.
 */
export const denyDownloads = (bucket: IBucket, { config }: RegionContext): void => {
  bucket.addToResourcePolicy(
    new PolicyStatement({
      sid: 'NoDownloads',
      effect: Effect.DENY,
      principals: [new AnyPrincipal()],
      actions: ['s3:GetObject', 's3:GetObjectVersion'],
      resources: [bucket.arnForObjects('*.rdb')],
      conditions: {
        StringEquals: { 'aws:PrincipalAccount': config.account },
        StringNotEquals: { [`aws:PrincipalTag/${readerTag}`]: 'true' },
        Bool: { 'aws:ViaAWSService': 'false', 'aws:PrincipalIsAWSService': 'false' },
      },
    }),
  );
};

/** Exempts a role from `denyDownloads`. The tag grants nothing by itself. */
export const tagAsBackupReader = (role: IRole): void => Tags.of(role).add(readerTag, 'true');

/** Adds the role that people assume to download this Region's backups. Their own policies decide who may assume it. */
export const addBackupReaderRole = (scope: Construct, context: RegionContext): void => {
  const { config, region } = context;
  const arn = createArnBuilder(context);
  const { backupBucket, copyBucket, backupReaderRole } = deploymentNames(config);
  const buckets = [backupBucket(region), copyBucket(region)].map(arn.bucket);
  const objects = buckets.map((bucket) => `${bucket}/*`);
  const readBackups = new PolicyStatement({
    sid: 'DownloadBackups',
    // Without `s3:ListBucket`, S3 reports a deleted file as a denial.
    actions: ['s3:GetObject', 's3:ListBucket'],
    resources: [...buckets, ...objects],
    conditions: getSameAccountCondition(context),
  });
  const role = new Role(scope, 'Reader', {
    roleName: backupReaderRole(region),
    description: `Downloads the backups in ${region}, for example for gdf load.`,
    assumedBy: new ArnPrincipal(arn.accountRoot),
    inlinePolicies: { Grants: new PolicyDocument({ statements: [readBackups] }) },
  });
  tagAsBackupReader(role);
  acknowledgeWildcard(role, { resources: objects, reason: 'Any backup in the buckets can be loaded.' });
};
