import { once } from 'node:events';
import { connect } from 'node:net';
import { Worker } from 'node:worker_threads';
import type { Address } from '../relay.ts';
import type { UnresponsiveListenerData } from './unresponsive-listener.ts';

/** The number of connections that the kernel completes on its own before it drops further attempts. */
const backlogSize = 2;

/**
 * Makes connection attempts to these addresses hang, without being accepted or refused. Nothing else may be listening
 * on them. The returned function undoes this, and pending attempts then reach the next listener.
 */
export const hangConnections = async (addresses: readonly Address[]): Promise<() => Promise<void>> => {
  const flag = new Int32Array(new SharedArrayBuffer(4));
  const workerData: UnresponsiveListenerData = { addresses, flag };
  const worker = new Worker(new URL('./unresponsive-listener.ts', import.meta.url), { workerData });
  await once(worker, 'message');
  const backlogSockets = addresses.flatMap((address) =>
    Array.from({ length: backlogSize }, () => connect(address).on('error', () => {})),
  );
  return async () => {
    const exitPromise = once(worker, 'exit');
    Atomics.store(flag, 0, 1);
    Atomics.notify(flag, 0);
    await exitPromise;
    for (const socket of backlogSockets) socket.destroy();
  };
};
