import { valueIfAnswered } from '../../shared/call-result.ts';
import { getPublishedCluster } from '../../state/named-cluster.ts';
import type { ReadCluster, RecalledParameters } from '../watch/observation.ts';
import { type EvaluatedParameter, findTrustedParameter, isAbsent } from './trust.ts';

/** A Region's first cluster, and its spare if it has one. */
export type LocalClusters = readonly [ReadCluster, ...ReadCluster[]];

interface Sources extends Pick<RecalledParameters, 'here' | 'cache' | 'noted'> {
  readonly judged: readonly EvaluatedParameter[];
  readonly clusters: LocalClusters;
}

/**
 * Returns the cluster in this Region that clients use or last used. `isGuess` means that there is no way to tell which
 * of the two it is, so the Region must not publish either. Pure.
 */
export const findLocalCluster = (sources: Sources): ReadCluster & { readonly isGuess: boolean } => {
  const { here, cache, judged, clusters } = sources;
  const exists = (id: string | undefined) => clusters.some((each) => each.id === id && !isAbsent(each.member));
  const [trusted, noted] = [findTrustedParameter(judged)?.parameter, valueIfAnswered(sources.noted)].map((parameter) =>
    parameter?.primaryRegion === here ? getPublishedCluster(cache, parameter) : undefined,
  );
  // An operator starts over by deleting the cluster and the parameters.
  const known = trusted ?? (judged.length > 0 || exists(noted?.id) ? noted : undefined);
  const [first, spare] = clusters;
  return { ...(spare && known?.id === spare.id ? spare : first), isGuess: !known && exists(spare?.id) };
};
