import { expect, test } from '@jest/globals';
import {
  type Execution,
  type ExecutionOutcome,
  parseDefinition,
  runExecution,
  type TaskInvocation,
  TaskTokens,
} from '../../sandbox/workflow.ts';
import { type ManualClock, manualClock } from '../support/manual-clock.ts';

const arnOf = (name: string) => `arn:aws:lambda:us-east-1:111122223333:function:${name}`;

/** Functions by name. Each receives the payload and returns a result or throws. */
type Functions = Readonly<Record<string, (payload: unknown, call: TaskInvocation) => unknown>>;

/** The error that a function throws to fail as a deployed function does. */
class FunctionError extends Error {
  readonly payload: string;
  constructor(payload: unknown) {
    super('the function failed');
    this.payload = JSON.stringify(payload);
  }
}

interface Run {
  readonly execution: Execution;
  readonly clock: ManualClock;
  readonly tokens: TaskTokens;
  /** The function names, in call order. */
  readonly called: readonly string[];
  readonly alive: { promise: Promise<void> };
  /** The types of the history events so far. */
  readonly events: () => (string | undefined)[];
  /** Returns the execution's result. Throws if it is still running after a simulated minute. */
  readonly ended: () => Promise<ExecutionOutcome>;
}

const execute = (
  definition: object,
  { input = {}, functions = {} }: { input?: unknown; functions?: Functions } = {},
): Run => {
  const clock = manualClock();
  const tokens = new TaskTokens(Math.random);
  const called: string[] = [];
  const alive = { promise: Promise.resolve() };
  const invoke = async (call: TaskInvocation) => {
    const name = call.functionName.split(':').at(-1) ?? '';
    called.push(name);
    try {
      const result = await functions[name]?.(JSON.parse(call.payload), call);
      return { payload: JSON.stringify(result ?? null), executedVersion: '$LATEST' };
    } catch (error) {
      if (!(error instanceof FunctionError)) throw error;
      return { payload: error.payload, functionError: 'Unhandled', executedVersion: '$LATEST' };
    }
  };
  const execution = runExecution(
    {
      definition: parseDefinition(JSON.stringify(definition)),
      region: 'us-east-1',
      roleArn: 'arn:aws:iam::111122223333:role/machine',
      stateMachine: { arn: 'arn:aws:states:us-east-1:111122223333:stateMachine:m', name: 'm' },
      execution: { arn: 'arn:aws:states:us-east-1:111122223333:execution:m:e', name: 'e' },
      input: JSON.stringify(input),
    },
    { clock, random: () => 0.5, tokens, invoke, waitUntilReachable: () => alive.promise },
  );
  return {
    execution,
    clock,
    tokens,
    called,
    alive,
    events: () => execution.log.events.map(({ type }) => type),
    ended: async () => {
      await clock.advance(60_000);
      return await Promise.race([execution.settled, Promise.reject(new Error('it is still running after a minute'))]);
    },
  };
};

const task = (name: string, fields: object = {}) => ({
  Type: 'Task',
  Resource: arnOf(name),
  End: true,
  ...fields,
});

/** A state machine with one state, named `Only`. */
const only = (state: object, more: object = {}) => ({ StartAt: 'Only', States: { Only: state, ...more } });

const outputOf = (outcome: ExecutionOutcome): unknown =>
  outcome.status === 'SUCCEEDED' ? JSON.parse(outcome.output) : outcome;

test('the context object has the execution, the state machine and the state, including in branches', async () => {
  const read = {
    Type: 'Pass',
    Parameters: {
      'id.$': '$$.Execution.Id',
      'name.$': '$$.Execution.Name',
      'input.$': '$$.Execution.Input.datastore',
      'started.$': '$$.Execution.StartTime',
      'role.$': '$$.Execution.RoleArn',
      'redrives.$': '$$.Execution.RedriveCount',
      'machine.$': '$$.StateMachine.Name',
      'state.$': '$$.State.Name',
      'text.$': "States.Format('{} of {}', $$.State.Name, $$.StateMachine.Id)",
    },
    End: true,
  };
  const branch = {
    StartAt: 'Narrow',
    States: { Narrow: { Type: 'Pass', Parameters: { other: 1 }, Next: 'Read' }, Read: read },
  };
  const run = execute(only({ Type: 'Parallel', Branches: [branch], End: true }), { input: { datastore: 'sessions' } });

  expect(outputOf(await run.ended())).toEqual([
    {
      id: 'arn:aws:states:us-east-1:111122223333:execution:m:e',
      name: 'e',
      input: 'sessions',
      started: '2026-11-23T08:00:00.000Z',
      role: 'arn:aws:iam::111122223333:role/machine',
      redrives: 0,
      machine: 'm',
      state: 'Read',
      text: 'Read of arn:aws:states:us-east-1:111122223333:stateMachine:m',
    },
  ]);
});

test.each([
  ['$', { Error: 'Broken', Cause: '{"errorType":"Broken"}' }],
  ['$.failed', { a: 1, failed: { Error: 'Broken', Cause: '{"errorType":"Broken"}' } }],
  [null, { a: 1 }],
])('a catcher writes the error to its ResultPath %j', async (ResultPath, expected) => {
  const fail = () => Promise.reject(new FunctionError({ errorType: 'Broken' }));
  const Catch = [{ ErrorEquals: ['Broken'], ResultPath, Next: 'After' }];
  const run = execute(only(task('f', { Catch }), { After: { Type: 'Succeed' } }), {
    input: { a: 1 },
    functions: { f: fail },
  });
  expect(outputOf(await run.ended())).toEqual(expected);
});

const error = { errorType: 'NotAMember', errorMessage: 'us-west-2 is no member', trace: ['at f'] };
const failing = () => Promise.reject(new FunctionError(error));

test('a retrier waits, backs off, and gives up after MaxAttempts', async () => {
  const Retry = [{ ErrorEquals: ['NotAMember'], IntervalSeconds: 2, MaxAttempts: 2, BackoffRate: 3 }];
  const run = execute(only(task('f', { Retry })), { functions: { f: failing } });
  const callsAfter = async (ms: number) => {
    await run.clock.advance(ms);
    return run.called.length;
  };
  expect([await callsAfter(0), await callsAfter(1_999), await callsAfter(1)]).toEqual([1, 1, 2]);
  expect([await callsAfter(5_999), await callsAfter(1)]).toEqual([2, 3]);
  expect(await run.execution.settled).toMatchObject({ status: 'FAILED', error: 'NotAMember' });
});

test('TimeoutSeconds ends an attempt with States.Timeout, which States.ALL catches and States.TaskFailed does not', async () => {
  const functions = { f: () => new Promise(() => {}) };
  const after = { After: { Type: 'Pass', Parameters: { 'name.$': '$.Error' }, End: true } };
  const caughtBy = (name: string) =>
    execute(only(task('f', { TimeoutSeconds: 5, Catch: [{ ErrorEquals: [name], Next: 'After' }] }), after), {
      functions,
    });

  const run = caughtBy('States.ALL');
  await run.clock.advance(4_999);
  expect(run.events()).not.toContain('LambdaFunctionTimedOut');
  await run.clock.advance(1);
  expect(run.events()).toContain('LambdaFunctionTimedOut');
  expect(outputOf(await run.ended())).toEqual({ name: 'States.Timeout' });
  expect(await caughtBy('States.TaskFailed').ended()).toMatchObject({ status: 'FAILED', error: 'States.Timeout' });
});

const never = () => new Promise(() => {});
const branch = (name: string, state: object) => ({ StartAt: name, States: { [name]: state } });

test('a failed branch also stops the other branches', async () => {
  const functions = {
    slow: never,
    bad: () => Promise.reject(new FunctionError({ errorType: 'Broken' })),
    late: () => 'must not run',
  };
  const Branches = [
    { StartAt: 'Slow', States: { Slow: task('slow', { End: undefined, Next: 'Late' }), Late: task('late') } },
    { StartAt: 'Wait', States: { Wait: { Type: 'Wait', Seconds: 10, Next: 'Later' }, Later: task('late') } },
    branch('Bad', task('bad')),
  ];
  const Catch = [{ ErrorEquals: ['Broken'], ResultPath: '$.error', Next: 'After' }];
  const run = execute(only({ Type: 'Parallel', Branches, Catch, End: true }, { After: { Type: 'Succeed' } }), {
    functions,
  });

  expect(outputOf(await run.ended())).toMatchObject({ error: { Error: 'Broken' } });
  expect(run.called).toEqual(['slow', 'bad']);
  expect(run.events()).toContain('ParallelStateFailed');
});

test('a stopped execution is ABORTED immediately, whatever it is waiting for', async () => {
  for (const state of [
    task('f'),
    { Type: 'Wait', Seconds: 600, End: true },
    { Type: 'Parallel', Branches: [branch('F', task('f'))], End: true },
  ]) {
    const run = execute(only(state), { functions: { f: never } });
    await run.clock.advance(1_000);
    run.execution.abort({ error: 'Stopped', cause: 'by hand' });
    expect(await run.execution.settled).toEqual({ status: 'ABORTED', error: 'Stopped', cause: 'by hand' });
    expect(run.events().at(-1)).toBe('ExecutionAborted');
  }
});

const waiting = (fields: object = {}) => ({
  Type: 'Task',
  Resource: 'arn:aws:states:::lambda:invoke.waitForTaskToken',
  Parameters: { FunctionName: 'ask', Payload: { 'token.$': '$$.Task.Token', 'state.$': '$' } },
  End: true,
  ...fields,
});

/** Starts a state machine whose function stores the task tokens that it receives. */
const asked = async (state: object, more: object = {}) => {
  const tokens: string[] = [];
  const ask = (payload: unknown) => {
    tokens.push(String(Reflect.get(Object(payload), 'token')));
    return 'ignored';
  };
  const run = execute(only(state, more), { functions: { ask } });
  await run.clock.advance(0);
  return { run, given: tokens, token: tokens[0] ?? '' };
};

test('the output of a task with a token is what SendTaskSuccess sends, not what the function returned', async () => {
  const { run, token } = await asked(waiting({ ResultPath: '$.approval' }));
  expect(run.events().at(-1)).toBe('TaskSubmitted');
  run.tokens.succeed(token, '{"approved":true}');
  expect(outputOf(await run.ended())).toEqual({ approval: { approved: true } });
});

test('a SendTaskFailure error can be caught by name', async () => {
  const Catch = [{ ErrorEquals: ['ApprovalDeclined'], Next: 'After' }];
  const { run, token } = await asked(waiting({ Catch }), { After: { Type: 'Succeed' } });
  run.tokens.fail(token, { error: 'ApprovalDeclined', cause: 'not now' });
  expect(outputOf(await run.ended())).toEqual({ Error: 'ApprovalDeclined', Cause: 'not now' });
});

test('a missed heartbeat ends a task with States.HeartbeatTimeout', async () => {
  const { run } = await asked(waiting({ HeartbeatSeconds: 4 }));
  await run.clock.advance(3_999);
  expect(run.events()).not.toContain('TaskTimedOut');
  await run.clock.advance(1);
  expect(await run.execution.settled).toMatchObject({ error: 'States.HeartbeatTimeout' });
});

/** A function that fails as long as `broken` is true. */
const flaky = () => {
  const state = { broken: true };
  const act = () => {
    if (state.broken) throw new FunctionError({ errorType: 'Broken', errorMessage: 'not yet' });
    return { fixed: true };
  };
  return { state, act };
};

test('a redrive continues at the failed state with its original input, and does not repeat successful states', async () => {
  const { state, act } = flaky();
  const definition = {
    StartAt: 'First',
    States: {
      First: task('first', { End: undefined, Next: 'Second' }),
      Second: task('second', { Parameters: { 'seen.$': '$', 'redrive.$': '$$.Execution.RedriveCount' } }),
    },
  };
  const seen: unknown[] = [];
  const run = execute(definition, {
    functions: {
      first: () => 'one',
      second: (payload) => {
        seen.push(payload);
        return act();
      },
    },
  });
  expect(await run.ended()).toMatchObject({ status: 'FAILED', error: 'Broken' });
  state.broken = false;
  const again = run.execution.redrive();
  expect(outputOf(await again.settled)).toEqual({ fixed: true });
  expect(run.called).toEqual(['first', 'second', 'second']);
  expect(seen).toEqual([
    { seen: 'one', redrive: 0 },
    { seen: 'one', redrive: 1 },
  ]);
});
