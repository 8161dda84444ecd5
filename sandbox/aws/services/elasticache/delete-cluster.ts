import type {
  DeleteCacheClusterMessage,
  DeleteCacheClusterResult,
  DeleteReplicationGroupMessage,
  DeleteReplicationGroupResult,
} from '@aws-sdk/client-elasticache';
import type { AwsError, Call } from '../../service.ts';
import { type AccountState, findGroup, membershipOf, nodeBased } from './account-state.ts';
import { startSnapshot } from './create-snapshot.ts';
import { shownCluster } from './describe-clusters.ts';
import { shownNodes } from './describe-nodes.ts';
import { laterIn } from './later.ts';
import type { ClusterSpec } from './model.ts';
import { endpointNames } from './names.ts';
import { identifier, refusals, required } from './refusals.ts';

export const deleteReplicationGroup =
  (state: AccountState) =>
  (input: DeleteReplicationGroupMessage, call: Call): DeleteReplicationGroupResult => {
    const id = required(input.ReplicationGroupId, 'ReplicationGroupId').toLowerCase();
    const cluster = findGroup(state, call.region, id);
    if (!cluster) throw refusals.clusterNotFound(id);
    if (input.RetainPrimaryCluster) throw refusals.value('The sandbox does not support RetainPrimaryCluster.');
    if (membershipOf(state, cluster)) throw refusals.clusterState(`${id} is part of a Global Datastore.`);
    startDeletion(state, { cluster, finalSnapshot: finalSnapshotOf(input), call, refuse: refusals.clusterState });
    return { ReplicationGroup: shownCluster(state, cluster) };
  };

export const deleteCacheCluster =
  (state: AccountState) =>
  (input: DeleteCacheClusterMessage, call: Call): DeleteCacheClusterResult => {
    const id = required(input.CacheClusterId, 'CacheClusterId').toLowerCase();
    const cluster = nodeBased(state, call.region).find((one) =>
      endpointNames(one).nodes.some((node) => node.id === id),
    );
    if (!cluster) throw refusals.nodeNotFound(id);
    if (cluster.kind !== 'node')
      throw refusals.nodeState(`The sandbox can only delete ${id} together with its replication group.`);
    startDeletion(state, { cluster, finalSnapshot: finalSnapshotOf(input), call, refuse: refusals.nodeState });
    return { CacheCluster: shownNodes(state, cluster, false)[0] };
  };

const finalSnapshotOf = (input: Pick<DeleteCacheClusterMessage, 'FinalSnapshotIdentifier'>): string | undefined =>
  input.FinalSnapshotIdentifier && identifier(input.FinalSnapshotIdentifier, 'FinalSnapshotIdentifier');

interface Deletion {
  readonly cluster: ClusterSpec;
  readonly finalSnapshot: string | undefined;
  readonly call: Call;
  /** Builds the invalid-state error for this kind of cluster. */
  readonly refuse: (message: string) => AwsError;
}

/**
 * The cluster is `deleting` until it is removed. ElastiCache rejects the request while the cluster is busy, but accepts
 * it after a failed creation. Any final snapshot is taken from the primary nodes first. The cluster is deleted even if
 * that snapshot fails, which is why the user guide ("Snapshot and restore") recommends a manual snapshot.
 */
export const startDeletion = (state: AccountState, { cluster, finalSnapshot: name, call, refuse }: Deletion): void => {
  const { core, conditions } = state;
  const condition = conditions.get(cluster);
  const what = cluster.kind === undefined ? 'Replication group' : 'Cache';
  if (condition && (name || !condition.endsWith('failed')))
    throw refuse(`${what} ${cluster.id} has status ${condition} which is not valid for deletion.`);
  const removeLater = (): void =>
    laterIn(core, { region: call.region, ms: core.delays.deleteCluster }, () => void remove(state, cluster));
  const node = cluster.clusterEnabled ? undefined : endpointNames(cluster).nodes[0]?.id;
  if (name) startSnapshot(state, { name, cluster, node, call, onEnd: removeLater });
  else removeLater();
  conditions.set(cluster, 'deleting');
};

const remove = async ({ core, clusters, conditions }: AccountState, cluster: ClusterSpec): Promise<void> => {
  const { region, id } = cluster;
  await core.backing.remove?.(cluster);
  clusters.splice(clusters.indexOf(cluster), 1);
  conditions.delete(cluster);
  core.history.append({ kind: 'effect', region, name: 'elasticache:cluster-deleted', detail: { cluster: id } });
};
