import { type Advice, stating } from '../../contract/advice.ts';
import type { SeenService } from '../../contract/availability.ts';
import type { Datastore } from '../../contract/config.ts';
import { regionsWithServices, type WithServices } from '../../contract/ecs-services.ts';
import type { Move } from '../../contract/page.ts';
import type { Region } from '../../contract/region.ts';

/** Determines whether applications can reach a cluster's Region. Pure. */

export type Listing = Pick<WithServices, 'ecsServices'> & Pick<Datastore, 'network'> & { readonly home?: Region };

/**
 * A cutover, with the service states that gdf has read. By default, every Region is assumed to respond and to have
 * running tasks.
 */
export interface Question extends Move {
  readonly services?: readonly SeenService[] | undefined;
  /** The other Regions that the page offers as targets. */
  readonly alternatives?: readonly Region[];
}

/**
 * `reachesOthers` describes the network of the orchestrator's functions. Messages therefore say that no path is
 * declared, never that none exists.
 */
export const namesPath = (
  { network }: Pick<Listing, 'network'>,
  { from, to }: Record<'from' | 'to', Region>,
): boolean => from === to || network[from]?.reachesOthers === true;

/** Lists the Regions in which every service has the given property. */
export const regionsWhere = (services: readonly SeenService[] = [], what: 'isSilent' | 'isIdle'): readonly Region[] =>
  [...Map.groupBy(services, ({ region }) => region)].flatMap(([region, those]) =>
    those.every((each) => each[what]) ? region : [],
  );

/**
 * Warns that no listed service may be able to use a cluster. Returns undefined if no service is listed, or if one has
 * running tasks in a responsive Region that hosts the cluster or has a path to it.
 */
export const serviceWarning = (cache: Listing, question: Question): string | undefined => {
  const { stage, to } = question;
  const reasons = regionsWithServices(cache).map(
    (from) =>
      whyAbsent(from, question) ??
      (namesPath(cache, { from, to }) ? undefined : `the services in ${from} may have no network path to it`),
  );
  if (reasons.length === 0 || reasons.includes(undefined)) return undefined;
  return stage === 'offered'
    ? `Moving to ${to} may not help any listed ECS service: ${reasons.join(', and ')}.`
    : `No listed ECS service is known to be using the cache in ${to}: ${reasons.join(', and ')}.`;
};

/** Lists the Regions whose services have running tasks but no declared path to the cluster. */
export const regionsWithoutPath = (cache: Listing, question: Question): readonly Region[] =>
  regionsWithServices(cache).filter(
    (from) => whyAbsent(from, question) === undefined && !namesPath(cache, { from, to: question.to }),
  );

/**
 * Describes `regionsWithoutPath` if gdf has read the services. The state `follows` does not prove that a task can reach
 * its endpoint.
 */
export const someLackPath = (cache: Listing, question: Question): string | undefined => {
  const regions = question.services ? regionsWithoutPath(cache, question) : [];
  return regions.length > 0
    ? `The ECS services in ${regions.join(' and ')} may have no network path to the cache.`
    : undefined;
};

/**
 * Builds a single warning about a missing network path. Applications may run in the Region that clients are leaving, or
 * still in the cache's home Region.
 */
export const pathWarning = (cache: Listing, question: Question): Advice | undefined => {
  const { from, origin, alternatives = [] } = question;
  const stranded = serviceWarning(cache, question) === undefined ? [] : regionsWithoutPath(cache, question);
  const [missing] = [origin === 'lost' ? undefined : from, cache.home]
    .concat(stranded)
    .flatMap((each) => (each === undefined ? [] : [question.to, ...alternatives].map((to) => ({ from: each, to }))))
    .filter((path) => !namesPath(cache, path));
  return (
    missing &&
    stating(
      'NeedsPath',
      `Applications in ${missing.from} can use a cluster in ${missing.to} only if they have a network path to it, and the configuration does not declare one (reachesOthers).`,
    )
  );
};

const whyAbsent = (region: Region, { from, origin, services }: Question): string | undefined => {
  if ((origin && region === from) || regionsWhere(services, 'isSilent').includes(region))
    return `the services in ${region} may be down along with their Region`;
  return regionsWhere(services, 'isIdle').includes(region)
    ? `the services in ${region} have no running tasks`
    : undefined;
};
