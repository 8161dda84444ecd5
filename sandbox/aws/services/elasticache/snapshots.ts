import type {
  Snapshot as ApiSnapshot,
  CreateSnapshotResult,
  DeleteSnapshotMessage,
  DescribeSnapshotsListMessage,
  DescribeSnapshotsMessage,
  NodeSnapshot,
} from '@aws-sdk/client-elasticache';
import type { Kind } from '../../../../functions/contract/backups.ts';
import type { Call } from '../../service.ts';
import type { AccountState, Snapshot } from './account-state.ts';
import { getSlotRange, paginateByMarker } from './describe-global.ts';
import { getParameterGroupName } from './describe-nodes.ts';
import { elasticacheErrors, requireParameter } from './errors.ts';
import { buildRegionalArn, getEndpointNames } from './names.ts';

/**
 * Omits deleted snapshots, which still count towards the quota. Serverless snapshots have separate operations and a
 * separate namespace.
 */
export const listLiveSnapshots = ({ snapshots }: AccountState, region: string, kind?: Kind): readonly Snapshot[] =>
  snapshots
    .filter((candidate) => candidate.region === region && candidate.status !== 'deleted')
    .filter(({ cluster }) => (cluster.kind === 'serverless') === (kind === 'serverless'));

export const findSnapshot = (state: AccountState, region: string, name: string): Snapshot => {
  const snapshot = listLiveSnapshots(state, region).find((candidate) => candidate.name === name.toLowerCase());
  if (snapshot) return snapshot;
  throw elasticacheErrors.snapshotNotFound(name);
};

/** All backups in the sandbox are manual backups. */
export const describeSnapshots =
  (state: AccountState) =>
  (input: DescribeSnapshotsMessage, call: Call): DescribeSnapshotsListMessage => {
    const { SnapshotName, ReplicationGroupId, CacheClusterId, SnapshotSource, ShowNodeGroupConfig } = input;
    const matchingSnapshots = SnapshotName
      ? listLiveSnapshots(state, call.region).filter(({ name }) => name === SnapshotName.toLowerCase())
      : listLiveSnapshots(state, call.region).filter(
          ({ cluster, node }) =>
            SnapshotSource !== 'system' &&
            (ReplicationGroupId === undefined || cluster.id === ReplicationGroupId) &&
            (CacheClusterId === undefined || node === CacheClusterId),
        );
    if (SnapshotName && matchingSnapshots.length === 0 && state.core.behaviour.unknownSnapshot === 'not-found')
      throw elasticacheErrors.snapshotNotFound(SnapshotName);
    const { items, Marker } = paginateByMarker(matchingSnapshots, input);
    const showSlots = ShowNodeGroupConfig === true;
    return {
      ...(Marker && { Marker }),
      Snapshots: items.map((candidate) => toApiSnapshot(state, candidate, showSlots)),
    };
  };

export const deleteSnapshot =
  (state: AccountState) =>
  (input: DeleteSnapshotMessage, call: Call): CreateSnapshotResult => {
    const snapshot = findSnapshot(state, call.region, requireParameter(input.SnapshotName, 'SnapshotName'));
    if (snapshot.status !== 'available' && snapshot.status !== 'failed')
      throw elasticacheErrors.snapshotState(`Snapshot ${snapshot.name} is in ${snapshot.status} state.`);
    const description = toApiSnapshot(state, snapshot);
    snapshot.status = 'deleted';
    snapshot.contents = [];
    return { Snapshot: { ...description, SnapshotStatus: 'deleting' } };
  };

export const toApiSnapshot = ({ core: context }: AccountState, snapshot: Snapshot, showSlots = false): ApiSnapshot => {
  const { name, region, cluster, node } = snapshot;
  const shards = cluster.clusterEnabled ? (cluster.shards ?? 1) : 1;
  return {
    SnapshotName: name,
    ...(node === undefined ? { ReplicationGroupId: cluster.id } : { CacheClusterId: node }),
    SnapshotStatus: snapshot.status,
    SnapshotSource: 'manual',
    CacheNodeType: cluster.nodeType ?? 'cache.r7g.large',
    Engine: cluster.engine ?? 'valkey',
    EngineVersion: cluster.engineVersion ?? '8.0.1',
    ...(cluster.durability && { Durability: cluster.durability }),
    ...(cluster.kmsKey && { KmsKeyId: cluster.kmsKey }),
    ...(cluster.parameters && { CacheParameterGroupName: getParameterGroupName(cluster) }),
    NumCacheNodes: 1,
    NumNodeGroups: shards,
    Port: cluster.port ?? 6379,
    NodeSnapshots: Array.from({ length: shards }, (_, index) => toNodeSnapshot(snapshot, { index, shards, showSlots })),
    ARN: buildRegionalArn(context.account, region, `snapshot:${name}`),
  };
};

const toNodeSnapshot = (
  { cluster, node, takenAt, contents }: Snapshot,
  { index, shards, showSlots }: { index: number; shards: number; showSlots: boolean },
): NodeSnapshot => {
  const shard = String(index + 1).padStart(4, '0');
  const source = node ?? getEndpointNames(cluster).nodes.find((candidate) => candidate.shard === shard)?.id;
  const size = contents[index]?.size;
  return {
    CacheClusterId: source,
    CacheNodeId: '0001',
    ...(cluster.clusterEnabled && { NodeGroupId: shard }),
    ...(cluster.clusterEnabled && showSlots && { NodeGroupConfiguration: { Slots: getSlotRange(index, shards) } }),
    ...(size !== undefined && { CacheSize: `${Math.ceil(size / 1024 / 1024)} MB` }),
    SnapshotCreateTime: new Date(takenAt),
  };
};
