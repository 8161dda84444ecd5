import { once } from 'node:events';
import { type AddressInfo, connect, type NetConnectOpts, type Socket } from 'node:net';
import { createServer, type Server } from 'node:tls';
import type { Certificate } from '../../sandbox/redis/certificates.ts';
import { forwardConnection } from '../../sandbox/relay.ts';

/** A cluster endpoint on localhost. It terminates TLS and forwards each new connection to `target`. */
export class Front {
  target: NetConnectOpts;
  /** The number of times that a client has sent the key name `failover:primary`. */
  keyReads = 0;
  /** While this is set, a connection that carries an `INCR` is closed before the reply gets through. */
  losesReplies = false;
  readonly #server: Server;
  readonly #clients = new Set<Socket>();
  readonly #abandoned = new WeakSet<Socket>();
  readonly #listeners = new Set<() => void>();
  #isDark = false;

  static async open(certificate: Certificate, target: NetConnectOpts): Promise<Front> {
    const front = new Front(certificate, target);
    await once(front.#server.listen(0, '127.0.0.1'), 'listening');
    return front;
  }

  private constructor({ key, cert }: Certificate, target: NetConnectOpts) {
    this.target = target;
    this.#server = createServer({ key, cert, noDelay: true }, (client) => this.#accept(client));
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  /** While the front is unreachable, it buffers all traffic. */
  setDark(isUnreachable: boolean): void {
    this.#isDark = isUnreachable;
    this.#notify();
  }

  /** The currently open connections stay open but never carry any more data. */
  abandonConnections(): void {
    for (const client of this.#clients) this.#abandoned.add(client);
    this.#notify();
  }

  close(): void {
    this.#server.close();
    for (const client of this.#clients) client.destroy();
  }

  #notify(): void {
    for (const listener of [...this.#listeners]) listener();
  }

  #accept(client: Socket): void {
    this.#clients.add(client.once('close', () => this.#clients.delete(client)));
    const gate = {
      open: () => !this.#isDark && !this.#abandoned.has(client),
      onChange: (listener: () => void) => {
        this.#listeners.add(listener);
        return () => void this.#listeners.delete(listener);
      },
    };
    forwardConnection(client.pause(), { gate, connect: () => this.#connect(client) });
  }

  #connect(client: Socket): Socket {
    const server = connect(this.target);
    client.once('close', () => server.end());
    client.on('data', (bytes: Buffer) => {
      if (bytes.includes('failover:primary')) this.keyReads += 1;
      if (this.losesReplies && /incr/i.test(String(bytes))) server.prependOnceListener('data', () => client.destroy());
    });
    return server;
  }
}
