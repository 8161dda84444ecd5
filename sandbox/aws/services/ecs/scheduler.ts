import type { Deployment, Revision, Rollout, ServiceSettings, ServiceState, Task } from './model.ts';
import { countTasksToLaunch, getFailureThreshold, isSteady, selectTasksToStop } from './next-steps.ts';
import { type EcsServiceContext, resolveTaskSecrets, Tasks } from './tasks.ts';

/** How often a new service checks whether its parameters exist. */
const parameterPollMs = 500;

/** Keeps a service at its desired count and simulates its rolling deployments. */
export class Scheduler {
  readonly #context: EcsServiceContext;
  readonly #tasks: Tasks;
  readonly #rollouts: Rollout[] = [];
  /** Past states, oldest first, for eventually consistent reads. */
  readonly #states: { readonly at: number; readonly state: ServiceState }[] = [];
  #settings: ServiceSettings;
  #primary: Deployment;
  /** The deployments that the PRIMARY deployment is replacing, for as long as they have tasks. */
  #replaced: readonly Deployment[] = [];
  #lastCompleted: Deployment | undefined;
  /** The revision of the last completed deployment, once a release has replaced it. */
  #lastRevision: Revision | undefined;
  /** Tasks are not launched until the parameters exist, for a while after a task fails, or after `stop`. */
  #launching: 'not-yet' | 'yes' | 'after-a-pause' | 'never-again' = 'not-yet';

  constructor(context: EcsServiceContext, settings: ServiceSettings) {
    this.#context = context;
    this.#settings = settings;
    this.#tasks = new Tasks(context, {
      settings: () => this.#settings,
      onChange: (task, change) => this.#onChange(task, change),
    });
    this.#primary = this.#newDeployment();
    this.#step();
    this.#awaitParameters();
  }

  get state(): ServiceState {
    const { runTask: _, ...settings } = this.#settings;
    const copy = <T>(item: T): T => ({ ...item });
    const deployments = [this.#primary, ...this.#replaced].map(copy);
    return { settings, deployments, rollouts: this.#rollouts.map(copy), tasks: this.#tasks.all.map(copy) };
  }

  /** The state that a read currently returns. */
  get visibleState(): ServiceState {
    const visibleUntil = this.#context.now() - this.#context.delays.readLag;
    return (this.#states.findLast(({ at }) => at <= visibleUntil) ?? this.#states[0])?.state ?? this.state;
  }

  /** Starts a deployment, superseding any that is in progress. Returns its id. */
  deploy(): string {
    this.#finishRollout('STOPPED');
    this.#replaced = [this.#primary, ...this.#replaced];
    this.#primary = this.#newDeployment();
    this.#step();
    return this.#primary.id;
  }

  /** Deploys a new task definition revision. A rollback restores the current revision. */
  release(revision: Partial<Revision>): string {
    const { image, secrets, environment } = this.#settings;
    this.#lastRevision ??= { image, secrets, environment };
    this.#settings = { ...this.#settings, ...revision };
    return this.deploy();
  }

  change(settings: Partial<ServiceSettings>): void {
    this.#settings = { ...this.#settings, ...settings };
    this.#step();
  }

  /**
   * Fails the deployment in progress. With `rollback`, reactivates the last completed deployment under its original id.
   */
  fail(reason: string, { rollback }: { readonly rollback: boolean }): void {
    const [failedDeployment, lastCompleted, [rollout]] = [this.#primary, this.#lastCompleted, this.#rollouts];
    if (failedDeployment.rolloutState !== 'IN_PROGRESS') return;
    this.#setState('FAILED', reason);
    if (rollback && lastCompleted && rollout?.status === 'IN_PROGRESS') {
      rollout.status = 'ROLLBACK_IN_PROGRESS';
      this.#replaced = [failedDeployment, ...this.#replaced.filter((item) => item !== lastCompleted)];
      this.#primary = lastCompleted;
      this.#settings = { ...this.#settings, ...this.#lastRevision };
      if (this.#settings.rollbackRenewsDate) lastCompleted.createdAt = this.#context.now();
      this.#setState(
        'IN_PROGRESS',
        `ECS deployment circuit breaker: rolling back to deploymentId ${lastCompleted.id}.`,
      );
    } else this.#finishRollout(rollout?.status === 'ROLLBACK_IN_PROGRESS' ? 'ROLLBACK_FAILED' : 'STOPPED');
    this.#step();
  }

  /** Kills every task. New tasks from the PRIMARY deployment replace them. */
  killTasks(): void {
    void this.#tasks.endAll('killed');
    this.#step();
  }

  stop(): Promise<void> {
    this.#launching = 'never-again';
    return this.#tasks.endAll('deleted');
  }

  #awaitParameters(): void {
    if (this.#launching !== 'not-yet') return;
    if (!resolveTaskSecrets(this.#settings.secrets, this.#context.parameter))
      return void this.#context.schedule(parameterPollMs, () => this.#awaitParameters());
    this.#launching = 'yes';
    this.#step();
  }

  #onChange(task: Task, change: 'running' | 'healthy' | 'failed' | 'stopped'): void {
    if (task.deployment === this.#primary.id && change === 'healthy') this.#primary.failedTasks = 0;
    if (task.deployment === this.#primary.id && change === 'failed') this.#countFailure();
    this.#step();
  }

  #countFailure(): void {
    this.#primary.failedTasks += 1;
    if (this.#launching === 'yes') this.#pause();
    const { desiredCount, deploymentConfiguration } = this.#settings;
    const { enable, rollback = false } = deploymentConfiguration.deploymentCircuitBreaker ?? {};
    if (enable && this.#primary.failedTasks >= getFailureThreshold(desiredCount))
      this.fail('ECS deployment circuit breaker: tasks failed to start.', { rollback });
  }

  #pause(): void {
    this.#launching = 'after-a-pause';
    this.#context.schedule(this.#context.delays.relaunch, () => {
      if (this.#launching === 'after-a-pause') this.#launching = 'yes';
      this.#step();
    });
  }

  #step(): void {
    const { id, rolloutState } = this.#primary;
    const getInput = () => ({ settings: this.#settings, primary: id, tasks: this.#tasks.all });
    if (rolloutState !== 'FAILED') for (const task of selectTasksToStop(getInput())) this.#tasks.retire(task);
    if (rolloutState !== 'FAILED' && this.#launching === 'yes')
      for (let remaining = countTasksToLaunch(getInput()); remaining > 0; remaining--) this.#tasks.launch(id);
    this.#replaced = this.#replaced.filter((oldDeployment) =>
      this.#tasks.all.some(({ deployment }) => deployment === oldDeployment.id),
    );
    if (rolloutState === 'IN_PROGRESS' && isSteady(getInput())) this.#complete();
    this.#states.push({ at: this.#context.now(), state: this.state });
    if (this.#states.length > maxStoredStates) this.#states.shift();
  }

  #complete(): void {
    this.#lastCompleted = this.#primary;
    this.#lastRevision = undefined;
    this.#setState('COMPLETED', `ECS deployment ${this.#primary.id} completed.`);
    this.#finishRollout(this.#rollouts[0]?.status === 'IN_PROGRESS' ? 'SUCCESSFUL' : 'ROLLBACK_SUCCESSFUL');
  }

  #newDeployment(): Deployment {
    const id = `ecs-svc/${String(this.#context.nextNumber()).padStart(19, '0')}`;
    const createdAt = this.#context.now();
    this.#rollouts.unshift({ deployment: id, createdAt, status: 'IN_PROGRESS' });
    const rolloutStateReason = `ECS deployment ${id} in progress.`;
    return { id, createdAt, rolloutState: 'IN_PROGRESS', rolloutStateReason, failedTasks: 0 };
  }

  #setState(rolloutState: Deployment['rolloutState'], rolloutStateReason: string): void {
    Object.assign(this.#primary, { rolloutState, rolloutStateReason });
    this.#context.note('ecs:RolloutState', { deployment: this.#primary.id, rolloutState, reason: rolloutStateReason });
  }

  #finishRollout(status: Rollout['status']): void {
    const [rollout] = this.#rollouts;
    if (rollout && rollout.finishedAt === undefined)
      Object.assign(rollout, { status, finishedAt: this.#context.now() });
  }
}

/** A read that lags by more than this many states returns the oldest one. */
const maxStoredStates = 200;
