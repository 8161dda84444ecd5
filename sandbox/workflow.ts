/**
 * Runs a Standard execution of an ASL definition (JSONPath).
 *
 * aws-local-stepfunctions 3 evaluates the individual states: paths, payload templates, intrinsic functions, choice
 * rules and result paths. This module implements the features that the library lacks or handles differently from Step
 * Functions:
 * - the full `$$` object, with `$$.Execution.Input` inside branches and `$$.Task.Token` (the library only has what it
 *   is given);
 * - `lambda:invoke`, `lambda:invoke.waitForTaskToken`, `sns:publish`, `HeartbeatSeconds`, and Step Functions errors and
 *   causes;
 * - no 60 s limit for a Task without `TimeoutSeconds`;
 * - `Retry` and `Catch`: they wait on the sandbox's clock, `States.TaskFailed` never matches `States.Timeout`, and
 *   `States.ALL` never matches `States.DataLimitExceeded` or `States.Runtime`;
 * - `ResultPath: "$"` (the library would write a key named `$`), and a Fail state without `Error`;
 * - the 256 KiB limit, cancelling the other branches of a failed Parallel state, and StopExecution;
 * - the event history;
 * - redrives: a state that reruns is entered again in the history, and `$$.Execution` counts the redrive.
 *
 * Not supported: Map, JSONata, variables, activities, and resources other than Lambda functions and SNS. A Pass state
 * whose `Result` is `null`, `false`, `0` or `""` passes its input through.
 */

import { parseJson } from './workflow/dataflow.ts';
import type { Definition, WorkflowPorts } from './workflow/definition.ts';
import { EventChain, EventLog, Progress } from './workflow/events.ts';
import { ExecutionEnd, StateFailure } from './workflow/failure.ts';
import { runStates } from './workflow/states.ts';

export {
  type Definition,
  parseDefinition,
  type TaskInvocation,
  type WorkflowPorts,
} from './workflow/definition.ts';
export { TaskTokens } from './workflow/tokens.ts';

interface ExecutionSpec {
  readonly definition: Definition;
  readonly region: string;
  readonly roleArn: string;
  readonly stateMachine: { readonly arn: string; readonly name: string };
  readonly execution: { readonly arn: string; readonly name: string };
  /** JSON text. */
  readonly input: string;
}

/** The outcome of an execution. As in DescribeExecution, a timeout has no error or cause. */
export type ExecutionOutcome =
  | { readonly status: 'SUCCEEDED'; readonly output: string }
  | {
      readonly status: 'FAILED' | 'ABORTED' | 'TIMED_OUT';
      readonly error?: string | undefined;
      readonly cause?: string | undefined;
    };

export interface Execution {
  readonly log: EventLog;
  /** Never rejects. */
  readonly settled: Promise<ExecutionOutcome>;
  /**
   * Immediately ends the execution as ABORTED. Functions that it invoked keep running. Has no effect if the execution
   * has already ended.
   */
  readonly abort: (reason?: { error?: string | undefined; cause?: string | undefined }) => void;
  /**
   * Resumes an unsuccessful execution from the state that did not succeed, with the same input and history and a fresh
   * TimeoutSeconds. The caller must check that a redrive is allowed.
   */
  readonly redrive: () => Execution;
}

/** Starts an execution. */
export const runExecution = (spec: ExecutionSpec, ports: WorkflowPorts): Execution => {
  const log = new EventLog(ports.clock);
  const details = { executionStartedEventDetails: { input: spec.input, roleArn: spec.roleArn } };
  new EventChain(log).add('ExecutionStarted', details);
  return startAttempt(spec, ports, { log, progress: new Progress(), startedAt: ports.clock.now(), redrives: 0 });
};

/** The state that an execution retains across redrives. */
interface RetainedState {
  readonly log: EventLog;
  readonly progress: Progress;
  readonly startedAt: number;
  readonly redrives: number;
}

const startAttempt = (spec: ExecutionSpec, ports: WorkflowPorts, retainedState: RetainedState): Execution => {
  const { log } = retainedState;
  const eventChain = new EventChain(log, log.events.length);
  const abortController = new AbortController();
  const seconds = spec.definition.TimeoutSeconds;
  const cancelTimeout =
    seconds === undefined
      ? () => {}
      : ports.clock.after(seconds * 1_000, () => abortController.abort(new ExecutionEnd('TIMED_OUT')));

  const settled = runToCompletion(spec, { ...ports, ...retainedState, eventChain, signal: abortController.signal });
  return {
    log,
    settled: settled.finally(cancelTimeout),
    abort: (reason) => abortController.abort(new ExecutionEnd('ABORTED', reason)),
    redrive: () => {
      const redrives = retainedState.redrives + 1;
      const redriveChain = new EventChain(log, log.events.length);
      redriveChain.add('ExecutionRedriven', { executionRedrivenEventDetails: { redriveCount: redrives } });
      return startAttempt(spec, ports, { ...retainedState, redrives });
    },
  };
};

interface Run extends WorkflowPorts, RetainedState {
  readonly eventChain: EventChain;
  readonly signal: AbortSignal;
}

const runToCompletion = async (spec: ExecutionSpec, run: Run): Promise<ExecutionOutcome> => {
  const context = {
    Execution: {
      Id: spec.execution.arn,
      Input: parseJson(spec.input),
      Name: spec.execution.name,
      RoleArn: spec.roleArn,
      StartTime: new Date(run.startedAt).toISOString(),
      RedriveCount: run.redrives,
      ...(run.redrives > 0 && { RedriveTime: new Date(run.clock.now()).toISOString() }),
    },
    StateMachine: { Id: spec.stateMachine.arn, Name: spec.stateMachine.name },
  };
  try {
    const output = JSON.stringify(
      await runStates(
        spec.definition,
        parseJson(spec.input),
        {
          ports: run,
          region: spec.region,
          roleArn: spec.roleArn,
          stateMachineArn: spec.stateMachine.arn,
          context,
          signal: run.signal,
          eventChain: run.eventChain,
        },
        run.progress,
      ),
    );
    run.eventChain.add('ExecutionSucceeded', { executionSucceededEventDetails: { output } });
    return { status: 'SUCCEEDED', output };
  } catch (reason) {
    return toFailureOutcome(reason, new EventChain(run.log, run.log.events.length));
  }
};

const toFailureOutcome = (reason: unknown, eventChain: EventChain): ExecutionOutcome => {
  if (reason instanceof StateFailure) {
    const details = { error: reason.error, cause: reason.text };
    eventChain.add('ExecutionFailed', { executionFailedEventDetails: details });
    return { status: 'FAILED', ...details };
  }
  if (reason instanceof ExecutionEnd && reason.status === 'TIMED_OUT') {
    eventChain.add('ExecutionTimedOut', { executionTimedOutEventDetails: {} });
    return { status: 'TIMED_OUT' };
  }
  const details =
    reason instanceof ExecutionEnd
      ? { error: reason.error, cause: reason.text }
      : { error: 'States.Runtime', cause: `the sandbox failed: ${reason}` };
  eventChain.add('ExecutionAborted', { executionAbortedEventDetails: details });
  return { status: 'ABORTED', ...details };
};
