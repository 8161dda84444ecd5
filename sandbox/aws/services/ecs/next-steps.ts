import type { ServiceSettings, Task } from './model.ts';

interface SchedulerInput {
  readonly settings: Pick<ServiceSettings, 'desiredCount' | 'deploymentConfiguration'>;
  /** The id of the PRIMARY deployment. */
  readonly primary: string;
  readonly tasks: readonly Task[];
}

/**
 * Returns the tasks to stop next: those from older deployments, and any above the desired count. A healthy task is only
 * stopped if `minimumHealthyPercent` of the desired count, rounded up, remains healthy.
 * https://docs.aws.amazon.com/AmazonECS/latest/APIReference/API_DeploymentConfiguration.html
 */
export const selectTasksToStop = ({ settings, primary, tasks }: SchedulerInput): readonly Task[] => {
  const { desiredCount, deploymentConfiguration } = settings;
  const activeTasks = tasks.filter(({ state }) => state !== 'draining');
  const surplusTasks = [
    ...activeTasks.filter(({ deployment }) => deployment !== primary),
    ...activeTasks.filter(({ deployment }) => deployment === primary).slice(desiredCount),
  ];
  const minHealthy = Math.ceil((desiredCount * (deploymentConfiguration.minimumHealthyPercent ?? 100)) / 100);
  const stoppableCount = Math.max(0, activeTasks.filter(isHealthy).length - minHealthy);
  return [
    ...surplusTasks.filter((task) => !isHealthy(task)),
    ...surplusTasks.filter(isHealthy).slice(0, stoppableCount),
  ];
};

/** Returns the number of tasks to launch next. The total stays within `maximumPercent`, rounded down. */
export const countTasksToLaunch = ({ settings, primary, tasks }: SchedulerInput): number => {
  const { desiredCount, deploymentConfiguration } = settings;
  const maxTasks = Math.floor((desiredCount * (deploymentConfiguration.maximumPercent ?? 200)) / 100);
  const primaryTasks = tasks.filter(({ deployment, state }) => deployment === primary && state !== 'draining');
  return Math.max(0, Math.min(desiredCount - primaryTasks.length, maxTasks - tasks.length));
};

/** Whether the service has the desired number of tasks, all healthy and all in the PRIMARY deployment. */
export const isSteady = ({ settings, primary, tasks }: SchedulerInput): boolean =>
  tasks.length === settings.desiredCount && tasks.every((task) => task.deployment === primary && isHealthy(task));

/**
 * The number of failed tasks that trips the circuit breaker: half the desired count, clamped to between 3 and 200.
 * https://docs.aws.amazon.com/AmazonECS/latest/developerguide/deployment-circuit-breaker.html
 */
export const getFailureThreshold = (desiredCount: number): number =>
  Math.min(200, Math.max(3, Math.ceil(desiredCount / 2)));

const isHealthy = ({ state }: Task): boolean => state === 'healthy';
