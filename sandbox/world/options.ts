import type { Config } from '../../functions/contract/config.ts';
import type { CloudwatchDelays } from '../aws/services/cloudwatch.ts';
import { type EcsDelays, noEcsDelays } from '../aws/services/ecs/model.ts';
import { type Behaviour, type Delays, noDelays } from '../aws/services/elasticache.ts';
import type { Route53Delays } from '../aws/services/route53.ts';
import type { S3Delays } from '../aws/services/s3.ts';
import type { WorldRedis } from './redis-of-world.ts';

/** How long the simulated AWS takes. Missing members have the default of their service. */
export interface WorldDelays {
  readonly elasticache?: Partial<Delays>;
  readonly cloudwatch?: Partial<CloudwatchDelays>;
  readonly route53?: Partial<Route53Delays>;
  readonly ecs?: Partial<EcsDelays>;
  readonly s3?: Partial<S3Delays>;
  /** Pauses between the attempts of an asynchronous invocation. */
  readonly lambdaRetriesMs?: readonly number[];
}

export interface WorldOptions {
  /** The cloud assembly to deploy. @default cdk.out */
  readonly assembly?: string;
  /** Decides Regions, account, datastores and zones. @default failover.config.ts */
  readonly config?: Config;
  /** The hash by which gdf recognises the file that `config` was made from. @default that of `config` */
  readonly written?: string | undefined;
  /** Port of the AWS endpoint. @default 0, any free one */
  readonly port?: number;
  /**
   * Port of the first datastore's endpoints, on every loopback address. A second datastore has the next port. @default
   * 0
   */
  readonly redisPort?: number;
  /** @default 0 */
  readonly dnsPort?: number;
  /** Servers that the caller started, and stops. @default the sandbox starts its own */
  readonly redis?: WorldRedis;
  readonly delays?: WorldDelays;
  readonly behaviour?: Partial<Behaviour>;
  /** Whether schedules fire after the deployment: once, repeatedly, or only by `fire`. @default once */
  readonly schedules?: 'once' | 'running' | 'never';
  /** Whether the caller runs `makeFirstBackups`. Then the backup schedules first fire one period later. @default false */
  readonly makesFirstBackups?: boolean;
  /** Whether alarms are evaluated at AWS's cadence, or only by `evaluateAlarms`. @default by `evaluateAlarms` */
  readonly alarms?: 'running' | 'asked';
  /** The most warm workers of Lambda. Fewer save memory, more save cold starts. @default 8, more for more caches */
  readonly maxWorkers?: number;
  /** Called as each step of the start begins, with words for people. */
  readonly onStep?: (step: string) => void;
  /** Seed of all random choices. @default 1 */
  readonly seed?: number;
}

/**
 * Route 53: "generally within 60 seconds"; the API takes one batch at a time.
 * AWS names no time for a health check: one interval of 30 s is a guess.
 */
export const usualRoute53Delays: Required<Route53Delays> = { apply: 200, insync: 10_000, healthCheck: 30_000 };

/** No delays, for tests. */
export const noWorldDelays: WorldDelays = {
  elasticache: noDelays,
  cloudwatch: { visibilityMs: 0 },
  route53: { apply: 0, insync: 0, healthCheck: 0 },
  ecs: noEcsDelays,
  s3: { replication: 0 },
  lambdaRetriesMs: [0, 0],
};

/** mulberry32: numbers in [0, 1) that a seed repeats. */
export const seededRandom = (seed: number): (() => number) => {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4_294_967_296;
  };
};

/** The sandbox cannot do what was asked. The message is one line that says where, and what to do. */
export class SandboxError extends Error {
  override readonly name = 'SandboxError';
}

/** Steps that undo something, run newest first. Each step runs, even if others failed. */
export class Cleanup {
  readonly #steps: (() => unknown)[] = [];

  add(step: () => unknown): void {
    this.#steps.push(step);
  }

  /** Undoes everything once; a second call does nothing. Rejects with the first failure, after the last step. */
  async run(): Promise<void> {
    const failures: unknown[] = [];
    for (let step = this.#steps.pop(); step; step = this.#steps.pop())
      try {
        await step();
      } catch (failure) {
        failures.push(failure);
      }
    if (failures.length > 0) throw failures[0];
  }
}
