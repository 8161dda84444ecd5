import { datastoreBehind } from '../contract/backup-clusters.ts';
import type { Config } from '../contract/config.ts';
import type { Region } from '../contract/region.ts';
import type { Settings } from '../contract/settings.ts';
import type { CacheHere } from './catalog.ts';
import { cacheOf } from './catalog.ts';

/** An entry under `backups`, from one Region's point of view. */
export type Subject = (CacheHere & { readonly kind: 'cache' }) | Copy;

/**
 * The backups of a Global Datastore. Clients follow the datastore, so a copy has no clients and no outages. Releases up
 * to 0.3.0 may have published a parameter for it, which is ignored.
 */
interface Copy extends CacheHere {
  readonly kind: 'copy';
  readonly datastore: string;
}

export const subjectOf = ({ config, region: here }: Pick<Settings, 'config' | 'region'>, name: string): Subject => {
  const cache = cacheOf(config, name);
  const datastore = datastoreBehind(config, cache);
  return datastore === undefined
    ? { kind: 'cache', here, name, cache }
    : { kind: 'copy', here, name, cache, datastore };
};

/** Finds the configured datastore that a cluster belongs to. After a separation, ElastiCache no longer reports that. */
export const datastoreWith = (
  { datastores }: Config,
  { region, id }: { readonly region: Region; readonly id: string },
): string | undefined =>
  Object.entries(datastores).find(([, { replicationGroups }]) => replicationGroups[region] === id)?.[0];
