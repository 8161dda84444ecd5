import {
  type BucketLocationConstraint,
  CreateBucketCommand,
  GetBucketTaggingCommand,
  ListObjectsV2Command,
  PutBucketTaggingCommand,
  PutObjectCommand,
  type S3Client,
} from '@aws-sdk/client-s3';
import { ignoreError } from '../../../functions/aws/responses.ts';
import { sendWithTagsIfDenied, toTagList } from '../../../functions/aws/tags.ts';
import type { CallTarget } from '../../output/failure.ts';
import { terminal } from '../../output/terminal.ts';
import { warning } from '../../output/text.ts';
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
  const isNew = !(await hasBucket(aws, address));
  if (isNew) await createBucket(client, { ...address, tags });
  // S3 replaces all of a bucket's tags at once.
  const existingTags = isNew || Object.keys(tags).length === 0 ? {} : await readTags(client, address);
  if (existingTags && Object.entries(tags).some(([key, value]) => existingTags[key] !== value)) {
    const TagSet = toTagList({ ...existingTags, ...tags });
    await client.send(new PutBucketTaggingCommand({ ...owned, Tagging: { TagSet } }));
  }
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

/**
 * Tags in this request need `s3:TagResource`, and some partitions reject them.
 * https://github.com/hashicorp/terraform-provider-aws/issues/45566
 */
const createBucket = async (client: S3Client, { bucket, target, tags }: Omit<Upload, 'objects'>): Promise<void> => {
  // S3 rejects us-east-1 as a location constraint.
  const location = target.region !== 'us-east-1' && { LocationConstraint: target.region as BucketLocationConstraint };
  await sendWithTagsIfDenied(tags, (input) => {
    const settings = (location || input.Tags) && { CreateBucketConfiguration: { ...location, ...input } };
    return ignoreError(
      'BucketAlreadyOwnedByYou',
      client.send(new CreateBucketCommand({ Bucket: bucket, ...settings })),
    );
  });
};

/** Undefined if the read is denied, which must not fail the deployment, because only the tags depend on it. */
const readTags = async (client: S3Client, { bucket, target }: BucketAddress): Promise<Tags | undefined> => {
  try {
    const command = new GetBucketTaggingCommand({ Bucket: bucket, ExpectedBucketOwner: target.account });
    const { TagSet = [] } = (await ignoreError('NoSuchTagSet', client.send(command))) ?? {};
    return Object.fromEntries(TagSet.map(({ Key, Value }) => [Key, Value]));
  } catch (error) {
    if (Object(error).name !== 'AccessDenied') throw error;
    terminal.printMessage(warning(`The tags of ${bucket} were not updated: allow s3:GetBucketTagging on it.`));
    return undefined;
  }
};
