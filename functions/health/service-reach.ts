import type { Datastore } from '../contract/config.ts';
import { regionsWithServices, type WithServices } from '../contract/ecs-services.ts';
import type { Region } from '../contract/region.ts';

/** Whether any listed ECS service can use a cluster. Pages, dry runs and `gdf status` share this rule. */

export type Listing = Pick<WithServices, 'ecsServices'> & Pick<Datastore, 'network'>;

/** What the asker knows beyond the configuration. By default, each Region answers, and its services have tasks. */
export interface Question {
  /** The Region of the cluster. */
  readonly to: Region;
  readonly silent?: readonly Region[];
  /** The Regions in which no listed service has tasks. */
  readonly idle?: readonly Region[];
}

/** `reachesOthers` describes the network of our functions. So a text says "names no path", and never "has no path". */
export const namesPath = (
  { network }: Pick<Listing, 'network'>,
  { from, to }: Record<'from' | 'to', Region>,
): boolean => from === to || network[from]?.reachesOthers === true;

/**
 * Why no listed service is known to use a cluster. Undefined if none is listed, or if one has tasks, in a Region that
 * answers, beside the cluster or with a path to it.
 */
const whyNoService = (cache: Listing, { to, silent = [], idle = [] }: Question): string | undefined => {
  const reasons = regionsWithServices(cache).map((from) => {
    if (silent.includes(from)) return `those in ${from} may be down with their Region`;
    if (idle.includes(from)) return `those in ${from} have no tasks`;
    return namesPath(cache, { from, to }) ? undefined : `the configuration names no path from ${from} (reachesOthers)`;
  });
  return reasons.includes(undefined) ? undefined : reasons.join(', and ') || undefined;
};

/** The warning for a cluster that clients use. */
export const noServiceLine = (cache: Listing, question: Question): string | undefined => {
  const why = whyNoService(cache, question);
  return why && `No listed ECS service is known to use the cache in ${question.to}: ${why}.`;
};

/** The warning before a move. */
export const noHelpLine = (cache: Listing, question: Question): string | undefined => {
  const why = whyNoService(cache, question);
  return why && `A move to ${question.to} may help no listed ECS service: ${why}.`;
};
