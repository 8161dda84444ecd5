import { createServer } from 'node:net';
import { parentPort, workerData } from 'node:worker_threads';
import type { Address } from '../relay.ts';

/** The data that `hangConnections` passes to its thread. */
export interface UnresponsiveListenerData {
  readonly addresses: readonly Address[];
  /** Set to 1 to stop the thread. */
  readonly flag: Int32Array;
}

/**
 * Listens on the given addresses and then blocks its event loop, so that connections are never accepted. Once the
 * backlog is full, the kernel drops all further attempts, as happens when a Region is down.
 */
const { addresses, flag }: UnresponsiveListenerData = workerData;
const listenPromises = addresses.map(
  ({ host, port }) =>
    new Promise<void>((resolve) => {
      createServer((socket) => socket.destroy()).listen({ host, port, backlog: 1 }, resolve);
    }),
);
await Promise.all(listenPromises);
parentPort?.postMessage('listening');
setImmediate(() => {
  Atomics.wait(flag, 0, 0);
  process.exit();
});
