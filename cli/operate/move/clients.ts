import type { SuggestedCommand } from '../../../functions/backups/situation/commands.ts';
import { aws } from '../../../functions/contract/advice.ts';
import { formatServiceName } from '../../../functions/contract/ecs-services.ts';
import { listConfiguredCaches } from '../../../functions/contract/protected-caches.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { usesCurrentEndpoint } from '../../../functions/paging/lead/groups.ts';
import type { ReachabilityConfig } from '../../../functions/paging/lead/reachability.ts';
import { describeRestartBlockers } from '../../../functions/paging/lead/restart-blockers.ts';
import { hasDeclaredPath } from '../../../functions/placement/network-path.ts';
import { stallMs } from '../../../functions/restart/rollout.ts';
import {
  formatServiceState,
  type RegionalServiceState,
  type RegionServices,
} from '../../../functions/restart/service-state.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { withFullStop } from '../../../functions/shared/sentence.ts';
import { minuteMs } from '../../../functions/shared/time.ts';
import { pause } from '../../aws/concurrency.ts';
import { evaluateServiceStates, readServices } from '../../inspect/services/read-services.ts';
import { groupItems } from '../../output/group-items.ts';
import { terminal } from '../../output/terminal.ts';
import { indented } from '../../output/text.ts';
import type { GroupMove } from './move-row.ts';
import { readEndpoints } from './read-endpoints.ts';

/** An ECS service in one Region, with the worst of its states for the caches in the move. */
export interface MoveService extends RegionalServiceState {
  /** It has no declared path to the target Region. */
  readonly isCutOff: boolean;
  /** It is in the target Region and has no tasks, while the tasks that do its work elsewhere are cut off. */
  readonly needsTasks: boolean;
}

/** How far the clients of a move have followed it. */
export interface Clients {
  readonly services: readonly MoveService[];
  /** The Regions in which a client that starts now may still get an old endpoint. */
  readonly staleRegions: readonly Region[];
  /** The services in the target Region that have been scaled up, but have no running task yet. */
  readonly starting: readonly string[];
}

/** Reads the parameters and the ECS services of these caches. Never rejects. */
export const readClients = async ({ session, request }: GroupMove, names: readonly string[]): Promise<Clients> => {
  const reads = listConfiguredCaches(session.config)
    .filter(([name]) => names.includes(name))
    .map(async ([name, cache]): Promise<Clients> => {
      const [regions, endpoints] = await Promise.all([readServices(session, cache), readEndpoints(session, name)]);
      return {
        services: classifyServices(evaluateServiceStates(regions, endpoints), { cache, to: request.region }),
        staleRegions: endpoints.flatMap(({ region, published }) =>
          valueOrUndefined(published)?.primaryRegion === request.region ? [] : region,
        ),
        starting: regions.filter(({ region }) => region === request.region).flatMap(listStartingServices),
      };
    });
  const results = await Promise.all(reads);
  return {
    services: mergeServices(results.flatMap(({ services }) => services)),
    staleRegions: [...new Set(results.flatMap(({ staleRegions }) => staleRegions))],
    starting: [...new Set(results.flatMap(({ starting }) => starting))],
  };
};

const listStartingServices = ({ region, services, note }: RegionServices): readonly string[] =>
  services
    .map(formatServiceName)
    .flatMap((name) => (valueOrUndefined(note)?.services[name]?.isStarting ? `${name} in ${region}` : []));

const mergeServices = (services: readonly MoveService[]): readonly MoveService[] =>
  groupItems(
    services.toSorted((a, b) => rankState(b) - rankState(a)),
    (service) => `${service.region} ${formatServiceName(service)}`,
  ).map((group) => ({
    ...group[0],
    isCutOff: group.some(({ isCutOff }) => isCutOff),
    needsTasks: group.some(({ needsTasks }) => needsTasks),
  }));

const rankState = (service: RegionalServiceState): number =>
  service.state === 'stuck' ? 2 : Number(!usesCurrentEndpoint(service));

/** Takes the services of one cache. Pure. */
export const classifyServices = (
  services: readonly RegionalServiceState[],
  { cache, to }: { readonly cache: ReachabilityConfig; readonly to: Region },
): readonly MoveService[] => {
  const isCutOff = ({ region }: RegionalServiceState): boolean => !hasDeclaredPath(cache, { from: region, to });
  return services.map((service) => {
    const others = services.filter(({ region }) => region !== to);
    const namesakes = others.filter((other) => formatServiceName(other) === formatServiceName(service));
    // A service that is scaled to zero everywhere was stopped on purpose.
    const isNeeded = (namesakes.length > 0 ? namesakes : others).some((other) => !other.isIdle && isCutOff(other));
    return {
      ...service,
      isCutOff: isCutOff(service),
      needsTasks: service.region === to && service.isIdle === true && isNeeded,
    };
  });
};

export const hasStrandedTasks = ({ isCutOff, isIdle }: MoveService): boolean => isCutOff && !isIdle;

/** Says what the move is still waiting for. Empty once stopped writers may start again. Pure. */
export const listPendingClients = ({ services, staleRegions, starting }: Clients): readonly string[] => [
  ...staleRegions.map((region) => `Cannot confirm yet that the parameters in ${region} have the new endpoints.`),
  ...services.flatMap((service) => {
    if (service.needsTasks) return `${formatServiceName(service)} in ${service.region} has no tasks.`;
    return usesCurrentEndpoint(service) ? [] : withFullStop(formatServiceState(service));
  }),
  ...starting.map((service) => `${service} has no running tasks yet.`),
  // A task that keeps crashing is sometimes running.
  ...describeRestartBlockers(services.filter(({ isCutOff, isIdle }) => !isCutOff && !isIdle)),
];

/** Leaves time to scale a service down before `RestartStuck` pages the on-call engineer. */
export const maxWaitMs = stallMs - 3 * minuteMs;
const pollMs = 5000;
/** `Restart` checks once a minute, so it may not have seen yet that the user has repaired a stuck service. */
const minWaitMs = 3 * minuteMs;

/** Waits until no client gets or has an old endpoint, a restart is stuck, or the time is up. Returns the last state. */
export const waitForClients = async (groupMove: GroupMove, names: readonly string[]): Promise<Clients> => {
  const startedAt = Date.now();
  let printedLines: readonly string[] = [];
  for (;;) {
    const clients = await readClients(groupMove, names);
    const lines = listPendingClients(clients);
    const isStuck = clients.services.some(({ state }) => state === 'stuck');
    if (lines.length === 0 || Date.now() - startedAt >= (isStuck ? minWaitMs : maxWaitMs)) return clients;
    terminal.printMessage(...lines.filter((line) => !printedLines.includes(line)).map(indented));
    printedLines = lines;
    await pause(groupMove.session, pollMs);
  }
};

/** Pure. */
export const suggestScalingUp = (services: readonly MoveService[]): readonly SuggestedCommand[] =>
  services
    .filter(({ needsTasks }) => needsTasks)
    .map((service) => ['To start a service, with as many tasks as you need', buildScaleCommand(service, 1)]);

/** New tasks that cannot reach their caches may fail their health checks, and ECS then keeps the old ones. Pure. */
export const suggestScalingDown = (services: readonly MoveService[]): readonly SuggestedCommand[] =>
  services
    .filter((service) => hasStrandedTasks(service) && !usesCurrentEndpoint(service))
    .map((service) => [
      "If a service's health check uses a cache, ECS cannot replace its old tasks in the Region that you left. Scale it to zero there, until that Region has to take over",
      buildScaleCommand(service, 0),
    ]);

const buildScaleCommand = ({ region, cluster, service }: MoveService, count: number): SuggestedCommand[1] =>
  aws(`ecs update-service --region ${region} --cluster ${cluster} --service ${service} --desired-count ${count}`);
