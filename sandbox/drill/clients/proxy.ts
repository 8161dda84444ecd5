import { getEndpointNames } from '../../aws/services/elasticache/names.ts';
import { type RunningProxy, startProxy } from '../../proxy.ts';
import { getSandboxCacheAccess } from '../../world/cache-access.ts';
import type { World } from '../../world.ts';
import { getDrillServers } from '../observe.ts';
import type { DrillScenario } from '../select-scenario.ts';

/** Starts HAProxy with the files that `gdf proxy --sandbox` writes for the drill's datastore. */
export const startDrillProxy = (world: World, scenario: DrillScenario): Promise<RunningProxy> => {
  const { datastore } = scenario;
  const servers = getDrillServers(world, scenario);
  const { password, ...access } = getSandboxCacheAccess(servers, world.dns);
  const tls = access.ca !== undefined;
  const members = Object.entries(world.config.datastores[datastore]?.replicationGroups ?? {}).map(([region, id]) => ({
    region,
    host: getEndpointNames({ region, id, tls }).primary ?? '',
    port: servers.port,
  }));
  const env = { CACHE_PASSWORD: password, PROXY_STALE_READS: scenario.staleReads && 'true' };
  return startProxy({ datastore, members, tls, ...access }, env);
};
