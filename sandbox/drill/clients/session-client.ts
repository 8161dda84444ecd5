import { type Clock, sleep } from '../../clock.ts';
import { type Client, createDrillClient, type Endpoint } from './redis-client.ts';
import type { EndpointSource, Target } from './sources.ts';

/** A write that a server acknowledged. */
export interface SessionWrite {
  readonly key: string;
  readonly value: string;
  /** When the acknowledgement arrived, in milliseconds since the epoch. */
  readonly at: number;
  /** The published host or address of the server. */
  readonly host: string;
}

interface Options {
  readonly name: string;
  readonly source: EndpointSource;
  /**
   * Resolves a published address from the client's Region, with TLS options and credentials. Undefined if it does not
   * resolve.
   */
  readonly resolveAddress: (target: Target) => Endpoint | undefined;
  readonly clock: Clock;
  readonly random: () => number;
  readonly writesPerSecond: number;
  readonly timeToLiveMs: number;
  /** The timeout for connecting and for each write. */
  readonly deadlineMs: number;
  /** Called when writes start failing and when they recover. */
  readonly onChange: (state: 'lost' | 'back', host: string | undefined) => void;
}

/** An application that writes sessions sequentially to the primary that its source points to. */
export class SessionClient {
  readonly name: string;
  readonly acknowledged: SessionWrite[] = [];
  errors = 0;
  readonly #options: Options;
  #connection: { readonly to: string; readonly redis: Client } | undefined;
  #state: 'new' | 'lost' | 'back' = 'new';
  #stopped = false;
  readonly #ended: Promise<void>;

  constructor(options: Options) {
    this.name = options.name;
    this.#options = options;
    this.#ended = this.#write();
  }

  get last(): SessionWrite | undefined {
    return this.acknowledged.at(-1);
  }

  /** Resolves after the current write. Idempotent. */
  async stop(): Promise<void> {
    this.#stopped = true;
    this.#options.source.stop();
    await this.#ended;
    this.#disconnect();
  }

  async #write(): Promise<void> {
    const { clock, random, source, writesPerSecond } = this.#options;
    for (let sequence = 1; !this.#stopped; sequence += 1) {
      const target = source.target();
      if (target) await this.#attempt(target, sequence);
      await sleep(clock, ((0.5 + random()) * 1000) / writesPerSecond);
    }
  }

  async #attempt(target: Target, sequence: number): Promise<void> {
    const { name, clock, timeToLiveMs, onChange } = this.#options;
    const key = `drill:${name}:${sequence}`;
    const value = `${name}-${sequence}-${clock.now()}`;
    try {
      const redis = await this.#getConnection(target);
      await redis.set(key, value, 'PX', timeToLiveMs);
      this.acknowledged.push({ key, value, at: clock.now(), host: target.host });
      if (this.#state !== 'back') onChange('back', target.host);
      this.#state = 'back';
    } catch {
      this.errors += 1;
      this.#disconnect();
      if (this.#state === 'back') onChange('lost', target.host);
      if (this.#state === 'back') this.#state = 'lost';
    }
  }

  /** Reconnects as soon as a new address is published. */
  async #getConnection(target: Target): Promise<Client> {
    const hostAndPort = `${target.host}:${target.port}`;
    if (this.#connection?.to === hostAndPort) return this.#connection.redis;
    this.#disconnect();
    const address = this.#options.resolveAddress(target);
    if (!address) throw new Error(`there is no server at ${hostAndPort}`);
    this.#connection = { to: hostAndPort, redis: await connect(address, this.#options.deadlineMs) };
    return this.#connection.redis;
  }

  #disconnect(): void {
    this.#connection?.redis.disconnect();
    this.#connection = undefined;
  }
}

/** Opens a connection that never reconnects automatically. Rejects after the deadline. */
const connect = async (endpoint: Endpoint, deadlineMs: number): Promise<Client> => {
  const failFast = { lazyConnect: true, enableOfflineQueue: false, enableReadyCheck: false };
  const deadlines = { connectTimeout: deadlineMs, commandTimeout: deadlineMs };
  const redis = createDrillClient(endpoint, {
    redis: { ...failFast, ...deadlines, maxRetriesPerRequest: 0, disableClientInfo: true, retryStrategy: () => null },
    cluster: { ...failFast, slotsRefreshTimeout: deadlineMs, maxRedirections: 0, clusterRetryStrategy: null },
  });
  try {
    await withTimeout(redis.connect(), deadlineMs);
    return redis;
  } catch (error) {
    redis.disconnect();
    throw error;
  }
};

/** An unreachable Region neither accepts nor refuses a connection, so the handshake needs its own deadline. */
const withTimeout = async (operation: Promise<unknown>, ms: number): Promise<void> => {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`no connection within ${ms} ms`)), ms);
  });
  operation.catch(() => {});
  try {
    await Promise.race([operation, timeout]);
  } finally {
    clearTimeout(timer);
  }
};
