import type { Call, Service } from '../service.ts';
import { type AnonymousReads, createAnonymousReads } from './s3/anonymous.ts';
import { type BucketSpec, Buckets, type S3Options } from './s3/buckets.ts';
import type { ObjectContent } from './s3/content.ts';
import { getBucketLocation, listBuckets, listObjects } from './s3/list.ts';
import { deleteObject, getObject, headObject, putObject, s3Errors } from './s3/objects.ts';
import { allowsService, type BucketPolicy, parseBucketPolicy } from './s3/policy.ts';

export type { S3Delays } from './s3/buckets.ts';
export { contentFromBytes, contentFromFile, type ObjectContent } from './s3/content.ts';

interface ObjectLocation {
  readonly bucket: string;
  readonly key: string;
}

/** S3 in all Regions, with the functions that the other simulated services need. */
export interface S3 {
  readonly service: Service;
  /** May be changed at run time. */
  readonly delays: Buckets['delays'];
  readonly anonymous: AnonymousReads;
  /** Creates a bucket or updates its settings. */
  readonly ensureBucket: (spec: BucketSpec) => void;
  readonly setBucketPolicy: (bucket: string, document: unknown) => void;
  readonly getBucketPolicy: (bucket: string) => BucketPolicy;
  readonly getRegion: (bucket: string) => string | undefined;
  /** Returns the actions, out of those given, that the bucket policy does not allow for a service principal. */
  readonly listDeniedActions: (
    location: ObjectLocation,
    service: string,
    actions: readonly string[],
  ) => readonly string[];
  /** The current content, or undefined if there is no object. */
  readonly read: (location: ObjectLocation) => ObjectContent | undefined;
  readonly write: (location: ObjectLocation, content: ObjectContent) => void;
  /** Backdates the objects whose keys start with this key. */
  readonly backdate: (location: ObjectLocation, ms: number) => void;
}

export const createS3 = (options: S3Options): S3 => {
  const buckets = new Buckets(options);
  const getBucket = (name: string) => {
    const bucket = buckets.find(name);
    if (!bucket) throw new RangeError(`no bucket named ${name}`);
    return bucket;
  };
  const withOwnerCheck =
    <Input extends { readonly ExpectedBucketOwner?: string | undefined }, Output>(
      operation: (input: Input, call: Call) => Output,
    ) =>
    (input: Input, call: Call): Output => {
      if ((input.ExpectedBucketOwner ?? options.account) !== options.account) throw s3Errors.denied();
      return operation(input, call);
    };
  return {
    service: {
      id: 's3',
      operations: {
        PutObject: withOwnerCheck(putObject(buckets)),
        GetObject: withOwnerCheck(getObject(buckets)),
        HeadObject: withOwnerCheck(headObject(buckets)),
        DeleteObject: withOwnerCheck(deleteObject(buckets)),
        ListObjectsV2: withOwnerCheck(listObjects(buckets)),
        GetBucketLocation: withOwnerCheck(getBucketLocation(buckets)),
        ListBuckets: listBuckets(buckets, options.account),
      },
    },
    delays: buckets.delays,
    anonymous: createAnonymousReads(buckets, options),
    ensureBucket: (spec) => buckets.set(spec.name, spec),
    setBucketPolicy: (name, document) =>
      buckets.set(name, { region: getBucket(name).region, policy: parseBucketPolicy(document) }),
    getBucketPolicy: (name) => buckets.find(name)?.policy ?? [],
    getRegion: (name) => buckets.find(name)?.region,
    listDeniedActions: ({ bucket, key }, service, actions) => {
      const arn = `arn:aws:s3:::${bucket}`;
      const getResourceArn = (action: string): string => (/Object$|Parts$/.test(action) ? `${arn}/${key}` : arn);
      const { policy } = getBucket(bucket);
      return actions.filter((action) => !allowsService(policy, service, { action, resource: getResourceArn(action) }));
    },
    read: ({ bucket, key }) => buckets.latest(getBucket(bucket), key)?.content,
    write: ({ bucket, key }, content) => void buckets.write(getBucket(bucket), key, { content }),
    backdate: ({ bucket, key }, ms) => buckets.backdate(getBucket(bucket), key, ms),
  };
};
