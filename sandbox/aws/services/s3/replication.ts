import type { Authorize } from '../../../iam.ts';
import type { Bucket, Version } from './buckets.ts';

/** Specifies the objects to replicate to another bucket. */
export interface ReplicationRule {
  readonly prefix: string;
  readonly bucket: string;
  readonly deleteMarkers: boolean;
  /** The replication role. An object is not replicated unless the role's policies allow it. */
  readonly role: string;
}

/** An object version that is being replicated to another bucket. */
export interface PendingReplication {
  readonly bucket: Bucket;
  readonly key: string;
  readonly version: Version;
  readonly rule: ReplicationRule;
}

/** https://docs.aws.amazon.com/AmazonS3/latest/userguide/setting-repl-config-perm-overview.html */
export const isReplicationAllowed = (
  { authorize, account }: { readonly authorize: Authorize; readonly account: string },
  { bucket, key, version, rule }: PendingReplication,
): boolean => {
  const conditions = { 's3:ResourceAccount': account };
  const allows = (action: string, name: string): boolean =>
    authorize({ kind: 'role', roleArn: rule.role }, { action, resources: [`arn:aws:s3:::${name}/${key}`], conditions })
      .allowed;
  return (
    allows('s3:GetObjectVersionForReplication', bucket.name) &&
    allows('s3:GetObjectVersionAcl', bucket.name) &&
    allows(version.content ? 's3:ReplicateObject' : 's3:ReplicateDelete', rule.bucket)
  );
};
