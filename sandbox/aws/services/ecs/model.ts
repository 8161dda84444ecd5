import type { DeploymentConfiguration, DeploymentControllerType, SchedulingStrategy } from '@aws-sdk/client-ecs';

export interface ServiceRef {
  readonly region: string;
  readonly cluster: string;
  readonly service: string;
}

/** The variables of a task, by name. */
export type Environment = Readonly<Record<string, string>>;

/** What a task tells ECS. A report after `exited`, or after ECS has stopped the task, is ignored. */
export interface TaskReports {
  readonly healthy: () => void;
  readonly exited: (reason: string) => void;
}

/** Starts what a task is, such as a process. The returned function stops it. */
export type RunTask = (
  task: ServiceRef & { readonly id: string; readonly environment: Environment },
  reports: TaskReports,
) => () => void | Promise<void>;

/** A task that runs nothing, and is always healthy. */
export const idleTask: RunTask = (_, { healthy }) => {
  healthy();
  return () => {};
};

/** A task that exits as soon as it starts. */
export const failingTask: RunTask = (_, { exited }) => {
  exited('Essential container in task exited');
  return () => {};
};

/** A service, and the one container of its task definition. */
export interface ServiceSettings {
  readonly desiredCount: number;
  readonly controller: DeploymentControllerType;
  readonly schedulingStrategy: SchedulingStrategy;
  /** The percentages and the circuit breaker are played. The other members are only reported. */
  readonly deploymentConfiguration: DeploymentConfiguration;
  readonly image: string;
  /** The name or ARN of a parameter, by the name of its variable. */
  readonly secrets: Readonly<Record<string, string>>;
  /** The variables whose values stand in the task definition. */
  readonly environment: Environment;
  readonly runTask: RunTask;
  /**
   * Whether a deployment that a rollback revives gets a new `createdAt`. AWS does not document that, and one published
   * answer has a new date.
   */
  readonly rollbackRenewsDate: boolean;
}

/** What a revision of the task definition holds. */
export type Revision = Pick<ServiceSettings, 'image' | 'secrets' | 'environment'>;

export const usualSettings: ServiceSettings = {
  desiredCount: 2,
  controller: 'ECS',
  schedulingStrategy: 'REPLICA',
  deploymentConfiguration: {
    strategy: 'ROLLING',
    minimumHealthyPercent: 100,
    maximumPercent: 200,
    deploymentCircuitBreaker: { enable: true, rollback: true },
  },
  image: 'registry.example.com/application:1.0.0',
  secrets: {},
  environment: {},
  runTask: idleTask,
  rollbackRenewsDate: false,
};

/** In milliseconds. */
export interface EcsDelays {
  /** From the launch of a task until it reads its secrets and runs. */
  readonly provision: number;
  /** From the task's report that it is healthy until ECS counts it as healthy. */
  readonly healthCheck: number;
  /** How long an old task still runs after ECS has decided to stop it. */
  readonly drain: number;
  /** From a failed task until the next launch. */
  readonly relaunch: number;
  /** How old the state is that reads return. */
  readonly readLag: number;
}

/** Guesses. Users report rollouts of 3 to 11 minutes, and these add up to 3. */
export const usualEcsDelays: EcsDelays = {
  provision: 45_000,
  healthCheck: 75_000,
  drain: 60_000,
  relaunch: 15_000,
  readLag: 2_000,
};

/** `relaunch` is not 0, because a task that always fails would then keep the process busy. */
export const noEcsDelays: EcsDelays = { provision: 0, healthCheck: 0, drain: 0, relaunch: 100, readLag: 0 };

export interface Deployment {
  readonly id: string;
  createdAt: number;
  rolloutState: 'IN_PROGRESS' | 'COMPLETED' | 'FAILED';
  rolloutStateReason: string;
  /** Tasks that failed since the last one became healthy. */
  failedTasks: number;
}

/** One entry of `ListServiceDeployments`. A rollback revives an old `Deployment`, but adds no rollout. */
export interface Rollout {
  readonly deployment: string;
  readonly createdAt: number;
  status: 'IN_PROGRESS' | 'SUCCESSFUL' | 'STOPPED' | 'ROLLBACK_IN_PROGRESS' | 'ROLLBACK_SUCCESSFUL' | 'ROLLBACK_FAILED';
  finishedAt?: number;
}

export interface Task {
  readonly id: string;
  readonly deployment: string;
  /** `running`: not yet known to be healthy. `draining`: about to be stopped, and still at work. */
  state: 'pending' | 'running' | 'healthy' | 'draining';
  /** Empty while the task is pending. */
  environment: Environment;
}

/** All that reads can tell of a service at one moment. */
export interface ServiceState {
  readonly settings: Omit<ServiceSettings, 'runTask'>;
  /** The first is the PRIMARY one. */
  readonly deployments: readonly Readonly<Deployment>[];
  /** Newest first. */
  readonly rollouts: readonly Readonly<Rollout>[];
  readonly tasks: readonly Readonly<Task>[];
}
