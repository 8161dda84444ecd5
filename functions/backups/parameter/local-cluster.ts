import { valueOrUndefined } from '../../shared/call-result.ts';
import { getPublishedCluster } from '../../state/published-cluster.ts';
import type { CachedParameters, ClusterReading } from '../watch/observation.ts';
import { type EvaluatedParameter, findTrustedParameter, isClusterAbsent } from './trust.ts';

/** A Region's first cluster, and its spare if it has one. */
export type LocalClusters = readonly [ClusterReading, ...ClusterReading[]];

interface Sources extends Pick<CachedParameters, 'localRegion' | 'cache' | 'recorded'> {
  readonly evaluations: readonly EvaluatedParameter[];
  readonly clusters: LocalClusters;
}

/**
 * Returns the cluster in this Region that clients use or last used. `isUndetermined` means that there is no way to tell which
 * of the two it is, so the Region must not publish either. Pure.
 */
export const findLocalCluster = (sources: Sources): ClusterReading & { readonly isUndetermined: boolean } => {
  const { localRegion, cache, evaluations, clusters } = sources;
  const exists = (id: string | undefined) =>
    clusters.some((cluster) => cluster.id === id && !isClusterAbsent(cluster.member));
  const [trustedCluster, recordedCluster] = [
    findTrustedParameter(evaluations)?.parameter,
    valueOrUndefined(sources.recorded),
  ].map((parameter) => (parameter?.primaryRegion === localRegion ? getPublishedCluster(cache, parameter) : undefined));
  // An operator starts over by deleting the cluster and the parameters.
  const activeCluster =
    trustedCluster ?? (evaluations.length > 0 || exists(recordedCluster?.id) ? recordedCluster : undefined);
  const [first, spare] = clusters;
  return {
    ...(spare && activeCluster?.id === spare.id ? spare : first),
    isUndetermined: !activeCluster && exists(spare?.id),
  };
};
