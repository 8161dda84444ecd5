import type { Application } from '../application.ts';
import type { ServiceRef } from '../aws/services/ecs/model.ts';
import { createNetworkGate, type Relay, startRelay } from '../relay.ts';
import { freePort } from '../world/datastores.ts';
import type { World } from '../world.ts';

/**
 * Provides a stable address for a service's tasks, whose ports change. New connections go to the most recent healthy
 * task. Connections get no response while the Region is unreachable.
 */
export const openLoadBalancer = async (
  { network, services }: World,
  { application, service }: { application: Application; service: ServiceRef },
): Promise<Relay> => {
  const host = '127.0.0.1';
  const getTarget = () => {
    const healthyTask = services.ecs.getState(service)?.tasks.findLast(({ state }) => state === 'healthy');
    const regionTasks = application.tasks.filter(({ region }) => region === service.region);
    return { host, port: (regionTasks.find(({ id }) => id === healthyTask?.id) ?? regionTasks.at(-1))?.port ?? 0 };
  };
  const gate = createNetworkGate(network, 'outside', service.region);
  return await startRelay({ listen: { host, port: await freePort() }, gate, target: getTarget });
};
