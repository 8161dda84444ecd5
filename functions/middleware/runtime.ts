import type { Page } from '../contract/page.ts';
import type { Settings } from '../contract/settings.ts';
import type { Clock, Log, Meter } from '../ports.ts';
import type { CacheNetwork } from './cache-network.ts';
import type { Credentials, Transport } from './transport.ts';

/**
 * Everything that differs between AWS, the sandbox, a simulation and a test. It all sits below the AWS SDK and the
 * Redis client, so the handlers and adapters are the same everywhere.
 */
export interface Runtime {
  readonly settings: Settings;
  readonly clock: Clock;
  readonly log: Log;
  readonly meter: Meter;
  /** The network layer below the AWS SDK. Defaults to the real network. */
  readonly transport?: Transport | undefined;
  /**
   * The credentials that sign calls, or a function that returns the current credentials. Defaults to the SDK's provider
   * chain, which uses the execution role on Lambda.
   */
  readonly credentials?: Credentials | (() => Promise<Credentials>) | undefined;
  /** The network layer below the Redis client, which also resolves names. Defaults to the real network. */
  readonly network?: CacheNetwork | undefined;
  /** An optional callback that receives each page as data before it is sent. A page may contain a task token. */
  readonly onPage?: ((page: Page) => void) | undefined;
}

/** Creates one port from a runtime. An adapter's file only imports the SDK client that it needs. */
export type Adapter<Port> = (runtime: Runtime) => Port;

/** The ports that every runtime already contains. */
export const clock: Adapter<Clock> = (runtime) => runtime.clock;
export const log: Adapter<Log> = (runtime) => runtime.log;
export const meter: Adapter<Meter> = (runtime) => runtime.meter;
