import { type Advice, withSeverity, withStatement } from '../../contract/advice.ts';
import type { ServiceObservation } from '../../contract/availability.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import type { Datastore } from '../../contract/config.ts';
import { listRegionsWithServices, type WithServices } from '../../contract/ecs-services.ts';
import { describeConnectionSteps, entersIsolatedNetwork } from '../../contract/isolation.ts';
import type { PageMove } from '../../contract/page.ts';
import type { Region } from '../../contract/region.ts';
import { hasDeclaredPath } from '../../placement/network-path.ts';

/** Determines whether applications can reach a cluster's Region. Pure. */

export type ReachabilityConfig = Pick<WithServices, 'ecsServices'> &
  Pick<Datastore, 'network'> &
  Partial<Pick<BackedUpCache, 'home' | 'restore'>>;

/**
 * A cutover, with the service states that gdf has read. By default, every Region is assumed to respond and to have
 * running tasks.
 */
export interface ReachabilityQuery extends PageMove {
  readonly services?: readonly ServiceObservation[] | undefined;
  /** The other Regions that the page offers as targets. */
  readonly alternatives?: readonly Region[];
}

/** Lists the Regions in which every service has the given property. */
export const listRegionsWhereAll = (
  services: readonly ServiceObservation[] = [],
  property: 'isSilent' | 'isIdle',
): readonly Region[] =>
  [...Map.groupBy(services, ({ region }) => region)].flatMap(([region, regionServices]) =>
    regionServices.every((item) => item[property]) ? region : [],
  );

/**
 * Warns that none of the listed services may be able to use a cluster. Returns undefined if no service is listed, or if
 * a service can use it. That requires running tasks in a responsive Region that hosts the cluster or has a path to it.
 */
export const getServiceWarning = (cache: ReachabilityConfig, query: ReachabilityQuery): string | undefined => {
  const { stage, to } = query;
  const reasons = listRegionsWithServices(cache).map(
    (from) =>
      describeUnavailableServices(from, query) ??
      (hasDeclaredPath(cache, { from, to }) ? undefined : `the services in ${from} may have no network path to it`),
  );
  if (reasons.length === 0 || reasons.includes(undefined)) return undefined;
  return stage === 'offered'
    ? `Moving to ${to} may not help the configured ECS services: ${reasons.join(', and ')}.`
    : `Cannot confirm that any configured ECS service is using the cache in ${to}: ${reasons.join(', and ')}.`;
};

/** Lists the Regions whose services have running tasks but no declared path to the cluster. */
export const listRegionsWithoutPath = (cache: ReachabilityConfig, query: ReachabilityQuery): readonly Region[] =>
  listRegionsWithServices(cache).filter(
    (from) => describeUnavailableServices(from, query) === undefined && !hasDeclaredPath(cache, { from, to: query.to }),
  );

/**
 * Describes the Regions without a path, if gdf has read the services. The state `follows` does not prove that a task
 * can reach its endpoint.
 */
export const describeServicesWithoutPath = (
  cache: ReachabilityConfig,
  query: ReachabilityQuery,
): string | undefined => {
  const regions = query.services ? listRegionsWithoutPath(cache, query) : [];
  return regions.length > 0
    ? `The ECS services in ${regions.join(' and ')} may have no network path to the cache.`
    : undefined;
};

/**
 * Builds a single warning about a missing network path. Applications may run in the Region that clients are leaving, or
 * still in the cache's home Region.
 */
export const getPathWarning = (cache: ReachabilityConfig, query: ReachabilityQuery): Advice | undefined => {
  const { from, origin, alternatives = [] } = query;
  const isolatedRegions = getServiceWarning(cache, query) === undefined ? [] : listRegionsWithoutPath(cache, query);
  const [missingPath] = [origin === 'lost' ? undefined : from, cache.home]
    .concat(isolatedRegions)
    .flatMap((item) => (item === undefined ? [] : [query.to, ...alternatives].map((to) => ({ from: item, to }))))
    .filter((path) => !hasDeclaredPath(cache, path));
  if (!missingPath) return undefined;
  const warning = entersIsolatedNetwork(cache, missingPath)
    ? formatIsolationWarning(cache, { ...query, to: missingPath.to })
    : `Applications in ${missingPath.from} can use a cluster in ${missingPath.to} only if they have a network path to it, and the configuration does not declare one (reachesOthers).`;
  return withSeverity('stranded', withStatement('NeedsPath', warning));
};

/** Says what applications need in order to use a cluster in the isolated network of `to`. */
export const formatIsolationWarning = (cache: ReachabilityConfig, { stage, from, to }: PageMove): string =>
  stage === 'offered' && from !== to
    ? `The network in ${to} is isolated, so clients are not moved there automatically. Before you move them, ${describeConnectionSteps(cache, to)}.`
    : `The network in ${to} is isolated. If you have not done so, ${describeConnectionSteps(cache, to)}.`;

const describeUnavailableServices = (
  region: Region,
  { from, origin, services }: ReachabilityQuery,
): string | undefined => {
  if (origin && region === from) return `the services in ${region} may be down along with their Region`;
  if (listRegionsWhereAll(services, 'isSilent').includes(region))
    return `the services in ${region} could not be checked`;
  return listRegionsWhereAll(services, 'isIdle').includes(region)
    ? `the services in ${region} have no running tasks`
    : undefined;
};
