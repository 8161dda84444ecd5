import { isSameCluster } from '../../../functions/backups/clusters.ts';
import { type Advice, withSeverity } from '../../../functions/contract/advice.ts';
import type { Cluster } from '../../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { getKindTraits } from '../../../functions/contract/kinds.ts';
import { buildCleanupCommand } from '../../../functions/paging/pages/cleanup-command.ts';
import { getFirstCluster } from '../../../functions/state/published-cluster.ts';
import { isCacheWritable } from '../../inspect/cache/cache-clients.ts';
import { findClusterView } from '../../inspect/cache/cache-clusters.ts';
import type { CacheState } from '../../inspect/cache/read-cache.ts';
import type { Move, SuggestedCommand } from './move.ts';

/**
 * The way back to a cache's original cluster ID, which fixed hosts and infrastructure code refer to. Every function in this
 * file is pure.
 */

/** Whether a cluster with this ID takes the original's place. A standalone node comes back as another type of resource. */
export const replacesOriginal = (cache: BackedUpCache, cluster: Cluster): boolean =>
  getKindTraits(cache).restoredAs === cache.kind && isSameCluster(getFirstCluster(cache, cache.home), cluster);

/** Returns the old cluster with the original ID, if the move would reuse that ID after `gdf cleanup`. */
export const findOriginalToDelete = ({ cache, from, to }: Move, state: CacheState): Cluster | undefined => {
  const cluster = getFirstCluster(cache, to.region);
  const view = findClusterView(state, cluster);
  const isDeletable = view && !view.globalReplicationGroupId && !isSameCluster(from, cluster) && isCacheWritable(state);
  return isDeletable && replacesOriginal(cache, cluster) ? cluster : undefined;
};

/** AWS does not promise that an ID keeps its host. */
export const originalIdNotes: readonly Advice[] = [
  'An old cluster still has the original ID. If you delete it first, the move reuses that ID, which normally keeps the original host and avoids a Terraform import.',
  'Before you delete it, stop the applications that still use it, because it must be idle for 15 min. Also stop your Terraform or CloudFormation pipeline, which may recreate it with no data.',
].map((text) => withSeverity('warning', text));

export const suggestFreeingOriginals = (
  config: Pick<Config, 'backups'>,
  clusters: readonly Cluster[],
): SuggestedCommand => [
  `To reuse the original ${clusters.length > 1 ? 'IDs' : 'ID'}, if you no longer need the old data, first run`,
  buildCleanupCommand(config, clusters),
];

export const originalIdReusedNote: Advice = withSeverity(
  'reminder',
  'The original cluster ID is in use again. If you stopped your pipeline, review its plan before you resume it.',
);
