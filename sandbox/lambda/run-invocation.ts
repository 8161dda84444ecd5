import { sleep } from '../clock.ts';
import { inferPause, parsePayloadConnections } from './connections.ts';
import type { BlackoutWaiter } from './network.ts';
import {
  buildExitOutcome,
  buildLambdaMetrics,
  buildResultOutcome,
  buildTimeoutOutcome,
  type InvocationOutcome,
  openLog,
} from './outcome.ts';
import type { Pool } from './pool.ts';
import type { EnvironmentResult, ExecutionEnvironment, FunctionSpec, InvocationResult, LambdaPorts } from './ports.ts';

/** Lambda's defaults: https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-error-handling.html */
const RETRIES = 2;
const MAXIMUM_AGE_SECONDS = 21_600;
const RETRY_DELAYS_MS = [60_000, 120_000];

type DropCondition = 'RetriesExhausted' | 'EventAgeExceeded';

/**
 * Processes an asynchronous event. After a failure, the function is retried as often as its configuration allows, and
 * the event is then counted as dropped. Every attempt has the same request id.
 */
export const runEvent = async (
  dependencies: InvocationDependencies & { ports: Pick<LambdaPorts, 'retryDelaysMs'> },
  event: Attempt & { readonly acceptedAt: number; readonly stopped: () => boolean },
): Promise<void> => {
  const { clock, retryDelaysMs = RETRY_DELAYS_MS } = dependencies.ports;
  const { maximumRetryAttempts = RETRIES, maximumEventAgeSeconds = MAXIMUM_AGE_SECONDS } = event.spec.asyncConfig ?? {};
  const expiresAt = event.acceptedAt + maximumEventAgeSeconds * 1000;
  for (let attempts = 1; ; attempts += 1) {
    await dependencies.blackouts.waitForRecovery(event.spec.region);
    if (clock.now() > expiresAt)
      return dropEvent(dependencies, event, { condition: 'EventAgeExceeded', attempts: attempts - 1 });
    const result = await runInvocation(dependencies, event);
    if (!result.functionError || event.stopped()) return;
    if (attempts > maximumRetryAttempts)
      return dropEvent(dependencies, event, { condition: 'RetriesExhausted', attempts });
    const delayMs = retryDelaysMs[attempts - 1] ?? retryDelaysMs.at(-1) ?? 0;
    if (clock.now() + delayMs > expiresAt)
      return dropEvent(dependencies, event, { condition: 'EventAgeExceeded', attempts });
    await sleep(clock, delayMs);
    if (event.stopped()) return;
  }
};

const dropEvent = (
  { ports }: InvocationDependencies,
  { spec: { name, region }, requestId }: Attempt,
  { condition, attempts }: { condition: DropCondition; attempts: number },
): void => {
  const detail = { phase: 'dropped', requestId, condition, attempts };
  ports.history.append({ kind: 'function', region, name, detail });
  ports.publish?.(region, buildLambdaMetrics(name, { AsyncEventsDropped: 1 }));
};

/**
 * "The Init phase is limited to 10 seconds". A slower one does not fail the invocation: Lambda runs it again within the
 * function's timeout. The sandbox lets it continue for that long instead.
 * https://docs.aws.amazon.com/lambda/latest/dg/lambda-runtime-environment.html
 */
const INIT_LIMIT_MS = 10_000;

export interface InvocationDependencies {
  readonly ports: Pick<LambdaPorts, 'clock' | 'history' | 'log' | 'publish'>;
  readonly pool: Pool<ExecutionEnvironment>;
  readonly blackouts: BlackoutWaiter;
  /** The attempts that are in progress, including their cold start. */
  readonly running: Set<Attempt>;
}

export interface Attempt {
  readonly spec: FunctionSpec;
  readonly requestId: string;
  readonly payload: string;
  readonly functionArn: string;
  readonly nested: boolean;
  /** Whether this version of the function is still deployed. Its worker only stays warm if it is. */
  readonly current: () => boolean;
}

/**
 * Runs a function once. Resolves regardless of what the function does. In an unreachable Region, it only starts after
 * the Region recovers.
 */
export const runInvocation = async (
  dependencies: InvocationDependencies,
  attempt: Attempt,
): Promise<InvocationResult> => {
  await dependencies.blackouts.waitForRecovery(attempt.spec.region);
  dependencies.running.add(attempt);
  try {
    return await runAttempt(dependencies, attempt);
  } finally {
    dependencies.running.delete(attempt);
  }
};

const runAttempt = async (dependencies: InvocationDependencies, attempt: Attempt): Promise<InvocationResult> => {
  const { ports, pool } = dependencies;
  const { spec, requestId } = attempt;
  const { name, region } = spec;
  const worker = await pool.acquire(spec, attempt);
  const recordPhase = (phase: string, detail: object): void =>
    ports.history.append({ kind: 'function', region, name, detail: { phase, requestId, ...detail } });
  const log = openLog(ports.log, { spec, logStream: worker.logStream, requestId });
  worker.onLine = log.line;

  const isColdStart = worker.invocations === 0;
  const initStartedAt = ports.clock.now();
  const initLimitMs = INIT_LIMIT_MS + spec.timeoutMs;
  const initResult = isColdStart ? await withTimeout(ports, { work: worker.started, ms: initLimitMs }) : undefined;
  const startedAt = ports.clock.now();
  if (isColdStart) recordPhase('cold', { initMs: startedAt - initStartedAt });
  log.start();
  const connections = parsePayloadConnections(attempt.payload);
  recordPhase('start', { cold: isColdStart, ...(connections.length > 0 && { connections }) });
  const outcome = await awaitOutcome(dependencies, { attempt, worker, started: initResult });
  const durationMs = ports.clock.now() - startedAt;
  const { heapMb, functionError, payload } = outcome;
  log.end({ durationMs, heapMb, note: outcome.note, ...(isColdStart && { initMs: startedAt - initStartedAt }) });
  const failure = functionError && { functionError, error: payload.slice(0, 1000) };
  recordPhase('end', { durationMs, heapMb, ...failure, ...inferPause(attempt.payload, payload) });
  // A success publishes 0 errors.
  ports.publish?.(region, buildLambdaMetrics(name, { Invocations: 1, Errors: functionError === undefined ? 0 : 1 }));
  worker.onLine = () => {};
  pool.release(worker, { reusable: outcome.reusable && attempt.current() });
  return {
    requestId,
    statusCode: 200,
    payload,
    executedVersion: '$LATEST',
    ...(functionError && { functionError }),
    // Computed lazily, because few callers need it.
    get logTail() {
      return log.tail();
    },
  };
};

type TimedOut = 'late';

const awaitOutcome = async (
  { ports, blackouts }: InvocationDependencies,
  {
    attempt,
    worker,
    started: initResult,
  }: { attempt: Attempt; worker: ExecutionEnvironment; started: EnvironmentResult | TimedOut | undefined },
): Promise<InvocationOutcome> => {
  const { spec, requestId, payload, functionArn } = attempt;
  const toTimeout = (): InvocationOutcome =>
    buildTimeoutOutcome(requestId, { now: ports.clock.now(), timeoutMs: spec.timeoutMs });
  if (initResult === 'late') return toTimeout();
  if (initResult && initResult.kind !== 'ready') return toOutcome(initResult, requestId);
  const remainingMs = spec.timeoutMs;
  const run = worker.run({ requestId, payload, remainingMs, functionArn, traceId: toTraceId(requestId) });
  // A function's result cannot leave an unreachable Region. It arrives after the blackout, unless the deadline passes
  // first.
  const deliveredResult = run.then(async (result) => {
    await blackouts.waitForRecovery(spec.region);
    return result;
  });
  const result = await withTimeout(ports, { work: deliveredResult, ms: spec.timeoutMs });
  return result === 'late' ? toTimeout() : toOutcome(result, requestId);
};

const toOutcome = (result: EnvironmentResult, requestId: string): InvocationOutcome => {
  if (result.kind === 'result') return buildResultOutcome(result);
  if (result.kind === 'failure')
    return { payload: result.payload, functionError: 'Unhandled', heapMb: result.heapMb, reusable: !result.fatal };
  return buildExitOutcome(requestId, result.kind === 'exit' ? result : { code: 1, killed: false });
};

const withTimeout = <T>(
  { clock }: Pick<LambdaPorts, 'clock'>,
  { work: promise, ms }: { work: Promise<T>; ms: number },
): Promise<T | TimedOut> =>
  new Promise((resolve) => {
    const cancel = clock.after(ms, () => resolve('late'));
    promise.then((value) => {
      cancel();
      resolve(value);
    });
  });

const toTraceId = (requestId: string): string => {
  const digits = requestId.replaceAll('-', '').padEnd(32, '0');
  return `Root=1-${digits.slice(0, 8)}-${digits.slice(8, 32)};Parent=${digits.slice(0, 16)};Sampled=0`;
};
