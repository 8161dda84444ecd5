import { AwsError } from '../aws/service.ts';
import type { Clock } from '../clock.ts';
import { exceedsPayloadLimit, type Json, parseJson, runDataflow, type Visit } from './dataflow.ts';
import type { State } from './definition.ts';
import { StateFailure } from './failure.ts';

/** A task that is waiting for its result. */
interface WaitingTask {
  readonly stateMachineArn: string;
  readonly succeed: (output: Json) => void;
  readonly fail: (failure: StateFailure) => void;
  readonly heartbeat: () => void;
}

const taskTimedOutError = () => new AwsError('TaskTimedOut', "Task Timed Out: 'Provided task does not exist anymore'");

/** The task tokens of one Region. A token can complete its task once, and is invalid afterwards. */
export class TaskTokens {
  readonly #waiting = new Map<string, WaitingTask>();
  readonly #ended = new Set<string>();
  readonly #random: () => number;

  constructor(random: () => number) {
    this.#random = random;
  }

  /** Creates a token that cannot be guessed from other tokens. */
  create(): string {
    const bytes = Uint8Array.from({ length: 96 }, () => Math.floor(this.#random() * 256));
    return `AQC${Buffer.from(bytes).toString('base64')}`;
  }

  /** Registers a waiting task. Anyone with the token can complete the task until the returned function is called. */
  open(token: string, task: WaitingTask): () => void {
    this.#waiting.set(token, task);
    return () => {
      this.#waiting.delete(token);
      this.#ended.add(token);
    };
  }

  /** Returns the ARN of the state machine whose execution is waiting for this token, or undefined if there is none. */
  stateMachineOf(token: string): string | undefined {
    return this.#waiting.get(token)?.stateMachineArn;
  }

  succeed(token: string, output: string): void {
    const task = this.#find(token);
    if (exceedsPayloadLimit(output))
      throw new AwsError('InvalidOutput', "Invalid Output: 'Output exceeds the maximum size'");
    task.succeed(readOutput(output));
  }

  fail(token: string, { error, cause }: { error?: string | undefined; cause?: string | undefined }): void {
    this.#find(token).fail(new StateFailure(error, cause));
  }

  heartbeat(token: string): void {
    this.#find(token).heartbeat();
  }

  #find(token: string): WaitingTask {
    const task = this.#waiting.get(token);
    if (task) return task;
    if (this.#ended.has(token)) throw taskTimedOutError();
    if (/^AQC[A-Za-z0-9+/=]{40,}$/.test(token))
      throw new AwsError('TaskDoesNotExist', "Task Does Not Exist: 'Provided task does not exist'");
    throw new AwsError('InvalidToken', "Invalid Token: 'Invalid token'");
  }
}

const readOutput = (output: string): Json => {
  try {
    return parseJson(output);
  } catch {
    throw new AwsError('InvalidOutput', `Invalid Output: 'Could not parse output as JSON'`);
  }
};

/** Runs a Wait state on the sandbox's clock. Returns its input. */
export const runWait = async (state: State, { input, context, scope }: Visit): Promise<Json> => {
  const { Seconds, SecondsPath, Timestamp, TimestampPath, InputPath, OutputPath } = state;
  const Parameters = {
    'input.$': '$',
    seconds: Seconds,
    'seconds.$': SecondsPath,
    timestamp: Timestamp,
    'timestamp.$': TimestampPath,
  };
  const perform = async (resolved: Json): Promise<Json> => {
    const fields = new Map(Object.entries(resolved ?? {}));
    await pause(scope.ports.clock, getWaitMs(fields, scope.ports.clock.now()), scope.signal);
    return fields.get('input') ?? null;
  };
  return await runDataflow({ Type: 'Task', InputPath, OutputPath, Parameters }, input, { context, perform });
};

const getWaitMs = (fields: ReadonlyMap<string, Json>, now: number): number => {
  const seconds = fields.get('seconds');
  if (seconds === undefined) return Math.max(0, Date.parse(String(fields.get('timestamp'))) - now);
  if (typeof seconds === 'number' && Number.isInteger(seconds) && seconds >= 0) return seconds * 1_000;
  throw new StateFailure('States.Runtime', `The wait of ${JSON.stringify(seconds)} seconds is not a whole number.`);
};

/** Resolves after `ms` on the clock, or rejects with the signal's reason as soon as it aborts. */
export const pause = (clock: Clock, ms: number, signal: AbortSignal): Promise<void> =>
  createAbortablePromise(signal, (resolve) => clock.after(ms, () => resolve()));

/** Settles with `promise`, or rejects with the signal's reason if it aborts first. */
export const raceWithAbort = <T>(promise: Promise<T>, signal: AbortSignal): Promise<T> =>
  createAbortablePromise<T>(signal, (resolve, reject) => {
    promise.then(resolve, reject);
    return () => {};
  });

/**
 * Creates a promise that `begin` settles. If the signal aborts first, the promise rejects with the signal's reason and
 * the function that `begin` returned is called.
 */
export const createAbortablePromise = <T>(
  signal: AbortSignal,
  begin: (resolve: (value: T) => void, reject: (reason: unknown) => void) => () => void,
): Promise<T> =>
  new Promise((resolve, reject) => {
    if (signal.aborted) return reject(signal.reason);

    const abort = () => {
      cancel();
      reject(signal.reason);
    };
    const withCleanup =
      <A>(settle: (value: A) => void) =>
      (value: A) => {
        signal.removeEventListener('abort', abort);
        settle(value);
      };
    const cancel = begin(withCleanup(resolve), withCleanup(reject));
    signal.addEventListener('abort', abort, { once: true });
  });
