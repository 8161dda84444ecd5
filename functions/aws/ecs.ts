import {
  type ContainerDefinition,
  type Deployment,
  DescribeServicesCommand,
  DescribeTaskDefinitionCommand,
  ECSClient,
  ListServiceDeploymentsCommand,
  type Service,
  UpdateServiceCommand,
} from '@aws-sdk/client-ecs';
import type { Adapter } from '../middleware/runtime.ts';
import type { ContainerView, DeploymentView, Ecs, ServiceView } from '../restart-ports.ts';
import { attempt } from '../shared/call-result.ts';
import { extractHosts, parseClusterIdFromHost } from '../shared/host.ts';
import { retryWhileThrottled } from '../shared/retry-throttled.ts';
import { createBatchedReader } from './batched-reader.ts';
import { createClientCache } from './clients.ts';
import { ignoreError, requireField } from './responses.ts';

/** The maximum number of services in one `DescribeServices` call. */
const maxServices = 10;

/**
 * ECS in this Region. An account is limited to 20 reads and 5 updates per second.
 * https://docs.aws.amazon.com/AmazonECS/latest/APIReference/request-throttling.html
 */
export const ecs: Adapter<Ecs> = (runtime) => {
  const { region } = runtime.settings;
  const client = createClientCache(runtime, (options) => new ECSClient(options));

  const describeService = createBatchedReader(
    runtime,
    maxServices,
    async (cluster: string, names: readonly string[]) => {
      const command = new DescribeServicesCommand({ cluster, services: [...names] });
      const { services = [], failures = [] } = {
        ...(await ignoreError('ClusterNotFoundException', client(region).send(command))),
      };
      const failure = failures.find(({ reason }) => reason !== 'MISSING');
      if (failure) throw new Error(`ECS could not describe ${failure.arn}: ${failure.reason}`);
      // ECS keeps listing a deleted service for a while, even alongside a new service with the same name.
      const activeServices = services.filter(({ status }) => status === 'ACTIVE');
      return new Map(
        activeServices.map((service) => [requireField(service.serviceName, 'a name'), toServiceView(service)]),
      );
    },
  );
  // Task definition revisions are immutable, so they can be cached.
  const definitions = new Map<string, readonly ContainerView[]>();
  const readContainers = async (arn: string): Promise<readonly ContainerView[]> => {
    const { taskDefinition } = await client(region).send(new DescribeTaskDefinitionCommand({ taskDefinition: arn }));
    const containers = requireField(taskDefinition?.containerDefinitions, 'containers').map(toContainerView);
    definitions.set(arn, containers);
    return containers;
  };

  return {
    read: ({ cluster, service }) => attempt(() => describeService(cluster, service)),

    readContainers: (arn) => attempt(async () => definitions.get(arn) ?? readContainers(arn)),

    wasDeployedSince: ({ cluster, service }, after) =>
      attempt(async () => {
        // A page of a filtered list may be empty even though a later page is not.
        let nextToken: string | undefined;
        do {
          const command = new ListServiceDeploymentsCommand({ cluster, service, createdAt: { after }, nextToken });
          const page = await client(region).send(command);
          if (page.serviceDeployments?.length) return true;
          nextToken = page.nextToken;
        } while (nextToken);
        return false;
      }),

    restart: ({ cluster, service }) =>
      attempt(async () => {
        const response = await retryWhileThrottled(runtime, () =>
          client(region, 'restart').send(new UpdateServiceCommand({ cluster, service, forceNewDeployment: true })),
        );
        return response.service?.deployments?.find(({ status }) => status === 'PRIMARY')?.id;
      }),
  };
};

/** The defaults come from https://docs.aws.amazon.com/AmazonECS/latest/APIReference/API_DeploymentConfiguration.html */
const toServiceView = (service: Service): ServiceView => {
  const {
    strategy = 'ROLLING',
    minimumHealthyPercent = 100,
    maximumPercent = 200,
    alarms,
    lifecycleHooks = [],
  } = {
    ...service.deploymentConfiguration,
  };
  return {
    desired: requireField(service.desiredCount, 'a desired count'),
    tasks: requireField(service.runningCount, 'a task count') + (service.pendingCount ?? 0),
    deployments: (service.deployments ?? []).map(toDeploymentView),
    // In Express Mode, only the deployment specifies the task definition.
    taskDefinition:
      service.deployments?.find(({ status }) => status === 'PRIMARY')?.taskDefinition ?? service.taskDefinition,
    controller: service.deploymentController?.type ?? 'ECS',
    strategy,
    hasPauseHook: lifecycleHooks.some(({ targetType }) => targetType === 'PAUSE'),
    isDaemon: service.schedulingStrategy === 'DAEMON',
    minimumHealthyPercent,
    maximumPercent,
    rollbackAlarms: (alarms?.enable && alarms.rollback && alarms.alarmNames) || [],
  };
};

const toContainerView = (container: ContainerDefinition): ContainerView => {
  const { secrets = [], environment = [], entryPoint = [], command = [] } = container;
  const texts = [...environment, { name: undefined, value: [...entryPoint, ...command].join(' ') }];
  return {
    name: requireField(container.name, 'a name'),
    image: requireField(container.image, 'an image'),
    reads: secrets.flatMap(({ valueFrom }) => valueFrom ?? []),
    fixedHosts: texts.flatMap(({ name: variable, value = '' }) =>
      extractHosts(value, (host) => parseClusterIdFromHost(host) !== undefined).map((host) => ({ variable, host })),
    ),
  };
};

const toDeploymentView = (deployment: Deployment): DeploymentView => ({
  id: requireField(deployment.id, 'a deployment id'),
  isPrimary: deployment.status === 'PRIMARY',
  createdAt: requireField(deployment.createdAt, 'a deployment time'),
  rollout: deployment.rolloutState,
  rolloutReason: deployment.rolloutStateReason,
  running: deployment.runningCount ?? 0,
  failed: deployment.failedTasks ?? 0,
});
