import type { BackedUpCache } from './backups.ts';
import type { Config, Datastore } from './config.ts';
import { type EcsService, formatServiceName, listEcsServices } from './ecs-services.ts';
import type { DatastoreName, Region } from './region.ts';

/** Lists the datastores and the caches under `backups`. Their names are unique. */
export const listConfiguredCaches = ({
  datastores,
  backups,
}: Pick<Config, 'datastores' | 'backups'>): readonly (readonly [string, Datastore | BackedUpCache])[] =>
  Object.entries({ ...datastores, ...backups });

/** A service, and the datastores and caches that list it. */
export interface ListedService extends EcsService {
  readonly caches: readonly [DatastoreName, ...DatastoreName[]];
}

/** Lists the services in a Region, without duplicates. */
export const listServicesInRegion = (
  config: Pick<Config, 'datastores' | 'backups'>,
  region: Region,
): readonly ListedService[] => {
  const byName = new Map<string, ListedService>();
  for (const [name, cache] of listConfiguredCaches(config))
    for (const service of listEcsServices(cache, region)) {
      const existing = byName.get(formatServiceName(service));
      byName.set(formatServiceName(service), { ...service, caches: existing ? [...existing.caches, name] : [name] });
    }
  return [...byName.values()];
};

/** Without a datastore, the stacks omit the failover workflow, and its health checks and alarms. */
export const hasDatastores = ({ datastores }: Pick<Config, 'datastores'>): boolean =>
  Object.keys(datastores).length > 0;

/** The manual says to list a datastore's usual primary last in `preference`. */
export const getHomeRegion = (cache: BackedUpCache | Datastore): Region | undefined =>
  'home' in cache ? cache.home : (cache.gameDays?.home ?? cache.preference.at(-1));
