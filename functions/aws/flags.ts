import { DeleteObjectCommand, HeadObjectCommand, PutObjectCommand, S3Client } from '@aws-sdk/client-s3';
import { deploymentNames } from '../contract/deployment.ts';
import type { Adapter } from '../middleware/runtime.ts';
import type { TakeoverFlags } from '../ports.ts';
import { createClientCache } from './clients.ts';
import { ignoreError, requireField } from './responses.ts';

/**
 * Takeover flags, which are empty objects in this Region's flag bucket.
 * https://docs.aws.amazon.com/AmazonS3/latest/API/
 */
export const flags: Adapter<TakeoverFlags> = (runtime) => {
  const { region, config } = runtime.settings;
  const client = createClientCache(runtime, (options) => new S3Client(options));
  const Bucket = deploymentNames(config).flagBucket(region);
  return {
    // Uses the short timeout for cross-Region calls, because the next pass will read the flag again.
    read: async (Key) => {
      const head = await ignoreError('NotFound', client(region, 'there').send(new HeadObjectCommand({ Bucket, Key })));
      return head && requireField(head.LastModified, 'a time');
    },
    raise: async (Key) => void (await client(region).send(new PutObjectCommand({ Bucket, Key, Body: '' }))),
    remove: async (Key) => void (await client(region).send(new DeleteObjectCommand({ Bucket, Key }))),
  };
};
