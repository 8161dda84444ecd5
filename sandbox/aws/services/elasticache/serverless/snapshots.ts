import type {
  CreateServerlessCacheSnapshotRequest,
  CreateServerlessCacheSnapshotResponse,
  DeleteServerlessCacheSnapshotRequest,
  DescribeServerlessCacheSnapshotsRequest,
  DescribeServerlessCacheSnapshotsResponse,
  ExportServerlessCacheSnapshotRequest,
  ServerlessCacheSnapshot,
} from '@aws-sdk/client-elasticache';
import { AwsError, type Call } from '../../../service.ts';
import type { AccountState, Snapshot } from '../account-state.ts';
import { buildShardFileKey, type ExportedFile, startExport } from '../copy-snapshot.ts';
import { startManualSnapshot } from '../create-snapshot.ts';
import { elasticacheErrors, requireParameter } from '../errors.ts';
import type { ModelContext } from '../model.ts';
import { buildRegionalArn } from '../names.ts';
import type { Behaviour } from '../settings.ts';
import { listLiveSnapshots } from '../snapshots.ts';
import { applyStatusCase, findCache, paginateServerless, toServerlessCache, validateSnapshotName } from './caches.ts';

/** Every operation except Describe returns a single snapshot. */
type SnapshotResponse = CreateServerlessCacheSnapshotResponse;

export const createServerlessCacheSnapshot =
  (state: AccountState) =>
  (input: CreateServerlessCacheSnapshotRequest, call: Call): SnapshotResponse => {
    const name = validateSnapshotName(input.ServerlessCacheSnapshotName, 'ServerlessCacheSnapshotName');
    const cluster = findCache(state, call.region, input.ServerlessCacheName);
    const condition = state.conditions.get(cluster);
    if (condition) throw elasticacheErrors.serverlessState(`${cluster.id} is not in available state: ${condition}.`);
    const snapshot = startManualSnapshot(state, { name, cluster, node: undefined, call });
    return { ServerlessCacheSnapshot: toServerlessSnapshot(state, snapshot) };
  };

export const describeServerlessCacheSnapshots =
  (state: AccountState) =>
  (input: DescribeServerlessCacheSnapshotsRequest, { region }: Call): DescribeServerlessCacheSnapshotsResponse => {
    const [name, cache] = [input.ServerlessCacheSnapshotName, input.ServerlessCacheName].map((value) =>
      value?.toLowerCase(),
    );
    if (name && state.core.behaviour.unknownServerlessSnapshot === 'not-found') getSnapshot(state, region, name);
    const snapshots = listLiveSnapshots(state, region, 'serverless').filter(
      (candidate) =>
        candidate.name === (name ?? candidate.name) && candidate.cluster.id === (cache ?? candidate.cluster.id),
    );
    const { items, ...pagination } = paginateServerless(input.SnapshotType === 'automated' ? [] : snapshots, input);
    return {
      ...pagination,
      ServerlessCacheSnapshots: items.map((candidate) => toServerlessSnapshot(state, candidate)),
    };
  };

export const exportServerlessCacheSnapshot =
  (state: AccountState) =>
  (input: ExportServerlessCacheSnapshotRequest, call: Call): SnapshotResponse => {
    const snapshot = getSnapshot(state, call.region, input.ServerlessCacheSnapshotName);
    const bucket = requireParameter(input.S3BucketName, 'S3BucketName');
    if (snapshot.status !== 'available') throw invalidStateError(snapshot);
    const files = buildExportFiles(state.core, snapshot);
    startExport(state.core, { snapshot, bucket, files, gapMs: state.core.delays.nextExportedFile, call });
    return { ServerlessCacheSnapshot: toServerlessSnapshot(state, snapshot) };
  };

export const deleteServerlessCacheSnapshot =
  (state: AccountState) =>
  (input: DeleteServerlessCacheSnapshotRequest, { region }: Call): SnapshotResponse => {
    const snapshot = getSnapshot(state, region, input.ServerlessCacheSnapshotName);
    if (snapshot.status !== 'available' && snapshot.status !== 'failed') throw invalidStateError(snapshot);
    const description = toServerlessSnapshot(state, snapshot);
    snapshot.status = 'deleted';
    snapshot.contents = [];
    return { ServerlessCacheSnapshot: { ...description, Status: applyStatusCase(state.core, 'deleting') } };
  };

const getSnapshot = (state: AccountState, region: string, requestedName: string | undefined): Snapshot => {
  const name = requireParameter(requestedName, 'ServerlessCacheSnapshotName').toLowerCase();
  const snapshot = listLiveSnapshots(state, region, 'serverless').find((candidate) => candidate.name === name);
  if (snapshot) return snapshot;
  throw new AwsError('ServerlessCacheSnapshotNotFoundFault', `Snapshot ${name} not found.`, { status: 404 });
};

const invalidStateError = ({ name, status }: Snapshot): AwsError =>
  new AwsError('InvalidServerlessCacheSnapshotStateFault', `Snapshot ${name} is in ${status} state.`);

const layouts: Readonly<Record<Behaviour['serverlessExport'], (name: string, index: number) => string>> = {
  folder: (name, index) => `${name}/${buildShardFileKey(name, index)}`,
  several: (name, index) => `${name}/${buildShardFileKey(name, index)}`,
  flat: buildShardFileKey,
  bare: (name) => `${name}.rdb`,
  unexpected: (name) => `${name}/parts/0001.gz`,
};

const buildExportFiles = (
  { behaviour: { serverlessExport }, dataPlane }: ModelContext,
  snapshot: Snapshot,
): readonly ExportedFile[] =>
  snapshot.contents
    .flatMap((content) => (serverlessExport === 'several' && dataPlane.split ? dataPlane.split(content, 3) : [content]))
    .map((content, index) => ({ content, key: layouts[serverlessExport](snapshot.name, index) }));

const toServerlessSnapshot = (state: AccountState, snapshot: Snapshot): ServerlessCacheSnapshot => {
  const { core: context } = state;
  const { name, region, cluster, status, contents } = snapshot;
  const { ServerlessCacheName, Engine, MajorEngineVersion } = toServerlessCache(state, cluster);
  return {
    ServerlessCacheSnapshotName: name,
    SnapshotType: 'manual',
    Status: applyStatusCase(
      context,
      status === 'exporting' && !context.behaviour.showsExporting ? 'available' : status,
    ),
    ...(status !== 'creating' && {
      CreateTime: new Date(snapshot.takenAt),
      BytesUsedForCache: String(contents.reduce((sum, { size }) => sum + size, 0)),
    }),
    ServerlessCacheConfiguration: { ServerlessCacheName, Engine, MajorEngineVersion },
    ARN: buildRegionalArn(context.account, region, `serverlesscachesnapshot:${name}`),
  };
};
