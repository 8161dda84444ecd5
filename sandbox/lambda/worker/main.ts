/** A function's execution environment: loads its bundle once, then runs one invocation at a time. */
import module from 'node:module';
import { getHeapStatistics } from 'node:v8';
import { parentPort, workerData } from 'node:worker_threads';
import {
  createInvocationContext,
  type Handler,
  loadHandler,
  replaceConsole,
  runtimeError,
  toFailurePayload,
} from './handler.ts';
import type { InvokeMessage, SandboxMessage, WorkerMessage, WorkerStart } from './protocol.ts';
import { wake } from './replace-sleep.ts';

const { codeDirectory, handler }: WorkerStart = workerData;
let requestId: string | undefined;

const post = (message: WorkerMessage): void => parentPort?.postMessage(message);
/** Returns the memory in this thread's heap and buffers. The rest of the process belongs to the sandbox. */
const getHeapMb = (): number => {
  const { used_heap_size, external_memory } = getHeapStatistics();
  return Math.ceil((used_heap_size + external_memory) / 1_048_576);
};
const fail = (label: string, { error, fatal }: { error: unknown; fatal: boolean }): void => {
  const payload = toFailurePayload(error);
  console.error(label, payload);
  post({ kind: 'failure', payload, heapMb: getHeapMb(), fatal });
};

replaceConsole(
  (line) => post({ kind: 'log', line }),
  () => requestId,
);
process.on('uncaughtException', (error) => {
  fail('Uncaught Exception', { error, fatal: true });
  process.exit(129);
});
process.on('unhandledRejection', (reason) => {
  const error = runtimeError('Runtime.UnhandledPromiseRejection', String(reason));
  fail('Unhandled Promise Rejection', { error, fatal: true });
  process.exit(128);
});

const run = async (handle: Handler, message: InvokeMessage): Promise<void> => {
  requestId = message.requestId;
  process.env._X_AMZN_TRACE_ID = message.traceId;
  try {
    const result = await handle(JSON.parse(message.payload), createInvocationContext(message));
    post({ kind: 'result', payload: JSON.stringify(result) ?? 'null', heapMb: getHeapMb() });
  } catch (error) {
    fail('Invoke Error', { error, fatal: false });
  }
};

try {
  const handle = await loadHandler(codeDirectory, handler);
  parentPort?.on('message', (message: SandboxMessage) =>
    message === 'wake' ? post({ kind: 'woken', sleepsUntil: wake() }) : void run(handle, message),
  );
  // Node would only write the cache when this thread exits, which is too late for the next threads. Node 20 does not
  // have this function.
  module.flushCompileCache?.();
  post({ kind: 'ready' });
} catch (error) {
  fail('Uncaught Exception', { error, fatal: true });
  process.exit(1);
}
