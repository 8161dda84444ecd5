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
import { InvalidConfig } from '../../functions/contract/define-config.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { acknowledgeWildcard } from './acknowledge.ts';
import { getSameAccountCondition } from './grants/backups.ts';
import { createArnBuilder, type RegionContext } from './region-context.ts';

const readerTag = 'failover:reads-backups';

/** A role can have 50 tags, and one of them is `readerTag`. */
const maxConfiguredTags = 49;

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
  if (Object.keys(config.tags ?? {}).length > maxConfiguredTags)
    throw new InvalidConfig([
      `tags: expected at most ${maxConfiguredTags}, because the roles that read backups need one more`,
    ]);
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
    description: `Lets people download the backups in ${region}.`,
    assumedBy: new ArnPrincipal(arn.accountRoot),
    inlinePolicies: { Grants: new PolicyDocument({ statements: [readBackups] }) },
  });
  tagAsBackupReader(role);
  acknowledgeWildcard(role, { resources: objects, reason: 'Any backup in the buckets can be loaded.' });
};
