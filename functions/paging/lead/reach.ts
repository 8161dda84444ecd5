import { type Advice, stating } from '../../contract/advice.ts';
import type { SeenService } from '../../contract/availability.ts';
import type { Datastore } from '../../contract/config.ts';
import { regionsWithServices, type WithServices } from '../../contract/ecs-services.ts';
import type { Move } from '../../contract/page.ts';
import type { Region } from '../../contract/region.ts';

/** Whether applications can reach the Region of a cluster. All of it is pure. */

export type Listing = Pick<WithServices, 'ecsServices'> & Pick<Datastore, 'network'> & { readonly home?: Region };

/** A move, and what gdf has read of the services. By default, each Region answers, and its services have tasks. */
export interface Question extends Move {
  readonly services?: readonly SeenService[] | undefined;
  /** The other Regions to which a page offers to move clients. */
  readonly alternatives?: readonly Region[];
}

/** `reachesOthers` describes the network of our functions. So a text says "names no path", and never "has no path". */
export const namesPath = (
  { network }: Pick<Listing, 'network'>,
  { from, to }: Record<'from' | 'to', Region>,
): boolean => from === to || network[from]?.reachesOthers === true;

/** The Regions in which every service has that property. */
export const regionsWhere = (services: readonly SeenService[] = [], what: 'isSilent' | 'isIdle'): readonly Region[] =>
  [...Map.groupBy(services, ({ region }) => region)].flatMap(([region, those]) =>
    those.every((each) => each[what]) ? region : [],
  );

/**
 * The warning that a cluster helps no listed service. Undefined if none is listed, or if one has tasks, in a Region that
 * answers, beside the cluster or with a path to it.
 */
export const serviceWarning = (cache: Listing, question: Question): string | undefined => {
  const { stage, to } = question;
  const reasons = regionsWithServices(cache).map(
    (from) =>
      whyAbsent(from, question) ??
      (namesPath(cache, { from, to }) ? undefined : `those in ${from} may have no network path to it`),
  );
  if (reasons.length === 0 || reasons.includes(undefined)) return undefined;
  return stage === 'offered'
    ? `A move to ${to} may help no listed ECS service: ${reasons.join(', and ')}.`
    : `No listed ECS service is known to use the cache in ${to}: ${reasons.join(', and ')}.`;
};

/** The Regions whose services have tasks, and no named path to the cluster. */
export const regionsWithoutPath = (cache: Listing, question: Question): readonly Region[] =>
  regionsWithServices(cache).filter(
    (from) => whyAbsent(from, question) === undefined && !namesPath(cache, { from, to: question.to }),
  );

/** The same in words, if gdf has read the services. `follows` does not show that a task reaches its host. */
export const someLackPath = (cache: Listing, question: Question): string | undefined => {
  const regions = question.services ? regionsWithoutPath(cache, question) : [];
  return regions.length > 0
    ? `The ECS services in ${regions.join(' and ')} may have no network path to the cache.`
    : undefined;
};

/** The one warning of a missing path. Applications may be where clients came from, or still in a cache's home Region. */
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
      `Applications in ${missing.from} can use a cluster in ${missing.to} only if they reach it. The configuration names no such path (reachesOthers).`,
    )
  );
};

const whyAbsent = (region: Region, { from, origin, services }: Question): string | undefined => {
  if ((origin && region === from) || regionsWhere(services, 'isSilent').includes(region))
    return `those in ${region} may be down with their Region`;
  return regionsWhere(services, 'isIdle').includes(region) ? `those in ${region} have no tasks` : undefined;
};
