import type { DeploymentConfiguration, DeploymentControllerType, SchedulingStrategy } from '@aws-sdk/client-ecs';

export interface ServiceRef {
  readonly region: string;
  readonly cluster: string;
  readonly service: string;
}

/** A task's environment variables, by name. */
export type Environment = Readonly<Record<string, string>>;

/**
 * Callbacks through which a task reports to ECS. Reports are ignored after `exited`, or after ECS has stopped the task.
 */
export interface TaskReports {
  readonly healthy: () => void;
  readonly exited: (reason: string) => void;
}

/** Starts a task's workload, such as a process. The returned function stops it. */
export type RunTask = (
  task: ServiceRef & { readonly id: string; readonly environment: Environment },
  reports: TaskReports,
) => () => void | Promise<void>;

/** A task that runs nothing and is always healthy. */
export const idleTask: RunTask = (_, { healthy }) => {
  healthy();
  return () => {};
};

/** A task that exits as soon as it starts. */
export const failingTask: RunTask = (_, { exited }) => {
  exited('Essential container in task exited');
  return () => {};
};

/** The settings of a service and of the single container in its task definition. */
export interface ServiceSettings {
  readonly desiredCount: number;
  readonly controller: DeploymentControllerType;
  readonly schedulingStrategy: SchedulingStrategy;
  /** The percentages and the circuit breaker are simulated. The other members are only returned by the API. */
  readonly deploymentConfiguration: DeploymentConfiguration;
  readonly image: string;
  /** Maps each variable name to a parameter name or ARN. */
  readonly secrets: Readonly<Record<string, string>>;
  /** The variables whose values are set in the task definition. */
  readonly environment: Environment;
  readonly runTask: RunTask;
  /**
   * Whether a deployment that a rollback reactivates gets a new `createdAt`. AWS does not document this, but one
   * published response shows a new date.
   */
  readonly rollbackRenewsDate: boolean;
}

/** The contents of a task definition revision. */
export type Revision = Pick<ServiceSettings, 'image' | 'secrets' | 'environment'>;

export const defaultServiceSettings: ServiceSettings = {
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
  /** Time from launch until a task reads its secrets and starts running. */
  readonly provision: number;
  /** Time from a task reporting healthy until ECS counts it as healthy. */
  readonly healthCheck: number;
  /** How long an old task keeps running after ECS decides to stop it. */
  readonly drain: number;
  /** Time from a task failure until the next launch. */
  readonly relaunch: number;
  /** The age of the state that reads return. */
  readonly readLag: number;
}

/** Estimates. Users report rollouts of 3 to 11 minutes, and these delays add up to 3 minutes. */
export const defaultEcsDelays: EcsDelays = {
  provision: 45_000,
  healthCheck: 75_000,
  drain: 60_000,
  relaunch: 15_000,
  readLag: 2_000,
};

/** `relaunch` is not 0, because a task that always fails would otherwise cause a busy loop. */
export const noEcsDelays: EcsDelays = { provision: 0, healthCheck: 0, drain: 0, relaunch: 100, readLag: 0 };

export interface Deployment {
  readonly id: string;
  createdAt: number;
  rolloutState: 'IN_PROGRESS' | 'COMPLETED' | 'FAILED';
  rolloutStateReason: string;
  /** The number of tasks that have failed since a task last became healthy. */
  failedTasks: number;
}

/** An entry in `ListServiceDeployments`. A rollback reactivates an old `Deployment` but does not add a rollout. */
export interface Rollout {
  readonly deployment: string;
  readonly createdAt: number;
  status: 'IN_PROGRESS' | 'SUCCESSFUL' | 'STOPPED' | 'ROLLBACK_IN_PROGRESS' | 'ROLLBACK_SUCCESSFUL' | 'ROLLBACK_FAILED';
  finishedAt?: number;
}

export interface Task {
  readonly id: string;
  readonly deployment: string;
  /** `running`: not yet known to be healthy. `draining`: about to be stopped, but still running. */
  state: 'pending' | 'running' | 'healthy' | 'draining';
  /** Empty while the task is pending. */
  environment: Environment;
}

/** A point-in-time snapshot of everything that the API reports about a service. */
export interface ServiceState {
  readonly settings: Omit<ServiceSettings, 'runTask'>;
  /** The PRIMARY deployment comes first. */
  readonly deployments: readonly Readonly<Deployment>[];
  /** Newest first. */
  readonly rollouts: readonly Readonly<Rollout>[];
  readonly tasks: readonly Readonly<Task>[];
}
