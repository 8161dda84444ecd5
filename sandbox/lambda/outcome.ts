import type { FunctionSpec, LambdaPorts } from './ports.ts';

/** The runtime's view of an invocation result. */
export interface InvocationOutcome {
  readonly payload: string;
  readonly functionError?: 'Unhandled';
  readonly heapMb?: number;
  /** Whether the worker can be reused for another invocation. */
  readonly reusable: boolean;
  /** A line that Lambda itself adds to the log. */
  readonly note?: string;
}

const formatErrorPayload = (errorType: string, errorMessage: string): string =>
  JSON.stringify({ errorType, errorMessage });

/** The outcome when the function times out, with Lambda's error message. */
export const buildTimeoutOutcome = (
  requestId: string,
  { now, timeoutMs }: { now: number; timeoutMs: number },
): InvocationOutcome => {
  const errorText = `Task timed out after ${(timeoutMs / 1000).toFixed(2)} seconds`;
  return {
    payload: formatErrorPayload('Sandbox.Timedout', `RequestId: ${requestId} Error: ${errorText}`),
    functionError: 'Unhandled',
    reusable: false,
    note: `${new Date(now).toISOString()} ${requestId} ${errorText}`,
  };
};

/**
 * The outcome when the process exits during the invocation, with Lambda's error message. `killed` is true if it was
 * killed externally or ran out of memory.
 */
export const buildExitOutcome = (
  requestId: string,
  { code, killed: wasKilled }: { code: number; killed: boolean },
): InvocationOutcome => {
  const status = wasKilled ? 'signal: killed' : `exit status ${code}`;
  const errorText =
    code === 0 && !wasKilled ? 'Runtime exited without providing a reason' : `Runtime exited with error: ${status}`;
  const message = `RequestId: ${requestId} Error: ${errorText}`;
  return {
    payload: formatErrorPayload('Runtime.ExitError', message),
    functionError: 'Unhandled',
    reusable: false,
    note: `${message}\nRuntime.ExitError`,
  };
};

/**
 * "Invocation payload (request and response)": 6 MB each;
 * https://docs.aws.amazon.com/lambda/latest/dg/gettingstarted-limits.html
 */
export const MAX_PAYLOAD_BYTES = 6_291_456;

/** The outcome when the function returns. A result that is too large becomes a failure. */
export const buildResultOutcome = ({ payload, heapMb }: { payload: string; heapMb: number }): InvocationOutcome => {
  if (Buffer.byteLength(payload) <= MAX_PAYLOAD_BYTES) return { payload, heapMb, reusable: true };
  const errorText = `Response payload size exceeded maximum allowed payload size (${MAX_PAYLOAD_BYTES} bytes).`;
  return {
    payload: formatErrorPayload('Function.ResponseSizeTooLarge', errorText),
    functionError: 'Unhandled',
    heapMb,
    reusable: true,
  };
};

const TAIL_BYTES = 4096;

/** The log of one invocation: the function's output between Lambda's own lines. */
interface InvocationLog {
  readonly line: (text: string) => void;
  readonly start: () => void;
  readonly end: (report: Report) => void;
  /** The last 4 KB. */
  readonly tail: () => string;
}

interface Report {
  readonly durationMs: number;
  readonly initMs?: number;
  readonly heapMb?: number;
  readonly note?: string;
}

/** Writes START, END and REPORT as shown in https://docs.aws.amazon.com/lambda/latest/dg/nodejs-logging.html. */
export const openLog = (
  log: LambdaPorts['log'],
  { spec, logStream, requestId }: { spec: FunctionSpec; logStream: string; requestId: string },
): InvocationLog => {
  const lines: string[] = [];
  const writeLine = (text: string): void => {
    lines.push(text);
    log(spec.region, spec.logGroup, logStream, text);
  };
  return {
    line: writeLine,
    start: () => writeLine(`START RequestId: ${requestId} Version: $LATEST`),
    end: ({ durationMs, initMs, heapMb, note }) => {
      if (note) writeLine(note);
      writeLine(`END RequestId: ${requestId}`);
      const parts = [
        `REPORT RequestId: ${requestId}`,
        `Duration: ${durationMs.toFixed(2)} ms`,
        `Billed Duration: ${Math.ceil(durationMs + (initMs ?? 0))} ms`,
        `Memory Size: ${spec.memoryMb} MB`,
        ...(heapMb === undefined ? [] : [`Max Memory Used: ${heapMb} MB`]),
        ...(initMs === undefined ? [] : [`Init Duration: ${initMs.toFixed(2)} ms`]),
      ];
      writeLine(parts.join('\t'));
    },
    tail: () =>
      Buffer.from(`${lines.join('\n')}\n`)
        .subarray(-TAIL_BYTES)
        .toString('utf8'),
  };
};

/**
 * Builds the metrics that Lambda publishes for a function:
 * https://docs.aws.amazon.com/lambda/latest/dg/monitoring-metrics-types.html
 */
export const buildLambdaMetrics = (name: string, counts: Readonly<Record<string, number>>) => ({
  Namespace: 'AWS/Lambda',
  MetricData: Object.entries(counts).map(([MetricName, Value]) => ({
    MetricName,
    Dimensions: [{ Name: 'FunctionName', Value: name }],
    Value,
    Unit: 'Count' as const,
  })),
});
