import { valueIfAnswered } from '../../shared/call-result.ts';
import { clusterNamedBy } from '../../state/named-cluster.ts';
import type { ReadCluster, Recalled } from '../watch/observation.ts';
import { believedOf, isAbsent, type Judged } from './trust.ts';

/** A Region's first cluster, and its spare if it has one. */
export type OwnClusters = readonly [ReadCluster, ...ReadCluster[]];

interface Sources extends Pick<Recalled, 'here' | 'cache' | 'noted'> {
  readonly judged: readonly Judged[];
  readonly clusters: OwnClusters;
}

/**
 * Returns the cluster in this Region that clients use or last used. `isGuess` means that there is no way to tell which
 * of the two it is, so the Region must not publish either. Pure.
 */
export const ownClusterOf = (sources: Sources): ReadCluster & { readonly isGuess: boolean } => {
  const { here, cache, judged, clusters } = sources;
  const exists = (id: string | undefined) => clusters.some((each) => each.id === id && !isAbsent(each.member));
  const [believed, noted] = [believedOf(judged)?.parameter, valueIfAnswered(sources.noted)].map((parameter) =>
    parameter?.primaryRegion === here ? clusterNamedBy(cache, parameter) : undefined,
  );
  // An operator starts over by deleting the cluster and the parameters.
  const known = believed ?? (judged.length > 0 || exists(noted?.id) ? noted : undefined);
  const [first, spare] = clusters;
  return { ...(spare && known?.id === spare.id ? spare : first), isGuess: !known && exists(spare?.id) };
};
