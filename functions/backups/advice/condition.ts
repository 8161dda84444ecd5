import type { Region } from '../../contract/region.ts';
import type { ClusterInUse } from '../../contract/restore.ts';
import type { CacheAvailability } from '../watch/observation.ts';

export type Condition = ClusterInUse['condition'];

/**
 * Classifies why writes fail. A cluster with a lost shard returns CLUSTERDOWN, so that response does not prove that it
 * still has its data.
 */
export const getClusterCondition = ({
  state,
  refusal,
  where,
  isRegionUnresponsive,
}: Pick<CacheAvailability, 'state' | 'refusal' | 'where' | 'isRegionUnresponsive'>): Condition => {
  if (state === 'served') return 'served';
  if (state === 'unserved' && where === undefined)
    return refusal === undefined || refusal === 'CLUSTERDOWN' ? 'dead' : 'refusing';
  return isRegionUnresponsive ? 'unseen' : 'unknown';
};

/** Returns the status of a Region's cluster, based on a test write. */
export const toClusterInUse = (region: Region, availability: CacheAvailability): ClusterInUse => {
  const { detail, refusal } = availability;
  const condition = getClusterCondition(availability);
  return { region, condition, detail, ...(condition === 'refusing' && { refusal }) };
};

/** A cache that responds still has its data, and any backup would be older. */
export const stillHasData = (condition: Condition | undefined): boolean =>
  condition === 'served' || condition === 'refusing';

/** Whether a restore may move clients away from a cluster in this condition without confirmation. */
export const isClusterDown = (condition: Condition): boolean => condition === 'dead' || condition === 'unseen';
