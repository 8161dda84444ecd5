import { crc32 } from 'node:zlib';
import type { Service, ServiceDeploymentBrief, TaskDefinition } from '@aws-sdk/client-ecs';
import type { Revision, ServiceRef, ServiceState, Task } from './model.ts';

/** Converts a service's state to API responses. */

export type ServiceLocation = ServiceRef & { readonly account: string };

const buildArn = ({ region, account }: ServiceLocation, resource: string): string =>
  `arn:aws:ecs:${region}:${account}:${resource}`;

export const buildEcsServiceArn = (location: ServiceLocation): string =>
  buildArn(location, `service/${location.cluster}/${location.service}`);

/** Callers rely on revisions being immutable, so the revision number is derived from the contents. */
const getRevisionNumber = ({ image, secrets, environment }: Revision): number =>
  crc32(JSON.stringify([image, secrets, environment])) >>> 8;

/** Each service has its own task definition family. */
export const buildTaskDefinitionArn = (location: ServiceLocation, settings: ServiceState['settings']): string =>
  buildArn(location, `task-definition/${location.cluster}-${location.service}:${getRevisionNumber(settings)}`);

export const toService = (location: ServiceLocation, state: ServiceState): Service => {
  const { desiredCount, controller, schedulingStrategy, deploymentConfiguration } = state.settings;
  return {
    serviceArn: buildEcsServiceArn(location),
    serviceName: location.service,
    clusterArn: buildArn(location, `cluster/${location.cluster}`),
    status: 'ACTIVE',
    desiredCount,
    ...countTasks(state.tasks),
    schedulingStrategy,
    deploymentController: { type: controller },
    deploymentConfiguration,
    taskDefinition: buildTaskDefinitionArn(location, state.settings),
    // Other controllers use task sets instead of deployments.
    ...(controller === 'ECS' && { deployments: toDeployments(location, state) }),
  };
};

const toDeployments = (
  location: ServiceLocation,
  { deployments, tasks, settings }: ServiceState,
): Service['deployments'] =>
  deployments.map(({ createdAt, ...deployment }, index) => {
    const deploymentTasks = tasks.filter((task) => task.deployment === deployment.id);
    return {
      ...deployment,
      status: index === 0 ? 'PRIMARY' : deployment.rolloutState === 'FAILED' ? 'DRAINING' : 'ACTIVE',
      taskDefinition: buildTaskDefinitionArn(location, settings),
      createdAt: new Date(createdAt),
      desiredCount:
        index === 0 ? settings.desiredCount : deploymentTasks.filter(({ state }) => state !== 'draining').length,
      ...countTasks(deploymentTasks),
    };
  });

/** A draining task is DEACTIVATING, so it is in neither count even though it is still running. */
const countTasks = (tasks: readonly Task[]) => ({
  runningCount: tasks.filter(({ state }) => state === 'running' || state === 'healthy').length,
  pendingCount: tasks.filter(({ state }) => state === 'pending').length,
});

export const toTaskDefinition = (location: ServiceLocation, { settings }: ServiceState): TaskDefinition => ({
  taskDefinitionArn: buildTaskDefinitionArn(location, settings),
  family: `${location.cluster}-${location.service}`,
  revision: getRevisionNumber(settings),
  status: 'ACTIVE',
  containerDefinitions: [
    {
      name: location.service,
      image: settings.image,
      secrets: Object.entries(settings.secrets).map(([name, valueFrom]) => ({ name, valueFrom })),
      environment: Object.entries(settings.environment).map(([name, value]) => ({ name, value })),
    },
  ],
});

export const toServiceDeployments = (location: ServiceLocation, { rollouts }: ServiceState): ServiceDeploymentBrief[] =>
  rollouts.map(({ deployment, createdAt, finishedAt, status }) => {
    const path = `${location.cluster}/${location.service}/${deployment.replace('ecs-svc/', '')}`;
    return {
      serviceDeploymentArn: buildArn(location, `service-deployment/${path}`),
      serviceArn: buildEcsServiceArn(location),
      clusterArn: buildArn(location, `cluster/${location.cluster}`),
      targetServiceRevisionArn: buildArn(location, `service-revision/${path}`),
      createdAt: new Date(createdAt),
      startedAt: new Date(createdAt),
      ...(finishedAt !== undefined && { finishedAt: new Date(finishedAt) }),
      status,
    };
  });
