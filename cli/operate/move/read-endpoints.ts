import { parameters } from '../../../functions/aws/parameters.ts';
import { listConfiguredCaches } from '../../../functions/contract/protected-caches.ts';
import type { Region } from '../../../functions/contract/region.ts';
import type { Locations } from '../../../functions/placement/split-services.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { readRegionParameter } from '../../../functions/state/io/read-published.ts';
import type { PublishedResult } from '../../../functions/state/observation.ts';
import type { Session } from '../../aws/session.ts';
import { getAdapter } from '../../aws/shared.ts';
import { findActiveRegionName } from '../../inspect/cache/read-cache.ts';

/** Reads the parameter of a datastore or backed-up cache in one Region. Never rejects. */
export const readEndpoint = (
  session: Session,
  location: { readonly name: string; readonly region: Region },
): Promise<PublishedResult> =>
  session.withTimeout(
    location.region,
    readRegionParameter({ parameters: getAdapter(session, parameters, location.region) }, location),
  );

/** Whether a Region's own parameter points to that Region, which is what restarts its ECS services. */
export const isPublishedIn = async (
  session: Session,
  location: { readonly name: string; readonly region: Region },
): Promise<boolean> => valueOrUndefined(await readEndpoint(session, location))?.primaryRegion === location.region;

/** Reads a cache's parameter in each of its Regions. Never rejects. */
export const readEndpoints = (
  session: Session,
  name: string,
): Promise<readonly { readonly region: Region; readonly published: PublishedResult }[]> => {
  const regions = Object.keys(new Map(listConfiguredCaches(session.config)).get(name)?.replicationGroups ?? {});
  return Promise.all(
    regions.map(async (region) => ({ region, published: await readEndpoint(session, { name, region }) })),
  );
};

/** Reads where the clients of these caches are. Never rejects. */
export const readLocations = async (session: Session, names: readonly string[]): Promise<Locations> => {
  const reads = names.map(async (name) => [name, findActiveRegionName(await readEndpoints(session, name))] as const);
  return new Map((await Promise.all(reads)).flatMap(([name, region]) => (region ? [[name, region] as const] : [])));
};
