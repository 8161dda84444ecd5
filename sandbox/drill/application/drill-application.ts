import { fileURLToPath } from 'node:url';
import { shellQuote } from '../../../cli/output/text.ts';
import { formatServiceName } from '../../../functions/contract/ecs-services.ts';
import { buildApplicationPlan } from '../../application/plan.ts';
import { Application, type Task } from '../../application.ts';
import { hasClusterMode } from '../../world/layouts.ts';
import type { World } from '../../world.ts';
import { pollUntil } from '../poll-until.ts';
import { findHostChanges, isRolloutCompletePage, readPublishedHost } from './history.ts';
import type { ApplicationWrite, ObservedApplication } from './observation.ts';

const program = fileURLToPath(new URL('./program.ts', import.meta.url));

/** Describes, for the report, how `waitForRolloutPages` deviates from AWS. */
export const earlyRestartNote =
  'The drill invoked Restart as soon as a rollout finished. In AWS, Restart checks once a minute.';

/** The number of writes that shows that a task is working. */
const MIN_WRITES = 10;

/** Runs the drill's test program as the ECS services of a datastore or cache, and collects what its tasks report. */
export class DrillApplication {
  /** The Regions that have a service. */
  readonly regions: readonly string[];
  readonly #world: World;
  readonly #cache: string;
  readonly #services: Readonly<Record<string, string>>;
  readonly #application: Application;
  readonly #writes = new Map<Task, ApplicationWrite[]>();
  readonly #problems: string[] = [];
  #stoppedAt: number | undefined;

  constructor(world: World, cache: string) {
    const plan = buildApplicationPlan(world.config, { cache });
    const cacheSettings = world.config.datastores[cache] ?? world.config.backups?.[cache];
    const commandLine = [process.execPath, program].map(shellQuote).join(' ');
    this.#world = world;
    this.#cache = cache;
    this.#services = Object.fromEntries(plan.services.map((service) => [service.region, formatServiceName(service)]));
    this.regions = Object.keys(this.#services);
    this.#application = new Application(world, {
      plan,
      command: `REDIS_TLS=${cacheSettings?.access.tls} REDIS_CLUSTER=${hasClusterMode(cacheSettings)} exec ${commandLine}`,
      onStart: (task) => this.#writes.set(task, []),
      onLine: (task, line) => this.#read(task, line),
      onEnd: ({ region }, exitReason) =>
        exitReason && this.#problems.push(`a task in ${region} exited unexpectedly with ${exitReason}`),
    });
  }

  /**
   * Whether the rollout has completed in each of these Regions, and each task is writing to the host that the primary's
   * Region publishes.
   */
  follows({ from: primaryRegion, regions = this.regions }: RolloutTarget): boolean {
    const host = this.#getPublishedHost(primaryRegion);
    const isWriting = (region: string): boolean => {
      const task = this.#application.tasks.findLast((candidate) => candidate.region === region);
      return task !== undefined && task.host === host && (this.#writes.get(task)?.length ?? 0) >= MIN_WRITES;
    };
    return (
      this.regions.every((region) => !regions.includes(region) || isWriting(region)) &&
      this.#application.isSteady(regions)
    );
  }

  /**
   * Waits until the application has picked up the new endpoint and each Region has sent a page about it. Returns false
   * on timeout.
   */
  async waitForRolloutPages({
    from: primaryRegion,
    regions = this.regions,
    isTimedOut,
  }: RolloutTarget & { isTimedOut: () => boolean }): Promise<boolean> {
    const haveAllPaged = async (): Promise<boolean> => {
      const pendingRegions = this.regions.filter((region) => regions.includes(region) && !this.#hasPaged(region));
      await Promise.all(pendingRegions.map((region) => this.#world.invoke(region, 'Restart', {})));
      return pendingRegions.length === 0;
    };
    return (
      (await pollUntil(() => this.follows({ from: primaryRegion, regions }), { isTimedOut })) &&
      (await pollUntil(haveAllPaged, { isTimedOut, everyMs: 1000 }))
    );
  }

  /** Idempotent. */
  async stop(): Promise<void> {
    this.#stoppedAt ??= this.#world.clock.now();
    await this.#application.stop();
  }

  /** The keys of all acknowledged writes. */
  keys(): readonly string[] {
    return [...this.#writes.values()].flatMap((writes) => writes.map(({ key }) => key));
  }

  /** Returns the input for the checks. Call this after `stop`. */
  observed({
    from: primaryRegion,
    regions = this.regions,
    leftAt,
    stored: storedKeys,
  }: FinalState): ObservedApplication {
    return {
      cache: this.#cache,
      services: Object.fromEntries(Object.entries(this.#services).filter(([region]) => regions.includes(region))),
      host: this.#getPublishedHost(primaryRegion),
      tasks: [...this.#writes].map(([{ region, host }, writes]) => ({
        region,
        host,
        writes: writes.map((write) => ({ ...write, isStored: storedKeys.has(write.key) })),
      })),
      problems: this.#problems,
      entries: [...this.#world.history.entries],
      leftAt,
      stoppedAt: this.#stoppedAt ?? this.#world.clock.now(),
    };
  }

  #hasPaged(region: string): boolean {
    const { entries } = this.#world.history;
    const changedAt = findHostChanges(entries, { cache: this.#cache, region }).at(-1)?.at ?? 0;
    return entries.some((entry) => entry.region === region && entry.at > changedAt && isRolloutCompletePage(entry));
  }

  #getPublishedHost(region: string): string | undefined {
    return readPublishedHost(this.#world, { cache: this.#cache, region });
  }

  #read(task: Task, line: string): void {
    const [, key, sentAt, at] = /^(\S+) (\d+) (\d+)$/.exec(line) ?? [];
    if (key !== undefined) this.#writes.get(task)?.push({ key, sentAt: Number(sentAt), at: Number(at) });
  }
}

interface RolloutTarget {
  /** The Region of the cluster that accepts writes. */
  readonly from: string;
  /** The Regions whose services must pick up the new endpoint. @default all */
  readonly regions?: readonly string[] | undefined;
}

interface FinalState extends RolloutTarget, Pick<ObservedApplication, 'leftAt'> {
  /** The keys that exist in that cluster. */
  readonly stored: Pick<ReadonlySet<string>, 'has'>;
}
