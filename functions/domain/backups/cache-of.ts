import type { BackedUpCache } from '../../contract/backups.ts';
import type { Config } from '../../contract/config.ts';
import { UnknownDatastore } from '../../contract/errors.ts';

/**
 * The configured cache with that name. The name comes from outside, so inherited members such as `constructor` must not
 * match.
 */
export const cacheOf = ({ backups = {} }: Config, name: string): BackedUpCache => {
  const cache = Object.hasOwn(backups, name) ? backups[name] : undefined;
  if (cache) return cache;
  const known = Object.keys(backups).join(', ') || 'none';
  throw new UnknownDatastore(`no cache under backups is called ${JSON.stringify(name)}; configured: ${known}`);
};

/** The id of a cache's cluster in a Region. */
export const clusterIn = ({ replicationGroups }: BackedUpCache, region: string): string => {
  const id = replicationGroups[region];
  if (id !== undefined) return id;
  throw new UnknownDatastore(
    `the cache has no cluster in ${region}, only in ${Object.keys(replicationGroups).join(' and ')}`,
  );
};

/** The backed-up caches that run or can be restored in a Region, with their names. */
export const cachesIn = ({ backups = {} }: Config, region: string): [string, BackedUpCache][] =>
  Object.entries(backups).filter(([, { replicationGroups }]) => Object.hasOwn(replicationGroups, region));

/**
 * The datastore whose cluster is backed up as this cache, if there is one. Clients follow that datastore, so the record
 * of the cache does not say where they are.
 */
export const datastoreBehind = (
  { datastores }: Config,
  { home, replicationGroups }: Pick<BackedUpCache, 'home' | 'replicationGroups'>,
): string | undefined =>
  Object.keys(datastores).find((name) => datastores[name]?.replicationGroups[home] === replicationGroups[home]);
