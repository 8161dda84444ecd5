import { valueIfAnswered } from '../../shared/call-result.ts';
import { clusterNamedBy } from '../../state/named-cluster.ts';
import type { ReadCluster, Recalled } from '../watch/observation.ts';
import { believedOf, isAbsent, type Judged } from './trust.ts';

/** The first cluster of a Region, and its spare if it has one. */
export type OwnClusters = readonly [ReadCluster, ...ReadCluster[]];

interface Sources extends Pick<Recalled, 'here' | 'cache' | 'noted'> {
  readonly judged: readonly Judged[];
  readonly clusters: OwnClusters;
}

/**
 * The cluster of this Region that clients use, or used last. `isGuess`: nothing says which of two that is, so the Region
 * must publish neither. Pure.
 */
export const ownClusterOf = (sources: Sources): ReadCluster & { readonly isGuess: boolean } => {
  const { here, cache, judged, clusters } = sources;
  const exists = (id: string | undefined) => clusters.some((each) => each.id === id && !isAbsent(each.member));
  const [believed, noted] = [believedOf(judged)?.parameter, valueIfAnswered(sources.noted)].map((parameter) =>
    parameter?.primaryRegion === here ? clusterNamedBy(cache, parameter) : undefined,
  );
  // People start anew by deleting the cluster and the parameters.
  const known = believed ?? (judged.length > 0 || exists(noted?.id) ? noted : undefined);
  const [first, spare] = clusters;
  return { ...(spare && known?.id === spare.id ? spare : first), isGuess: !known && exists(spare?.id) };
};
