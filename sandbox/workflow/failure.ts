import type { Catcher, Retrier, State } from './definition.ts';

/** A state's failure. `Retry` and `Catch` match `error`; the catcher receives `text` as `Cause`. */
export class StateFailure extends Error {
  override readonly name = 'StateFailure';
  /** Absent if a Fail state does not specify an error. */
  readonly error: string | undefined;
  readonly text: string | undefined;

  constructor(error: string | undefined, text: string | undefined) {
    super(`${error ?? 'unnamed error'}: ${text ?? ''}`);
    this.error = error;
    this.text = text;
  }
}

export const createTimeoutFailure = (): StateFailure => new StateFailure('States.Timeout', undefined);

export const createHeartbeatFailure = (): StateFailure => new StateFailure('States.HeartbeatTimeout', undefined);

export const createDataLimitFailure = (state: string): StateFailure =>
  new StateFailure(
    'States.DataLimitExceeded',
    `The state/task '${state}' returned a result with a size exceeding the maximum number of bytes service limit.`,
  );

/**
 * The reason why an execution or branch ends without a state failing: it was stopped, it timed out, or another branch
 * failed.
 */
export class ExecutionEnd extends Error {
  override readonly name = 'ExecutionEnd';
  readonly status: 'ABORTED' | 'TIMED_OUT' | 'SIBLING_FAILED';
  readonly error: string | undefined;
  readonly text: string | undefined;

  constructor(
    status: ExecutionEnd['status'],
    { error, cause }: { error?: string | undefined; cause?: string | undefined } = {},
  ) {
    super(status);
    this.status = status;
    this.error = error;
    this.text = cause;
  }
}

/** `States.ALL` and `States.TaskFailed` never match these (Step Functions: "Handling errors", error names). */
const terminalErrors = new Set(['States.DataLimitExceeded', 'States.Runtime']);

const matches = (names: readonly string[], { error }: StateFailure, type: State['Type']): boolean => {
  if (error !== undefined && error !== 'States.Runtime' && names.includes(error)) return true;
  if (error !== undefined && terminalErrors.has(error)) return false;
  if (names.includes('States.ALL')) return true;
  return type === 'Task' && error !== 'States.Timeout' && names.includes('States.TaskFailed');
};

/** Tracks the attempts during one visit to a state. Each retrier has its own count, which is reset on each visit. */
export class Attempts {
  #used = new Map<Retrier, number>();

  /**
   * Returns the number of seconds to wait before retrying, or undefined to give up. `random` returns a number in [0, 1)
   * for `JitterStrategy: FULL`.
   */
  delaySeconds(state: State, failure: StateFailure, random: () => number): number | undefined {
    const retrier = state.Retry.find(({ ErrorEquals }) => matches(ErrorEquals, failure, state.Type));
    if (!retrier) return undefined;

    const retryCount = this.#used.get(retrier) ?? 0;
    if (retryCount >= retrier.MaxAttempts) return undefined;

    this.#used.set(retrier, retryCount + 1);
    const seconds = Math.min(
      retrier.IntervalSeconds * retrier.BackoffRate ** retryCount,
      retrier.MaxDelaySeconds ?? Infinity,
    );
    return retrier.JitterStrategy === 'FULL' ? seconds * random() : seconds;
  }

  /** The number of retries so far in this visit: `$$.State.RetryCount`. */
  get count(): number {
    return [...this.#used.values()].reduce((sum, retryCount) => sum + retryCount, 0);
  }
}

/** The first catcher that matches this failure. */
export const findCatcher = (state: State, failure: StateFailure): Catcher | undefined =>
  state.Catch.find(({ ErrorEquals }) => matches(ErrorEquals, failure, state.Type));
