import type { Clock } from '../../clock.ts';
import type { Faults, PlannedCall } from '../../faults.ts';
import type { History } from '../../history.ts';
import type { Authorize } from '../../iam.ts';
import type { Network } from '../../network.ts';
import type { WireRequest, WireResponse } from '../protocols/wire.ts';
import type { AwsError, Place, Principal, Service } from '../service.ts';

export interface GatewayOptions {
  readonly services: readonly Service[];
  readonly authorize: Authorize;
  readonly network: Pick<Network, 'onChange' | 'regions' | 'places' | 'reaches'>;
  readonly history: History;
  readonly clock: Clock;
  readonly account: string;
  /** By access key id. A request with an unknown key acts as the account's administrator. */
  readonly credentials: Pick<ReadonlyMap<string, Principal>, 'get'>;
  readonly faults?: Faults;
  /**
   * Crashes the function that made a call, either immediately or after its next journal write. Required for crash
   * faults.
   */
  readonly crash?: (call: PlannedCall, when: 'now' | 'after-record') => void;
  /**
   * Returns the ARN of the state machine that is waiting for a task token. Sending an unknown token requires permission
   * on `*`.
   */
  readonly findStateMachine?: (taskToken: string) => string | undefined;
}

/** A running HTTP server for the gateway. */
export interface GatewayServer {
  readonly url: string;
  /** Stops listening and drops every connection, including those that are waiting for a response. */
  close(): Promise<void>;
}

/** An SDK call before serialisation. */
export interface DirectCall {
  readonly service: string;
  readonly operation: string;
  readonly region: string;
  readonly input: unknown;
  readonly accessKeyId: string;
  readonly invocation: string | undefined;
}

/** The service's output or, for any other outcome, a function that builds the response to the serialised request. */
export type DirectCallResult =
  | { readonly output: unknown }
  | {
      /** Undefined if the response breaks off. */
      readonly error: AwsError | undefined;
      readonly toResponse: (request: WireRequest) => Promise<WireResponse>;
    };

/** The simulated AWS gateway, which serves every service and Region on a single port. */
export interface Gateway {
  /**
   * Handles one request. If AWS would never respond (a Regional outage, a network partition, a `timeout` fault), the
   * promise stays pending until `signal` aborts, and then rejects. If the connection is lost, it rejects with code
   * ECONNRESET.
   */
  handle(request: WireRequest, from: Place, options?: { signal?: AbortSignal }): Promise<WireResponse>;
  /** Like `handle`, but skips serialisation. Authorisation, faults, effects and history are the same. */
  callDirectly(call: DirectCall, from: Place, options?: { signal?: AbortSignal }): Promise<DirectCallResult>;
  /** Whether a connection to the endpoint that the request is signed for would currently succeed. */
  connects(request: WireRequest, from: Place): boolean;
  reachable(call: Pick<DirectCall, 'service' | 'region'>, from: Place): boolean;
  /** `documents` are served as JSON at their paths, regardless of outages and partitions. */
  listen(address: {
    host: string;
    port: number;
    documents?: ReadonlyMap<string, () => unknown>;
  }): Promise<GatewayServer>;
}
