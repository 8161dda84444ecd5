import type { Clock } from '../../../sandbox/clock.ts';
import type { EnvironmentResult, ExecutionEnvironment } from '../../../sandbox/lambda/ports.ts';
import type { InvokeMessage } from '../../../sandbox/lambda/worker/protocol.ts';
import type { FunctionSpec } from '../../../sandbox/lambda.ts';
import type { Container } from './container.ts';

export interface EnvironmentOptions {
  readonly spec: FunctionSpec;
  readonly logStream: string;
  readonly container: Container;
  readonly clock: Clock;
  /** Milliseconds until the first invocation can start. */
  readonly coldStartMs: number;
}

/** The heap size that is reported. Nothing depends on it. */
const heapMb = 64;

/** An execution environment inside this process. It runs the sources directly, without a thread or a bundle. */
export class InProcessEnvironment implements ExecutionEnvironment {
  readonly spec: FunctionSpec;
  readonly logStream: string;
  readonly started: Promise<EnvironmentResult>;
  readonly container: Container;
  invocations = 0;
  ended = false;
  onLine: (line: string) => void = () => {};
  /** The function crashes after its next write to the journal, or when it returns. */
  diesAfterRecord = false;
  readonly #clock: Clock;
  #finish: ((ending: EnvironmentResult) => void) | undefined;

  constructor({ spec, logStream, container, clock, coldStartMs }: EnvironmentOptions) {
    this.spec = spec;
    this.logStream = logStream;
    this.container = container;
    this.#clock = clock;
    this.started = new Promise((resolve) => {
      this.#finish = resolve;
      clock.after(coldStartMs, () => resolve({ kind: 'ready' }));
    });
  }

  get busy(): boolean {
    return this.container.invocation !== undefined;
  }

  run(message: InvokeMessage): Promise<EnvironmentResult> {
    if (this.ended) return Promise.resolve({ kind: 'exit', code: 1, killed: true });
    this.invocations += 1;
    return new Promise((resolve) => {
      this.#finish = resolve;
      void this.#invoke(message);
    });
  }

  /** Lets the process crash, whatever runs in it. */
  crash(): void {
    if (this.ended) return;
    this.#end();
    this.#finish?.({ kind: 'exit', code: 1, killed: false });
  }

  async kill(): Promise<void> {
    this.#end();
    this.#finish?.({ kind: 'exit', code: 1, killed: true });
  }

  #end(): void {
    this.ended = true;
    this.container.dead = true;
  }

  async #invoke({ requestId, payload, remainingMs }: InvokeMessage): Promise<void> {
    const { container } = this;
    const deadline = this.#clock.now() + remainingMs;
    const context = {
      awsRequestId: requestId,
      functionName: this.spec.name,
      getRemainingTimeInMillis: () => Math.max(0, deadline - this.#clock.now()),
    };
    container.begin(context);
    const ending = await this.#outcome(payload, context);
    if (this.ended) return;
    if (this.diesAfterRecord) return this.crash();
    container.end();
    this.#finish?.(ending);
  }

  async #outcome(payload: string, context: NonNullable<Container['invocation']>): Promise<EnvironmentResult> {
    try {
      const result = await this.container.handle(JSON.parse(payload), context);
      return { kind: 'result', payload: JSON.stringify(result) ?? 'null', heapMb };
    } catch (error) {
      // Other calls that ran in parallel to the failed one may still be unfinished.
      this.container.worn = true;
      const said = failurePayload(error);
      if (!this.ended) this.onLine(`${requestLine(context.awsRequestId, this.#clock.now())}\tInvoke Error\t${said}`);
      return { kind: 'failure', payload: said, heapMb, fatal: false };
    }
  }
}

const requestLine = (requestId: string, now: number): string =>
  [new Date(now).toISOString(), requestId, 'ERROR'].join('\t');

/** The error in the words of Lambda's Node runtime, but without the stack, which would contain local paths. */
const failurePayload = (error: unknown): string => {
  if (error instanceof Error) return JSON.stringify({ errorType: error.name, errorMessage: error.message, trace: [] });
  return JSON.stringify({ errorType: typeof error, errorMessage: String(error), trace: [] });
};
