import net from 'node:net';
import tls from 'node:tls';
import { AbstractConnector } from 'ioredis';
import type { ReplyGuard } from './reply-guard.ts';

interface Address {
  readonly host: string;
  readonly port: number;
  readonly tls?: tls.ConnectionOptions;
}

/**
 * How the client connects. Every byte that arrives passes the guard first. If the guard objects, the connection is
 * closed.
 */
export const guardedConnector = ({ host, port, tls: secure }: Address, guard: ReplyGuard) =>
  class extends AbstractConnector {
    constructor() {
      super(disconnectTimeoutMs);
    }

    override async connect(): Promise<net.Socket | tls.TLSSocket> {
      this.connecting = true;
      const stream = secure ? tls.connect({ host, port, ...secure }) : net.connect({ host, port });
      this.stream = stream;
      stream.once('error', (error) => {
        this.firstError = error;
      });
      watch(stream, guard);
      return stream;
    }
  };

/** How long a closed connection may take to end by itself, in milliseconds. */
const disconnectTimeoutMs = 1;

/** Checks the data before any listener gets it, because a listener may throw at it or buffer it. */
const watch = (stream: net.Socket, guard: ReplyGuard): void => {
  const push = stream.push.bind(stream);
  stream.push = (chunk: Buffer | null, encoding) => {
    const problem = chunk === null ? undefined : guard.check(chunk);
    if (problem === undefined) return push(chunk, encoding);
    stream.destroy(Object.assign(new Error(`what answers there is no cache: ${problem}`), { name: 'UnreadableReply' }));
    return false;
  };
};
