import { crc32 } from 'node:zlib';
import type { Service, ServiceDeploymentBrief, TaskDefinition } from '@aws-sdk/client-ecs';
import type { Revision, ServiceRef, ServiceState, Task } from './model.ts';

/** Converts a service's state to API responses. */

export type Placed = ServiceRef & { readonly account: string };

const arnOf = ({ region, account }: Placed, resource: string): string => `arn:aws:ecs:${region}:${account}:${resource}`;

export const serviceArn = (at: Placed): string => arnOf(at, `service/${at.cluster}/${at.service}`);

/** Callers rely on revisions being immutable, so the revision number is derived from the contents. */
const revisionOf = ({ image, secrets, environment }: Revision): number =>
  crc32(JSON.stringify([image, secrets, environment])) >>> 8;

/** Each service has its own task definition family. */
export const taskDefinitionArn = (at: Placed, settings: ServiceState['settings']): string =>
  arnOf(at, `task-definition/${at.cluster}-${at.service}:${revisionOf(settings)}`);

export const toService = (at: Placed, state: ServiceState): Service => {
  const { desiredCount, controller, schedulingStrategy, deploymentConfiguration } = state.settings;
  return {
    serviceArn: serviceArn(at),
    serviceName: at.service,
    clusterArn: arnOf(at, `cluster/${at.cluster}`),
    status: 'ACTIVE',
    desiredCount,
    ...countsOf(state.tasks),
    schedulingStrategy,
    deploymentController: { type: controller },
    deploymentConfiguration,
    taskDefinition: taskDefinitionArn(at, state.settings),
    // Other controllers use task sets instead of deployments.
    ...(controller === 'ECS' && { deployments: toDeployments(at, state) }),
  };
};

const toDeployments = (at: Placed, { deployments, tasks, settings }: ServiceState): Service['deployments'] =>
  deployments.map(({ createdAt, ...deployment }, index) => {
    const own = tasks.filter((task) => task.deployment === deployment.id);
    return {
      ...deployment,
      status: index === 0 ? 'PRIMARY' : deployment.rolloutState === 'FAILED' ? 'DRAINING' : 'ACTIVE',
      taskDefinition: taskDefinitionArn(at, settings),
      createdAt: new Date(createdAt),
      desiredCount: index === 0 ? settings.desiredCount : own.filter(({ state }) => state !== 'draining').length,
      ...countsOf(own),
    };
  });

/** A draining task is DEACTIVATING, so it is in neither count even though it is still running. */
const countsOf = (tasks: readonly Task[]) => ({
  runningCount: tasks.filter(({ state }) => state === 'running' || state === 'healthy').length,
  pendingCount: tasks.filter(({ state }) => state === 'pending').length,
});

export const toTaskDefinition = (at: Placed, { settings }: ServiceState): TaskDefinition => ({
  taskDefinitionArn: taskDefinitionArn(at, settings),
  family: `${at.cluster}-${at.service}`,
  revision: revisionOf(settings),
  status: 'ACTIVE',
  containerDefinitions: [
    {
      name: at.service,
      image: settings.image,
      secrets: Object.entries(settings.secrets).map(([name, valueFrom]) => ({ name, valueFrom })),
      environment: Object.entries(settings.environment).map(([name, value]) => ({ name, value })),
    },
  ],
});

export const toServiceDeployments = (at: Placed, { rollouts }: ServiceState): ServiceDeploymentBrief[] =>
  rollouts.map(({ deployment, createdAt, finishedAt, status }) => {
    const path = `${at.cluster}/${at.service}/${deployment.replace('ecs-svc/', '')}`;
    return {
      serviceDeploymentArn: arnOf(at, `service-deployment/${path}`),
      serviceArn: serviceArn(at),
      clusterArn: arnOf(at, `cluster/${at.cluster}`),
      targetServiceRevisionArn: arnOf(at, `service-revision/${path}`),
      createdAt: new Date(createdAt),
      startedAt: new Date(createdAt),
      ...(finishedAt !== undefined && { finishedAt: new Date(finishedAt) }),
      status,
    };
  });
