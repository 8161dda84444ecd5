import type { Clock } from '../../clock.ts';
import type { Faults, PlannedCall } from '../../faults.ts';
import type { History } from '../../history.ts';
import type { Authorize } from '../../iam.ts';
import type { Network } from '../../network.ts';
import type { WireRequest, WireResponse } from '../protocols/wire.ts';
import type { Place, Principal, Service } from '../service.ts';

export interface FrontOptions {
  readonly services: readonly Service[];
  readonly authorize: Authorize;
  readonly network: Pick<Network, 'onChange' | 'regions' | 'places' | 'reaches'>;
  readonly history: History;
  readonly clock: Clock;
  readonly account: string;
  /** By access key id. A request with an unknown key acts as the account's administrator. */
  readonly credentials: Pick<ReadonlyMap<string, Principal>, 'get'>;
  readonly faults?: Faults;
  /** Ends the function that made a call, either at once or after its next journal write. The crash faults need it. */
  readonly crash?: (call: PlannedCall, when: 'now' | 'after-record') => void;
  /**
   * The ARN of the state machine that waits for a task token. If it is unknown, sending the token needs a permission on
   * `*`.
   */
  readonly stateMachineOf?: (taskToken: string) => string | undefined;
}

/** A listening server of the front. */
export interface Listening {
  readonly url: string;
  /** Stops listening and drops every connection, including those that wait for an answer. */
  close(): Promise<void>;
}

/** A call as the SDK has it before serialisation. */
export interface AskedCall {
  readonly service: string;
  readonly operation: string;
  readonly region: string;
  readonly input: unknown;
  readonly accessKeyId: string;
  readonly invocation: string | undefined;
}

/** The service's output, or a function that writes any other outcome as the response to the serialised request. */
export type ServiceAnswer =
  | { readonly output: unknown }
  | { readonly say: (request: WireRequest) => Promise<WireResponse> };

/** AWS as the sandbox's world sees it: every service and Region behind one port. */
export interface Front {
  /**
   * Answers one request. If AWS would never answer (a dark Region, a cut link, a `timeout` fault), the promise stays
   * pending until `signal` aborts, and then rejects. If the connection is lost, it rejects with code ECONNRESET.
   */
  handle(request: WireRequest, from: Place, options?: { signal?: AbortSignal }): Promise<WireResponse>;
  /** Like `handle`, but without serialisation: the same authorisation, faults, effects and history. */
  ask(call: AskedCall, from: Place, options?: { signal?: AbortSignal }): Promise<ServiceAnswer>;
  /** Whether a connection to the endpoint that a request is signed for would succeed now. */
  connects(request: WireRequest, from: Place): boolean;
  reachable(call: Pick<AskedCall, 'service' | 'region'>, from: Place): boolean;
  /** `documents` are served as JSON at their paths, whatever is lost or cut. */
  listen(address: { host: string; port: number; documents?: ReadonlyMap<string, unknown> }): Promise<Listening>;
}
