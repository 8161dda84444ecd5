import type { Config } from '../../functions/contract/config.ts';
import type { CloudwatchDelays } from '../aws/services/cloudwatch.ts';
import { type EcsDelays, noEcsDelays } from '../aws/services/ecs/model.ts';
import { type Behaviour, type Delays, noDelays } from '../aws/services/elasticache.ts';
import type { Route53Delays } from '../aws/services/route53.ts';
import type { S3Delays } from '../aws/services/s3.ts';
import type { WorldRedis } from './redis-servers.ts';

/** The simulated AWS delays. Omitted fields use the service's defaults. */
export interface WorldDelays {
  readonly elasticache?: Partial<Delays>;
  readonly cloudwatch?: Partial<CloudwatchDelays>;
  readonly route53?: Partial<Route53Delays>;
  readonly ecs?: Partial<EcsDelays>;
  readonly s3?: Partial<S3Delays>;
  /** The delays between the attempts of an asynchronous invocation. */
  readonly lambdaRetriesMs?: readonly number[];
}

export interface WorldOptions {
  /** The cloud assembly to deploy. @default cdk.out */
  readonly assembly?: string;
  /** Determines the Regions, account, datastores and zones. @default failover.config.ts */
  readonly config?: Config;
  /** The hash that gdf uses to recognise the file that `config` was derived from. @default the hash of `config` */
  readonly written?: string | undefined;
  /** The port of the AWS endpoint. @default 0 (any free port) */
  readonly port?: number;
  /**
   * The port of the first datastore's endpoints, on every loopback address. A second datastore uses the next port.
   * @default 0
   */
  readonly redisPort?: number;
  /** @default 0 */
  readonly dnsPort?: number;
  /** Servers that the caller starts and stops. @default the sandbox starts its own */
  readonly redis?: WorldRedis;
  readonly delays?: WorldDelays;
  readonly behaviour?: Partial<Behaviour>;
  /** Whether schedules fire once after deployment, repeatedly, or only through `fire`. @default once */
  readonly schedules?: 'once' | 'running' | 'never';
  /**
   * Whether the caller runs `makeFirstBackups`. If so, the backup schedules first fire one period later. @default false
   */
  readonly makesFirstBackups?: boolean;
  /**
   * Whether alarms are evaluated at the same intervals as in AWS, or only through `evaluateAlarms`. @default only
   * through `evaluateAlarms`
   */
  readonly alarms?: 'running' | 'asked';
  /**
   * The maximum number of warm Lambda workers. Fewer workers use less memory, and more avoid cold starts. @default 24,
   * scaled up for additional caches
   */
  readonly maxWorkers?: number;
  /** Called with a description at the beginning of each startup step. */
  readonly onStep?: (step: string) => void;
  /** The seed for all random choices. @default 1 */
  readonly seed?: number;
}

/**
 * Route 53 propagates changes "generally within 60 seconds", and its API accepts one batch at a time. AWS does not
 * document a delay for health checks, so one 30 s interval is an estimate.
 */
export const defaultRoute53Delays: Required<Route53Delays> = { apply: 200, insync: 10_000, healthCheck: 30_000 };

/** No delays, for tests. */
export const noWorldDelays: WorldDelays = {
  elasticache: noDelays,
  cloudwatch: { visibilityMs: 0 },
  route53: { apply: 0, insync: 0, healthCheck: 0 },
  ecs: noEcsDelays,
  s3: { replication: 0 },
  lambdaRetriesMs: [0, 0],
};

/** mulberry32: a seeded generator of numbers in [0, 1). */
export const seededRandom = (seed: number): (() => number) => {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4_294_967_296;
  };
};

/**
 * The sandbox cannot fulfil a request. The message is a single line that explains where the problem is and what to do.
 */
export class SandboxError extends Error {
  override readonly name = 'SandboxError';
}

/** Cleanup steps that run in reverse order. Every step runs, even if others fail. */
export class Cleanup {
  readonly #steps: (() => unknown)[] = [];

  add(step: () => unknown): void {
    this.#steps.push(step);
  }

  /** Runs each step once, so a second call does nothing. After the last step, rejects with the first failure. */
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
