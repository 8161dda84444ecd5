import { type Cluster, getSpareId, listClusterIdsInRegion, type WithClusters } from '../contract/backup-clusters.ts';
import type { BackedUpCache } from '../contract/backups.ts';
import type { ClusterInUse } from '../contract/restore.ts';
import { getFirstCluster } from '../state/published-cluster.ts';

/** Identifies and compares the clusters of a cache. */

export const isSameCluster = (a: Cluster | undefined, b: Cluster): boolean => a?.region === b.region && a.id === b.id;

/** Returns the other cluster in the same Region, or undefined if that Region has no spare. */
export const getSiblingCluster = (cache: WithClusters, { region, id }: Cluster): Cluster | undefined =>
  listClusterIdsInRegion(cache, region)
    .map((candidate) => ({ region, id: candidate }))
    .find((candidate) => candidate.id !== id);

/**
 * Returns the ID if the cluster is a spare. The first cluster keeps the journal records that it had before its Region
 * got a spare.
 */
export const getIdIfSpare = (cache: WithClusters, { region, id }: Cluster): string | undefined =>
  getSpareId(cache, region) === id ? id : undefined;

/** Returns the ID only if the Region alone does not identify the cluster. */
export const getIdIfAmbiguous = (cache: WithClusters, { region, id }: Cluster): string | undefined =>
  getSpareId(cache, region) === undefined ? undefined : id;

/** Converts a `ClusterInUse` to the cluster that it refers to. */
export const toCluster = (cache: WithClusters, { region, id }: Pick<ClusterInUse, 'region' | 'id'>): Cluster =>
  id === undefined ? getFirstCluster(cache, region) : { region, id };

/** Whether clients use the other cluster in the run's Region. */
export const isSiblingInUse = (run: Cluster, inUse: Pick<ClusterInUse, 'region' | 'id'> | undefined): boolean =>
  inUse?.region === run.region && inUse.id !== undefined && inUse.id !== run.id;

/** Formats a cluster for messages: its Region, plus its ID where needed. */
export const formatClusterLocation = ({ region, id }: Pick<ClusterInUse, 'region' | 'id'>): string =>
  id === undefined ? region : `${id} in ${region}`;

/**
 * Returns the cache without the spares that a restore must not use yet. A Region that does not recognise a spare treats
 * its endpoint as an invalid edit and does not follow a cutover to it. `reported` lists the spares that the other
 * Region recognises.
 */
export const withKnownSpares = (
  cache: BackedUpCache,
  { reported, inUse }: { readonly reported: readonly Cluster[]; readonly inUse: Cluster | undefined },
): BackedUpCache => {
  const entries = Object.entries(cache.restore).map(([region, { spare: id, ...settings }]) => {
    const isSpareRecognised =
      id !== undefined && [...reported, inUse].some((candidate) => isSameCluster(candidate, { region, id }));
    return [region, { ...settings, ...(isSpareRecognised && { spare: id }) }] as const;
  });
  return { ...cache, restore: Object.fromEntries(entries) };
};
