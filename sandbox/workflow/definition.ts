import * as z from 'zod';
import type { Clock } from '../clock.ts';
import type { TaskTokens } from './tokens.ts';
import { findDefinitionProblems } from './validate.ts';

const Retrier = z.looseObject({
  ErrorEquals: z.array(z.string()),
  IntervalSeconds: z.number().default(1),
  MaxAttempts: z.number().default(3),
  BackoffRate: z.number().default(2),
  MaxDelaySeconds: z.number().optional(),
  JitterStrategy: z.enum(['NONE', 'FULL']).default('NONE'),
});

const Catcher = z.looseObject({
  ErrorEquals: z.array(z.string()),
  Next: z.string(),
  ResultPath: z.string().nullable().optional(),
});

const kinds = ['Task', 'Parallel', 'Pass', 'Wait', 'Choice', 'Succeed', 'Fail'] as const;

const State = z.looseObject({
  Type: z.enum(kinds, { error: `the sandbox runs ${kinds.join(', ')}` }),
  Next: z.string().optional(),
  End: z.boolean().optional(),
  Resource: z.string().optional(),
  Retry: z.array(Retrier).default([]),
  Catch: z.array(Catcher).default([]),
  HeartbeatSeconds: z.number().optional(),
  get Branches() {
    return z.array(Branch).optional();
  },
});

const Branch = z.looseObject({ StartAt: z.string(), States: z.record(z.string(), State) });

const Definition = z.looseObject({ ...Branch.shape, TimeoutSeconds: z.number().optional() });

export type Retrier = z.infer<typeof Retrier>;
export type Catcher = z.infer<typeof Catcher>;
export type State = z.infer<typeof State>;
export type Branch = z.infer<typeof Branch>;
export type Definition = z.infer<typeof Definition>;

/** A definition that Step Functions or the sandbox cannot run. The message lists every problem. */
class InvalidDefinition extends Error {
  override readonly name = 'InvalidDefinition';
}

/** Caches parsed definitions by their text. */
const cache = new Map<string, Definition>();

/** Parses an ASL definition (JSONPath). Throws `InvalidDefinition`. */
export const parseDefinition = (text: string): Definition => {
  const definition = cache.get(text) ?? readDefinition(text);
  cache.set(text, definition);
  return definition;
};

const readDefinition = (text: string): Definition => {
  const json = readJson(text);
  if (hasJsonata(text))
    throw new InvalidDefinition('the sandbox only runs JSONPath definitions, but this one uses JSONata');

  const problems = findDefinitionProblems(text);
  if (problems !== undefined) throw new InvalidDefinition(problems);

  const parsed = Definition.safeParse(json);
  if (parsed.success) return parsed.data;
  throw new InvalidDefinition(
    parsed.error.issues.map(({ path, message }) => `${path.join('.')}: ${message}`).join('; '),
  );
};

const hasJsonata = (text: string): boolean => /"QueryLanguage"\s*:\s*"JSONata"/.test(text);

const readJson = (text: string) => {
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new InvalidDefinition('the definition is not JSON', { cause });
  }
};

/** A function invocation with a state machine's role. */
export interface TaskInvocation {
  readonly functionName: string;
  readonly region: string;
  readonly roleArn: string;
  readonly payload: string;
}

export interface TaskInvocationResult {
  readonly payload: string;
  readonly functionError?: string | undefined;
  readonly executedVersion: string;
  /** The request id of the invocation, if the runtime reports it. */
  readonly requestId?: string;
}

export interface WorkflowPorts {
  readonly clock: Clock;
  /** Returns a number in [0, 1), for retry jitter. */
  readonly random: () => number;
  /** Rejects with `AwsError` if IAM or Lambda rejects the call. A function error is returned as a result. */
  readonly invoke: (invocation: TaskInvocation) => Promise<TaskInvocationResult>;
  /**
   * Publishes to SNS with a state machine's role. `message` is the whole request, and both it and the response are JSON
   * text.
   */
  readonly notify?:
    | ((publication: Pick<TaskInvocation, 'region' | 'roleArn'> & { readonly message: string }) => Promise<string>)
    | undefined;
  readonly tokens: TaskTokens;
  /** Resolves once the Region is reachable. */
  readonly waitUntilReachable: () => Promise<void>;
  /** Called whenever a state is entered or exited. */
  readonly onState?: (step: {
    readonly name: string;
    readonly type: string;
    readonly at: 'entered' | 'exited';
    /** The state failed, and a catcher handled the failure. */
    readonly caught?: true;
  }) => void;
}
