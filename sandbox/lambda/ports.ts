import type { MetricDatum } from '@aws-sdk/client-cloudwatch';
import type { Place } from '../aws/service.ts';
import type { Attachment } from '../aws/services/elasticache/security-groups.ts';
import type { Clock } from '../clock.ts';
import type { Resolution } from '../dns/answer.ts';
import type { History } from '../history.ts';
import type { Network } from '../network.ts';
import type { InvokeMessage, WorkerMessage } from './worker/protocol.ts';

/** The origin of a function's traffic: its Region, and whether it is in the datastore's VPC. */
export interface Origin {
  readonly region: string;
  readonly inVpc: boolean;
  readonly attachment?: Attachment | undefined;
}

interface Address {
  readonly host: string;
  readonly port: number;
}

/** The credentials in a function's environment. */
export interface RoleCredentials {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken: string;
}

/** The Lambda runtime's dependencies on the rest of the sandbox. */
export interface LambdaPorts {
  readonly clock: Clock;
  /** The offset of `clock` from system time, in shared memory. The functions' `Date` uses it. Default: 0. */
  readonly clockOffset?: Float64Array;
  readonly history: History;
  readonly network: Network;
  readonly account: string;
  /** The URL of the sandbox's HTTP gateway. Read when a worker starts. */
  readonly endpoint: () => string;
  /** Resolves a name with the simulated DNS, following CNAMEs. */
  readonly resolve: (name: string, type: string, origin: Origin) => Resolution;
  /** Returns the real address of a Redis endpoint for a client in `from`. Undefined if the endpoint does not exist. */
  readonly addressFor: (from: Place, host: string, port: number) => Address | undefined;
  /** Whether the security groups allow a connection to a Redis endpoint. Default: they do. */
  readonly admits?: (from: Attachment, to: Address & { readonly region: string }) => boolean;
  readonly getRoleCredentials: (roleArn: string, functionName: string) => RoleCredentials;
  readonly log: (region: string, group: string, stream: string, line: string) => void;
  /**
   * Receives Lambda's metrics by function name: `Invocations` and `Errors` for each invocation, and
   * `AsyncEventsDropped` for each dropped event.
   */
  readonly publish?: (region: string, metrics: { Namespace: string; MetricData: readonly MetricDatum[] }) => void;
  /** Creates an execution environment. Default: a worker thread. */
  readonly environment?: (spec: FunctionSpec, logStream: string) => ExecutionEnvironment;
  /** Generates request ids and log stream names. Default: random. */
  readonly uuid?: () => string;
  /** The maximum number of workers. Nested synchronous invocations can exceed it while they run. Default: 8. */
  readonly maxWorkers?: number;
  /** The delays between the attempts of an asynchronous invocation. Default: one minute and then two, as in Lambda. */
  readonly retryDelaysMs?: readonly number[];
}

/** The properties of an `AWS::Lambda::Function` that the sandbox needs to run it. */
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
  /**
   * Whether the function has a `VpcConfig`. If so, it can reach the caches, but not the AWS APIs, because there is no
   * NAT.
   */
  readonly inVpc: boolean;
  readonly attachment?: Attachment | undefined;
  readonly asyncConfig?: AsyncConfig;
}

/** An `AWS::Lambda::EventInvokeConfig`. Missing fields have Lambda's defaults: 2 retries, 6 hours. */
export interface AsyncConfig {
  readonly maximumRetryAttempts?: number;
  readonly maximumEventAgeSeconds?: number;
}

/** Extracts the function name from a name, partial ARN or ARN, with or without a qualifier, as the Lambda API does. */
export const parseFunctionName = (nameOrArn: string): string => {
  const parts = nameOrArn.split(':');
  const markerIndex = parts.indexOf('function');
  return (markerIndex < 0 ? parts[0] : parts[markerIndex + 1]) ?? '';
};

/** Extracts the Region from an ARN. Undefined for a bare name. */
export const parseFunctionRegion = (nameOrArn: string): string | undefined =>
  nameOrArn.startsWith('arn:') ? nameOrArn.split(':')[3] : undefined;

/** An Invoke request. */
export interface Invocation {
  /** Name, partial ARN or ARN. */
  readonly functionName: string;
  /** The Region that receives the request. An ARN must specify the same Region. */
  readonly region: string;
  /** JSON text. An empty string is treated as `{}`. */
  readonly payload: string;
  readonly invocationType: 'RequestResponse' | 'Event';
  readonly from: Place;
  /**
   * The caller's role, if any. A deployed function that is waiting for another function must never be queued behind
   * itself.
   */
  readonly callerRoleArn?: string;
}

/** An Invoke response. If the function failed, the status is 200 and `functionError` is set. */
export interface InvocationResult {
  readonly requestId: string;
  readonly statusCode: 200 | 202;
  readonly payload: string;
  readonly functionError?: 'Unhandled' | 'Handled';
  readonly executedVersion: '$LATEST';
  /** The last 4 KB of the invocation's log, as plain text. */
  readonly logTail: string;
}

/** The result of an initialisation or an invocation in an execution environment. */
export type EnvironmentResult =
  Exclude<WorkerMessage, { kind: 'log' | 'woken' }> | { kind: 'exit'; code: number; killed: boolean };

/** Runs a function, one invocation at a time: either a worker thread or, in a simulation, the simulation's process. */
export interface ExecutionEnvironment {
  readonly spec: FunctionSpec;
  readonly logStream: string;
  /** The environment's first message: either `ready` or its initialisation failure. */
  readonly started: Promise<EnvironmentResult>;
  readonly invocations: number;
  readonly ended: boolean;
  /** Receives the lines that the function logs. The runtime sets it for each invocation. */
  onLine: (line: string) => void;
  /** Runs one invocation. Always resolves; the caller enforces the deadline. */
  readonly run: (message: InvokeMessage) => Promise<EnvironmentResult>;
  /** Ends the sleeps that are due. Resolves with the time until which the function only sleeps, or 0. */
  readonly wake?: () => Promise<number>;
  /** Kills the environment immediately, even if it is busy. It does not make any calls afterwards. */
  readonly kill: () => Promise<void>;
}
