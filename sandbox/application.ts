import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { listCacheClusters } from '../functions/contract/backup-clusters.ts';
import { withAddresses } from './application/addresses.ts';
import type { Plan } from './application/plan.ts';
import { type ProcessGroup, startGroup } from './application/process-group.ts';
import { createTrustEnvironment } from './application/trust.ts';
import type { Environment, RunTask, TaskReports } from './aws/services/ecs/model.ts';
import { startWatchdog } from './redis/server.ts';
import { freePort } from './world/datastores.ts';
import { getHostVariableName } from './world/ecs-services.ts';
import type { World } from './world.ts';

/** One run of the command. */
export interface Task {
  /** The ECS task id. */
  readonly id: string;
  readonly region: string;
  /** Tasks are numbered from 1 in each Region. */
  readonly number: number;
  /** The published host that the task started with. */
  readonly host: string;
  /** The hosts of its service's other caches. */
  readonly otherHosts: readonly string[];
  /** The value of `PORT`, which is unique to the task. */
  readonly port: number;
}

export interface TaskListener {
  readonly onStart?: (task: Task) => void;
  readonly onLine?: (task: Task, line: string) => void;
  /** `exitReason` is undefined if ECS stopped the task. */
  readonly onEnd?: (task: Task, exitReason: string | undefined) => void;
}

export interface ApplicationOptions {
  readonly plan: Plan;
  readonly command: string;
  /** Whether a task can reach caches in other Regions. @default true */
  readonly hasPeering?: boolean;
}

/**
 * Runs a command as the ECS services of a plan, with one task per Region. A task reads its host from its environment,
 * and only at startup. No child process outlives this process, regardless of how it exits.
 */
export class Application {
  /** Every task that has started, oldest first. */
  readonly tasks: Task[] = [];
  readonly #world: World;
  readonly #plan: Plan;
  readonly #command: string;
  readonly #hasPeering: boolean;
  readonly #listener: TaskListener;
  readonly #inherited: NodeJS.ProcessEnv;
  readonly #running = new Map<Task, ProcessGroup>();
  readonly #watchdog: ReturnType<typeof startWatchdog>;
  readonly #unsubscribe: () => void;
  #stopped: Promise<void> | undefined;

  constructor(world: World, { plan, command, hasPeering = true, ...listener }: ApplicationOptions & TaskListener) {
    this.#world = world;
    this.#plan = plan;
    this.#command = command;
    this.#hasPeering = hasPeering;
    this.#listener = listener;
    const folder = mkdtempSync(path.join(tmpdir(), 'gdf-'));
    this.#watchdog = startWatchdog(folder);
    const [authority] = [...world.redis.values()].flatMap(({ clientOptions }) => clientOptions.tls?.ca ?? []);
    const trustEnvironment = authority && createTrustEnvironment(authority, { folder, inherited: process.env });
    // Python buffers its output when writing to a pipe.
    this.#inherited = { PYTHONUNBUFFERED: '1', ...process.env, ...trustEnvironment, ...plan.passwords };
    this.#unsubscribe = world.network.onChange(() => this.#freezeLostRegions());
    for (const { secrets, ...ref } of plan.services)
      world.services.ecs.putService(ref, { secrets, desiredCount: 1, runTask: this.#runTask });
  }

  /** Whether every service has completed its rollout and therefore has one healthy task. */
  isSteady(regions?: readonly string[]): boolean {
    return this.#plan.services
      .filter(({ region }) => regions?.includes(region) ?? true)
      .every((ref) => this.#world.services.ecs.getState(ref)?.deployments[0]?.rolloutState === 'COMPLETED');
  }

  /** Stops every process and leaves the ECS services unchanged. Idempotent. */
  stop(): Promise<void> {
    this.#stopped ??= (async () => {
      this.#unsubscribe();
      await Promise.all([...this.#running.values()].map((group) => group.stop()));
      await this.#watchdog.release();
    })();
    return this.#stopped;
  }

  readonly #runTask: RunTask = ({ id, region, environment }, reports) => {
    let isStopRequested = false;
    const groupPromise = freePort().then((port) => {
      if (isStopRequested || this.#stopped) return undefined;
      const number = this.tasks.filter((task) => task.region === region).length + 1;
      const { cache, services } = this.#plan;
      const caches = new Set([cache, ...(services.find((service) => service.region === region)?.caches ?? [])]);
      const [host = '', ...otherHosts] = [...caches].map((name) => environment[getHostVariableName(name)] ?? '');
      const task = { id, region, number, port, host, otherHosts };
      return this.#start(task, { environment, reports, isRetired: () => isStopRequested });
    });
    return async () => {
      isStopRequested = true;
      await (await groupPromise)?.stop();
    };
  };

  #start(task: Task, { environment, reports, isRetired: isStopRequested }: TaskStartOptions): ProcessGroup {
    const { onStart, onLine, onEnd } = this.#listener;
    this.tasks.push(task);
    onStart?.(task);
    const reachability = {
      addresses: getHostAddresses(this.#world),
      restrictedRegion: this.#hasPeering ? undefined : task.region,
    };
    const env = { ...this.#inherited, PORT: String(task.port), ...withAddresses(environment, reachability) };
    const group = startGroup(this.#command, { env, onLine: (line) => onLine?.(task, line) });
    this.#running.set(task, group);
    this.#updateWatchdog();
    this.#freezeLostRegions();
    reports.healthy();
    void group.ended.then((exitReason) => {
      this.#running.delete(task);
      this.#updateWatchdog();
      if (this.#stopped) return;
      onEnd?.(task, isStopRequested() ? undefined : exitReason);
      reports.exited(`Essential container in task exited with ${exitReason}`);
    });
    return group;
  }

  #updateWatchdog(): void {
    this.#watchdog.guard([...this.#running.values()].flatMap(({ id }) => id ?? []));
  }

  /**
   * Suspends the tasks of a Region that is down. They are local processes, so they could otherwise still reach the
   * other Region.
   */
  #freezeLostRegions(): void {
    for (const [{ region }, group] of this.#running)
      group.signal(this.#world.network.isUnreachable(region) ? 'SIGSTOP' : 'SIGCONT');
  }
}

interface TaskStartOptions {
  readonly environment: Environment;
  readonly reports: TaskReports;
  readonly isRetired: () => boolean;
}

const getHostAddresses = ({ config, serversOf }: World): ReadonlyMap<string, string> =>
  new Map(
    Object.values({ ...config.datastores, ...config.backups })
      .flatMap(listCacheClusters)
      .flatMap((cluster) => [...(serversOf(cluster)?.names() ?? [])]),
  );
