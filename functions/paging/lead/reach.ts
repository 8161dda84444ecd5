import { type Advice, withStatement } from '../../contract/advice.ts';
import type { ServiceObservation } from '../../contract/availability.ts';
import type { Datastore } from '../../contract/config.ts';
import { regionsWithServices, type WithServices } from '../../contract/ecs-services.ts';
import type { PageMove } from '../../contract/page.ts';
import type { Region } from '../../contract/region.ts';

/** Determines whether applications can reach a cluster's Region. Pure. */

export type ReachConfig = Pick<WithServices, 'ecsServices'> & Pick<Datastore, 'network'> & { readonly home?: Region };

/**
 * A cutover, with the service states that gdf has read. By default, every Region is assumed to respond and to have
 * running tasks.
 */
export interface ReachQuery extends PageMove {
  readonly services?: readonly ServiceObservation[] | undefined;
  /** The other Regions that the page offers as targets. */
  readonly alternatives?: readonly Region[];
}

/**
 * `reachesOthers` describes the network of the orchestrator's functions. Messages therefore say that no path is
 * declared, never that none exists.
 */
export const declaresPath = (
  { network }: Pick<ReachConfig, 'network'>,
  { from, to }: Record<'from' | 'to', Region>,
): boolean => from === to || network[from]?.reachesOthers === true;

/** Lists the Regions in which every service has the given property. */
export const listRegionsWhereAll = (
  services: readonly ServiceObservation[] = [],
  property: 'isSilent' | 'isIdle',
): readonly Region[] =>
  [...Map.groupBy(services, ({ region }) => region)].flatMap(([region, inRegion]) =>
    inRegion.every((each) => each[property]) ? region : [],
  );

/**
 * Warns that none of the listed services may be able to use a cluster. Returns undefined if no service is listed, or if
 * a service can use it. That requires running tasks in a responsive Region that hosts the cluster or has a path to it.
 */
export const serviceWarning = (cache: ReachConfig, query: ReachQuery): string | undefined => {
  const { stage, to } = query;
  const reasons = regionsWithServices(cache).map(
    (from) =>
      describeAbsence(from, query) ??
      (declaresPath(cache, { from, to }) ? undefined : `the services in ${from} may have no network path to it`),
  );
  if (reasons.length === 0 || reasons.includes(undefined)) return undefined;
  return stage === 'offered'
    ? `Moving to ${to} may not help the configured ECS services: ${reasons.join(', and ')}.`
    : `Cannot confirm that any configured ECS service is using the cache in ${to}: ${reasons.join(', and ')}.`;
};

/** Lists the Regions whose services have running tasks but no declared path to the cluster. */
export const regionsWithoutPath = (cache: ReachConfig, query: ReachQuery): readonly Region[] =>
  regionsWithServices(cache).filter(
    (from) => describeAbsence(from, query) === undefined && !declaresPath(cache, { from, to: query.to }),
  );

/**
 * Describes the Regions without a path, if gdf has read the services. The state `follows` does not prove that a task
 * can reach its endpoint.
 */
export const describeServicesWithoutPath = (cache: ReachConfig, query: ReachQuery): string | undefined => {
  const regions = query.services ? regionsWithoutPath(cache, query) : [];
  return regions.length > 0
    ? `The ECS services in ${regions.join(' and ')} may have no network path to the cache.`
    : undefined;
};

/**
 * Builds a single warning about a missing network path. Applications may run in the Region that clients are leaving, or
 * still in the cache's home Region.
 */
export const pathWarning = (cache: ReachConfig, query: ReachQuery): Advice | undefined => {
  const { from, origin, alternatives = [] } = query;
  const stranded = serviceWarning(cache, query) === undefined ? [] : regionsWithoutPath(cache, query);
  const [missing] = [origin === 'lost' ? undefined : from, cache.home]
    .concat(stranded)
    .flatMap((each) => (each === undefined ? [] : [query.to, ...alternatives].map((to) => ({ from: each, to }))))
    .filter((path) => !declaresPath(cache, path));
  return (
    missing &&
    withStatement(
      'NeedsPath',
      `Applications in ${missing.from} can use a cluster in ${missing.to} only if they have a network path to it, and the configuration does not declare one (reachesOthers).`,
    )
  );
};

const describeAbsence = (region: Region, { from, origin, services }: ReachQuery): string | undefined => {
  if ((origin && region === from) || listRegionsWhereAll(services, 'isSilent').includes(region))
    return `the services in ${region} may be down along with their Region`;
  return listRegionsWhereAll(services, 'isIdle').includes(region)
    ? `the services in ${region} have no running tasks`
    : undefined;
};
