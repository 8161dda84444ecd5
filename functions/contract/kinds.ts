import { type Cluster, getTestClusterId, listClusterIdsInRegion } from './backup-clusters.ts';
import type { BackedUpCache, Kind } from './backups.ts';
import type { Config } from './config.ts';

/**
 * The differences between the kinds of cache under `backups`. Rules check a trait, never the kind itself. The AWS calls
 * are in `functions/aws/kinds/`. An undefined `Kind` means a replication group.
 */

interface Traits {
  /**
   * The cache runs on nodes of a type that the user chooses. Only such nodes have a replication id or can restart
   * empty.
   */
  readonly hasNodes: boolean;
  /**
   * There are no known reports of restoring this kind from S3, so only a test in the user's account can show that it
   * works.
   */
  readonly requiresRestoreTest: boolean;
  /** The kind of cache that a restore creates. */
  readonly restoredAs: Kind | undefined;
}

type WithKind = Pick<BackedUpCache, 'kind'>;

export const getKindTraits = ({ kind }: WithKind): Traits =>
  kind === 'serverless'
    ? { hasNodes: false, requiresRestoreTest: true, restoredAs: kind }
    : { hasNodes: true, requiresRestoreTest: false, restoredAs: undefined };

/**
 * The maximum id length for a replication group or a serverless cache. A standalone node's id can have 50 characters.
 */
export const maxIdLength = 40;

/**
 * Returns the kind of the cluster with this id, according to the configuration. A standalone node's id refers to a
 * replication group once the node has been deleted and replaced by a restore.
 */
export const getClusterKind = (config: Config, { region, id }: Cluster): Kind | undefined => {
  for (const [name, cache] of Object.entries({ ...config.backups })) {
    if (cache.kind === undefined) continue;
    if (region === cache.home && id === cache.replicationGroups[region]) return cache.kind;
    const belongsToCache = listClusterIdsInRegion(cache, region).includes(id) || id === getTestClusterId(config, name);
    if (belongsToCache) return getKindTraits(cache).restoredAs;
  }
  return undefined;
};

/**
 * Returns the kind of snapshot behind the backup with this name. A standalone node uses the same kind as any other
 * node.
 */
export const getBackupKind = ({ backups = {} }: Config, backup: string): Kind | undefined => {
  const [, cache] =
    Object.entries(backups).find(([name]) => name === backup.replace(/-(\d{12}|old\d-\d{10})$/, '')) ?? [];
  return cache && getKindTraits(cache).restoredAs;
};

/** Whether a restore in this Region depends on the password in its secret, which is therefore tested in advance. */
export const isPasswordTested = ({ access: { auth }, restore }: BackedUpCache, region: string): boolean =>
  auth !== 'none' && 'secret' in auth && restore[region] !== undefined;

/**
 * The key of the file that records that a restore or test has loaded this cache's data. It is stored next to the backups,
 * so S3 replicates it to the other Region. No release mistakes it for a backup, because its name has no timestamp.
 */
export const getRestoreTestKey = (cache: string): string => `${cache}-proof.json`;
