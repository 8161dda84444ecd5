import { findBackedUpDatastore } from '../contract/backup-clusters.ts';
import type { Config } from '../contract/config.ts';
import type { Region } from '../contract/region.ts';
import type { Settings } from '../contract/settings.ts';
import type { LocalCache } from './catalog.ts';
import { getBackedUpCache } from './catalog.ts';

/** An entry under `backups`, from one Region's point of view. */
export type BackedUpEntry = (LocalCache & { readonly kind: 'cache' }) | DatastoreCopy;

/**
 * The backups of a Global Datastore. Clients follow the datastore, so a copy has no clients and no outages. A parameter
 * that 0.3.0 or older has left for it is ignored.
 */
interface DatastoreCopy extends LocalCache {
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
  { datastores }: Config,
  { region, id }: { readonly region: Region; readonly id: string },
): string | undefined =>
  Object.entries(datastores).find(([, { replicationGroups }]) => replicationGroups[region] === id)?.[0];
