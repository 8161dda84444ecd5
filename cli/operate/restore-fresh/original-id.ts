import type { SuggestedCommand } from '../../../functions/backups/situation/commands.ts';
import { toCleanupCommand } from '../../../functions/backups/situation/commands.ts';
import type { Situation } from '../../../functions/backups/situation/situation.ts';
import { getSlot, isWritable } from '../../../functions/backups/situation/situation.ts';
import type { Slot } from '../../../functions/backups/situation/slots.ts';
import { isInactive, isOriginalId } from '../../../functions/backups/situation/slots.ts';
import { type Advice, withSeverity } from '../../../functions/contract/advice.ts';
import type { Cluster } from '../../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import { getKindTraits } from '../../../functions/contract/kinds.ts';
import { getFirstCluster } from '../../../functions/state/published-cluster.ts';
import { toSituation } from '../../inspect/cache/cache-situation.ts';
import type { CacheState } from '../../inspect/cache/read-cache.ts';
import type { Move } from './move.ts';

/**
 * The way back to a cache's original cluster ID, which fixed hosts and infrastructure code refer to. Every function in this
 * file is pure.
 */

/** Whether a cluster with this ID takes the original's place. A standalone node comes back as another type of resource. */
export const replacesOriginal = (cache: BackedUpCache, cluster: Cluster): boolean =>
  getKindTraits(cache).restoredAs === cache.kind && isOriginalId(cache, cluster);

/** Returns the old cluster with the original ID, if the move would reuse that ID after `gdf cleanup`. */
export const findOriginalToDelete = ({ cache, to }: Move, state: CacheState): Slot | undefined => {
  const situation = toSituation(state);
  const slot = getSlot(situation, getFirstCluster(cache, to.region));
  return isInactive(slot) && isWritable(situation) && replacesOriginal(cache, slot) ? slot : undefined;
};

/** AWS does not promise that an ID keeps its host. */
export const originalIdNotes: readonly Advice[] = [
  'An old cluster still has the original ID. If you delete it first, the move reuses that ID, which normally keeps the original host and avoids a Terraform import.',
  'Before you delete it, stop the applications that still use it, because it must be idle for 15 min. Also stop your Terraform or CloudFormation pipeline, which may recreate it with no data.',
].map((text) => withSeverity('warning', text));

export const suggestFreeingOriginals = (config: Situation['config'], clusters: readonly Slot[]): SuggestedCommand => [
  `To reuse the original ${clusters.length > 1 ? 'IDs' : 'ID'}, if you no longer need the old data, start with`,
  toCleanupCommand({ config }, clusters),
];

export const originalIdReusedNote: Advice = withSeverity(
  'reminder',
  'The original cluster ID is in use again. If you stopped your pipeline, review its plan before you resume it.',
);
