import { setTimeout as wait } from 'node:timers/promises';
import type { ConnectionOptions } from 'node:tls';
import { Redis } from 'ioredis';
import { adminCredentials } from '../../production/servers.ts';
import type { Call, Connection, ConnectionMode, Role } from './history.ts';

/** The set that stores all writes, and the subscribers' channel. A blocker waits on a list named after itself. */
export const [writesKey, channel] = ['writes', 'news'];

export interface ClientSpec {
  readonly role: Role;
  readonly mode: ConnectionMode;
  /** The delay between commands and before reconnecting. @default 50 */
  readonly pauseMs?: number;
}

export interface Route {
  readonly host: string;
  readonly port: number;
  readonly tls?: ConnectionOptions | undefined;
}

interface ClientContext {
  readonly route: () => Route;
  readonly notes: { readonly connections: Connection[]; readonly calls: Call[] };
}

/** No timeouts or retries, so that only the remote side closes a connection. */
const noTimeouts = { connectTimeout: 0, retryStrategy: null, enableReadyCheck: false, disableClientInfo: true };

let [clientCount, writeCount] = [0, 0];

/** Keeps one connection open and reconnects when it closes. Records every connection and response. */
export class Client {
  readonly name: string;
  readonly role: Role;
  readonly way: ConnectionMode;
  /** The last successful response. */
  lastSuccess: Call | undefined;
  readonly #pauseMs: number;
  readonly #notes: ClientContext['notes'];
  #redis: Redis | undefined;
  #connection: Connection | undefined;
  #isStopped = false;

  constructor({ role, mode, pauseMs = 50 }: ClientSpec, { route, notes }: ClientContext) {
    clientCount += 1;
    this.name = `${role}-${clientCount}`;
    this.role = role;
    this.way = mode;
    this.#pauseMs = pauseMs;
    this.#notes = notes;
    void this.#run(route);
  }

  /** Whether a node has responded on the current connection. */
  get isAnswered(): boolean {
    return this.#connection?.node !== undefined && this.#connection.endedAt === undefined;
  }

  /** Closes the connection from the client side. */
  reconnect(): void {
    const redis = this.#redis;
    this.#redis = undefined;
    redis?.disconnect();
    redis?.stream?.destroy();
  }

  stop(): void {
    this.#isStopped = true;
    this.reconnect();
  }

  async #run(route: () => Route): Promise<void> {
    while (!this.#isStopped) {
      const connection: Connection = { client: this.name, role: this.role, mode: this.way, openedAt: Date.now() };
      const redis = new Redis({ ...route(), ...adminCredentials, ...noTimeouts }).on('error', () => {});
      [this.#redis, this.#connection] = [redis, connection];
      this.#notes.connections.push(connection);
      // A command fails when its connection closes, and the close is recorded below.
      this.#work(redis, connection).catch(() => {});
      await new Promise((resolve) => redis.once('end', resolve));
      if (this.#redis === redis) connection.endedAt = Date.now();
      await wait(this.#pauseMs);
    }
  }

  async #work(redis: Redis, connection: Connection): Promise<void> {
    const node = /laddr=([\d.]+)/.exec(await redis.client('INFO'))?.[1] ?? '';
    connection.node = node;
    if (this.role === 'subscriber') {
      await redis.on('message', () => this.#note({ node })).subscribe(channel);
      return;
    }
    do {
      await this.#call(redis, node);
      await wait(this.#pauseMs);
    } while (this.role !== 'visitor' && this.role !== 'caller');
    if (this.role === 'caller' && this.#redis === redis) this.reconnect();
  }

  async #call(redis: Redis, node: string): Promise<void> {
    writeCount += 1;
    const write = this.role === 'reader' || this.role === 'blocker' ? undefined : `${writeCount}`;
    try {
      if (write) await redis.sadd(writesKey, write);
      else await (this.role === 'blocker' ? redis.blpop(this.name, 0) : redis.scard(writesKey));
      this.#note({ node, write });
    } catch (error) {
      if (!(error instanceof Error && error.name === 'ReplyError')) throw error;
      this.#note({ node, error: error.message });
    }
  }

  #note(answer: Pick<Call, 'node' | 'write' | 'error'>): void {
    const call = { client: this.name, role: this.role, mode: this.way, at: Date.now(), ...answer };
    this.#notes.calls.push(call);
    if (!call.error) this.lastSuccess = call;
  }
}
