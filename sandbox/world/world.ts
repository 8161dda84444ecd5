import type { DescribeExecutionOutput } from '@aws-sdk/client-sfn';
import type { Config } from '../../functions/contract/config.ts';
import type { ElastiCache } from '../aws/services/elasticache.ts';
import type { Ssm } from '../aws/services/ssm.ts';
import type { AdjustableClock } from '../clock.ts';
import type { DeployedStack } from '../cloudformation.ts';
import type { Dns } from '../dns.ts';
import type { History } from '../history.ts';
import type { Iam } from '../iam.ts';
import type { LambdaRuntime } from '../lambda.ts';
import type { Network } from '../network.ts';
import type { Orchestrator } from './connect-services.ts';
import type { PlannedDatastore } from './datastores.ts';
import type { DatastoreServers, WorldRedis } from './redis-servers.ts';
import type { Services } from './services.ts';

/** The configuration that an SDK client needs to connect to the sandbox. */
export interface ClientConfig {
  readonly endpoint: string;
  readonly region: string;
  readonly credentials: { readonly accessKeyId: string; readonly secretAccessKey: string };
}

/** The result of a synchronous invocation. */
export interface SyncInvokeResult {
  /** The parsed result or error. */
  readonly payload: unknown;
  readonly functionError?: string | undefined;
  readonly logTail: string;
}

/** A set of simulated Regions on this machine, with everything deployed. */
export interface World {
  /** The URL of the simulated AWS endpoint, for every service and Region. */
  readonly endpoint: string;
  readonly regions: readonly string[];
  readonly account: string;
  /** The configuration that this world was created from. */
  readonly config: Config;
  readonly dnsPort: number;
  readonly dns: Dns;
  readonly datastores: readonly PlannedDatastore[];
  /** The real servers that the world started with, by datastore or backed-up cache name. */
  readonly redis: ReadonlyMap<string, DatastoreServers>;
  readonly serversOf: WorldRedis['serversOf'];
  /** Returns the client options for an endpoint, including the endpoints of restored clusters. */
  readonly clientOptionsAt: WorldRedis['clientOptionsAt'];
  readonly clock: AdjustableClock;
  readonly history: History;
  readonly network: Network;
  readonly stacks: readonly DeployedStack[];
  readonly orchestrator: Orchestrator;
  readonly iam: Iam;
  readonly elasticache: ElastiCache;
  readonly ssm: Ssm;
  readonly lambda: LambdaRuntime;
  /** Every AWS service, for callers that need more than the API. */
  readonly services: Services;

  readonly blackout: (region: string) => void;
  readonly heal: (region: string) => void;
  readonly cut: (a: string, b: string) => void;
  readonly mend: (a: string, b: string) => void;
  /** Advances every clock in the world, including the functions' `Date`, and runs the callbacks that become due. */
  readonly advance: (ms: number) => void;

  /**
   * Creates an SDK client that acts as the account's administrator from outside the Regions. It is destroyed with the
   * world.
   */
  readonly client: <Client extends { destroy: () => void }>(
    Constructor: new (config: ClientConfig) => Client,
    region: string,
  ) => Client;
  /** Invokes a function synchronously. `name` is its physical name or construct id. */
  readonly invoke: (region: string, name: string, payload?: unknown) => Promise<SyncInvokeResult>;
  /** Starts one of the Region's state machines by name, `failover` by default. Returns the execution ARN. */
  readonly startExecution: (region: string, input: unknown, workflow?: string) => Promise<string>;
  /** Waits for an execution to end and describes it. */
  readonly execution: (arn: string) => Promise<DescribeExecutionOutput>;
  /** Evaluates every metric alarm, in one Region or in all Regions. */
  readonly evaluateAlarms: (region?: string) => void;
  /** Fires a schedule immediately. `name` is its physical name or construct id. */
  readonly fire: (name: string, region: string) => Promise<void>;
  /** Resolves once no asynchronous invocation is queued or running. */
  readonly drained: () => Promise<void>;
  /** Stops everything, leaving no processes, sockets or timers. Idempotent. */
  readonly stop: () => Promise<void>;
}
