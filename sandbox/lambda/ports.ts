import type { MetricDatum } from '@aws-sdk/client-cloudwatch';
import type { Place } from '../aws/service.ts';
import type { Clock } from '../clock.ts';
import type { Resolution } from '../dns/answer.ts';
import type { History } from '../history.ts';
import type { Network } from '../network.ts';
import type { InvokeMessage, WorkerMessage } from './worker/protocol.ts';

/** Where a function's packets start: its Region, inside or outside the datastore's VPC. */
export interface Origin {
  readonly region: string;
  readonly inVpc: boolean;
}

interface Address {
  readonly host: string;
  readonly port: number;
}

/** The credentials a function finds in its environment. */
export interface RoleCredentials {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken: string;
}

/** What the Lambda runtime needs from the rest of the sandbox. */
export interface LambdaPorts {
  readonly clock: Clock;
  /**
   * How far `clock` runs ahead of the machine's, in shared memory. The functions' `Date` follows it. Default: not at
   * all.
   */
  readonly lead?: Float64Array;
  readonly history: History;
  readonly network: Network;
  readonly account: string;
  /** URL of the sandbox's HTTP front. Read when a worker starts. */
  readonly endpoint: () => string;
  /** Resolves a name with the world's DNS, and follows CNAMEs. */
  readonly resolve: (name: string, type: string, origin: Origin) => Resolution;
  /** The real address of a Redis endpoint for a client in `from`. Undefined if the world has no such endpoint. */
  readonly addressFor: (from: Place, host: string, port: number) => Address | undefined;
  readonly credentialsFor: (roleArn: string, functionName: string) => RoleCredentials;
  readonly log: (region: string, group: string, stream: string, line: string) => void;
  /**
   * Receives Lambda's own metrics, by the function's name: `Invocations` and `Errors` of each invocation, and
   * `AsyncEventsDropped` of each event that is given up.
   */
  readonly publish?: (region: string, metrics: { Namespace: string; MetricData: readonly MetricDatum[] }) => void;
  /** Creates an execution environment. Default: a worker thread. */
  readonly environment?: (spec: FunctionSpec, logStream: string) => ExecutionEnvironment;
  /** Request ids and log stream names. Default: random. */
  readonly uuid?: () => string;
  /** The most workers kept at once. Nested synchronous invocations may exceed it while they run. Default 8. */
  readonly maxWorkers?: number;
  /** Pauses between the attempts of an asynchronous invocation. Default: Lambda's own, one minute and then two. */
  readonly retryDelaysMs?: readonly number[];
}

/** What the sandbox must know about an `AWS::Lambda::Function` to run it. */
export interface FunctionSpec {
  readonly name: string;
  readonly arn: string;
  readonly region: string;
  readonly roleArn: string;
  /** The unzipped code asset, as `cdk synth` wrote it. */
  readonly codeDirectory: string;
  /** `<file>.<export>`, for example `index.handler`. */
  readonly handler: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly timeoutMs: number;
  readonly memoryMb: number;
  readonly logGroup: string;
  /** Whether the function has a `VpcConfig`. Then it reaches the caches and, without NAT, no AWS API. */
  readonly inVpc: boolean;
  readonly asyncConfig?: AsyncConfig;
}

/** An `AWS::Lambda::EventInvokeConfig`. Missing members have Lambda's defaults: 2 retries, 6 hours. */
export interface AsyncConfig {
  readonly maximumRetryAttempts?: number;
  readonly maximumEventAgeSeconds?: number;
}

/**
 * The name of a function that is given by name, partial ARN or ARN, with or without a qualifier, as in the Lambda API.
 */
export const functionNameOf = (nameOrArn: string): string => {
  const parts = nameOrArn.split(':');
  const marker = parts.indexOf('function');
  return (marker < 0 ? parts[0] : parts[marker + 1]) ?? '';
};

/** The Region an ARN names; undefined for a bare name. */
export const regionOf = (nameOrArn: string): string | undefined =>
  nameOrArn.startsWith('arn:') ? nameOrArn.split(':')[3] : undefined;

/** One call of Invoke. */
export interface Invocation {
  /** Name, partial ARN or ARN. */
  readonly functionName: string;
  /** The Region that receives the request. An ARN must name the same Region. */
  readonly region: string;
  /** JSON text; empty is `{}`. */
  readonly payload: string;
  readonly invocationType: 'RequestResponse' | 'Event';
  readonly from: Place;
  /**
   * The caller's role, if the caller is a role. A deployed function that waits for another one must never queue behind
   * itself.
   */
  readonly callerRoleArn?: string;
}

/** The answer of Invoke. If the function failed, the status is 200 and `functionError` is set. */
export interface InvocationResult {
  readonly requestId: string;
  readonly statusCode: 200 | 202;
  readonly payload: string;
  readonly functionError?: 'Unhandled' | 'Handled';
  readonly executedVersion: '$LATEST';
  /** The last 4 KB of the invocation's log, as plain text. */
  readonly logTail: string;
}

/** How a start or an invocation ended in an execution environment. */
export type Ending = Exclude<WorkerMessage, { kind: 'log' }> | { kind: 'exit'; code: number; killed: boolean };

/**
 * Where a function runs, one invocation at a time: a worker thread or, in a simulation, the simulation's own process.
 */
export interface ExecutionEnvironment {
  readonly spec: FunctionSpec;
  readonly logStream: string;
  /** The first message of the environment: `ready`, or how its start failed. */
  readonly started: Promise<Ending>;
  readonly invocations: number;
  readonly ended: boolean;
  /** Receives the lines that the function logs. The runtime sets it for each invocation. */
  onLine: (line: string) => void;
  /** Runs one invocation. Always resolves; the caller enforces the deadline. */
  readonly run: (message: InvokeMessage) => Promise<Ending>;
  /** Ends the environment at once, whatever its code is doing. It makes no call afterwards. */
  readonly kill: () => Promise<void>;
}
