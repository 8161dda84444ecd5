import {
  DeleteObjectCommand,
  GetObjectCommand,
  ListObjectsV2Command,
  PutObjectCommand,
  S3Client,
} from '@aws-sdk/client-s3';
import type { Objects } from '../backup-ports.ts';
import type { Adapter } from '../middleware/runtime.ts';
import { createClientCache } from './clients.ts';
import { readAllPages } from './paginate.ts';
import { requireField } from './responses.ts';

/**
 * Without a limit, one huge file would make every restore run out of memory. Our largest file is a manifest, which
 * takes about 200 bytes per shard, for up to 500 shards.
 */
const maxBytes = 4_000_000;

/** S3. https://docs.aws.amazon.com/AmazonS3/latest/API/ */
export const objects: Adapter<Objects> = (runtime) => {
  const getClient = createClientCache(runtime, (options) => new S3Client(options));
  const localRegion = runtime.settings.region;
  const client = getClient(localRegion);
  return {
    list: async (Bucket, Prefix, region = localRegion) => {
      const pages = await readAllPages(
        (ContinuationToken) => getClient(region).send(new ListObjectsV2Command({ Bucket, Prefix, ContinuationToken })),
        (page) => page.NextContinuationToken,
      );
      return pages
        .flatMap(({ Contents = [] }) => Contents)
        .map(({ Key, Size, ETag, LastModified }) => ({
          key: requireField(Key, 'a key'),
          bytes: requireField(Size, 'a size'),
          etag: requireField(ETag, 'an ETag'),
          writtenAt: requireField(LastModified, 'a time').toISOString(),
        }));
    },

    read: async (Bucket, Key, region = localRegion) => {
      const { Body, ContentLength } = await getClient(region).send(new GetObjectCommand({ Bucket, Key }));
      const body = requireField(Body, 'a body');
      if (requireField(ContentLength, 'a size') <= maxBytes) return body.transformToString();
      // Aborting the request instead would raise an unhandled error on the stream.
      await body.transformToWebStream().cancel();
      return undefined;
    },

    write: async (Bucket, Key, Body) => {
      await client.send(new PutObjectCommand({ Bucket, Key, Body, ContentType: 'application/json' }));
    },

    remove: async (Bucket, Key) => {
      await client.send(new DeleteObjectCommand({ Bucket, Key }));
    },
  };
};
