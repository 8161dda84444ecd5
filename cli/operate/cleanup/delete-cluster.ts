import { DeleteCacheClusterCommand, ElastiCacheClient } from '@aws-sdk/client-elasticache';
import { removeGroup } from '../../../functions/aws/kinds/group.ts';
import { removeServerless } from '../../../functions/aws/kinds/serverless.ts';
import type { TypedCluster } from '../../../functions/backups/deletion.ts';
import type { CallResult } from '../../../functions/ports.ts';
import { attempt } from '../../../functions/shared/call-result.ts';
import type { Session } from '../../aws/session.ts';

/** The call for each kind of cluster. The functions' adapter cannot delete a node. */
const deletions = {
  group: { actions: ['DeleteReplicationGroup', 'CreateSnapshot', 'DescribeSnapshots'], send: removeGroup },
  node: {
    actions: ['DeleteCacheCluster', 'CreateSnapshot', 'DescribeSnapshots'],
    send: (client: ElastiCacheClient, id: string) => client.send(new DeleteCacheClusterCommand({ CacheClusterId: id })),
  },
  serverless: {
    actions: ['DeleteServerlessCache', 'CreateServerlessCacheSnapshot', 'DescribeServerlessCacheSnapshots'],
    send: removeServerless,
  },
};

/** Includes the permissions for the snapshot. */
export const listDeletePermissions = (kind: TypedCluster['kind']): readonly string[] =>
  deletions[kind ?? 'group'].actions.map((action) => `elasticache:${action}`);

/** Starts deleting a cluster with the caller's own permissions. Checks nothing, takes no snapshot, and never rejects. */
export const deleteCluster = (session: Session, { region, id, kind }: TypedCluster): Promise<CallResult<unknown>> =>
  attempt<unknown>(() => deletions[kind ?? 'group'].send(session.connect(ElastiCacheClient, region), id));
