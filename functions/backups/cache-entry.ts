import { findBackedUpDatastore } from '../contract/backup-clusters.ts';
import type { BackedUpCache } from '../contract/backups.ts';
import type { Config } from '../contract/config.ts';
import { listBackupEntries } from '../contract/default-backups.ts';
import { UnknownDatastore } from '../contract/errors.ts';
import type { Region } from '../contract/region.ts';
import type { Settings } from '../contract/settings.ts';

/** An entry under `backups`, from one Region's point of view. */
export type BackedUpEntry = (LocalCache & { readonly kind: 'cache' }) | DatastoreCopy;

/**
 * The backups of a Global Datastore. Clients follow the datastore, so a copy has no clients and no outages. A parameter
 * that 0.3.0 or older has left for it is ignored.
 */
export interface DatastoreCopy extends LocalCache {
  readonly kind: 'copy';
  readonly datastore: string;
}

export const getBackedUpEntry = (
  { config, region: localRegion }: Pick<Settings, 'config' | 'region'>,
  name: string,
): BackedUpEntry => {
  const cache = getBackedUpCache(config, name);
  const datastore = findBackedUpDatastore(config, cache);
  return datastore === undefined
    ? { kind: 'cache', localRegion, name, cache }
    : { kind: 'copy', localRegion, name, cache, datastore };
};

/**
 * Finds the configured datastore that a cluster belongs to. ElastiCache stops reporting the membership after a
 * separation.
 */
export const findDatastoreByCluster = (
  { datastores }: Pick<Config, 'datastores'>,
  { region, id }: { readonly region: Region; readonly id: string },
): string | undefined =>
  Object.entries(datastores).find(([, { replicationGroups }]) => replicationGroups[region] === id)?.[0];

/** A cache under `backups`, together with the local Region. */
export interface LocalCache {
  readonly localRegion: Region;
  readonly name: string;
  readonly cache: BackedUpCache;
}

/** Returns the entry with the given name, which may be a datastore's default entry. The name is external input. */
export const getBackedUpCache = (config: Config, name: string): BackedUpCache => {
  const entries = new Map(listBackupEntries(config));
  const cache = entries.get(name);
  if (cache) return cache;
  const configuredNames = [...entries.keys()].join(', ') || 'none';
  throw new UnknownDatastore(`no cache under backups is named ${JSON.stringify(name)}; configured: ${configuredNames}`);
};

/** Lists the backed-up caches that run or can be restored in a Region, with their names. */
export const listRegionCaches = ({ backups = {} }: Config, region: string): [string, BackedUpCache][] =>
  Object.entries(backups).filter(([, { replicationGroups }]) => Object.hasOwn(replicationGroups, region));
