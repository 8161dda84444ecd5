import type { CopySnapshotMessage, CreateSnapshotResult } from '@aws-sdk/client-elasticache';
import type { Call } from '../../service.ts';
import type { ObjectContent } from '../s3.ts';
import type { AccountState, Snapshot } from './account-state.ts';
import { elasticacheErrors, requireParameter } from './errors.ts';
import type { ModelContext } from './model.ts';
import { scheduleInRegion } from './scheduling.ts';
import { findSnapshot, toApiSnapshot } from './snapshots.ts';

/** The service principal that writes and reads backup files. The bucket policy must allow it. */
export const getSnapshotPrincipal = (region: string): string => `${region}.elasticache-snapshot.amazonaws.com`;

/**
 * The object key for a shard: "ElastiCache adds an instance identifier and `.rdb`" (user guide, "Exporting a backup").
 */
export const buildShardFileKey = (name: string, index: number): string =>
  `${name}-${String(index + 1).padStart(4, '0')}.rdb`;

/**
 * Exports a snapshot to S3. AWS does not document the snapshot's status during the export. Copies within ElastiCache
 * are not simulated.
 */
export const copySnapshot =
  (state: AccountState) =>
  (input: CopySnapshotMessage, call: Call): CreateSnapshotResult => {
    const { core: context } = state;
    const snapshot = findSnapshot(state, call.region, requireParameter(input.SourceSnapshotName, 'SourceSnapshotName'));
    const name = requireParameter(input.TargetSnapshotName, 'TargetSnapshotName');
    const bucket = input.TargetBucket;
    if (!bucket) throw elasticacheErrors.value('The sandbox only copies snapshots to S3: TargetBucket is missing.');
    if (name.length > 1000)
      throw elasticacheErrors.value('The TargetSnapshotName must have between 1 and 1,000 characters.');
    if (snapshot.status !== 'available')
      throw elasticacheErrors.snapshotState(`Snapshot ${snapshot.name} is in ${snapshot.status} state.`);
    const files = snapshot.contents.map((content, index) => ({ content, key: buildShardFileKey(name, index) }));
    startExport(context, { snapshot, bucket, files, gapMs: 0, call });
    return { Snapshot: { ...toApiSnapshot(state, snapshot), SnapshotName: name } };
  };

export interface ExportedFile {
  readonly key: string;
  readonly content: ObjectContent;
}

interface Export {
  readonly snapshot: Snapshot;
  readonly bucket: string;
  readonly files: readonly ExportedFile[];
  /** The time between two files. */
  readonly gapMs: number;
  readonly call: Call;
}

/** The snapshot is `exporting` until its last file is written. Changes nothing if the bucket fails validation. */
export const startExport = (context: ModelContext, { snapshot, bucket, files, gapMs, call }: Export): void => {
  const { region } = call;
  for (const { key } of files) checkTarget(context, { bucket, key }, call);
  const writeFiles = ([file, ...rest]: readonly ExportedFile[]): void => {
    if (file) context.s3.write({ bucket, key: file.key }, file.content);
    if (rest.length === 0) finish();
    else if (gapMs === 0) writeFiles(rest);
    else scheduleInRegion(context, { region, ms: gapMs }, () => writeFiles(rest));
  };
  const finish = (): void => {
    snapshot.status = 'available';
    const detail = { snapshot: snapshot.name, cluster: snapshot.cluster.id, bucket };
    context.history.append({ kind: 'effect', region, name: 'elasticache:exported', detail });
  };
  snapshot.status = 'exporting';
  scheduleInRegion(context, { region, ms: context.delays.exportSnapshot }, () => writeFiles(files));
};

/** The actions that the bucket policy must allow, keyed by the permission that ElastiCache reports as missing. */
const requiredActions: Readonly<Record<string, readonly string[]>> = {
  READ: ['s3:ListBucket', 's3:GetObject'],
  WRITE: ['s3:PutObject', 's3:ListMultipartUploadParts', 's3:ListBucketMultipartUploads'],
  READ_ACP: ['s3:GetBucketAcl'],
};

/** Errors are worded as in https://docs.aws.amazon.com/AmazonElastiCache/latest/APIReference/API_CopySnapshot.html */
const checkTarget = ({ s3 }: ModelContext, location: { bucket: string; key: string }, { region }: Call): void => {
  const { bucket, key } = location;
  const bucketRegion = s3.getRegion(bucket);
  if (bucketRegion === undefined) throw elasticacheErrors.value(`The S3 bucket ${bucket} does not exist.`);
  if (bucketRegion !== region) throw elasticacheErrors.value(`The S3 bucket ${bucket} is outside of the region.`);
  for (const [permission, actions] of Object.entries(requiredActions)) {
    const deniedActions = s3.listDeniedActions(location, getSnapshotPrincipal(region), actions);
    if (deniedActions.length > 0)
      throw elasticacheErrors.value(
        `ElastiCache has not been granted ${permission} permissions ${deniedActions} on the S3 Bucket.`,
      );
  }
  if (s3.read(location))
    throw elasticacheErrors.value(`The S3 bucket ${bucket} already contains an object with key ${key}.`);
};
