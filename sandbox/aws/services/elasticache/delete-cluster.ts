import type {
  DeleteCacheClusterMessage,
  DeleteCacheClusterResult,
  DeleteReplicationGroupMessage,
  DeleteReplicationGroupResult,
} from '@aws-sdk/client-elasticache';
import type { AwsError, Call } from '../../service.ts';
import { type AccountState, findGroup, findMembership, listNodeBasedClusters } from './account-state.ts';
import { startSnapshot } from './create-snapshot.ts';
import { toReplicationGroup } from './describe-clusters.ts';
import { toCacheClusters } from './describe-nodes.ts';
import { elasticacheErrors, requireParameter, validateIdentifier } from './errors.ts';
import type { ClusterSpec } from './model.ts';
import { getEndpointNames } from './names.ts';
import { scheduleInRegion } from './scheduling.ts';

export const deleteReplicationGroup =
  (state: AccountState) =>
  (input: DeleteReplicationGroupMessage, call: Call): DeleteReplicationGroupResult => {
    const id = requireParameter(input.ReplicationGroupId, 'ReplicationGroupId').toLowerCase();
    const cluster = findGroup(state, call.region, id);
    if (!cluster) throw elasticacheErrors.clusterNotFound(id);
    if (input.RetainPrimaryCluster) throw elasticacheErrors.value('The sandbox does not support RetainPrimaryCluster.');
    if (findMembership(state, cluster)) throw elasticacheErrors.clusterState(`${id} is part of a Global Datastore.`);
    startDeletion(state, {
      cluster,
      finalSnapshot: parseFinalSnapshotName(input),
      call,
      buildError: elasticacheErrors.clusterState,
    });
    return { ReplicationGroup: toReplicationGroup(state, cluster) };
  };

export const deleteCacheCluster =
  (state: AccountState) =>
  (input: DeleteCacheClusterMessage, call: Call): DeleteCacheClusterResult => {
    const id = requireParameter(input.CacheClusterId, 'CacheClusterId').toLowerCase();
    const cluster = listNodeBasedClusters(state, call.region).find((candidate) =>
      getEndpointNames(candidate).nodes.some((node) => node.id === id),
    );
    if (!cluster) throw elasticacheErrors.nodeNotFound(id);
    if (cluster.kind !== 'node')
      throw elasticacheErrors.nodeState(`The sandbox can only delete ${id} together with its replication group.`);
    startDeletion(state, {
      cluster,
      finalSnapshot: parseFinalSnapshotName(input),
      call,
      buildError: elasticacheErrors.nodeState,
    });
    return { CacheCluster: toCacheClusters(state, cluster, false)[0] };
  };

const parseFinalSnapshotName = (
  input: Pick<DeleteCacheClusterMessage, 'FinalSnapshotIdentifier'>,
): string | undefined =>
  input.FinalSnapshotIdentifier && validateIdentifier(input.FinalSnapshotIdentifier, 'FinalSnapshotIdentifier');

interface Deletion {
  readonly cluster: ClusterSpec;
  readonly finalSnapshot: string | undefined;
  readonly call: Call;
  /** Builds the invalid-state error for this kind of cluster. */
  readonly buildError: (message: string) => AwsError;
}

/**
 * The cluster is `deleting` until it is removed. ElastiCache rejects the request while the cluster is busy, but accepts
 * it after a failed creation. Any final snapshot is taken from the primary nodes first. The cluster is deleted even if
 * that snapshot fails, which is why the user guide ("Snapshot and restore") recommends a manual snapshot.
 */
export const startDeletion = (
  state: AccountState,
  { cluster, finalSnapshot: name, call, buildError: createStateError }: Deletion,
): void => {
  const { core: context, conditions } = state;
  const condition = conditions.get(cluster);
  const resourceType = cluster.kind === undefined ? 'Replication group' : 'Cache';
  if (condition && (name || !condition.endsWith('failed')))
    throw createStateError(`${resourceType} ${cluster.id} has status ${condition} which is not valid for deletion.`);
  const scheduleRemoval = (): void =>
    scheduleInRegion(
      context,
      { region: call.region, ms: context.delays.deleteCluster },
      () => void remove(state, cluster),
    );
  const node = cluster.clusterEnabled ? undefined : getEndpointNames(cluster).nodes[0]?.id;
  if (name) startSnapshot(state, { name, cluster, node, call, onEnd: scheduleRemoval });
  else scheduleRemoval();
  conditions.set(cluster, 'deleting');
};

const remove = async ({ core: context, clusters, conditions }: AccountState, cluster: ClusterSpec): Promise<void> => {
  const { region, id } = cluster;
  await context.dataPlane.remove?.(cluster);
  clusters.splice(clusters.indexOf(cluster), 1);
  conditions.delete(cluster);
  context.history.append({ kind: 'effect', region, name: 'elasticache:cluster-deleted', detail: { cluster: id } });
};
