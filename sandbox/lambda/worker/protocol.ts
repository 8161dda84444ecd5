import type { MessagePort } from 'node:worker_threads';
import type { Origin } from '../ports.ts';

/** The data that a worker receives at startup. */
export interface WorkerStart {
  readonly codeDirectory: string;
  readonly handler: string;
  readonly network: WorkerNetwork;
  /** The offset of the sandbox's clock from system time, in milliseconds. */
  readonly clockOffset: Float64Array;
}

/**
 * The worker's view of the simulated network: the link table, and a port for queries about names and Redis endpoints.
 */
export interface WorkerNetwork {
  readonly origin: Origin;
  readonly places: readonly string[];
  readonly cells: Uint8Array;
  readonly front: { readonly host: string; readonly port: number };
  readonly port: MessagePort;
}

/** The environment data key for the CA of the caches' certificates, if any cache uses TLS. */
export const authorityKey = 'sandbox:authority';

export interface InvokeMessage {
  readonly requestId: string;
  readonly payload: string;
  readonly remainingMs: number;
  readonly functionArn: string;
  readonly traceId: string;
}

/** Messages to a worker. It answers `wake` with `woken`. */
export type SandboxMessage = InvokeMessage | 'wake';

/** Messages from a worker. `fatal` means that the worker exits after this message. */
export type WorkerMessage =
  | { readonly kind: 'log'; readonly line: string }
  | { readonly kind: 'ready' }
  | { readonly kind: 'woken'; readonly sleepsUntil: number }
  | { readonly kind: 'result'; readonly payload: string; readonly heapMb: number }
  | { readonly kind: 'failure'; readonly payload: string; readonly heapMb: number; readonly fatal: boolean };

/** A network query from a worker. */
export type NetworkQuery =
  | { readonly kind: 'resolve'; readonly name: string; readonly type: string }
  | { readonly kind: 'connect'; readonly host: string; readonly port: number };

/** `silence` means that packets are dropped, so no reply ever arrives. */
export type Reply =
  | { readonly kind: 'records'; readonly records: readonly { readonly data: unknown; readonly ttl: number }[] }
  | { readonly kind: 'address'; readonly host: string; readonly port: number }
  | { readonly kind: 'silence' }
  | { readonly kind: 'error'; readonly code: string; readonly message: string };

export type QueryNetwork = (query: NetworkQuery) => Promise<Reply>;

/** Sends queries to the sandbox's main thread. If packets are dropped, the promise never settles. */
export const createNetworkClient = ({ port }: Pick<WorkerNetwork, 'port'>): QueryNetwork => {
  const pendingQueries = new Map<number, (reply: Reply) => void>();
  let lastId = 0;
  port.on('message', ({ id, reply }: { id: number; reply: Reply }) => {
    const resolveQuery = pendingQueries.get(id);
    pendingQueries.delete(id);
    resolveQuery?.(reply);
  });
  // An idle port must not keep a function's thread alive.
  port.unref();
  return (query) =>
    new Promise((resolve) => {
      lastId += 1;
      pendingQueries.set(lastId, resolve);
      port.postMessage({ id: lastId, query });
    });
};
