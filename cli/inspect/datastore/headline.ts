import { type Audience, print } from '../../../functions/contract/advice.ts';
import { listRegionsWithServices } from '../../../functions/contract/ecs-services.ts';
import type { PageMove } from '../../../functions/contract/page.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { type Cache, listLaggingServices } from '../../../functions/paging/lead/groups.ts';
import { buildHeadline, type Headline, type HeadlineInput } from '../../../functions/paging/lead/headline.ts';
import {
  getServiceWarning,
  listRegionsWhereAll,
  listRegionsWithoutPath,
} from '../../../functions/paging/lead/reachability.ts';
import { isBlocking } from '../../../functions/problems/problem.ts';
import type { RegionalServiceState } from '../../../functions/restart/service-state.ts';
import { isSplitFinding } from '../../../functions/restart/split-caches.ts';
import { formatRunbookReference } from '../../output/format-advice.ts';
import { gdf } from '../../output/programs.ts';
import { availabilityStyles, hang, indented, type Line } from '../../output/text.ts';

/** The headline of `gdf status`, for both datastores and caches. Every function in this file is pure. */

/** gdf's findings about the cache itself. `move` is the cutover that the next step proposes. */
interface CacheFindings extends Pick<HeadlineInput, 'clients' | 'summary' | 'move'> {
  readonly actions: readonly string[];
}

interface StatusContext {
  readonly name: string;
  readonly cache: Cache;
  readonly services?: readonly RegionalServiceState[];
  /** The Region of the cluster that clients use. */
  readonly inUse: Region | undefined;
  /** A backed-up cache's status has its own lines about failback. */
  readonly canSwitchOver?: true;
}

interface Hints {
  readonly flags: string;
  readonly config: Audience;
}

/**
 * Includes the ECS services, because an outage ends only when applications can write again. Problems with the cache
 * itself come first.
 */
export const buildStatusHeadline = (
  { actions: cacheActions, ...cacheFindings }: CacheFindings,
  context: StatusContext,
  hints: Hints,
): Headline => {
  const { name, cache, services = [], inUse: activeRegion } = context;
  const currentMove: PageMove | undefined =
    activeRegion === undefined ? undefined : { stage: 'past', to: activeRegion };
  const { move = currentMove } = cacheFindings;
  const isWritable = cacheFindings.clients.state === 'served';
  const noServiceWarning = isWritable && move && getServiceWarning(cache, { ...move, services });
  const isSplit = services.some(({ findings }) => findings?.some(isSplitFinding));
  const needsPathCheck = isWritable && !noServiceWarning && !isSplit && hasMoved(context);
  const disconnectedRegions = needsPathCheck && move ? listRegionsWithoutPath(cache, { ...move, services }) : [];
  const checks = disconnectedRegions.map(
    (region) => `If the ECS services in ${region} are meant to serve traffic, check that they can write.`,
  );
  const serviceActions = [
    isWritable && isSplit && adviseOnSplit(services, hints),
    noServiceWarning && adviseOnMissingService(context, hints),
    adviseOnRestart(context, hints),
  ];
  // A service cannot get the new endpoint before its Region has published it.
  const servicesFirst = isWritable && !listLaggingServices(services).some(({ state }) => state === 'behind');
  const actions = [
    ...(servicesFirst ? [...serviceActions, ...cacheActions] : [...cacheActions, ...serviceActions]),
    adviseOnReadiness(services, hints),
    ...checks,
  ];
  const headlineInput = {
    ...cacheFindings,
    datastore: name,
    move,
    clients: { ...cacheFindings.clients, services },
    hasReadAllProblems: true,
  };
  return buildHeadline({ ...headlineInput, actions: actions.flatMap((item) => item || []) }, cache);
};

export const formatHeadline = (name: string, headline: Headline, config: Audience): readonly Line[] => {
  const { state, clients, line, action, moreActions: otherActions, warnings, isIdle } = headline;
  const style = clients.state === 'unchecked' ? undefined : availabilityStyles[state];
  return [
    [{ text: name, style: 'strong' }, '  ', hang, { text: line, style, source: clients }],
    ...[action, ...otherActions].map((item) =>
      indented({ text: print(config, item), style: isIdle ? undefined : 'strong' }),
    ),
    ...warnings.map((item) => indented({ text: print(config, item), style: 'warn' })),
  ];
};

/** A standby Region normally has no path to the cache. That needs attention only once the cache has moved. */
const hasMoved = ({ cache, services = [], inUse: activeRegion }: StatusContext): boolean =>
  'home' in cache ? activeRegion !== cache.home : services.some(({ state }) => state !== 'unchanged');

/** While a Region is down, the caches that have not left it have their own next step. */
const adviseOnSplit = (services: readonly RegionalServiceState[], { config }: Hints): string | undefined =>
  services.some(({ isSilent }) => isSilent)
    ? undefined
    : `Move the caches of each ECS service to one Region. See: ${formatRunbookReference(config, 'CachesSplit')}`;

const adviseOnMissingService = (
  { name, services, cache, inUse: activeRegion, canSwitchOver }: StatusContext,
  { flags }: Hints,
): string => {
  const idleRegions = listRegionsWhereAll(services, 'isIdle');
  const inactiveRegions = [...listRegionsWhereAll(services, 'isSilent'), ...idleRegions];
  const action = `${idleRegions.some((item) => item === activeRegion) ? 'scale it up' : 'start it'} in ${activeRegion}`;
  const runningRegion = listRegionsWithServices(cache).find((item) => !inactiveRegions.includes(item));
  const switchoverCommand =
    canSwitchOver && runningRegion && `${gdf} switchover ${name} --region ${runningRegion} --dry-run${flags}`;
  return `If your application cannot write, ${action}${switchoverCommand ? `, or preview a switchover to ${runningRegion}: ${switchoverCommand}` : '.'}`;
};

const adviseOnRestart = ({ name, services = [] }: StatusContext, { flags, config }: Hints): string | undefined => {
  const hasState = (state: RegionalServiceState['state']): boolean =>
    listLaggingServices(services).some((item) => item.state === state);
  const watchHint = `To watch it: ${gdf} status ${name} --watch${flags}`;
  if (hasState('stuck'))
    return `Fix the cause of the stuck restart. See: ${formatRunbookReference(config, 'RestartStuck')}`;
  if (hasState('unknown'))
    return `Find out why a service is not being monitored, unless its Region has just recovered or was just deployed. See: ${formatRunbookReference(config, 'services-unwatched')}`;
  if (hasState('behind')) return `A service is not restarted until its Region publishes the new endpoint. ${watchHint}`;
  return hasState('restarting') ? `Wait for the restart, which takes several minutes. ${watchHint}` : undefined;
};

const adviseOnReadiness = (services: readonly RegionalServiceState[], { config }: Hints): string | undefined =>
  listLaggingServices(services).length === 0 && services.some(({ findings }) => findings?.some(isBlocking))
    ? `An ECS service would not pick up the next endpoint change. Fix the finding. See: ${formatRunbookReference(config, 'RestartWouldFail')}`
    : undefined;
