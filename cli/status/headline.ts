import { type Audience, print } from '../../functions/contract/advice.ts';
import { regionsWithServices } from '../../functions/contract/ecs-services.ts';
import type { PageMove } from '../../functions/contract/page.ts';
import type { Region } from '../../functions/contract/region.ts';
import { type Cache, listLaggingServices } from '../../functions/paging/lead/groups.ts';
import { buildLead, type Lead, type LeadInput } from '../../functions/paging/lead/lead.ts';
import { listRegionsWhereAll, regionsWithoutPath, serviceWarning } from '../../functions/paging/lead/reach.ts';
import { isBlocking } from '../../functions/problems/problem.ts';
import type { RegionalServiceState } from '../../functions/restart/service-state.ts';
import { runbookReference } from '../format-advice.ts';
import { gdf } from '../programs.ts';
import { availabilityStyles, hang, indented, type Line } from '../text.ts';

/** The headline of `gdf status`, for both datastores and caches. Every function in this file is pure. */

/** gdf's findings about the cache itself. `move` is the cutover that the next step proposes. */
interface CacheFindings extends Pick<LeadInput, 'clients' | 'summary' | 'move'> {
  readonly todos: readonly string[];
}

interface StatusSubject {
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
  { todos: cacheTodos, ...found }: CacheFindings,
  subject: StatusSubject,
  hints: Hints,
): Lead => {
  const { name, cache, services = [], inUse } = subject;
  const currentMove: PageMove | undefined = inUse === undefined ? undefined : { stage: 'past', to: inUse };
  const { move = currentMove } = found;
  const isServed = found.clients.state === 'served';
  const isUnused = isServed && move && serviceWarning(cache, { ...move, services });
  const disconnected = isServed && move && !isUnused ? regionsWithoutPath(cache, { ...move, services }) : [];
  const checks = disconnected.map(
    (region) => `If the ECS services in ${region} are meant to serve traffic, check that they can write.`,
  );
  const serviceTodos = [isUnused && noServiceAdvice(subject, hints), restartAdvice(subject, hints)];
  // A service cannot get the new endpoint before its Region has published it.
  const servicesFirst = isServed && !listLaggingServices(services).some(({ state }) => state === 'behind');
  const todos = [
    ...(servicesFirst ? [...serviceTodos, ...cacheTodos] : [...cacheTodos, ...serviceTodos]),
    readinessAdvice(services, hints),
    ...checks,
  ];
  const known = { ...found, datastore: name, move, clients: { ...found.clients, services }, hasReadAll: true };
  return buildLead({ ...known, todos: todos.flatMap((each) => each || []) }, cache);
};

export const formatHeadline = (name: string, lead: Lead, config: Audience): readonly Line[] => {
  const { state, clients, line, todo, moreTodos, warnings, isIdle } = lead;
  const style = clients.state === 'unchecked' ? undefined : availabilityStyles[state];
  return [
    [{ text: name, style: 'strong' }, '  ', hang, { text: line, style, of: clients }],
    ...[todo, ...moreTodos].map((each) =>
      indented({ text: print(config, each), style: isIdle ? undefined : 'strong' }),
    ),
    ...warnings.map((each) => indented({ text: print(config, each), style: 'warn' })),
  ];
};

const noServiceAdvice = ({ name, services, cache, inUse, canSwitchOver }: StatusSubject, { flags }: Hints): string => {
  const idle = listRegionsWhereAll(services, 'isIdle');
  const absent = [...listRegionsWhereAll(services, 'isSilent'), ...idle];
  const action = `${idle.some((each) => each === inUse) ? 'scale it up' : 'start it'} in ${inUse}`;
  const running = regionsWithServices(cache).find((each) => !absent.includes(each));
  const switchoverCommand =
    canSwitchOver && running && `${gdf} switchover ${name} --region ${running} --dry-run${flags}`;
  return `If your application cannot write, ${action}${switchoverCommand ? `, or preview a switchover to ${running}: ${switchoverCommand}` : '.'}`;
};

const restartAdvice = ({ name, services = [] }: StatusSubject, { flags, config }: Hints): string | undefined => {
  const has = (state: RegionalServiceState['state']): boolean =>
    listLaggingServices(services).some((each) => each.state === state);
  const watch = `To watch it: ${gdf} status ${name} --watch${flags}`;
  if (has('stuck')) return `Fix the cause of the stuck restart. See: ${runbookReference(config, 'RestartStuck')}`;
  if (has('unknown'))
    return `Find out why a service is not being monitored, unless its Region has just recovered or was just deployed. See: ${runbookReference(config, 'services-unwatched')}`;
  if (has('behind')) return `A service is not restarted until its Region publishes the new endpoint. ${watch}`;
  return has('restarting') ? `Wait for the restart, which takes several minutes. ${watch}` : undefined;
};

const readinessAdvice = (services: readonly RegionalServiceState[], { config }: Hints): string | undefined =>
  listLaggingServices(services).length === 0 && services.some(({ findings }) => findings?.some(isBlocking))
    ? `An ECS service would not pick up the next endpoint change. Fix the finding. See: ${runbookReference(config, 'RestartWouldFail')}`
    : undefined;
