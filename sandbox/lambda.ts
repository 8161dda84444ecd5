import { randomUUID } from 'node:crypto';
import { FunctionWorker, formatLogStreamName } from './lambda/function-worker.ts';
import { createInactivityTracker, type InactivitySettings } from './lambda/inactivity.ts';
import { createBlackoutWaiter } from './lambda/network.ts';
import { createPool } from './lambda/pool.ts';
import {
  type FunctionSpec,
  type Invocation,
  type InvocationResult,
  type LambdaPorts,
  parseFunctionName,
  parseFunctionRegion,
} from './lambda/ports.ts';
import { type Attempt, runEvent, runInvocation } from './lambda/run-invocation.ts';
import {
  createRegistry,
  functionNotFoundError,
  resolveFunctionName,
  validateInvokePayload,
} from './lambda/validate-invocation.ts';

export type {
  AsyncConfig,
  FunctionSpec,
  InvocationResult,
  LambdaPorts,
  RoleCredentials,
} from './lambda/ports.ts';

/** Lambda in every Region of the sandbox. */
export interface LambdaRuntime {
  /**
   * Adds a function, or replaces the function with the same Region and name. The replaced function's idle workers are
   * stopped.
   */
  readonly deploy: (spec: FunctionSpec) => void;
  /** Deletes a function. Running invocations finish, and an event that is waiting for a retry is still retried. */
  readonly remove: (name: string, region: string) => void;
  readonly find: (nameOrArn: string, region: string) => FunctionSpec | undefined;
  readonly list: (region: string) => readonly FunctionSpec[];
  /** Throws `AwsError` if Lambda rejects the request. A function error is returned as a result. */
  readonly invoke: (invocation: Invocation) => Promise<InvocationResult>;
  /**
   * Initialises a worker for each of these functions, as far as the pool has room, without invoking them. The workers
   * start one at a time, so each can use the code that the previous ones compiled.
   */
  readonly warmUp: (specs: readonly FunctionSpec[]) => Promise<void>;
  /** Immediately kills all of a function's workers, even if they are busy. Returns the number of workers. */
  readonly kill: (nameOrArn: string, region?: string) => number;
  readonly idleness: InactivitySettings;
  /** Makes a function inactive. Its next invocation fails and reactivates it. */
  readonly deactivate: (name: string, region: string) => void;
  /** Lists the physical names and Regions of the running functions. Functions in an unreachable Region are omitted. */
  readonly listRunning: () => readonly string[];
  /**
   * Ends the functions' sleeps that are due after the clock was set forward. Resolves with the time until which those in
   * `listRunning` do nothing but sleep, so that the clock can go there without cutting a call short. That is 0 if one of
   * them is at work, and Infinity if there are none.
   */
  readonly wake: () => Promise<number>;
  /** Resolves once no asynchronous invocation is queued, running or waiting for a retry. */
  readonly drained: () => Promise<void>;
  /** Stops every worker. Running and waiting invocations are rejected. */
  readonly stop: () => Promise<void>;
}

const MAX_WORKERS = 8;

/**
 * Simulates Lambda with worker threads. Bundles run unmodified, and each worker has its own environment, deadline and
 * cold start.
 */
export const createLambdaRuntime = (ports: LambdaPorts): LambdaRuntime => {
  const { clock, account, uuid = randomUUID } = ports;
  const registry = createRegistry();
  const inactivityTracker = createInactivityTracker(clock);
  const blackouts = createBlackoutWaiter(ports.network);
  const { environment = (spec, logStream) => new FunctionWorker(spec, ports, logStream) } = ports;
  const start = (spec: FunctionSpec) => environment(spec, formatLogStreamName(clock.now(), uuid()));
  const { maxWorkers = MAX_WORKERS } = ports;
  const pool = createPool(start, maxWorkers);
  const activeAttempts = new Set<Attempt>();
  const invocationDependencies = { ports, pool, blackouts, running: activeAttempts };
  const events = new Set<Promise<void>>();
  let isStopped = false;

  const invoke: LambdaRuntime['invoke'] = async (invocation) => {
    const { functionName, region, callerRoleArn } = invocation;
    const name = resolveFunctionName(functionName, region);
    const spec = registry.get(region, name);
    if (!spec) throw functionNotFoundError({ region, account, name });
    const payload = validateInvokePayload(invocation);
    inactivityTracker.admit(spec);
    const requestId = uuid();
    const isCurrent = () => registry.isCurrent(spec);
    const attempt = { spec, requestId, payload, functionArn: spec.arn, current: isCurrent };
    if (invocation.invocationType === 'RequestResponse')
      return runInvocation(invocationDependencies, {
        ...attempt,
        nested: callerRoleArn !== undefined && registry.hasRole(callerRoleArn),
      });
    const event = { ...attempt, nested: false, acceptedAt: clock.now(), stopped: () => isStopped };
    // A waiting invocation is rejected when the sandbox stops, and there is no caller to report that to.
    const run = runEvent(invocationDependencies, event)
      .catch(() => {})
      .finally(() => events.delete(run));
    events.add(run);
    return { requestId, statusCode: 202, payload: '', executedVersion: '$LATEST', logTail: '' };
  };

  const isReachable = ({ spec }: { readonly spec: FunctionSpec }): boolean => !ports.network.isUnreachable(spec.region);
  const listAttempts = (): readonly Attempt[] => [...activeAttempts].filter(isReachable);

  const wake: LambdaRuntime['wake'] = async () => {
    const [attempts, workers] = [listAttempts(), pool.listBusy().filter(isReachable)];
    const times = await Promise.all(workers.map((worker) => worker.wake?.() ?? 0));
    const hasAskedAll = attempts.length === workers.length && listAttempts().every((each) => attempts.includes(each));
    return hasAskedAll ? Math.min(...times) : 0;
  };

  return {
    deploy: (spec) => {
      inactivityTracker.deployed(spec);
      const previousSpec = registry.put(spec);
      if (previousSpec) pool.retire(previousSpec);
    },
    remove: (name, region) => {
      const previousSpec = registry.remove(region, name);
      if (previousSpec) pool.retire(previousSpec);
    },
    find: (nameOrArn, region) => registry.get(region, resolveFunctionName(nameOrArn, region)),
    list: registry.inRegion,
    invoke,
    warmUp: async (specs) => {
      for (const spec of specs.slice(0, maxWorkers)) {
        const worker = await pool.acquire(spec, { nested: false });
        const { kind } = await worker.started;
        pool.release(worker, { reusable: kind === 'ready' });
      }
    },
    kill: (nameOrArn, region = parseFunctionRegion(nameOrArn)) => {
      const name = parseFunctionName(nameOrArn);
      return pool.kill(({ spec }) => spec.name === name && (region === undefined || spec.region === region));
    },
    idleness: inactivityTracker.idleness,
    deactivate: (name, region) => {
      const spec = registry.get(region, name);
      if (!spec) throw functionNotFoundError({ region, account, name });
      inactivityTracker.deactivate(spec);
    },
    listRunning: () => listAttempts().map(({ spec: { region, name } }) => `${name} in ${region}`),
    wake,
    drained: async () => {
      while (events.size > 0) await Promise.all(events);
    },
    stop: async () => {
      isStopped = true;
      blackouts.stop();
      await pool.stop();
    },
  };
};
