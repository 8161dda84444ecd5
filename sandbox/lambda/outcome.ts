import type { FunctionSpec, LambdaPorts } from './ports.ts';

/** The runtime's view of an invocation result. */
export interface Outcome {
  readonly payload: string;
  readonly functionError?: 'Unhandled';
  readonly heapMb?: number;
  /** Whether the worker can be reused for another invocation. */
  readonly reusable: boolean;
  /** A line that Lambda itself adds to the log. */
  readonly note?: string;
}

const failure = (errorType: string, errorMessage: string): string => JSON.stringify({ errorType, errorMessage });

/** The outcome when the function times out, with Lambda's error message. */
export const timedOut = (requestId: string, { now, timeoutMs }: { now: number; timeoutMs: number }): Outcome => {
  const words = `Task timed out after ${(timeoutMs / 1000).toFixed(2)} seconds`;
  return {
    payload: failure('Sandbox.Timedout', `RequestId: ${requestId} Error: ${words}`),
    functionError: 'Unhandled',
    reusable: false,
    note: `${new Date(now).toISOString()} ${requestId} ${words}`,
  };
};

/**
 * The outcome when the process exits during the invocation, with Lambda's error message. `killed` means that it was
 * killed externally or ran out of memory.
 */
export const exited = (requestId: string, { code, killed }: { code: number; killed: boolean }): Outcome => {
  const status = killed ? 'signal: killed' : `exit status ${code}`;
  const words =
    code === 0 && !killed ? 'Runtime exited without providing a reason' : `Runtime exited with error: ${status}`;
  const message = `RequestId: ${requestId} Error: ${words}`;
  return {
    payload: failure('Runtime.ExitError', message),
    functionError: 'Unhandled',
    reusable: false,
    note: `${message}\nRuntime.ExitError`,
  };
};

/**
 * "Invocation payload (request and response)": 6 MB each;
 * https://docs.aws.amazon.com/lambda/latest/dg/gettingstarted-limits.html
 */
export const PAYLOAD_MAX = 6_291_456;

/** The outcome when the function returns. A result that is too large becomes a failure. */
export const answered = ({ payload, heapMb }: { payload: string; heapMb: number }): Outcome => {
  if (Buffer.byteLength(payload) <= PAYLOAD_MAX) return { payload, heapMb, reusable: true };
  const words = `Response payload size exceeded maximum allowed payload size (${PAYLOAD_MAX} bytes).`;
  return {
    payload: failure('Function.ResponseSizeTooLarge', words),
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
  const line = (text: string): void => {
    lines.push(text);
    log(spec.region, spec.logGroup, logStream, text);
  };
  return {
    line,
    start: () => line(`START RequestId: ${requestId} Version: $LATEST`),
    end: ({ durationMs, initMs, heapMb, note }) => {
      if (note) line(note);
      line(`END RequestId: ${requestId}`);
      const parts = [
        `REPORT RequestId: ${requestId}`,
        `Duration: ${durationMs.toFixed(2)} ms`,
        `Billed Duration: ${Math.ceil(durationMs + (initMs ?? 0))} ms`,
        `Memory Size: ${spec.memoryMb} MB`,
        ...(heapMb === undefined ? [] : [`Max Memory Used: ${heapMb} MB`]),
        ...(initMs === undefined ? [] : [`Init Duration: ${initMs.toFixed(2)} ms`]),
      ];
      line(parts.join('\t'));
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
export const ownMetrics = (name: string, counts: Readonly<Record<string, number>>) => ({
  Namespace: 'AWS/Lambda',
  MetricData: Object.entries(counts).map(([MetricName, Value]) => ({
    MetricName,
    Dimensions: [{ Name: 'FunctionName', Value: name }],
    Value,
    Unit: 'Count' as const,
  })),
});
