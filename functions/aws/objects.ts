import {
  DeleteObjectCommand,
  GetObjectCommand,
  ListObjectsV2Command,
  PutObjectCommand,
  S3Client,
} from '@aws-sdk/client-s3';
import type { Objects } from '../backup-ports.ts';
import type { Adapter } from '../middleware/runtime.ts';
import { clientsOf } from './clients.ts';
import { given } from './given.ts';
import { allPages } from './paginate.ts';

/**
 * Without a limit, one huge file would make every restore run out of memory. Our largest file is a manifest, which
 * takes about 200 bytes per shard, for up to 500 shards.
 */
const maxBytes = 4_000_000;

/** S3. https://docs.aws.amazon.com/AmazonS3/latest/API/ */
export const objects: Adapter<Objects> = (runtime) => {
  const clientIn = clientsOf(runtime, (options) => new S3Client(options));
  const here = runtime.settings.region;
  const client = clientIn(here);
  return {
    list: async (Bucket, Prefix, region = here) => {
      const pages = await allPages(
        (ContinuationToken) => clientIn(region).send(new ListObjectsV2Command({ Bucket, Prefix, ContinuationToken })),
        (page) => page.NextContinuationToken,
      );
      return pages
        .flatMap(({ Contents = [] }) => Contents)
        .map(({ Key, Size, ETag, LastModified }) => ({
          key: given(Key, 'a key'),
          bytes: given(Size, 'a size'),
          etag: given(ETag, 'an ETag'),
          writtenAt: given(LastModified, 'a time').toISOString(),
        }));
    },

    read: async (Bucket, Key, region = here) => {
      const { Body, ContentLength } = await clientIn(region).send(new GetObjectCommand({ Bucket, Key }));
      const body = given(Body, 'a body');
      if (given(ContentLength, 'a size') <= maxBytes) return body.transformToString();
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
