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

/** The first lines of `gdf status`, for datastores and caches alike. All of it is pure. */

/** What gdf has found of the cache itself. `move` is the one that its next step offers. */
interface Found extends Pick<Known, 'clients' | 'summary' | 'move'> {
  readonly todos: readonly string[];
}

interface Subject {
  readonly name: string;
  readonly cache: Cache;
  readonly services?: readonly PlacedState[];
  /** The Region of the cluster that clients use. */
  readonly inUse: Region | undefined;
  /** The status of a backed-up cache has its own lines about the way home. */
  readonly canSwitchOver?: true;
}

interface Hints {
  readonly flags: string;
  readonly config: Audience;
}

/** An outage is over only when the applications write again. Trouble of the cache itself comes first. */
export const statusLead = ({ todos: own, ...found }: Found, subject: Subject, hints: Hints): Lead => {
  const { name, cache, services = [], inUse } = subject;
  const present: Move | undefined = inUse === undefined ? undefined : { stage: 'past', to: inUse };
  const { move = present } = found;
  const isServed = found.clients.state === 'served';
  const isUnused = isServed && move && serviceWarning(cache, { ...move, services });
  const apart = isServed && move && !isUnused ? regionsWithoutPath(cache, { ...move, services }) : [];
  const checks = apart.map(
    (region) => `If the ECS services in ${region} are meant to serve, check that they can write.`,
  );
  const ofServices = [isUnused && howToServe(subject, hints), howToFollow(subject, hints)];
  // A service gets no new host before its Region does.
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
  return `If your application cannot write, ${here}${back ? `, or check a switchover to ${running}: ${back}` : '.'}`;
};

const howToFollow = ({ name, services = [] }: Subject, { flags, config }: Hints): string | undefined => {
  const has = (state: PlacedState['state']): boolean => laggingAmong(services).some((each) => each.state === state);
  const watch = `To follow it: ${gdf} status ${name} --watch${flags}`;
  if (has('stuck')) return `Remove the cause of the stuck restart. See: ${whereToRead(config, 'RestartStuck')}`;
  if (has('unknown'))
    return `Find out why a service is not watched, unless its Region has just returned or was just deployed. See: ${whereToRead(config, 'services-unwatched')}`;
  if (has('behind')) return `A service is not restarted until its Region publishes the new host. ${watch}`;
  return has('restarting') ? `Wait for the restart, which takes minutes. ${watch}` : undefined;
};

const howToPrepare = (services: readonly PlacedState[], { config }: Hints): string | undefined =>
  laggingAmong(services).length === 0 && services.some(({ findings }) => findings?.some(isBlocking))
    ? `An ECS service would not follow the next move. Correct the finding. See: ${whereToRead(config, 'RestartWouldFail')}`
    : undefined;
