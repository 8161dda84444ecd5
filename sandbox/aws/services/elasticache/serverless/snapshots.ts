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
import { type ExportedFile, keyOf, startExport } from '../copy-snapshot.ts';
import { startManualSnapshot } from '../create-snapshot.ts';
import type { Core } from '../model.ts';
import { regionalArn } from '../names.ts';
import { refusals, required } from '../refusals.ts';
import type { Behaviour } from '../settings.ts';
import { liveSnapshots } from '../snapshots.ts';
import { findCache, pageOf, shownCache, snapshotName, spelled } from './caches.ts';

/** Every operation except Describe returns a single snapshot. */
type Answer = CreateServerlessCacheSnapshotResponse;

export const createServerlessCacheSnapshot =
  (state: AccountState) =>
  (input: CreateServerlessCacheSnapshotRequest, call: Call): Answer => {
    const name = snapshotName(input.ServerlessCacheSnapshotName, 'ServerlessCacheSnapshotName');
    const cluster = findCache(state, call.region, input.ServerlessCacheName);
    const condition = state.conditions.get(cluster);
    if (condition) throw refusals.serverlessState(`${cluster.id} is not in available state: ${condition}.`);
    const snapshot = startManualSnapshot(state, { name, cluster, node: undefined, call });
    return { ServerlessCacheSnapshot: shown(state, snapshot) };
  };

export const describeServerlessCacheSnapshots =
  (state: AccountState) =>
  (input: DescribeServerlessCacheSnapshotsRequest, { region }: Call): DescribeServerlessCacheSnapshotsResponse => {
    const [name, cache] = [input.ServerlessCacheSnapshotName, input.ServerlessCacheName].map((it) => it?.toLowerCase());
    if (name && state.core.behaviour.unknownServerlessSnapshot === 'not-found') find(state, region, name);
    const found = liveSnapshots(state, region, 'serverless').filter(
      (one) => one.name === (name ?? one.name) && one.cluster.id === (cache ?? one.cluster.id),
    );
    const { items, ...more } = pageOf(input.SnapshotType === 'automated' ? [] : found, input);
    return { ...more, ServerlessCacheSnapshots: items.map((one) => shown(state, one)) };
  };

export const exportServerlessCacheSnapshot =
  (state: AccountState) =>
  (input: ExportServerlessCacheSnapshotRequest, call: Call): Answer => {
    const snapshot = find(state, call.region, input.ServerlessCacheSnapshotName);
    const bucket = required(input.S3BucketName, 'S3BucketName');
    if (snapshot.status !== 'available') throw busy(snapshot);
    const files = filesOf(state.core, snapshot);
    startExport(state.core, { snapshot, bucket, files, gapMs: state.core.delays.nextExportedFile, call });
    return { ServerlessCacheSnapshot: shown(state, snapshot) };
  };

export const deleteServerlessCacheSnapshot =
  (state: AccountState) =>
  (input: DeleteServerlessCacheSnapshotRequest, { region }: Call): Answer => {
    const snapshot = find(state, region, input.ServerlessCacheSnapshotName);
    if (snapshot.status !== 'available' && snapshot.status !== 'failed') throw busy(snapshot);
    const last = shown(state, snapshot);
    snapshot.status = 'deleted';
    snapshot.contents = [];
    return { ServerlessCacheSnapshot: { ...last, Status: spelled(state.core, 'deleting') } };
  };

const find = (state: AccountState, region: string, asked: string | undefined): Snapshot => {
  const name = required(asked, 'ServerlessCacheSnapshotName').toLowerCase();
  const snapshot = liveSnapshots(state, region, 'serverless').find((one) => one.name === name);
  if (snapshot) return snapshot;
  throw new AwsError('ServerlessCacheSnapshotNotFoundFault', `Snapshot ${name} not found.`, { status: 404 });
};

const busy = ({ name, status }: Snapshot): AwsError =>
  new AwsError('InvalidServerlessCacheSnapshotStateFault', `Snapshot ${name} is in ${status} state.`);

const layouts: Readonly<Record<Behaviour['serverlessExport'], (name: string, index: number) => string>> = {
  folder: (name, index) => `${name}/${keyOf(name, index)}`,
  several: (name, index) => `${name}/${keyOf(name, index)}`,
  flat: keyOf,
  bare: (name) => `${name}.rdb`,
  unexpected: (name) => `${name}/parts/0001.gz`,
};

const filesOf = ({ behaviour: { serverlessExport }, backing }: Core, snapshot: Snapshot): readonly ExportedFile[] =>
  snapshot.contents
    .flatMap((content) => (serverlessExport === 'several' && backing.split ? backing.split(content, 3) : [content]))
    .map((content, index) => ({ content, key: layouts[serverlessExport](snapshot.name, index) }));

const shown = (state: AccountState, snapshot: Snapshot): ServerlessCacheSnapshot => {
  const { core } = state;
  const { name, region, cluster, status, contents } = snapshot;
  const { ServerlessCacheName, Engine, MajorEngineVersion } = shownCache(state, cluster);
  return {
    ServerlessCacheSnapshotName: name,
    SnapshotType: 'manual',
    Status: spelled(core, status === 'exporting' && !core.behaviour.showsExporting ? 'available' : status),
    ...(status !== 'creating' && {
      CreateTime: new Date(snapshot.takenAt),
      BytesUsedForCache: String(contents.reduce((sum, { size }) => sum + size, 0)),
    }),
    ServerlessCacheConfiguration: { ServerlessCacheName, Engine, MajorEngineVersion },
    ARN: regionalArn(core.account, region, `serverlesscachesnapshot:${name}`),
  };
};
