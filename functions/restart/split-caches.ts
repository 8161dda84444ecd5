import type { Config } from '../contract/config.ts';
import { formatServiceName } from '../contract/ecs-services.ts';
import type { FailoverBlocker } from '../contract/journal.ts';
import { type ListedService, listServicesInRegion } from '../contract/protected-caches.ts';
import type { Region } from '../contract/region.ts';
import type { RestartRecord } from '../contract/restarts.ts';
import { getRecordedLocations } from '../paging/lead/split-warning.ts';
import { type Locations, placeServices, type ServicePlacement } from '../placement/split-services.ts';
import { listPagedAlerts } from '../problems/active-alerts.ts';
import { type Finding, getPagingDelay } from '../problems/problem.ts';
import { minuteMs } from '../shared/time.ts';

/** Decides when a service whose caches are in different Regions is reported, and by which Region. */

interface Placement {
  readonly config: Config;
  readonly record: RestartRecord;
}

/** Empty before the service's first cutover, because the original layout must have a path, even if it is undeclared. */
export const listSplitFindings = (service: ListedService, { config, record }: Placement): readonly Finding[] => {
  const name = formatServiceName(service);
  const split = record.services[name]?.restart && findSplit(service, config, getRecordedLocations(record));
  if (!split) return [];
  const locations = [...Map.groupBy(split.caches, ({ region }) => region)].flatMap(([region, caches]) =>
    region === undefined ? [] : `${caches.map((cache) => cache.name).join(', ')} in ${region}`,
  );
  const detail = `${name} uses ${locations.join(' and ')}, and no network path between them is declared`;
  return [{ reason: 'CachesSplit', detail }];
};

export const isSplitFinding = ({ reason }: Pick<FailoverBlocker, 'reason'>): boolean => reason === 'CachesSplit';

/** Whether this Region has opened the incident, and still finds a split. */
export const isSplitPaged = ({ standing }: RestartRecord): boolean =>
  listPagedAlerts(Object.values(standing).flat()).some(isSplitFinding);

/**
 * Lists the split services if this Region pages them. All services in all Regions share one incident. The last Region
 * opens it, because that is usually the one that survived.
 */
export const listServicesToPage = (localRegion: Region, placement: Placement): readonly ListedService[] => {
  const { config, record } = placement;
  const splits = listSplits(config, getRecordedLocations(record));
  const pagingRegion = config.regions.findLast((region) =>
    listServicesInRegion(config, region).some((service) => splits.some((split) => isPlacementOf(split, service))),
  );
  return pagingRegion === localRegion
    ? listServicesInRegion(config, localRegion).filter((service) => listSplitFindings(service, placement).length > 0)
    : [];
};

/** What the other Regions say about the caches of the split services. */
export interface SplitEvidence {
  /** The caches that have a run in progress. A run that could not be listed does not count. */
  readonly moving: readonly string[];
  /** The caches whose Region is not responding. They have an incident of their own. */
  readonly unreachable: readonly string[];
  /** By the highest epoch. This Region copies the cutover that ends a split up to a minute later. */
  readonly locations: Locations;
}

/** A move with separate commands takes the datastores first, and then backs up and restores the other caches. */
const delayDuringRunMs = 15 * minuteMs;

/** Returns how long after its start a split is paged. The most urgent service decides. */
export const getSplitDelay = (
  config: Config,
  services: readonly ListedService[],
  { moving, unreachable, locations }: SplitEvidence,
): number => {
  const placements = placeServices(config, locations);
  const delays = services.map((service) => {
    const hasAny = (caches: readonly string[]): boolean => service.caches.some((name) => caches.includes(name));
    const hasEnded = placements.some((item) => item.state === 'together' && isPlacementOf(item, service));
    if (hasEnded || hasAny(unreachable)) return Number.POSITIVE_INFINITY;
    return hasAny(moving) ? delayDuringRunMs : getPagingDelay({ reason: 'CachesSplit', detail: '' });
  });
  return Math.min(...delays);
};

const listSplits = (config: Config, locations: Locations): readonly ServicePlacement[] =>
  placeServices(config, locations).filter(({ state }) => state === 'split');

const findSplit = (service: ListedService, config: Config, locations: Locations): ServicePlacement | undefined =>
  listSplits(config, locations).find((split) => isPlacementOf(split, service));

/** A service may use different caches in each Region. */
const isPlacementOf = (placement: ServicePlacement, service: ListedService): boolean =>
  placement.service === formatServiceName(service) &&
  placement.caches.map(({ name }) => name).join() === service.caches.join();
