import {
  type BucketLocationConstraint,
  CreateBucketCommand,
  ListObjectsV2Command,
  PutBucketTaggingCommand,
  PutObjectCommand,
  type S3Client,
} from '@aws-sdk/client-s3';
import { ignoreError } from '../../../functions/aws/responses.ts';
import type { CallTarget } from '../../output/failure.ts';
import { UsageError } from '../../output/usage-error.ts';
import { connectToS3, type StackAccess } from './connect.ts';

export type Tags = Readonly<Record<string, string>>;

interface BucketAddress {
  readonly target: CallTarget;
  readonly bucket: string;
}

interface Upload extends BucketAddress {
  readonly tags?: Tags | undefined;
  /** By key. An existing object is overwritten, because its key does not prove that nobody replaced it. */
  readonly objects: ReadonlyMap<string, Uint8Array>;
}

/**
 * Uploads the objects, and creates the bucket if necessary. Its name is predictable, so S3 must confirm the
 * owner: another account could otherwise replace the code.
 */
export const uploadObjects = async (aws: StackAccess, { tags = {}, objects, ...address }: Upload): Promise<void> => {
  if (objects.size === 0) return;
  const client = connectToS3(aws, address.target);
  const owned = { Bucket: address.bucket, ExpectedBucketOwner: address.target.account };
  if (!(await hasBucket(aws, address))) await createBucket(client, address);
  const TagSet = Object.entries(tags).map(([Key, Value]) => ({ Key, Value }));
  if (TagSet.length > 0) await client.send(new PutBucketTaggingCommand({ ...owned, Tagging: { TagSet } }));
  for (const [Key, Body] of objects) await client.send(new PutObjectCommand({ ...owned, Key, Body }));
};

/** Whether the account has a bucket. Lists it, because a denied `HeadBucket` has no message. */
export const hasBucket = async (aws: StackAccess, { target, bucket }: BucketAddress): Promise<boolean> => {
  try {
    const request = { Bucket: bucket, ExpectedBucketOwner: target.account, MaxKeys: 1 };
    await connectToS3(aws, target).send(new ListObjectsV2Command(request));
    return true;
  } catch (cause) {
    const { name, message } = Object(cause);
    if (name === 'NoSuchBucket') return false;
    // S3 explains a denial only to the bucket owner's account or organization.
    if (name !== 'AccessDenied' || /not authorized/.test(message)) throw cause;
    throw new UsageError(
      `access to the bucket ${bucket} is denied: allow s3:ListBucket on it or, if another account owns it, give your deployment a different name`,
      { cause },
    );
  }
};

const createBucket = async (client: S3Client, { bucket, target: { region } }: BucketAddress): Promise<void> => {
  const CreateBucketConfiguration = { LocationConstraint: region as BucketLocationConstraint };
  // S3 rejects us-east-1 as a location constraint.
  const request = { Bucket: bucket, ...(region !== 'us-east-1' && { CreateBucketConfiguration }) };
  await ignoreError('BucketAlreadyOwnedByYou', client.send(new CreateBucketCommand(request)));
};
