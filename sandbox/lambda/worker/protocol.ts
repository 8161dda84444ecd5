import type { MessagePort } from 'node:worker_threads';
import type { Origin } from '../ports.ts';

/** What a worker gets when it starts. */
export interface WorkerStart {
  readonly codeDirectory: string;
  readonly handler: string;
  readonly network: NetworkShare;
  /** How far the sandbox's clock runs ahead of the machine's, in milliseconds. */
  readonly lead: Float64Array;
}

/**
 * The worker's view of the world's network: the table of links, and a port for questions about names and Redis
 * endpoints.
 */
export interface NetworkShare {
  readonly origin: Origin;
  readonly places: readonly string[];
  readonly cells: Uint8Array;
  readonly front: { readonly host: string; readonly port: number };
  readonly port: MessagePort;
}

/** The key of the environment data that holds the authority of the caches' certificates, if any cache has TLS. */
export const authorityKey = 'sandbox:authority';

export interface InvokeMessage {
  readonly requestId: string;
  readonly payload: string;
  readonly remainingMs: number;
  readonly functionArn: string;
  readonly traceId: string;
}

/** Messages from a worker. `fatal`: the worker ends after this message. */
export type WorkerMessage =
  | { readonly kind: 'log'; readonly line: string }
  | { readonly kind: 'ready' }
  | { readonly kind: 'result'; readonly payload: string; readonly heapMb: number }
  | { readonly kind: 'failure'; readonly payload: string; readonly heapMb: number; readonly fatal: boolean };

/** What a worker asks of the network. */
export type Question =
  | { readonly kind: 'resolve'; readonly name: string; readonly type: string }
  | { readonly kind: 'connect'; readonly host: string; readonly port: number };

/** `silence`: packets are lost, so nothing ever comes back. */
export type Reply =
  | { readonly kind: 'records'; readonly records: readonly { readonly data: unknown; readonly ttl: number }[] }
  | { readonly kind: 'address'; readonly host: string; readonly port: number }
  | { readonly kind: 'silence' }
  | { readonly kind: 'error'; readonly code: string; readonly message: string };

export type Ask = (question: Question) => Promise<Reply>;

/** Sends questions to the sandbox's main thread. If packets are lost, the promise stays pending for ever. */
export const createAsk = ({ port }: Pick<NetworkShare, 'port'>): Ask => {
  const open = new Map<number, (reply: Reply) => void>();
  let asked = 0;
  port.on('message', ({ id, reply }: { id: number; reply: Reply }) => {
    const answer = open.get(id);
    open.delete(id);
    answer?.(reply);
  });
  // An idle port must not keep a function's thread from ending by itself.
  port.unref();
  return (question) =>
    new Promise((resolve) => {
      asked += 1;
      open.set(asked, resolve);
      port.postMessage({ id: asked, question });
    });
};
