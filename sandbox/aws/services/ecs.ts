import type { Clock } from '../../clock.ts';
import type { History } from '../../history.ts';
import type { Network } from '../../network.ts';
import type { Service } from '../service.ts';
import {
  defaultEcsDelays,
  defaultServiceSettings,
  type EcsDelays,
  type Revision,
  type ServiceRef,
  type ServiceSettings,
  type ServiceState,
} from './ecs/model.ts';
import { type Clusters, createEcsOperations, type RegisteredService, toEcsClusterKey } from './ecs/operations.ts';
import { Scheduler } from './ecs/scheduler.ts';
import type { EcsServiceContext } from './ecs/tasks.ts';

/** Controls that simulate a service owner's actions and random failures. They throw if the service does not exist. */
export interface Ecs {
  readonly service: Service;
  /** May be changed at run time. */
  readonly delays: { -readonly [Name in keyof EcsDelays]: number };
  /** Creates a service, replacing any with the same name. Its first tasks are launched once their parameters exist. */
  readonly putService: (ref: ServiceRef, settings?: Partial<ServiceSettings>) => void;
  readonly removeService: (ref: ServiceRef) => void;
  /** Changes settings without a deployment. Running tasks are not affected. */
  readonly change: (ref: ServiceRef, settings: Partial<ServiceSettings>) => void;
  /** Deploys a new task definition revision, as a pipeline or Terraform would. A rollback reverts it. */
  readonly release: (ref: ServiceRef, revision: Partial<Revision>) => void;
  /** Rolls back the deployment in progress, as a deployment alarm would. */
  readonly rollBack: (ref: ServiceRef) => void;
  /** Kills every task. The replacement tasks read the parameters again, without a new deployment. */
  readonly killTasks: (ref: ServiceRef) => void;
  /** The actual state, which API reads only reflect after a delay. Undefined if the service does not exist. */
  readonly getState: (ref: ServiceRef) => ServiceState | undefined;
  /** Stops the workload of every task. This is not a simulated event, so it is not recorded in the history. */
  readonly stop: () => Promise<void>;
}

interface EcsDependencies {
  readonly clock: Clock;
  readonly history: Pick<History, 'append'>;
  readonly network: Pick<Network, 'isUnreachable'>;
  readonly account: string;
  readonly parameter: (region: string, reference: string) => string | undefined;
  readonly delays?: Partial<EcsDelays> | undefined;
}

/**
 * Simulates Amazon ECS in every Region: services with rolling deployments, whose tasks read Parameter Store at startup.
 */
export const createEcs = (dependencies: EcsDependencies): Ecs => {
  const clusters: Clusters = new Map();
  const delays = { ...defaultEcsDelays, ...dependencies.delays };
  let count = 0;
  let isStopped = false;
  const append: History['append'] = (entry) => (isStopped ? undefined : dependencies.history.append(entry));
  const sharedContext = { ...dependencies, history: { append }, delays, nextNumber: () => ++count };
  const getClusterServices = ({ region, cluster }: ServiceRef) => clusters.get(toEcsClusterKey(region, cluster));
  const getScheduler = (ref: ServiceRef): Scheduler => {
    const registeredService = getClusterServices(ref)?.get(ref.service);
    if (!registeredService) throw new RangeError(`${ref.region} has no ECS service ${ref.cluster}/${ref.service}`);
    return registeredService.scheduler;
  };
  return {
    service: { id: 'ecs', operations: createEcsOperations(clusters) },
    delays,
    putService: ({ region, cluster, service }, settings) => {
      const context = createServiceContext({ region, cluster, service }, sharedContext);
      const services = getClusterServices(context.ref) ?? new Map<string, RegisteredService>();
      void services.get(service)?.scheduler.stop();
      const scheduler = new Scheduler(context, { ...defaultServiceSettings, ...settings });
      const location = { ...context.ref, account: dependencies.account };
      clusters.set(
        toEcsClusterKey(region, cluster),
        services.set(service, { at: location, scheduler, note: context.note }),
      );
    },
    removeService: (ref) => {
      void getScheduler(ref).stop();
      getClusterServices(ref)?.delete(ref.service);
    },
    change: (ref, settings) => getScheduler(ref).change(settings),
    release: (ref, revision) => void getScheduler(ref).release(revision),
    rollBack: (ref) => getScheduler(ref).fail('ECS deployment failed: alarm detected.', { rollback: true }),
    killTasks: (ref) => getScheduler(ref).killTasks(),
    getState: (ref) => getClusterServices(ref)?.get(ref.service)?.scheduler.state,
    stop: async () => {
      isStopped = true;
      const allServices = [...clusters.values()].flatMap((services) => [...services.values()]);
      await Promise.all(allServices.map(({ scheduler }) => scheduler.stop()));
    },
  };
};

/** How often a pending callback checks whether its unreachable Region has recovered. */
const recoveryPollMs = 1000;

const createServiceContext = (
  ref: ServiceRef,
  sharedContext: Omit<EcsDependencies, 'delays'> & Pick<EcsServiceContext, 'delays' | 'nextNumber'>,
): EcsServiceContext => {
  const { clock, history, network, parameter: getParameter, delays, nextNumber } = sharedContext;
  const { region, cluster, service } = ref;
  const schedule: EcsServiceContext['schedule'] = (ms, callback) =>
    void clock.after(ms, () => (network.isUnreachable(region) ? schedule(recoveryPollMs, callback) : callback()));
  return {
    ref,
    delays,
    now: clock.now,
    schedule,
    nextNumber,
    parameter: (reference) => getParameter(region, reference),
    note: (name, detail) => history.append({ kind: 'effect', region, name, detail: { cluster, service, ...detail } }),
  };
};
