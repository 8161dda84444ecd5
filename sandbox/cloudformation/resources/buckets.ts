import * as z from 'zod';
import { resourceType } from '../resource-type.ts';

const IgnoredProperty = z.unknown().optional();

const Rule = z.strictObject({
  Id: IgnoredProperty,
  Priority: IgnoredProperty,
  Status: z.literal('Enabled'),
  Prefix: z.string().optional(),
  Filter: z.strictObject({ Prefix: z.string().optional() }).default({}),
  Destination: z.strictObject({
    Bucket: z.string(),
    StorageClass: IgnoredProperty,
    Metrics: IgnoredProperty,
    ReplicationTime: IgnoredProperty,
  }),
  DeleteMarkerReplication: z.strictObject({ Status: z.enum(['Enabled', 'Disabled']) }).optional(),
});

/**
 * The sandbox does not run lifecycle rules. Rules for current object versions are rejected, because ignoring them would
 * change behaviour.
 */
const Lifecycle = z.strictObject({
  Rules: z.array(
    z.strictObject({
      Id: IgnoredProperty,
      Status: IgnoredProperty,
      Prefix: IgnoredProperty,
      Filter: IgnoredProperty,
      AbortIncompleteMultipartUpload: IgnoredProperty,
      ExpiredObjectDeleteMarker: IgnoredProperty,
      NoncurrentVersionExpiration: IgnoredProperty,
      NoncurrentVersionExpirationInDays: IgnoredProperty,
    }),
  ),
});

/**
 * ElastiCache can only read and write objects with SSE-S3 encryption (user guide, "Seeding a new cluster with an
 * externally created backup").
 */
const Encryption = z.strictObject({
  ServerSideEncryptionConfiguration: z.array(
    z.strictObject({
      ServerSideEncryptionByDefault: z.strictObject({ SSEAlgorithm: z.literal('AES256') }),
      BucketKeyEnabled: IgnoredProperty,
    }),
  ),
});

export const bucket = resourceType(
  z.strictObject({
    BucketName: z.string().max(63).optional(),
    VersioningConfiguration: z.strictObject({ Status: z.enum(['Enabled', 'Suspended']) }).optional(),
    ReplicationConfiguration: z.strictObject({ Role: z.string(), Rules: z.array(Rule).min(1) }).optional(),
    BucketEncryption: Encryption.optional(),
    LifecycleConfiguration: Lifecycle.optional(),
    PublicAccessBlockConfiguration: IgnoredProperty,
    OwnershipControls: IgnoredProperty,
    Tags: IgnoredProperty,
  }),
  ({ BucketName, VersioningConfiguration, ReplicationConfiguration: replicationConfig }, context) => {
    const { region, targets } = context;
    const name = BucketName ?? context.generateName(63).toLowerCase();
    if (replicationConfig)
      targets.trusts.check(replicationConfig.Role, {
        service: 's3.amazonaws.com',
        refusal: 'S3 cannot assume the role',
      });
    const replication = (replicationConfig?.Rules ?? []).map((rule) => ({
      prefix: rule.Filter.Prefix ?? rule.Prefix ?? '',
      bucket: rule.Destination.Bucket.replace(/^arn:aws:s3:::/, ''),
      deleteMarkers: rule.DeleteMarkerReplication?.Status === 'Enabled',
      role: replicationConfig?.Role ?? '',
    }));
    targets.s3.ensureBucket({ name, region, versioned: VersioningConfiguration?.Status === 'Enabled', replication });
    const attributes = {
      Arn: `arn:aws:s3:::${name}`,
      DomainName: `${name}.s3.amazonaws.com`,
      RegionalDomainName: `${name}.s3.${region}.amazonaws.com`,
    };
    return { ref: name, attributes };
  },
);

export const bucketPolicy = resourceType(
  z.strictObject({ Bucket: z.string(), PolicyDocument: z.unknown() }),
  ({ Bucket, PolicyDocument }, { targets }) => {
    targets.s3.setBucketPolicy(Bucket, PolicyDocument);
    return { ref: Bucket };
  },
);
