import type { Page } from '../contract/page.ts';
import type { Settings } from '../contract/settings.ts';
import type { Clock, Log, Meter } from '../ports.ts';
import type { CacheNetwork } from './cache-network.ts';
import type { Credentials, Transport } from './transport.ts';

/**
 * Everything that differs between AWS, the sandbox, a simulation and a test. All of this lies below the AWS SDK and the
 * Redis client, so handlers and adapters are the same everywhere.
 */
export interface Runtime {
  readonly settings: Settings;
  readonly clock: Clock;
  readonly log: Log;
  readonly meter: Meter;
  /** The network below the AWS SDK. Default: the real network. */
  readonly transport?: Transport | undefined;
  /**
   * The credentials that sign calls, or a function that returns current ones. Default: the SDK's own chain. On Lambda,
   * that is the function's role.
   */
  readonly credentials?: Credentials | (() => Promise<Credentials>) | undefined;
  /** The network below the Redis client, which also resolves names. Default: the real network. */
  readonly network?: CacheNetwork | undefined;
  /** Sees each page as data, before it is sent. A page may hold a task token. Default: nobody. */
  readonly onPage?: ((page: Page) => void) | undefined;
}

/** Makes one port from a runtime. An adapter's file imports only its own SDK client. */
export type Adapter<Port> = (runtime: Runtime) => Port;

/** The ports that every runtime contains already. */
export const clock: Adapter<Clock> = (runtime) => runtime.clock;
export const log: Adapter<Log> = (runtime) => runtime.log;
export const meter: Adapter<Meter> = (runtime) => runtime.meter;
