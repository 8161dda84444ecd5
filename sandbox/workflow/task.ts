import { AwsError } from '../aws/service.ts';
import { exceedsPayloadLimit, type Json, parseJson, runDataflow, type Visit } from './dataflow.ts';
import type { State, WorkflowPorts } from './definition.ts';
import { createTaskEventWriter, type TaskEventWriter } from './events.ts';
import { createDataLimitFailure, createHeartbeatFailure, createTimeoutFailure, StateFailure } from './failure.ts';
import { readCall, readResult, type TaskCall, toFunctionFailure, toInvokeFailure, wrapResult } from './lambda-call.ts';
import { createAbortablePromise, raceWithAbort } from './tokens.ts';

/**
 * Runs a Task state by invoking its function. With `.waitForTaskToken`, it then waits for a callback with the token.
 */
export const runTask = async (state: State, visit: Visit): Promise<Json> => {
  const { Parameters, TimeoutSeconds, TimeoutSecondsPath, HeartbeatSeconds, HeartbeatSecondsPath, ...fields } = state;
  const wrappedParameters = {
    ...(Parameters === undefined ? { 'task.$': '$' } : { task: Parameters }),
    timeout: TimeoutSeconds,
    'timeout.$': TimeoutSecondsPath,
    heartbeat: HeartbeatSeconds,
    'heartbeat.$': HeartbeatSecondsPath,
  };
  const perform = (resolvedFields: Json) =>
    performTask(state.Resource ?? '', new Map(Object.entries(resolvedFields ?? {})), visit);
  return await runDataflow({ ...fields, Parameters: wrappedParameters }, visit.input, {
    context: visit.context,
    perform,
  });
};

const performTask = async (
  resource: string,
  resolvedFields: ReadonlyMap<string, Json>,
  visit: Visit,
): Promise<Json> => {
  const limits = {
    timeout: parsePositiveSeconds(resolvedFields.get('timeout')),
    heartbeat: parsePositiveSeconds(resolvedFields.get('heartbeat')),
  };
  const call = readCall(resource, resolvedFields.get('task') ?? null);
  if (exceedsPayloadLimit(call.payload)) throw createDataLimitFailure(visit.name);

  const events = createTaskEventWriter(call, visit.scope);
  events.scheduled(limits);
  const deadlines = new Deadlines(visit, limits);
  try {
    const output = await raceWithAbort(executeCall(call, visit, { events, deadlines }), deadlines.signal);
    const text = JSON.stringify(output);
    if (exceedsPayloadLimit(text)) throw createDataLimitFailure(visit.name);
    events.succeeded(text);
    return output;
  } catch (reason) {
    if (visit.scope.signal.aborted) events.aborted();
    else if (reason instanceof StateFailure) events.failed(reason);
    throw reason;
  } finally {
    deadlines.end();
  }
};

const parsePositiveSeconds = (seconds: Json | undefined): number | undefined => {
  if (seconds === undefined) return undefined;
  if (typeof seconds === 'number' && Number.isInteger(seconds) && seconds > 0) return seconds;
  throw new StateFailure(
    'States.Runtime',
    `The timeout of ${JSON.stringify(seconds)} seconds is not a positive integer.`,
  );
};

interface AttemptContext {
  readonly events: TaskEventWriter;
  readonly deadlines: Deadlines;
}

const executeCall = async (
  call: TaskCall,
  { scope, context }: Visit,
  { events, deadlines }: AttemptContext,
): Promise<Json> => {
  const token = call.waits ? getTaskToken(context) : undefined;
  const callback = token === undefined ? undefined : waitForCallback(token, scope, deadlines);
  callback?.catch(() => {});

  const { functionName, payload } = call;
  events.started();
  const { region, roleArn } = scope;
  if (call.service === 'sns') return parseJson(await publish(scope.ports, { region, roleArn, message: payload }));
  const result = await scope.ports
    .invoke({ functionName, payload, region, roleArn })
    .catch((error: unknown) => Promise.reject(toInvokeFailure(error)));
  if (result.functionError) throw toFunctionFailure(result.payload);

  if (callback) {
    events.submitted(JSON.stringify(wrapResult(result)));
    return await callback;
  }
  return call.optimized ? wrapResult(result) : readResult(result);
};

const publish = async (
  { notify }: Visit['scope']['ports'],
  publication: Parameters<NonNullable<WorkflowPorts['notify']>>[0],
): Promise<string> => {
  if (!notify) throw new StateFailure('States.Runtime', 'SNS is not available in this simulation.');
  try {
    return await notify(publication);
  } catch (error) {
    throw error instanceof AwsError ? new StateFailure(`SNS.${error.code}`, error.message) : error;
  }
};

const getTaskToken = (context: Visit['context']): string =>
  String(new Map(Object.entries(context.Task ?? {})).get('Token'));

/** The callback can arrive before the function that received the token has returned. */
const waitForCallback = (token: string, scope: Visit['scope'], deadlines: Deadlines): Promise<Json> =>
  createAbortablePromise(deadlines.over, (resolve, reject) => {
    const close = scope.ports.tokens.open(token, {
      stateMachineArn: scope.stateMachineArn,
      succeed: (output) => {
        close();
        resolve(output);
      },
      fail: (failure) => {
        close();
        reject(failure);
      },
      heartbeat: () => deadlines.recordHeartbeat(),
    });
    return close;
  });

/** Enforces `TimeoutSeconds` and `HeartbeatSeconds` for one attempt. */
class Deadlines {
  /** Aborts with the cause: a timeout, a missed heartbeat, or the abort reason of the scope's signal. */
  readonly signal: AbortSignal;
  /** Aborts when `signal` does, and also when the attempt ends in any other way. */
  readonly over: AbortSignal;
  readonly #clock: Visit['scope']['ports']['clock'];
  readonly #heartbeat: number | undefined;
  readonly #missed = new AbortController();
  readonly #ended = new AbortController();
  readonly #cancelTimeout: () => void;
  #cancelHeartbeat = () => {};

  constructor({ scope }: Visit, limits: { timeout: number | undefined; heartbeat: number | undefined }) {
    this.#clock = scope.ports.clock;
    this.#heartbeat = limits.heartbeat;
    this.signal = AbortSignal.any([scope.signal, this.#missed.signal]);
    this.over = AbortSignal.any([this.signal, this.#ended.signal]);
    this.#cancelTimeout = this.#after(limits.timeout, createTimeoutFailure);
    this.recordHeartbeat();
  }

  recordHeartbeat(): void {
    this.#cancelHeartbeat();
    this.#cancelHeartbeat = this.#after(this.#heartbeat, createHeartbeatFailure);
  }

  end(): void {
    this.#cancelTimeout();
    this.#cancelHeartbeat();
    // An explicit reason avoids the exception that `abort` would create otherwise.
    this.#ended.abort('ended');
  }

  #after(seconds: number | undefined, failure: () => StateFailure): () => void {
    if (seconds === undefined) return () => {};
    return this.#clock.after(seconds * 1_000, () => this.#missed.abort(failure()));
  }
}
