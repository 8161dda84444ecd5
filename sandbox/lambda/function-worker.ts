import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { openNetworkPort } from './network.ts';
import type { EnvironmentResult, ExecutionEnvironment, FunctionSpec, LambdaPorts, RoleCredentials } from './ports.ts';
import type { InvokeMessage, WorkerMessage, WorkerStart } from './worker/protocol.ts';

const MAIN = new URL('./worker/main.ts', import.meta.url);
const PRELOAD = new URL('./worker/preload.ts', import.meta.url);

/**
 * An execution environment: a thread with its own environment variables, heap and network. Unlike in Lambda, it is not
 * frozen between invocations, so timers and sockets that an invocation left open keep running.
 */
export class FunctionWorker implements ExecutionEnvironment {
  readonly spec: FunctionSpec;
  readonly logStream: string;
  /** The thread's first message: either `ready` or its initialisation failure. */
  readonly started: Promise<EnvironmentResult>;
  invocations = 0;
  ended = false;
  /** Receives the lines that the function logs. The runtime sets it for each invocation. */
  onLine: (line: string) => void = () => {};
  readonly #worker: Worker;
  #waiting: ((result: EnvironmentResult) => void) | undefined;
  readonly #waking: ((sleepsUntil: number) => void)[] = [];
  #killed = false;

  constructor(spec: FunctionSpec, ports: LambdaPorts, logStream: string) {
    this.spec = spec;
    this.logStream = logStream;
    const origin = { region: spec.region, inVpc: spec.inVpc, attachment: spec.attachment };
    const { port, close } = openNetworkPort(ports, origin);
    const { places, cells } = ports.network;
    const network = { origin, places, cells, front: parseEndpoint(ports.endpoint()), port };
    const clockOffset = ports.clockOffset ?? new Float64Array(1);
    const workerStart: WorkerStart = {
      codeDirectory: spec.codeDirectory,
      handler: spec.handler,
      network,
      clockOffset,
    };
    this.started = this.#nextResult();
    this.#worker = new Worker(MAIN, {
      name: `${spec.name} ${spec.region}`,
      workerData: workerStart,
      transferList: [port],
      execArgv: ['--import', PRELOAD.href],
      env: {
        ...buildEnvironment(spec, { credentials: ports.getRoleCredentials(spec.roleArn, spec.name), logStream }),
        NODE_COMPILE_CACHE: getCompileCacheFolder(),
      },
      resourceLimits: { maxOldGenerationSizeMb: getHeapLimitMb(spec.memoryMb), maxYoungGenerationSizeMb: 16 },
    });
    this.#worker.on('message', (message: WorkerMessage) => {
      if (message.kind === 'log') this.onLine(message.line);
      else if (message.kind === 'woken') this.#waking.shift()?.(message.sleepsUntil);
      else this.#settle(message);
    });
    this.#worker.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'ERR_WORKER_OUT_OF_MEMORY') this.#killed = true;
      this.onLine(String(error.stack ?? error));
    });
    this.#worker.once('exit', (code) => {
      this.ended = true;
      close();
      for (const resolve of this.#waking.splice(0)) resolve(0);
      this.#settle({ kind: 'exit', code, killed: this.#killed });
    });
  }

  /** Runs one invocation. Always resolves; the caller enforces the deadline. */
  run(message: InvokeMessage): Promise<EnvironmentResult> {
    if (this.ended) return Promise.resolve({ kind: 'exit', code: 1, killed: this.#killed });
    this.invocations += 1;
    const result = this.#nextResult();
    this.#worker.postMessage(message);
    return result;
  }

  wake(): Promise<number> {
    if (this.ended) return Promise.resolve(0);
    this.#worker.postMessage('wake');
    return new Promise((resolve) => this.#waking.push(resolve));
  }

  /** Terminates the thread immediately, even if it is busy. Resolves once the thread has exited. */
  async kill(): Promise<void> {
    this.#killed = true;
    await this.#worker.terminate();
  }

  #nextResult(): Promise<EnvironmentResult> {
    return new Promise((resolve) => {
      this.#waiting = resolve;
    });
  }

  #settle(result: EnvironmentResult): void {
    this.#waiting?.(result);
    this.#waiting = undefined;
  }
}

let cacheFolder = process.env.NODE_COMPILE_CACHE;

/**
 * Returns the compile cache folder that the threads share. Without it, each thread would strip the types from the
 * sandbox's files again.
 */
const getCompileCacheFolder = (): string => {
  if (cacheFolder) return cacheFolder;
  const folder = mkdtempSync(join(tmpdir(), 'failover-compiled-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
  cacheFolder = folder;
  return folder;
};

/** Returns the heap limit in MB: the function's memory size, clamped so that the workers fit on a laptop. */
const getHeapLimitMb = (memoryMb: number): number => Math.min(Math.max(memoryMb, 128), 512);

const parseEndpoint = (endpoint: string): { host: string; port: number } => {
  const { hostname, port } = new URL(endpoint);
  return { host: hostname === 'localhost' ? '127.0.0.1' : hostname, port: Number(port || 80) };
};

/**
 * Builds a function's environment: its own variables plus Lambda's reserved variables
 * (https://docs.aws.amazon.com/lambda/latest/dg/configuration-envvars.html). The sandbox's variables are not inherited.
 */
const buildEnvironment = (
  spec: FunctionSpec,
  { credentials, logStream }: { credentials: RoleCredentials; logStream: string },
): Record<string, string> => ({
  LANG: 'en_US.UTF-8',
  PATH: '/var/lang/bin:/usr/local/bin:/usr/bin/:/bin:/opt/bin',
  TZ: ':UTC',
  ...spec.environment,
  _HANDLER: spec.handler,
  AWS_REGION: spec.region,
  AWS_DEFAULT_REGION: spec.region,
  AWS_EXECUTION_ENV: 'AWS_Lambda_nodejs26.x',
  AWS_LAMBDA_FUNCTION_NAME: spec.name,
  AWS_LAMBDA_FUNCTION_MEMORY_SIZE: String(spec.memoryMb),
  AWS_LAMBDA_FUNCTION_VERSION: '$LATEST',
  AWS_LAMBDA_INITIALIZATION_TYPE: 'on-demand',
  AWS_LAMBDA_LOG_GROUP_NAME: spec.logGroup,
  AWS_LAMBDA_LOG_STREAM_NAME: logStream,
  AWS_ACCESS_KEY_ID: credentials.accessKeyId,
  AWS_SECRET_ACCESS_KEY: credentials.secretAccessKey,
  AWS_SESSION_TOKEN: credentials.sessionToken,
  LAMBDA_TASK_ROOT: spec.codeDirectory,
  LAMBDA_RUNTIME_DIR: '/var/runtime',
});

/** `2026/11/23/[$LATEST]<32 hexadecimal digits>`, one per execution environment. */
export const formatLogStreamName = (now: number, uuid: string): string =>
  `${new Date(now).toISOString().slice(0, 10).replaceAll('-', '/')}/[$LATEST]${uuid.replaceAll('-', '')}`;
