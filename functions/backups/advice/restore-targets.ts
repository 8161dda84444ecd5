import type { ClusterView } from '../../backup-ports.ts';
import { type Cluster, getRecoveryRegion, listClusterIdsInRegion } from '../../contract/backup-clusters.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import { entersIsolatedNetwork } from '../../contract/isolation.ts';
import { emptyOrigin } from '../../contract/lineage.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import type { CallResult } from '../../views.ts';
import { getSiblingCluster, isUsableStatus } from '../clusters.ts';
import type { Condition } from './condition.ts';

/**
 * Restore targets: the places where a restore would create its cluster. Pages and gdf check them before they recommend
 * a restore.
 */

/** A cluster and its description from ElastiCache. */
export interface DescribedCluster extends Cluster {
  readonly view: CallResult<ClusterView | undefined>;
}

/** Lists the clusters in the Region that clients do not use. */
export const listRecoveryClusters = (cache: BackedUpCache, inUse: Pick<Cluster, 'region'>): readonly Cluster[] => {
  const region = getRecoveryRegion(cache, inUse.region);
  return listClusterIdsInRegion(cache, region).map((id) => ({ region, id }));
};

/** Lists the restore targets. A cache with a spare stays in its clients' Region as long as that Region responds. */
export const listRestoreTargets = (
  cache: BackedUpCache,
  inUse: Cluster & { readonly condition: Condition },
): readonly Cluster[] => {
  const sibling = inUse.condition === 'unseen' ? undefined : getSiblingCluster(cache, inUse);
  return sibling ? [sibling] : listRecoveryClusters(cache, inUse);
};

export const isClusterIdFree = ({ view }: DescribedCluster): boolean =>
  view.outcome === 'answered' && view.value === undefined;

const rankTarget = (cluster: DescribedCluster): number =>
  valueOrUndefined(cluster.view)?.status === 'creating' ? 2 : Number(isClusterIdFree(cluster));

/** Prefers a restore that has already begun, and then a free ID. `targets` must not be empty. */
export const chooseRestoreTarget = <Target extends DescribedCluster>(targets: readonly Target[]): Target =>
  targets.reduce((best, target) => (rankTarget(target) > rankTarget(best) ? target : best));

/** Whether a cluster was restored from the latest backup or created empty, so another restore would add nothing. */
export const isLatestRestore = (cluster: ClusterView | undefined, latestBackup: string | undefined): boolean =>
  cluster?.backup !== undefined &&
  isUsableStatus(cluster.status) &&
  [latestBackup, emptyOrigin].includes(cluster.backup);

/**
 * Finds a restored cluster in an isolated network that only lacks its clients. It takes priority over a free ID.
 * Otherwise, the advice after a restore would be to restore again.
 */
export const findPendingCutover = <Target extends DescribedCluster>(
  targets: readonly Target[],
  { cache, from, latestBackup }: { cache: BackedUpCache; from: string; latestBackup: string | undefined },
): Target | undefined =>
  targets.find(
    ({ region: to, view }) =>
      entersIsolatedNetwork(cache, { from, to }) && isLatestRestore(valueOrUndefined(view), latestBackup),
  );
