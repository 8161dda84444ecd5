import { ExecutionError, StateMachine, type StateMachineDefinition } from 'aws-local-stepfunctions';
import type { State, WorkflowPorts } from './definition.ts';
import type { EventChain, Progress } from './events.ts';
import { StateFailure } from './failure.ts';

/** The work that a state performs between `Parameters` and `ResultSelector`. */
type Perform = (input: Json) => Promise<Json>;

/**
 * The field that contains the sandbox's context object. The library overwrites `$$.Execution` but leaves other fields
 * alone.
 */
const contextName = 'Object';

/**
 * Longer than any test, but below the 2³¹ ms limit at which a timer fires immediately. The caller enforces the real
 * deadlines.
 */
const noTimeoutSeconds = 2_000_000;

/**
 * Runs one state through aws-local-stepfunctions: `InputPath`, `Parameters`, `ResultSelector`, `ResultPath`,
 * `OutputPath` and intrinsic functions. With `perform`, the state becomes a Task that calls `perform`. Rejects with
 * `StateFailure` or with the error from `perform`.
 */
export const runDataflow = async (
  fields: Readonly<Record<string, unknown>>,
  input: Json,
  options: { readonly context: Json; readonly perform?: Perform },
): Promise<Json> => {
  const { Next: _next, Retry: _retry, Catch: _catch, ...rest } = fields;
  const timeout = rest.Type === 'Task' ? { TimeoutSeconds: noTimeoutSeconds } : {};
  const singleState = { ...rest, ...timeout, End: true };
  return await run(
    { only: rest.ResultPath === '$' ? { ...singleState, ResultPath: undefined } : singleState },
    input,
    options,
  );
};

/** Resolves a payload template against a state's input. */
export const resolvePayloadTemplate = (
  parameters: Readonly<Record<string, unknown>>,
  input: Json,
  context: Json,
): Promise<Json> => runDataflow({ Type: 'Pass', Parameters: parameters }, input, { context });

/** Evaluates a Choice state. Returns the name and input of the chosen state. */
export const evaluateChoice = async (
  state: State,
  input: Json,
  context: Json,
): Promise<{ next: string; output: Json }> => {
  const targets = [...asArray(state.Choices), { Next: state.Default }].map(({ Next }) => String(Next));
  const markerStates = targets.map((next) => [
    `to ${next}`,
    { Type: 'Pass', Parameters: { next, 'output.$': '$' }, End: true },
  ]);
  const rules = asArray(state.Choices).map((rule) => ({ ...rule, Next: `to ${rule.Next}` }));
  const fallback = state.Default === undefined ? {} : { Default: `to ${state.Default}` };
  const singleState = { ...state, Choices: rules, ...fallback };

  const result = await run({ only: singleState, ...Object.fromEntries(markerStates) }, input, { context });
  if (result === null || typeof result !== 'object' || !('next' in result)) throw new TypeError('no state was chosen');
  return { next: String(result.next), output: result.output ?? null };
};

const asArray = (value: unknown): Record<string, unknown>[] => (Array.isArray(value) ? value : []);

const run = async (
  states: Readonly<Record<string, unknown>>,
  input: Json,
  { context, perform }: { readonly context: Json; readonly perform?: Perform },
): Promise<Json> => {
  const definition = rewrite({ StartAt: 'only', States: states });
  // The library's definition type is narrower than JSON, but parseDefinition has validated this value.
  const machine = new StateMachine(definition as unknown as StateMachineDefinition, {
    validationOptions: { noValidate: true },
  });
  // The library's JSON types are mutable and the sandbox's are not. The library clones anything that it modifies.
  const overrides = perform ? { taskResourceLocalHandlers: { only: perform as never } } : {};
  try {
    return (await machine.run(input as never, { context: { [contextName]: context }, overrides }).result) as Json;
  } catch (error) {
    throw toStateFailure(error);
  }
};

const toStateFailure = (error: unknown): unknown => {
  const cause = error instanceof ExecutionError ? error.cause : error;
  if (!(cause instanceof Error) || !cause.name.startsWith('States.')) return cause;
  return new StateFailure(cause.name, cause.message === cause.name ? undefined : cause.message);
};

/** Rewrites every `$$` in a path, template or intrinsic function to refer to the sandbox's context object. */
const rewrite = (value: unknown, key = ''): unknown => {
  if (Array.isArray(value)) return value.map((item) => rewrite(item));
  if (typeof value === 'string')
    return key.endsWith('Path') || key.endsWith('.$') || key === 'Variable' ? rewriteContextPath(value) : value;
  if (typeof value !== 'object' || value === null) return value;
  const definedEntries = Object.entries(value).filter(([, item]) => item !== undefined);
  return Object.fromEntries(definedEntries.map(([name, item]) => [name, rewrite(item, name)]));
};

const rewriteContextPath = (path: string): string => path.replaceAll(/\$\$(?=[.[),\s]|$)/g, `$$$$.${contextName}`);

/** The context that the states in a sequence share. A sequence is either the whole execution or one branch. */
export interface Scope {
  readonly ports: WorkflowPorts;
  readonly region: string;
  readonly roleArn: string;
  readonly stateMachineArn: string;
  /** `$$.Execution` and `$$.StateMachine`. */
  readonly context: { readonly [key: string]: Json };
  /** Aborts with the reason if the sequence ends early. */
  readonly signal: AbortSignal;
  readonly eventChain: EventChain;
}

/** One visit to a state, with its context object. */
export interface Visit {
  readonly name: string;
  readonly input: Json;
  readonly scope: Scope;
  /** The progress of the sequence that contains the state. */
  readonly progress: Progress;
  /** The context object of this attempt: `$$`. */
  readonly context: { readonly [key: string]: Json };
}

/** A JSON value that is passed between states. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/** Parses JSON text that came from `JSON.stringify` or that the caller has validated. Throws if it is invalid. */
export const parseJson = (text: string): Json => JSON.parse(text);

/** Step Functions limits each input, output or result to 262,144 bytes of UTF-8 (Step Functions quotas). */
export const maximumPayloadBytes = 262_144;

export const exceedsPayloadLimit = (text: string): boolean => Buffer.byteLength(text) > maximumPayloadBytes;
