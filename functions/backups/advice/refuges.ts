import type { ClusterView } from '../../backup-ports.ts';
import { type Cluster, idsIn } from '../../contract/backup-clusters.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import type { CallResult } from '../../ports.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { refugeOf } from '../checks/refuge.ts';
import { besideOf } from '../clusters.ts';
import type { Condition } from './condition.ts';

/**
 * Restore targets: the places where a restore would create its cluster. Pages and gdf check them before they recommend
 * a restore.
 */

/** A cluster and its description from ElastiCache. */
export interface SeenCluster extends Cluster {
  readonly found: CallResult<ClusterView | undefined>;
}

/** Lists the clusters in the Region that clients do not use. */
export const abroadOf = (cache: BackedUpCache, inUse: Pick<Cluster, 'region'>): readonly Cluster[] => {
  const region = refugeOf(cache, inUse.region);
  return idsIn(cache, region).map((id) => ({ region, id }));
};

/** Lists the restore targets. A cache with a spare stays in its clients' Region as long as that Region responds. */
export const refugesOf = (
  cache: BackedUpCache,
  inUse: Cluster & { readonly condition: Condition },
): readonly Cluster[] => {
  const beside = inUse.condition === 'unseen' ? undefined : besideOf(cache, inUse);
  return beside ? [beside] : abroadOf(cache, inUse);
};

export const isFree = ({ found }: SeenCluster): boolean => found.outcome === 'answered' && found.value === undefined;

const rankOf = (cluster: SeenCluster): number =>
  valueIfAnswered(cluster.found)?.status === 'creating' ? 2 : Number(isFree(cluster));

/** Prefers a restore that has already begun, and then a free ID. `targets` must not be empty. */
export const chooseRefuge = <Seen extends SeenCluster>(refuges: readonly Seen[]): Seen =>
  refuges.reduce((best, each) => (rankOf(each) > rankOf(best) ? each : best));
