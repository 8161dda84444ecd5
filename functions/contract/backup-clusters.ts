import * as z from 'zod';
import type { BackedUpCache } from './backups.ts';
import type { Config } from './config.ts';
import { Region } from './region.ts';

/** The clusters of a backed-up cache. The functions and their IAM grants must agree on this list. */

/** A cache can have two clusters in one Region, and two Regions can use the same id. */
export const Cluster = z.object({ region: Region, id: z.string() });
export type Cluster = Readonly<z.infer<typeof Cluster>>;

export type WithClusters = Pick<BackedUpCache, 'replicationGroups'> & Partial<Pick<BackedUpCache, 'restore'>>;

/** Lists the ids that a cache's clusters may have in a Region: first the id in `replicationGroups`, then the spare. */
export const listClusterIdsInRegion = (
  { replicationGroups, restore }: WithClusters,
  region: Region,
): readonly string[] => [replicationGroups[region], restore?.[region]?.spare].filter((id) => id !== undefined);

export const listCacheClusters = (cache: WithClusters): readonly Cluster[] =>
  Object.keys(cache.replicationGroups).flatMap((region) =>
    listClusterIdsInRegion(cache, region).map((id) => ({ region, id })),
  );

export const getSpareId = ({ restore }: WithClusters, region: Region): string | undefined => restore?.[region]?.spare;

/**
 * Two clusters in a Region are distinguished by their hosts, and the reader host of `catalog` begins with `catalog-ro`.
 */
export const areIdsAmbiguous = (a: string, b: string): boolean => a === `${b}-ro` || b === `${a}-ro`;

export const listSpareClusters = (cache: WithClusters): readonly Cluster[] =>
  listCacheClusters(cache).filter(({ region, id }) => id === getSpareId(cache, region));

/**
 * Finds the datastore whose cluster this cache backs up, if any. Clients follow that datastore, so the cache's
 * parameter does not show which cluster they use.
 */
export const findBackedUpDatastore = (
  { datastores }: Pick<Config, 'datastores'>,
  { home, replicationGroups }: Pick<BackedUpCache, 'home' | 'replicationGroups'>,
): string | undefined =>
  Object.keys(datastores).find((name) => datastores[name]?.replicationGroups[home] === replicationGroups[home]);

/**
 * Lists the clusters that a Region may back up. For a datastore, this is its member in that Region, not the restored
 * copy. Empty if the Region has no such cluster.
 */
export const listBackupSources = (config: Config, cache: BackedUpCache, region: string): readonly string[] =>
  listClusterIdsInRegion(config.datastores[findBackedUpDatastore(config, cache) ?? ''] ?? cache, region);

/**
 * Returns the id of the cluster that a restore test creates. It never equals a configured id, because the test cluster
 * may be deleted. A cache name has at most 24 characters and an id at most 40, which leaves room for a numeric suffix.
 */
export const getTestClusterId = ({ datastores, backups = {} }: Config, name: string): string => {
  const caches = [...Object.values(datastores), ...Object.values(backups)];
  const usedIds = new Set(caches.flatMap(listCacheClusters).map(({ id }) => id));
  let id = `${testPrefix}${name}`;
  for (let number = 2; usedIds.has(id); number++) id = `${testPrefix}${name}-${number}`;
  return id;
};

export const testPrefix = 'restore-test-';

/**
 * Whether a cache's restores are tested in a Region. The home Region counts only if it has a spare, because restores
 * then run there by default.
 */
export const isTestedInRegion = ({ home, restore }: BackedUpCache, region: string): boolean =>
  restore[region] !== undefined && (region !== home || restore[region].spare !== undefined);

/** Returns the Region that a cache's clients do not use, which changes with every cutover. */
export const getRecoveryRegion = ({ home, replicationGroups }: BackedUpCache, inUse: Region = home): Region =>
  Object.keys(replicationGroups).find((region) => region !== inUse) ?? home;
