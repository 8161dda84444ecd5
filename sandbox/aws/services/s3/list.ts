import type {
  GetBucketLocationCommandOutput,
  GetBucketLocationRequest,
  ListBucketsCommandOutput,
  ListObjectsV2CommandOutput,
  ListObjectsV2Request,
} from '@aws-sdk/client-s3';
import type { Call } from '../../service.ts';
import type { Buckets } from './buckets.ts';
import { getRegionalBucket, s3Errors } from './objects.ts';

/** Lists keys in byte order. The token is the last key returned. Folders are keys truncated at the delimiter. */
export const listObjects =
  (buckets: Buckets) =>
  (input: ListObjectsV2Request, call: Call): Partial<ListObjectsV2CommandOutput> => {
    const { Bucket, Prefix = '', Delimiter, MaxKeys = 1000, StartAfter = '', ContinuationToken } = input;
    const bucket = getRegionalBucket(buckets, Bucket, call);
    const getFolder = (key: string): string | undefined => {
      const end = Delimiter ? key.indexOf(Delimiter, Prefix.length) : -1;
      return end < 0 ? undefined : key.slice(0, end + 1);
    };
    const lastKey = ContinuationToken ? Buffer.from(ContinuationToken, 'base64url').toString() : StartAfter;
    const keys = [...bucket.objects.keys()]
      .filter((key) => key.startsWith(Prefix) && buckets.latest(bucket, key)?.content)
      .map((key) => getFolder(key) ?? key);
    const entries = [...new Set(keys)].filter((key) => key > lastKey).sort();
    const page = entries.slice(0, Math.min(MaxKeys, 1000));
    const isTruncated = page.length < entries.length;
    const contents = page.flatMap((key) => {
      const { content, at } = buckets.latest(bucket, key) ?? {};
      if (!content || at === undefined) return [];
      return [
        {
          Key: key,
          Size: content.size,
          ETag: content.etag,
          LastModified: new Date(at),
          StorageClass: 'STANDARD' as const,
        },
      ];
    });
    return {
      Name: bucket.name,
      Prefix,
      KeyCount: page.length,
      MaxKeys,
      IsTruncated: isTruncated,
      Contents: contents,
      CommonPrefixes: page.filter((key) => getFolder(key) === key).map((folder) => ({ Prefix: folder })),
      ...(isTruncated && { NextContinuationToken: Buffer.from(page.at(-1) ?? '').toString('base64url') }),
    };
  };

/** Works from any Region. A bucket in us-east-1 has no location constraint. */
export const getBucketLocation =
  (buckets: Buckets) =>
  ({ Bucket }: GetBucketLocationRequest): Partial<GetBucketLocationCommandOutput> => {
    const bucket = buckets.find(Bucket ?? '');
    if (!bucket) throw s3Errors.noBucket();
    return bucket.region === 'us-east-1' ? {} : { LocationConstraint: bucket.region as 'us-west-2' };
  };

export const listBuckets = (buckets: Buckets, account: string) => (): Partial<ListBucketsCommandOutput> => ({
  Owner: { ID: account },
  Buckets: buckets.all.map(({ name, createdAt, region }) => ({
    Name: name,
    CreationDate: new Date(createdAt),
    BucketRegion: region,
  })),
});
