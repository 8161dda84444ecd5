import middy from '@middy/core';
import type { Context } from 'aws-lambda';
import type * as z from 'zod';
import { InvalidRequest } from '../contract/errors.ts';
import { metrics } from '../contract/names.ts';
import { formatZodIssues } from '../contract/problems.ts';
import { truncateLine } from '../contract/sanitise-line.ts';
import type { Settings } from '../contract/settings.ts';
import { simplifyErrorMessage } from '../shared/errors.ts';
import { toLoggable } from './loggable.ts';
import type { Adapter, Runtime } from './runtime.ts';

/** The parts of Lambda's context that are used here. Without `getRemainingTimeInMillis`, there is no deadline. */
export interface LambdaContext {
  readonly awsRequestId: string;
  readonly functionName?: string;
  readonly getRemainingTimeInMillis?: () => number;
}

export type LambdaHandler<Out = unknown> = (event: unknown, context: LambdaContext) => Promise<Out>;

/** One invocation of a step. The `requestId` is unique. */
export interface Invocation {
  readonly requestId: string;
}

/** A step that is not yet connected to a runtime. */
export interface Step<Out> {
  /** Creates the adapters once. The returned handler can be called any number of times. */
  readonly inWorld: (runtime: Runtime) => LambdaHandler<Out>;
}

type Adapters<Slice> = { readonly [Name in keyof Slice]: Adapter<Slice[Name]> };
type Run<In, Out, Slice> = (ports: Slice, settings: Settings) => (input: In, invocation: Invocation) => Promise<Out>;

/**
 * The middy stack that all handlers share. It validates the payload, runs the step and logs one line. The factory is
 * stateless.
 *
 *     type StepPorts = Pick<Ports, 'topology' | 'journal' | 'clock'>;
 *
 *     export const checkPromotion =
 *       ({ topology, journal, clock }: StepPorts, { region, config }: Settings) =>
 *       async ({ state }: Input, { requestId }: Invocation): Promise<PromotionCheck> => { ... };
 *
 *     export const checkPromotionStep = step(Input, { topology, journal, clock }, checkPromotion);
 *     export const handler = deployed(checkPromotionStep);
 *
 * Only import the adapters that `checkPromotion` needs, so that its function does not load other SDK clients:
 * `topology` from `../aws/topology.ts`, `clock` and `log` from `./runtime.ts`, and so on. Tests either call
 * `checkPromotion` with fakes or use `checkPromotionStep.inWorld(runtime)`.
 *
 * Middleware must never set a response in `onError`. Middy would then report success, and Step Functions could neither
 * retry nor catch the failure. An invalid payload fails with `InvalidRequest`, which lists each invalid path.
 */
export const step = <In, Out, Slice extends object>(
  schema: z.ZodType<In>,
  adapters: Adapters<Slice>,
  run: Run<In, Out, Slice>,
): Step<Out> => ({
  inWorld: (runtime) => {
    const runStep = run(createPorts(adapters, runtime), runtime.settings);

    const stack = middy<unknown, Out>({ timeoutEarlyInMillis: noEarlyTimeout })
      .use(handleWarmUp)
      .use(logInvocation(runtime))
      .handler(async (event, { awsRequestId }) =>
        withSanitisedErrors(async () => runStep(parse(schema, event), { requestId: awsRequestId })),
      );
    // Middy's types require Lambda's whole context, but middy only reads `getRemainingTimeInMillis`.
    return (event, context) => stack(event, context as Context);
  },
});

/**
 * Middy's early timeout is disabled, because it would end the invocation without stopping the work. The work would be
 * frozen with its container and could still make a change when the container thaws, perhaps an hour later. Lambda's
 * timeout kills the process.
 */
const noEarlyTimeout = 0;

/**
 * The event `{"warmUp": true}` keeps a function warm, or starts it ahead of an invocation that clients will be waiting
 * for. If `before` returns a value, middy responds with that value and skips the step.
 */
const handleWarmUp: middy.MiddlewareObj = {
  before: ({ event }) => (Object(event).warmUp === true ? 'warm' : undefined),
};

const parse = <T>(schema: z.ZodType<T>, event: unknown): T => {
  const parsed = schema.safeParse(event);
  if (!parsed.success) throw new InvalidRequest(formatZodIssues(parsed.error, 'payload'));
  return parsed.data;
};

const createPorts = <Slice extends object>(adapters: Adapters<Slice>, runtime: Runtime): Slice => {
  const ports: Partial<Slice> = {};
  for (const name in adapters) ports[name] = adapters[name](runtime);
  // The loop has set every name in `adapters`, which has all the names in the slice.
  return ports as Slice;
};

/** Step Functions keeps 32768 characters of a cause. The useful part is at the beginning. */
const maxLength = 4_000;

/**
 * Runs the work. If it fails, the error message is sanitised into a single line, because it may quote untrusted text
 * and is copied to execution histories, logs and pages. The same error object is rethrown, which preserves its name and
 * type.
 */
const withSanitisedErrors = async <T>(operation: () => Promise<T>): Promise<T> => {
  try {
    return await operation();
  } catch (error) {
    if (error instanceof Error) sanitiseError(error);
    throw error;
  }
};

const sanitiseError = (error: Error): void => {
  if (error instanceof AggregateError) for (const part of error.errors) if (part instanceof Error) sanitiseError(part);
  const message = error.message;
  const sanitisedMessage = truncateLine(simplifyErrorMessage(message), maxLength);
  if (sanitisedMessage === message) return;
  // Lambda also reports the stack, which begins with the message.
  const stack = message === '' ? error.stack : error.stack?.split(message).join(sanitisedMessage);
  Object.defineProperty(error, 'message', { value: sanitisedMessage, configurable: true, writable: true });
  if (stack !== undefined) Object.defineProperty(error, 'stack', { value: stack, configurable: true, writable: true });
};

/** The part of middy's request that this middleware reads. */
interface Request {
  readonly event: unknown;
  readonly context: { readonly awsRequestId?: string; readonly functionName?: string };
  readonly response: unknown;
  readonly error: Error | null | undefined;
  readonly internal: Record<string, unknown>;
}

/**
 * The number of levels of the input and output that are logged. Lines are written every minute, and the execution
 * history has the rest.
 */
const loggedLevels = 2;

/**
 * Logs one structured line per invocation with the input, outcome, reason and duration, and counts failures. Never sets
 * a response.
 */
const logInvocation = ({ clock, meter, log }: Runtime) => {
  const getCommonFields = ({ event, context, internal }: Request) => ({
    requestId: context.awsRequestId,
    durationMs: clock.now().getTime() - Number(internal.startedAt),
    input: toLoggable(event, loggedLevels),
  });

  return {
    before: ({ internal }: Request): void => {
      internal.startedAt = clock.now().getTime();
    },
    after: (request: Request): void => {
      log.info('step done', { ...getCommonFields(request), output: toLoggable(request.response, loggedLevels) });
    },
    onError: (request: Request): void => {
      const { error } = request;
      const { functionName = 'unnamed' } = request.context;
      meter.count(metrics.stepFailed, { Function: functionName, Error: error?.name ?? 'Error' });
      log.warn('step failed', {
        ...getCommonFields(request),
        error: toLoggable(error?.name),
        reason: toLoggable(error?.message),
      });
    },
  };
};
