import type { ClusterView } from '../../functions/backup-ports.ts';
import type { Condition } from '../../functions/backups/advice/condition.ts';
import { chooseRefuge, refugesOf, type SeenCluster } from '../../functions/backups/advice/refuges.ts';
import { isSame, withKnownSpares } from '../../functions/backups/clusters.ts';
import type { Cluster } from '../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../functions/contract/backups.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { clusterNamedBy, firstIn } from '../../functions/state/named-cluster.ts';
import { highestOf } from '../../functions/state/published-parameter.ts';
import type { CacheReading } from './read-cache.ts';

/** Helpers that look up clusters in a `CacheState`. Every function in this file is pure. */

type Read = Pick<CacheReading, 'cache' | 'regions'>;

/** The cluster that the highest epoch points clients to. Undefined if no parameter could be read. */
export const clusterInUse = ({ cache, regions }: Read): Cluster | undefined => {
  const parameter = highestOf(regions.map(({ published }) => valueIfAnswered(published)));
  return parameter && clusterNamedBy(cache, parameter);
};

/** Lists every cluster ID of the cache with its ElastiCache description. */
export const seenClusters = ({ cache, regions }: Read): readonly SeenCluster[] =>
  regions.flatMap(({ region, cluster, both }) => both ?? [{ ...firstIn(cache, region), found: cluster }]);

/** Undefined if the cluster could not be read or does not exist. */
export const viewOf = (reading: Read, cluster: Cluster): ClusterView | undefined =>
  valueIfAnswered(seenClusters(reading).find((each) => isSame(each, cluster))?.found);

/**
 * Returns the cache with the spares that a run would use. If a Region's journal could not be read, its spare is assumed
 * to be usable.
 */
export const withUsableSpares = (reading: Read): BackedUpCache => {
  const reported = reading.regions.flatMap(({ region, notes, both = [] }) =>
    (valueIfAnswered(notes)?.spares ?? both).filter((each) => each.region === region),
  );
  return withKnownSpares(reading.cache, { reported, inUse: clusterInUse(reading) });
};

/** Picks the cluster that a restore would create from the given candidates. */
export const refugeAmong = (reading: Read, clusters: readonly Cluster[]): SeenCluster =>
  chooseRefuge(seenClusters(reading).filter((seen) => clusters.some((each) => isSame(each, seen))));

/** The cluster that a restore would create by default. */
export const refugeFor = (reading: Read, inUse: Cluster & { readonly condition: Condition }): SeenCluster =>
  refugeAmong(reading, refugesOf(withUsableSpares(reading), inUse));
