import { S3 } from '@aws-sdk/client-s3';
import { toText } from '../../../sandbox/aws/protocols/wire.ts';
import { contentFromBytes, createS3 } from '../../../sandbox/aws/services/s3.ts';
import type { Call } from '../emulated-aws.ts';
import type { AwsOptions } from './account.ts';

/**
 * The emulator's buckets, as our ElastiCache sees them. It reads synchronously, so `load` first copies the bucket
 * policies and files that a call names. An exported file is written only to the emulator.
 */
export const connectBuckets = (aws: AwsOptions, options: Parameters<typeof createS3>[0]) => {
  const copies = createS3(options);
  const clientFor = (bucket: string) =>
    new S3({ ...aws(copies.getRegion(bucket) ?? 'us-east-1'), forcePathStyle: true });
  const uploads: Promise<unknown>[] = [];
  const write: typeof copies.write = ({ bucket, key }, content) =>
    void uploads.push(clientFor(bucket).putObject({ Bucket: bucket, Key: key, Body: content.bytes() }));

  const loadBucket = async (Bucket: string): Promise<void> => {
    const { LocationConstraint } = await clientFor(Bucket).getBucketLocation({ Bucket });
    copies.ensureBucket({ name: Bucket, region: LocationConstraint || 'us-east-1', versioned: false, replication: [] });
    const { Policy = '' } = await clientFor(Bucket).getBucketPolicy({ Bucket });
    copies.setBucketPolicy(Bucket, JSON.parse(Policy));
  };
  const loadFile = async (arn: string): Promise<void> => {
    const [, bucket = '', key = ''] = /:::([^/]+)\/(.*)/.exec(arn) ?? [];
    await loadBucket(bucket);
    const { Body } = await clientFor(bucket).getObject({ Bucket: bucket, Key: key });
    if (Body) copies.write({ bucket, key }, contentFromBytes(await Body.transformToByteArray()));
  };
  return {
    s3: { ...copies, write },
    load: async ({ body }: Call): Promise<void> => {
      // No call may find an export complete before its files are there.
      await Promise.all(uploads);
      for (const [name, value] of new URLSearchParams(toText(body))) {
        if (name === 'TargetBucket') await loadBucket(value);
        if (name.startsWith('SnapshotArns.')) await loadFile(value);
      }
    },
  };
};
