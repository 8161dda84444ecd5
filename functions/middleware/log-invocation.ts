import { metrics } from '../contract/names.ts';
import type { Runtime } from './runtime.ts';
import { summary } from './summary.ts';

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
export const logInvocation = ({ clock, meter, log }: Runtime) => {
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
