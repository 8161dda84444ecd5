import { listEcsServices, listRegionsWithServices, type WithServices } from '../../contract/ecs-services.ts';
import type { Restarts } from '../../restart-ports.ts';
import type { RegionServices } from '../service-state.ts';

/** Reads a datastore's services in each Region, together with that Region's restart record. Never rejects. */
export const readRegionServices = (
  { restarts }: { readonly restarts: Restarts },
  datastore: WithServices,
): Promise<readonly RegionServices[]> =>
  Promise.all(
    listRegionsWithServices(datastore).map(async (region) => ({
      region,
      services: listEcsServices(datastore, region),
      note: await restarts.readRestartRecord(region),
    })),
  );
