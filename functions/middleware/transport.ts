import type { HttpHandlerUserInput } from '@smithy/core/protocols';

/** The timeouts for one attempt, in milliseconds, and the maximum number of attempts. */
export interface Deadlines {
  readonly connectionTimeout: number;
  readonly requestTimeout: number;
  readonly maxAttempts: number;
}

/**
 * The network layer below every SDK client. It creates the SDK's request handler, which must enforce the given
 * timeouts.
 */
export type Transport = (deadlines: Deadlines) => HttpHandlerUserInput;

/** Static credentials, for everything that is not a deployed function. */
export interface Credentials {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string;
}
