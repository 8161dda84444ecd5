import { type Cluster, listClusterIdsInRegion } from '../../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import { getClusterKind } from '../../../functions/contract/kinds.ts';
import { createArnBuilder, listLocalBackups, type RegionContext } from '../region-context.ts';
import type { Statement } from './grant.ts';

/**
 * The IAM actions and ARNs for each cache type. A Region gets the actions for a type only if it has a cache of that
 * type.
 */

export const isServerless = ({ kind }: BackedUpCache): boolean => kind === 'serverless';

/** Lists the cluster IDs that the caches can have in this Region. */
export const listRegionClusters = (context: RegionContext): readonly Cluster[] =>
  listLocalBackups(context).flatMap(([, cache]) =>
    listClusterIdsInRegion(cache, context.region).map((id) => ({ region: context.region, id })),
  );

/**
 * The ARN used for `Connect` and for the cluster that a restore creates with this ID. `idPattern` replaces the ID with
 * a pattern.
 */
export const getClusterArn = (context: RegionContext, cluster: Cluster, idPattern = cluster.id): string => {
  const { serverlessCache, replicationGroup } = createArnBuilder(context);
  return (getClusterKind(context.config, cluster) === 'serverless' ? serverlessCache : replicationGroup)(
    idPattern,
    cluster.region,
  );
};

/**
 * The actions and resources needed to describe these clusters. With `isPattern`, they also cover all other clusters of
 * the same types in the same Regions.
 */
export const describePermissions = (
  context: RegionContext,
  clusters: readonly Cluster[],
  { isPattern = false } = {},
): Pick<Statement, 'actions' | 'resources'> => {
  const calls = clusters.flatMap((cluster) => {
    const kind = getClusterKind(context.config, cluster);
    const idPattern = isPattern ? '*' : cluster.id;
    const action = kind === 'serverless' ? 'DescribeServerlessCaches' : 'DescribeReplicationGroups';
    // After a standalone node is deleted, a restore can create a replication group with the same ID.
    const node = {
      action: 'DescribeCacheClusters',
      resource: createArnBuilder(context).cluster(idPattern, cluster.region),
    };
    return [{ action, resource: getClusterArn(context, cluster, idPattern) }, ...(kind === 'node' ? [node] : [])];
  });
  return {
    actions: [...new Set(calls.map(({ action }) => `elasticache:${action}`))],
    resources: [...new Set(calls.map(({ resource }) => resource))],
  };
};
