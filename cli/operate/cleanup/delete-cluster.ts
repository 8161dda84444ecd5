import {
  DeleteCacheClusterCommand,
  DeleteReplicationGroupCommand,
  DeleteServerlessCacheCommand,
  ElastiCacheClient,
} from '@aws-sdk/client-elasticache';
import type { TypedCluster } from '../../../functions/backups/deletion.ts';
import { attempt } from '../../../functions/shared/call-result.ts';
import type { CallResult } from '../../../functions/views.ts';
import type { Session } from '../../aws/session.ts';

/**
 * The call for each kind of cluster. The functions' adapters cannot take a final snapshot or delete a node, and their
 * roles can delete only test clusters. The permissions include those for the snapshots.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/APIReference/API_DeleteReplicationGroup.html
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/APIReference/API_DeleteServerlessCache.html
 */
const deletions = {
  group: {
    permissions: ['elasticache:DeleteReplicationGroup', 'elasticache:CreateSnapshot', 'elasticache:DescribeSnapshots'],
    send: (client: ElastiCacheClient, id: string, snapshot: string | undefined) =>
      client.send(new DeleteReplicationGroupCommand({ ReplicationGroupId: id, FinalSnapshotIdentifier: snapshot })),
  },
  node: {
    permissions: ['elasticache:DeleteCacheCluster', 'elasticache:CreateSnapshot', 'elasticache:DescribeSnapshots'],
    send: (client: ElastiCacheClient, id: string, snapshot: string | undefined) =>
      client.send(new DeleteCacheClusterCommand({ CacheClusterId: id, FinalSnapshotIdentifier: snapshot })),
  },
  serverless: {
    permissions: [
      'elasticache:DeleteServerlessCache',
      'elasticache:CreateServerlessCacheSnapshot',
      'elasticache:DescribeServerlessCacheSnapshots',
    ],
    send: (client: ElastiCacheClient, id: string, snapshot: string | undefined) =>
      client.send(new DeleteServerlessCacheCommand({ ServerlessCacheName: id, FinalSnapshotName: snapshot })),
  },
};

export const listDeletePermissions = (kind: TypedCluster['kind']): readonly string[] =>
  deletions[kind ?? 'group'].permissions;

/** Starts deleting a cluster with the caller's own permissions. Checks nothing, and never rejects. */
export const deleteCluster = (
  session: Session,
  { region, id, kind, snapshot }: TypedCluster & { readonly snapshot: string | undefined },
): Promise<CallResult<unknown>> =>
  attempt<unknown>(() => deletions[kind ?? 'group'].send(session.connect(ElastiCacheClient, region), id, snapshot));
