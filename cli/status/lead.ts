import { type Audience, print } from '../../functions/contract/advice.ts';
import { regionsWithServices } from '../../functions/contract/ecs-services.ts';
import type { Move } from '../../functions/contract/page.ts';
import type { Region } from '../../functions/contract/region.ts';
import { type Cache, laggingAmong } from '../../functions/paging/lead/groups.ts';
import { type Known, type Lead, leadOf } from '../../functions/paging/lead/lead.ts';
import { regionsWhere, regionsWithoutPath, serviceWarning } from '../../functions/paging/lead/reach.ts';
import { isBlocking } from '../../functions/problems/problem.ts';
import type { PlacedState } from '../../functions/restart/service-state.ts';
import { whereToRead } from '../audience.ts';
import { gdf } from '../programs.ts';
import { availabilityStyles, hang, indented, type Line } from '../text.ts';

/** The headline of `gdf status`, for both datastores and caches. Every function in this file is pure. */

/** gdf's findings about the cache itself. `move` is the cutover that the next step proposes. */
interface Found extends Pick<Known, 'clients' | 'summary' | 'move'> {
  readonly todos: readonly string[];
}

interface Subject {
  readonly name: string;
  readonly cache: Cache;
  readonly services?: readonly PlacedState[];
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
export const statusLead = ({ todos: own, ...found }: Found, subject: Subject, hints: Hints): Lead => {
  const { name, cache, services = [], inUse } = subject;
  const present: Move | undefined = inUse === undefined ? undefined : { stage: 'past', to: inUse };
  const { move = present } = found;
  const isServed = found.clients.state === 'served';
  const isUnused = isServed && move && serviceWarning(cache, { ...move, services });
  const apart = isServed && move && !isUnused ? regionsWithoutPath(cache, { ...move, services }) : [];
  const checks = apart.map(
    (region) => `If the ECS services in ${region} are meant to serve traffic, check that they can write.`,
  );
  const ofServices = [isUnused && howToServe(subject, hints), howToFollow(subject, hints)];
  // A service cannot get the new endpoint before its Region has published it.
  const comeFirst = isServed && !laggingAmong(services).some(({ state }) => state === 'behind');
  const todos = [
    ...(comeFirst ? [...ofServices, ...own] : [...own, ...ofServices]),
    howToPrepare(services, hints),
    ...checks,
  ];
  const known = { ...found, datastore: name, move, clients: { ...found.clients, services }, hasReadAll: true };
  return leadOf({ ...known, todos: todos.flatMap((each) => each || []) }, cache);
};

export const leadLines = (name: string, lead: Lead, config: Audience): readonly Line[] => {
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

const howToServe = ({ name, services, cache, inUse, canSwitchOver }: Subject, { flags }: Hints): string => {
  const idle = regionsWhere(services, 'isIdle');
  const absent = [...regionsWhere(services, 'isSilent'), ...idle];
  const here = `${idle.some((each) => each === inUse) ? 'scale it up' : 'start it'} in ${inUse}`;
  const running = regionsWithServices(cache).find((each) => !absent.includes(each));
  const back = canSwitchOver && running && `${gdf} switchover ${name} --region ${running} --dry-run${flags}`;
  return `If your application cannot write, ${here}${back ? `, or preview a switchover to ${running}: ${back}` : '.'}`;
};

const howToFollow = ({ name, services = [] }: Subject, { flags, config }: Hints): string | undefined => {
  const has = (state: PlacedState['state']): boolean => laggingAmong(services).some((each) => each.state === state);
  const watch = `To watch it: ${gdf} status ${name} --watch${flags}`;
  if (has('stuck')) return `Fix the cause of the stuck restart. See: ${whereToRead(config, 'RestartStuck')}`;
  if (has('unknown'))
    return `Find out why a service is not being monitored, unless its Region has just recovered or was just deployed. See: ${whereToRead(config, 'services-unwatched')}`;
  if (has('behind')) return `A service is not restarted until its Region publishes the new endpoint. ${watch}`;
  return has('restarting') ? `Wait for the restart, which takes several minutes. ${watch}` : undefined;
};

const howToPrepare = (services: readonly PlacedState[], { config }: Hints): string | undefined =>
  laggingAmong(services).length === 0 && services.some(({ findings }) => findings?.some(isBlocking))
    ? `An ECS service would not pick up the next endpoint change. Fix the finding. See: ${whereToRead(config, 'RestartWouldFail')}`
    : undefined;
