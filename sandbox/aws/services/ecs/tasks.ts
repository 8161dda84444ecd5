import type { EcsDelays, Environment, ServiceRef, ServiceSettings, Task } from './model.ts';

/** The Regional dependencies of a service's tasks and scheduler. */
export interface EcsServiceContext {
  readonly ref: ServiceRef;
  readonly delays: EcsDelays;
  readonly now: () => number;
  /** Calls back after `ms`, but not while the Region is unreachable. */
  readonly schedule: (ms: number, callback: () => void) => void;
  /** The value of a parameter, by its name or ARN. */
  readonly parameter: (reference: string) => string | undefined;
  /** A number that is unique in the account. */
  readonly nextNumber: () => number;
  /** Adds an effect to the history. */
  readonly note: (name: string, detail: Readonly<Record<string, unknown>>) => void;
}

interface TaskOwner {
  readonly settings: () => ServiceSettings;
  /** Called whenever a task changes state on its own. */
  readonly onChange: (task: Task, change: 'running' | 'healthy' | 'failed' | 'stopped') => void;
}

/** Manages a service's tasks from launch until they stop. */
export class Tasks {
  readonly #context: EcsServiceContext;
  readonly #owner: TaskOwner;
  /** Maps each task to the function that stops its workload. */
  readonly #tasks = new Map<Task, () => void | Promise<void>>();

  constructor(context: EcsServiceContext, owner: TaskOwner) {
    this.#context = context;
    this.#owner = owner;
  }

  get all(): readonly Task[] {
    return [...this.#tasks.keys()];
  }

  launch(deployment: string): void {
    const id = this.#context.nextNumber().toString(16).padStart(32, '0');
    const task: Task = { id, deployment, state: 'pending', environment: {} };
    this.#tasks.set(task, () => {});
    this.#context.schedule(this.#context.delays.provision, () => this.#run(task));
  }

  /** Only healthy tasks have connections to drain. Other tasks stop immediately. */
  retire(task: Task): void {
    if (task.state !== 'healthy') return void this.#end(task, 'replaced');
    task.state = 'draining';
    this.#context.schedule(this.#context.delays.drain, () => {
      if (!this.#tasks.has(task)) return;
      void this.#end(task, 'replaced');
      this.#owner.onChange(task, 'stopped');
    });
  }

  async endAll(reason: string): Promise<void> {
    await Promise.all(this.all.map((task) => this.#end(task, reason)));
  }

  #run(task: Task): void {
    if (!this.#tasks.has(task)) return;
    const { ref, delays, schedule, note: recordEffect, parameter: getParameter } = this.#context;
    const { secrets, environment: plainVariables, runTask } = this.#owner.settings();
    const secretVariables = resolveTaskSecrets(secrets, getParameter);
    if (!secretVariables) return void this.#fail(task, 'ResourceInitializationError: unable to pull secrets');
    const environment = { ...plainVariables, ...secretVariables };
    Object.assign(task, { state: 'running', environment });
    recordEffect('ecs:TaskStarted', { task: task.id, deployment: task.deployment, environment });
    const stop = runTask(
      { ...ref, id: task.id, environment },
      {
        healthy: () => schedule(delays.healthCheck, () => this.#markHealthy(task)),
        exited: (reason) => schedule(0, () => this.#fail(task, reason)),
      },
    );
    this.#tasks.set(task, stop);
    this.#owner.onChange(task, 'running');
  }

  #markHealthy(task: Task): void {
    if (!this.#tasks.has(task) || task.state !== 'running') return;
    task.state = 'healthy';
    this.#owner.onChange(task, 'healthy');
  }

  #fail(task: Task, reason: string): void {
    if (!this.#tasks.has(task)) return;
    void this.#end(task, reason);
    this.#owner.onChange(task, 'failed');
  }

  async #end(task: Task, reason: string): Promise<void> {
    const stop = this.#tasks.get(task);
    this.#tasks.delete(task);
    this.#context.note('ecs:TaskStopped', { task: task.id, deployment: task.deployment, reason });
    await stop?.();
  }
}

/** Resolves the variables for a task that is starting. Undefined if any of the parameters does not exist. */
export const resolveTaskSecrets = (
  secrets: ServiceSettings['secrets'],
  getParameter: EcsServiceContext['parameter'],
): Environment | undefined => {
  const environment: Record<string, string> = {};
  for (const [name, reference] of Object.entries(secrets)) {
    const value = getParameter(reference);
    if (value === undefined) return undefined;
    environment[name] = value;
  }
  return environment;
};
