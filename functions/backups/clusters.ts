import {
  type Cluster,
  getSpareId,
  getTestClusterId,
  listCacheClusters,
  listClusterIdsInRegion,
  type WithClusters,
} from '../contract/backup-clusters.ts';
import type { BackedUpCache } from '../contract/backups.ts';
import { UnknownDatastore } from '../contract/errors.ts';
import type { ClusterInUse, StartedRestore } from '../contract/restore.ts';
import type { Settings } from '../contract/settings.ts';
import { isEndpointOf } from '../shared/host.ts';
import { getFirstCluster } from '../state/published-cluster.ts';
import { getBackedUpCache } from './cache-entry.ts';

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

/** Returns a Region's cluster ID from `replicationGroups`. */
export const getConfiguredClusterId = ({ replicationGroups }: BackedUpCache, region: string): string => {
  const id = replicationGroups[region];
  if (id !== undefined) return id;
  throw new UnknownDatastore(
    `the cache has no cluster in ${region}, only in ${Object.keys(replicationGroups).join(' and ')}`,
  );
};

/**
 * Whether a host is the ElastiCache endpoint of one of a cache's configured clusters. The ID is the first DNS label, or
 * follows `master` or `clustercfg`, so this works even if the cluster's Region is down.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/Endpoints.html
 */
export const isCacheHost = (cache: WithClusters, host: string): boolean =>
  listCacheClusters(cache).some(({ id }) => isEndpointOf(id, host));

/** Returns the cluster that a run works on. A payload can only choose one of the configured IDs. */
export const getRunClusterId = (
  { config, region }: Pick<Settings, 'config' | 'region'>,
  { cache: name, test, replicationGroupId }: Pick<StartedRestore, 'cache' | 'test' | 'replicationGroupId'>,
): string => {
  if (test) return getTestClusterId(config, name);
  const cache = getBackedUpCache(config, name);
  return listClusterIdsInRegion(cache, region).includes(replicationGroupId)
    ? replicationGroupId
    : getConfiguredClusterId(cache, region);
};

/**
 * Whether a cluster's status means that it can serve clients. A cluster keeps serving while ElastiCache takes a
 * snapshot, which happens daily, can take hours, and may begin right after the cluster is created.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/backups.html#backups-constraints
 */
export const isUsableStatus = (status: string | undefined): boolean =>
  status === 'available' || status === 'snapshotting';

/** Drops everything but the cluster's identity. */
export const toClusterId = ({ region, id }: Cluster): Cluster => ({ region, id });

/** Returns the setting of a cache that has this cluster ID. */
export const getIdSetting = (cache: WithClusters, { region, id }: Cluster): string =>
  getSpareId(cache, region) === id ? `restore.${region}.spare` : `replicationGroups.${region}`;

export const describeUnreportedSpare = ({ id }: Pick<Cluster, 'id'>): string =>
  `the spare ${id} cannot be used yet, because the other Region has not reported it`;
