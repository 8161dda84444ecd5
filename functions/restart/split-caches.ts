import type { Config } from '../contract/config.ts';
import { formatServiceName } from '../contract/ecs-services.ts';
import type { FailoverBlocker } from '../contract/journal.ts';
import { type ListedService, listConfiguredCaches, listServicesInRegion } from '../contract/protected-caches.ts';
import type { Region } from '../contract/region.ts';
import type { RestartRecord } from '../contract/restarts.ts';
import { hasDeclaredPath } from '../paging/lead/reachability.ts';
import type { Finding } from '../problems/problem.ts';
import { getRecordedHost } from './changes.ts';

/**
 * Each cache moves on its own, but a service needs all of its caches. Without a network path, it cannot work in any
 * Region while they are in different Regions, even though every cache is healthy.
 */

interface Placement {
  readonly config: Config;
  readonly record: RestartRecord;
}

/** Empty before the service's first cutover, because the original layout must have a path, even if it is undeclared. */
export const listSplitFindings = (service: ListedService, placement: Placement): readonly Finding[] => {
  const name = formatServiceName(service);
  if (!placement.record.services[name]?.restart || !isSplit(service, placement)) return [];
  const locations = [...Map.groupBy(locateCaches(service, placement), ({ region }) => region)].map(
    ([region, caches]) => `${caches.map((cache) => cache.name).join(', ')} in ${region}`,
  );
  const detail = `${name} uses ${locations.join(' and ')}, and no network path between them is declared`;
  return [{ reason: 'CachesSplit', detail }];
};

export const isSplitFinding = ({ reason }: Pick<FailoverBlocker, 'reason'>): boolean => reason === 'CachesSplit';

/**
 * Returns the service under which this Region pages a split, if any. All services in all Regions share one incident.
 * The last Region opens it, because that is usually the one that survived.
 */
export const findServiceToPage = (localRegion: Region, placement: Placement): ListedService | undefined => {
  const { config } = placement;
  const pagingRegion = config.regions.findLast((region) =>
    listServicesInRegion(config, region).some((service) => isSplit(service, placement)),
  );
  return pagingRegion === localRegion
    ? listServicesInRegion(config, localRegion).find((service) => listSplitFindings(service, placement).length > 0)
    : undefined;
};

const isSplit = (service: ListedService, placement: Placement): boolean => {
  const caches = locateCaches(service, placement);
  const reachesAll = (from: Region): boolean =>
    caches.every(({ cache, region: to }) => hasDeclaredPath(cache, { from, to }));
  return !placement.config.regions.some(reachesAll);
};

/** Omits a cache whose host has not been recorded yet. */
const locateCaches = (service: ListedService, { config, record }: Placement) =>
  listConfiguredCaches(config).flatMap(([name, cache]) => {
    const region = getRecordedHost(record, name)?.region;
    return service.caches.includes(name) && region !== undefined ? { name, cache, region } : [];
  });
