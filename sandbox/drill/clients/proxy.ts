import { endpointNames } from '../../aws/services/elasticache/names.ts';
import { type RunningProxy, startProxy } from '../../proxy.ts';
import { getSandboxCacheAccess } from '../../world/cache-access.ts';
import type { World } from '../../world.ts';
import { getDrillServers } from '../observe.ts';
import type { DrillScene } from '../scene.ts';

/** Starts HAProxy with the files that `gdf proxy --sandbox` writes for the drill's datastore. */
export const startDrillProxy = (world: World, scene: DrillScene): Promise<RunningProxy> => {
  const { datastore } = scene;
  const servers = getDrillServers(world, scene);
  const { password, ...access } = getSandboxCacheAccess(servers, world.dns);
  const tls = access.ca !== undefined;
  const members = Object.entries(world.config.datastores[datastore]?.replicationGroups ?? {}).map(([region, id]) => ({
    region,
    host: endpointNames({ region, id, tls }).primary ?? '',
    port: servers.port,
  }));
  const env = { CACHE_PASSWORD: password, PROXY_STALE_READS: scene.staleReads && 'true' };
  return startProxy({ datastore, members, tls, ...access }, env);
};
