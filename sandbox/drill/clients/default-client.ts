import { type Clock, sleep } from '../../clock.ts';
import { type Client, createDrillClient, type Endpoint } from './redis-client.ts';
import type { SessionWrite } from './session-client.ts';
import type { EndpointSource, Target } from './sources.ts';

interface Options {
  /** Only used to find the initial primary, because a client that never gets an error does not look for a new one. */
  readonly source: Pick<EndpointSource, 'target'>;
  readonly resolveAddress: (target: Target) => Endpoint | undefined;
  readonly clock: Clock;
  readonly timeToLiveMs: number;
  /** Reads use the same connection as writes. */
  readonly shouldRead: boolean;
}

const pauseMs = 100;

/**
 * An application with the default ioredis settings, which docs/clients.md warns against. While a Region is down, its
 * writes wait instead of failing. When that Region recovers, the old primary acknowledges them before it is demoted.
 */
export class DefaultClient {
  readonly acknowledged: SessionWrite[] = [];
  /** The time of each successful read. */
  readonly readsAt: number[] = [];
  #redis: Client | undefined;
  #isReading = false;
  #stopped = false;
  readonly #ended: Promise<void>;

  constructor(options: Options) {
    this.#ended = this.#write(options);
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#ended;
    this.#redis?.disconnect();
  }

  /**
   * A secondary redirects each write in a loop, opening a new connection every time, which would starve the sandbox.
   */
  #giveUp(): void {
    this.#stopped = true;
    this.#redis?.disconnect();
  }

  async #write({ source, resolveAddress, clock, timeToLiveMs, shouldRead }: Options): Promise<void> {
    for (let sequence = 1; !this.#stopped; sequence += 1) {
      const target = source.target();
      const address = target && resolveAddress(target);
      if (address) this.#redis ??= createDrillClient(address);
      const key = `drill:default:${sequence}`;
      const value = String(clock.now());
      void this.#redis?.set(key, value, 'PX', timeToLiveMs).then(
        () => this.acknowledged.push({ key, value, at: clock.now(), host: address?.host ?? '' }),
        () => address?.clusterMode && this.#giveUp(),
      );
      if (shouldRead) void this.#read(key, clock);
      await sleep(clock, pauseMs);
    }
  }

  /** Sends one read at a time, so that pending reads do not fill the proxy's buffer. */
  async #read(key: string, clock: Clock): Promise<void> {
    if (this.#isReading) return;
    this.#isReading = true;
    await this.#redis?.get(key).then(
      () => this.readsAt.push(clock.now()),
      () => {},
    );
    this.#isReading = false;
  }
}
