import {
  getTestClusterId,
  listCacheClusters,
  listClusterIdsInRegion,
  type WithClusters,
} from '../contract/backup-clusters.ts';
import type { BackedUpCache } from '../contract/backups.ts';
import type { Config } from '../contract/config.ts';
import { UnknownDatastore } from '../contract/errors.ts';
import type { Region } from '../contract/region.ts';
import type { StartedRestore } from '../contract/restore.ts';
import type { Settings } from '../contract/settings.ts';
import { isEndpointOf } from '../shared/host.ts';

/**
 * The names of backups and their files. A request can choose the timestamp in a name, so names are never used for
 * ordering.
 */

/** For example, `catalog-202612222004`. The ElastiCache snapshot has this name, and all file names begin with it. */
export const buildBackupName = (cache: string, at: Date): string =>
  `${cache}-${at.toISOString().slice(0, 16).replace(/\D/g, '')}`;

export const getManifestKey = (backup: string): string => `${backup}.json`;

/**
 * The part of a file's key after the backup name. ElastiCache adds a suffix for each shard. One export of a serverless
 * cache put the files in a folder, and AWS does not document the layout for serverless caches.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/backups-exporting.html
 */
const fileSuffix = /^((-[\w-]+)?\.rdb|\.json|\/.*)$/;

/** Selects a backup's data files from all the files in its bucket, in shard order. */
export const listBackupFiles = <File extends { readonly key: string }>(
  backup: string,
  files: readonly File[],
): File[] =>
  files
    .filter(({ key }) => key.startsWith(backup) && fileSuffix.test(key.slice(backup.length)) && key.endsWith('.rdb'))
    .sort((a, b) => a.key.localeCompare(b.key));

/**
 * Returns the backup that a file belongs to. Undefined if the file belongs to another cache or is not a backup file.
 */
export const parseBackupName = (cache: string, key: string): string | undefined => {
  const [, time, rest = ''] = (key.startsWith(cache) && /^(-\d{12})(.*)$/.exec(key.slice(cache.length))) || [];
  return fileSuffix.test(rest) ? `${cache}${time}` : undefined;
};

/**
 * Returns the configured cache with the given name. The name is external input, so inherited fields such as
 * `constructor` must not match.
 */
export const getBackedUpCache = ({ backups = {} }: Config, name: string): BackedUpCache => {
  const cache = Object.hasOwn(backups, name) ? backups[name] : undefined;
  if (cache) return cache;
  const configuredNames = Object.keys(backups).join(', ') || 'none';
  throw new UnknownDatastore(`no cache under backups is named ${JSON.stringify(name)}; configured: ${configuredNames}`);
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

/** Lists the backed-up caches that run or can be restored in a Region, with their names. */
export const listRegionCaches = ({ backups = {} }: Config, region: string): [string, BackedUpCache][] =>
  Object.entries(backups).filter(([, { replicationGroups }]) => Object.hasOwn(replicationGroups, region));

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

/** A cache under `backups`, together with the local Region. */
export interface LocalCache {
  readonly localRegion: Region;
  readonly name: string;
  readonly cache: BackedUpCache;
}
