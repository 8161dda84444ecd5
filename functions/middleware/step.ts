import middy from '@middy/core';
import type { Context } from 'aws-lambda';
import type * as z from 'zod';
import { InvalidRequest } from '../contract/errors.ts';
import { metrics } from '../contract/names.ts';
import { shortLine } from '../contract/plain-line.ts';
import { problems } from '../contract/problems.ts';
import type { Settings } from '../contract/settings.ts';
import { plainMessage } from '../shared/errors.ts';
import type { Adapter, Runtime } from './runtime.ts';
import { summary } from './summary.ts';

/**
 * What Lambda says about one invocation, as far as it is used here. Without `getRemainingTimeInMillis` there is no
 * deadline.
 */
export interface LambdaContext {
  readonly awsRequestId: string;
  readonly functionName?: string;
  readonly getRemainingTimeInMillis?: () => number;
}

export type LambdaHandler<Out = unknown> = (event: unknown, context: LambdaContext) => Promise<Out>;

/** One invocation of a step. No other invocation has the same `requestId`. */
export interface Invocation {
  readonly requestId: string;
}

/** A step that is not connected to a runtime yet. */
export interface Step<Out> {
  /** Creates the adapters once. The handler may then be called any number of times. */
  readonly inWorld: (runtime: Runtime) => LambdaHandler<Out>;
}

type Adapters<Slice> = { readonly [Name in keyof Slice]: Adapter<Slice[Name]> };
type Run<In, Out, Slice> = (ports: Slice, settings: Settings) => (input: In, invocation: Invocation) => Promise<Out>;

/**
 * The one middy stack: checks the payload, runs the step, and logs one line. The factory has no state of its own.
 *
 *     type Used = Pick<Ports, 'topology' | 'journal' | 'clock'>;
 *
 *     export const checkPromotion =
 *       ({ topology, journal, clock }: Used, { region, config }: Settings) =>
 *       async ({ state }: Input, { requestId }: Invocation): Promise<PromotionCheck> => { ... };
 *
 *     export const checkPromotionStep = step(Input, { topology, journal, clock }, checkPromotion);
 *     export const handler = deployed(checkPromotionStep);
 *
 * Import only the adapters that `checkPromotion` needs, so that its function loads no other SDK client: `topology`
 * from `../aws/topology.ts`, `clock` and `log` from `./runtime.ts`, and so on. A test calls `checkPromotion` with
 * fakes, or `checkPromotionStep.inWorld(runtime)`.
 *
 * No middleware here may set a response in `onError`: middy would then report success, and Step Functions could neither
 * retry nor catch the failure. An invalid payload fails with `InvalidRequest`, which names each path.
 */
export const step = <In, Out, Slice extends object>(
  schema: z.ZodType<In>,
  adapters: Adapters<Slice>,
  run: Run<In, Out, Slice>,
): Step<Out> => ({
  inWorld: (runtime) => {
    const act = run(wire(adapters, runtime), runtime.settings);

    const stack = middy<unknown, Out>({ timeoutEarlyInMillis: leaveItToLambda })
      .use(endingWarmUps)
      .use(logInvocation(runtime))
      .handler(async (event, { awsRequestId }) =>
        failingPlainly(async () => act(parse(schema, event), { requestId: awsRequestId })),
      );
    // Middy's types ask for Lambda's whole context, but middy reads only `getRemainingTimeInMillis`.
    return (event, context) => stack(event, context as Context);
  },
});

/**
 * Middy's early timeout stays off, because it would end the invocation but not the work. The work would be frozen with
 * its container, and could still make a change when the container thaws, perhaps an hour later. Lambda's own timeout
 * kills the process.
 */
const leaveItToLambda = 0;

/**
 * The event `{"warmUp": true}` starts a function in advance, because clients will wait for its next invocation, or
 * keeps it awake. If `before` returns a value, middy answers with that value and runs no step.
 */
const endingWarmUps: middy.MiddlewareObj = {
  before: ({ event }) => (Object(event).warmUp === true ? 'warm' : undefined),
};

const parse = <T>(schema: z.ZodType<T>, event: unknown): T => {
  const parsed = schema.safeParse(event);
  if (!parsed.success) throw new InvalidRequest(problems(parsed.error, 'payload'));
  return parsed.data;
};

const wire = <Slice extends object>(adapters: Adapters<Slice>, runtime: Runtime): Slice => {
  const ports: Partial<Slice> = {};
  for (const name in adapters) ports[name] = adapters[name](runtime);
  // The loop has set every name in `adapters`, and `adapters` has all names of the slice.
  return ports as Slice;
};

/** Step Functions keeps 32768 characters of a cause. What people need is at its beginning. */
const maxLength = 4_000;

/**
 * Does the work. If the work fails, the error's message becomes one plain line, because the message may quote text from
 * anywhere and is copied to histories, logs and pages. The same error object is thrown, so that its name and type stay.
 */
const failingPlainly = async <T>(work: () => Promise<T>): Promise<T> => {
  try {
    return await work();
  } catch (error) {
    if (error instanceof Error) makePlain(error);
    throw error;
  }
};

const makePlain = (error: Error): void => {
  if (error instanceof AggregateError) for (const part of error.errors) if (part instanceof Error) makePlain(part);
  const message = error.message;
  const plain = shortLine(plainMessage(message), maxLength);
  if (plain === message) return;
  // The stack begins with the message, and Lambda reports the stack too.
  const stack = message === '' ? error.stack : error.stack?.split(message).join(plain);
  Object.defineProperty(error, 'message', { value: plain, configurable: true, writable: true });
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
 * How many levels of the input and the output are logged. Lines come every minute, and the execution's history has the
 * rest.
 */
const outerLevels = 2;

/**
 * Logs one structured line per invocation, with the input, the outcome, the reason and the duration, and counts
 * failures. Never sets a response.
 */
const logInvocation = ({ clock, meter, log }: Runtime) => {
  const common = ({ event, context, internal }: Request) => ({
    requestId: context.awsRequestId,
    durationMs: clock.now().getTime() - Number(internal.startedAt),
    input: summary(event, outerLevels),
  });

  return {
    before: ({ internal }: Request): void => {
      internal.startedAt = clock.now().getTime();
    },
    after: (request: Request): void => {
      log.info('step done', { ...common(request), output: summary(request.response, outerLevels) });
    },
    onError: (request: Request): void => {
      const { error } = request;
      const { functionName = 'unnamed' } = request.context;
      meter.count(metrics.stepFailed, { Function: functionName, Error: error?.name ?? 'Error' });
      log.warn('step failed', { ...common(request), error: summary(error?.name), reason: summary(error?.message) });
    },
  };
};
