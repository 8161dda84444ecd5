import type { HttpHandlerUserInput } from '@smithy/core/protocols';

/** How long one attempt may take, in milliseconds, and how many attempts there are. */
export interface Deadlines {
  readonly connectionTimeout: number;
  readonly requestTimeout: number;
  readonly maxAttempts: number;
}

/**
 * The network layer under every SDK client. This layer creates the SDK's request handler, which must keep the given
 * deadlines.
 */
export type Transport = (deadlines: Deadlines) => HttpHandlerUserInput;

/** Static credentials, for everything that is not a deployed function. */
export interface Credentials {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string;
}
