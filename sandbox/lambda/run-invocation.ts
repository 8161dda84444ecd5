import { sleep } from '../clock.ts';
import { connectionsIn, pauseIn } from './connections.ts';
import type { BlackoutWaiter } from './network.ts';
import { answered, exited, type Outcome, openLog, ownMetrics, timedOut } from './outcome.ts';
import type { Pool } from './pool.ts';
import type { Ending, ExecutionEnvironment, FunctionSpec, InvocationResult, LambdaPorts } from './ports.ts';

/** Lambda's defaults: https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-error-handling.html */
const RETRIES = 2;
const MAXIMUM_AGE_SECONDS = 21_600;
const RETRY_DELAYS_MS = [60_000, 120_000];

type Condition = 'RetriesExhausted' | 'EventAgeExceeded';

/**
 * Processes an asynchronous event. After a failure, the function is retried as often as its configuration allows, and
 * the event is then counted as dropped. Every attempt has the same request id.
 */
export const runEvent = async (
  parts: InvocationParts & { ports: Pick<LambdaPorts, 'retryDelaysMs'> },
  event: Attempt & { readonly acceptedAt: number; readonly stopped: () => boolean },
): Promise<void> => {
  const { clock, retryDelaysMs = RETRY_DELAYS_MS } = parts.ports;
  const { maximumRetryAttempts = RETRIES, maximumEventAgeSeconds = MAXIMUM_AGE_SECONDS } = event.spec.asyncConfig ?? {};
  const expiresAt = event.acceptedAt + maximumEventAgeSeconds * 1000;
  for (let attempts = 1; ; attempts += 1) {
    await parts.blackouts.untilOver(event.spec.region);
    if (clock.now() > expiresAt) return giveUp(parts, event, { condition: 'EventAgeExceeded', attempts: attempts - 1 });
    const result = await runInvocation(parts, event);
    if (!result.functionError || event.stopped()) return;
    if (attempts > maximumRetryAttempts) return giveUp(parts, event, { condition: 'RetriesExhausted', attempts });
    const delayMs = retryDelaysMs[attempts - 1] ?? retryDelaysMs.at(-1) ?? 0;
    if (clock.now() + delayMs > expiresAt) return giveUp(parts, event, { condition: 'EventAgeExceeded', attempts });
    await sleep(clock, delayMs);
    if (event.stopped()) return;
  }
};

const giveUp = (
  { ports }: InvocationParts,
  { spec: { name, region }, requestId }: Attempt,
  { condition, attempts }: { condition: Condition; attempts: number },
): void => {
  const detail = { phase: 'dropped', requestId, condition, attempts };
  ports.history.append({ kind: 'function', region, name, detail });
  ports.publish?.(region, ownMetrics(name, { AsyncEventsDropped: 1 }));
};

/**
 * "The Init phase is limited to 10 seconds":
 * https://docs.aws.amazon.com/lambda/latest/dg/lambda-runtime-environment.html
 */
const INIT_LIMIT_MS = 10_000;

export interface InvocationParts {
  readonly ports: Pick<LambdaPorts, 'clock' | 'history' | 'log' | 'publish'>;
  readonly pool: Pool<ExecutionEnvironment>;
  readonly blackouts: BlackoutWaiter;
  /** The attempts that are in progress, including their cold start. */
  readonly working: Set<Attempt>;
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
export const runInvocation = async (parts: InvocationParts, attempt: Attempt): Promise<InvocationResult> => {
  await parts.blackouts.untilOver(attempt.spec.region);
  parts.working.add(attempt);
  try {
    return await work(parts, attempt);
  } finally {
    parts.working.delete(attempt);
  }
};

const work = async (parts: InvocationParts, attempt: Attempt): Promise<InvocationResult> => {
  const { ports, pool } = parts;
  const { spec, requestId } = attempt;
  const { name, region } = spec;
  const worker = await pool.acquire(spec, attempt);
  const note = (phase: string, detail: object): void =>
    ports.history.append({ kind: 'function', region, name, detail: { phase, requestId, ...detail } });
  const log = openLog(ports.log, { spec, logStream: worker.logStream, requestId });
  worker.onLine = log.line;

  const cold = worker.invocations === 0;
  const bornAt = ports.clock.now();
  const started = cold ? await within(ports, { work: worker.started, ms: INIT_LIMIT_MS }) : undefined;
  const startedAt = ports.clock.now();
  if (cold) note('cold', { initMs: startedAt - bornAt });
  log.start();
  const connections = connectionsIn(attempt.payload);
  note('start', { cold, ...(connections.length > 0 && { connections }) });
  const outcome = await finish(parts, { attempt, worker, started });
  const durationMs = ports.clock.now() - startedAt;
  const { heapMb, functionError, payload } = outcome;
  log.end({ durationMs, heapMb, note: outcome.note, ...(cold && { initMs: startedAt - bornAt }) });
  const failure = functionError && { functionError, error: payload.slice(0, 1000) };
  note('end', { durationMs, heapMb, ...failure, ...pauseIn(attempt.payload, payload) });
  // A success publishes 0 errors.
  ports.publish?.(region, ownMetrics(name, { Invocations: 1, Errors: functionError === undefined ? 0 : 1 }));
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

type Late = 'late';

const finish = async (
  { ports, blackouts }: InvocationParts,
  { attempt, worker, started }: { attempt: Attempt; worker: ExecutionEnvironment; started: Ending | Late | undefined },
): Promise<Outcome> => {
  const { spec, requestId, payload, functionArn } = attempt;
  const late = (): Outcome => timedOut(requestId, { now: ports.clock.now(), timeoutMs: spec.timeoutMs });
  if (started === 'late') return late();
  if (started && started.kind !== 'ready') return outcomeOf(started, requestId);
  const remainingMs = spec.timeoutMs;
  const run = worker.run({ requestId, payload, remainingMs, functionArn, traceId: traceIdOf(requestId) });
  // A function's result cannot leave an unreachable Region. It arrives after the blackout, unless the deadline passes
  // first.
  const heard = run.then(async (ending) => {
    await blackouts.untilOver(spec.region);
    return ending;
  });
  const ending = await within(ports, { work: heard, ms: spec.timeoutMs });
  return ending === 'late' ? late() : outcomeOf(ending, requestId);
};

const outcomeOf = (ending: Ending, requestId: string): Outcome => {
  if (ending.kind === 'result') return answered(ending);
  if (ending.kind === 'failure')
    return { payload: ending.payload, functionError: 'Unhandled', heapMb: ending.heapMb, reusable: !ending.fatal };
  return exited(requestId, ending.kind === 'exit' ? ending : { code: 1, killed: false });
};

const within = <T>(
  { clock }: Pick<LambdaPorts, 'clock'>,
  { work, ms }: { work: Promise<T>; ms: number },
): Promise<T | Late> =>
  new Promise((resolve) => {
    const cancel = clock.after(ms, () => resolve('late'));
    work.then((value) => {
      cancel();
      resolve(value);
    });
  });

const traceIdOf = (requestId: string): string => {
  const digits = requestId.replaceAll('-', '').padEnd(32, '0');
  return `Root=1-${digits.slice(0, 8)}-${digits.slice(8, 32)};Parent=${digits.slice(0, 16)};Sampled=0`;
};
