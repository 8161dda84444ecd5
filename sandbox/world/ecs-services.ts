import type { Config } from '../../functions/contract/config.ts';
import { names } from '../../functions/contract/names.ts';
import { listServicesInRegion } from '../../functions/contract/protected-caches.ts';
import type { ServiceRef, ServiceSettings } from '../aws/services/ecs/model.ts';
import { hasClusterMode } from './layouts.ts';

/** A configured ECS service, set up the way a user would set it up. */
export interface PlannedService extends ServiceRef, Pick<ServiceSettings, 'secrets'> {
  /** The datastores and caches that list the service. */
  readonly caches: readonly string[];
}

/** Returns the environment variable that contains a cache's host, such as `SESSIONS_HOST`. */
export const getHostVariableName = (cache: string): string => `${toVariablePrefix(cache)}_HOST`;

const toVariablePrefix = (cache: string): string => cache.toUpperCase().replaceAll('-', '_');

/** With `clusterEnabled`, every cache has cluster mode enabled regardless of its configuration. */
export const listPlannedServices = (
  config: Config,
  { clusterEnabled }: { readonly clusterEnabled?: boolean | undefined } = {},
): readonly PlannedService[] => {
  const getSecrets = (cache: string): [string, string][] => {
    const isSharded = clusterEnabled || hasClusterMode(config.datastores[cache] ?? config.backups?.[cache]);
    return [
      [getHostVariableName(cache), names.plainParameter(cache, isSharded ? 'configuration' : 'primary')],
      [`${toVariablePrefix(cache)}_PORT`, names.plainParameter(cache, 'port')],
    ];
  };
  return config.regions.flatMap((region) =>
    listServicesInRegion(config, region).map((service) => ({
      region,
      ...service,
      secrets: Object.fromEntries(service.caches.flatMap(getSecrets)),
    })),
  );
};
