import type { HistoryEventType } from '@aws-sdk/client-sfn';
import {
  evaluateChoice,
  exceedsPayloadLimit,
  type Json,
  resolvePayloadTemplate,
  runDataflow,
  type Scope,
  type Visit,
} from './dataflow.ts';
import type { Branch, State } from './definition.ts';
import { Progress } from './events.ts';
import { Attempts, createDataLimitFailure, ExecutionEnd, findCatcher, StateFailure } from './failure.ts';
import { runTask } from './task.ts';
import { pause, raceWithAbort, runWait } from './tokens.ts';

/** The transition out of a state. Without `next`, the sequence ends. */
interface Step {
  readonly next?: string | undefined;
  readonly output: Json;
  /** The state failed, and `next` comes from a catcher. */
  readonly caught?: true;
}

/**
 * Runs a sequence of states to completion, either from the start or from the position in `progress`. Rejects with
 * `StateFailure` or with the abort reason of the scope's signal.
 */
export const runStates = async (sequence: Branch, input: Json, scope: Scope, progress: Progress): Promise<Json> => {
  if (progress.ended) return progress.ended.output;
  let isResumed = progress.at !== undefined;
  let step: Step = { next: progress.at?.name ?? sequence.StartAt, output: progress.at?.input ?? input };
  while (step.next !== undefined) {
    const state = sequence.States[step.next];
    if (!state) throw new StateFailure('States.Runtime', `there is no state named ${step.next}`);
    progress.enter(step.next, step.output, { resumed: isResumed });
    isResumed = false;
    await raceWithAbort(scope.ports.waitUntilReachable(), scope.signal);
    step = await visit(state, { name: step.next, input: step.output, scope, progress });
  }
  progress.end(step.output);
  return step.output;
};

const visit = async (state: State, { name, input, scope, progress }: Omit<Visit, 'context'>): Promise<Step> => {
  const enteredAt = new Date(scope.ports.clock.now()).toISOString();
  scope.eventChain.add(getEventType(state, 'Entered'), {
    stateEnteredEventDetails: { name, input: JSON.stringify(input) },
  });
  scope.ports.onState?.({ name, type: state.Type, at: 'entered' });

  const attempts = new Attempts();
  const step = await attempt(state, { name, input, scope, progress, enteredAt, attempts });

  const output = JSON.stringify(step.output);
  if (exceedsPayloadLimit(output)) throw createDataLimitFailure(name);
  scope.eventChain.add(getEventType(state, 'Exited'), { stateExitedEventDetails: { name, output } });
  scope.ports.onState?.({ name, type: state.Type, at: 'exited', ...(step.caught && { caught: true }) });
  return step;
};

interface Attempt extends Omit<Visit, 'context'> {
  readonly enteredAt: string;
  readonly attempts: Attempts;
}

const attempt = async (state: State, currentAttempt: Attempt): Promise<Step> => {
  const { name, input, scope, progress, attempts } = currentAttempt;
  const context = buildContext(currentAttempt);
  try {
    return await perform(state, { name, input, scope, progress, context });
  } catch (reason) {
    if (scope.signal.aborted) throw scope.signal.reason;
    await raceWithAbort(scope.ports.waitUntilReachable(), scope.signal);
    const failure = toStateFailure(reason, { name, chain: scope.eventChain });

    const seconds = attempts.delaySeconds(state, failure, scope.ports.random);
    if (seconds === undefined) return await applyCatcher(state, failure, { name, input, scope, progress, context });
    await pause(scope.ports.clock, seconds * 1_000, scope.signal);
    progress.resetBranches();
    return await attempt(state, currentAttempt);
  }
};

const applyCatcher = async (state: State, failure: StateFailure, { input, context }: Visit): Promise<Step> => {
  const catcher = findCatcher(state, failure);
  if (!catcher) throw failure;

  const Result = { Error: failure.error ?? 'States.Runtime', Cause: failure.text ?? '' };
  const output = await runDataflow({ Type: 'Pass', Result, ResultPath: catcher.ResultPath }, input, { context });
  return { next: catcher.Next, output, caught: true };
};

const perform = async (state: State, visit: Visit): Promise<Step> => {
  const { input, context } = visit;
  switch (state.Type) {
    case 'Choice':
      return await evaluateChoice(state, input, context);
    case 'Fail':
      throw await buildDeclaredFailure(state, visit);
    case 'Task':
      return { next: state.Next, output: await runTask(state, visit) };
    case 'Wait':
      return { next: state.Next, output: await runWait(state, visit) };
    case 'Parallel':
      return { next: state.Next, output: await runBranches(state, visit) };
    case 'Pass':
    case 'Succeed':
      return { next: state.Next, output: await runDataflow(state, input, { context }) };
  }
};

const buildDeclaredFailure = async (state: State, { input, context }: Visit): Promise<StateFailure> => {
  const { Error: error, ErrorPath, Cause: cause, CausePath } = state;
  const names = { error, cause, 'error.$': ErrorPath, 'cause.$': CausePath };
  const resolved = await resolvePayloadTemplate(names, input, context);
  const getField = (key: string) =>
    isObject(resolved) && resolved[key] !== undefined ? String(resolved[key]) : undefined;
  return new StateFailure(getField('error'), getField('cause'));
};

const isObject = (value: Json): value is { readonly [key: string]: Json } =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Builds `$$`, as described in "Accessing execution data from the Context object in Step Functions". */
const buildContext = ({ name, scope, enteredAt, attempts }: Attempt): Visit['context'] => ({
  ...scope.context,
  State: { Name: name, EnteredTime: enteredAt, RetryCount: attempts.count },
  Task: { Token: scope.ports.tokens.create() },
});

const toStateFailure = (
  reason: unknown,
  { name, chain }: { name: string; chain: Scope['eventChain'] },
): StateFailure => {
  if (reason instanceof StateFailure && (reason.error !== 'States.Runtime' || reason.text?.startsWith('An error')))
    return reason;
  const message = reason instanceof StateFailure ? (reason.text ?? '') : String(reason);
  const prefix = `An error occurred while executing the state '${name}' (entered at the event id #${chain.last}).`;
  return new StateFailure('States.Runtime', `${prefix} ${message}`);
};

/** Every state type has `<Type>StateEntered`. A Fail state is never exited. */
const getEventType = (state: State, phase: 'Entered' | 'Exited'): HistoryEventType =>
  state.Type === 'Fail' ? 'FailStateEntered' : `${state.Type}State${phase}`;

/**
 * Runs a Parallel state. The first branch to fail aborts the others, regardless of what they are waiting for. A redrive
 * only runs the unfinished branches.
 */
const runBranches = async (state: State, { input, context, scope, progress }: Visit): Promise<Json> => {
  const { Branches = [], Resource: _none, ...fields } = state;
  scope.eventChain.add('ParallelStateStarted');
  const branchAbort = new AbortController();
  const signal = AbortSignal.any([scope.signal, branchAbort.signal]);

  const perform = async (branchInput: Json): Promise<Json> => {
    const branches = progress.branches(Branches.length);
    const runs = Branches.map((branch, index) =>
      runStates(
        branch,
        branchInput,
        { ...scope, signal, eventChain: scope.eventChain.fork() },
        branches[index] ?? new Progress(),
      ),
    );
    try {
      return await Promise.all(runs);
    } catch (failure) {
      branchAbort.abort(new ExecutionEnd('SIBLING_FAILED'));
      await Promise.allSettled(runs);
      throw failure;
    }
  };
  try {
    const output = await runDataflow({ ...fields, Type: 'Task' }, input, { context, perform });
    scope.eventChain.add('ParallelStateSucceeded');
    return output;
  } catch (failure) {
    scope.eventChain.add(scope.signal.aborted ? 'ParallelStateAborted' : 'ParallelStateFailed');
    throw failure;
  }
};
