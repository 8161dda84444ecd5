import { gunzipSync } from 'node:zlib';
import { type Codec, createCodec, detectProtocol } from '../protocols/codec.ts';
import {
  findSchemaViolations,
  internalFailureError,
  malformedInputError,
  missingMembersError,
  unknownOperationError,
} from '../protocols/common-errors.ts';
import { models, type ProtocolName, type ServiceModel } from '../protocols/models.ts';
import type { OperationModel } from '../protocols/schema.ts';
import type { WireRequest, WireResponse } from '../protocols/wire.ts';
import type { AwsError, Service } from '../service.ts';
import type { CallContext, Outcome } from './handle-call.ts';

/** A service, together with the protocol that a request uses. */
export interface ServiceEndpoint {
  readonly service: Service;
  readonly model: ServiceModel;
  readonly protocol: ProtocolName;
  readonly codec: Codec;
}

/** The requested operation, or the reason why the service rejects the request. */
export interface ParsedCall {
  /** The operation name from the request, or `?` if it does not specify one. */
  readonly name: string;
  readonly operation: OperationModel | undefined;
  readonly input: unknown;
  readonly error: AwsError | undefined;
}

const codecs = new Map<string, Codec>();

export const getServiceEndpoint = (service: Service, request: WireRequest): ServiceEndpoint => {
  const model = models[service.id];
  const protocol = detectProtocol(model, request);
  const key = `${service.id} ${protocol}`;
  const codec = codecs.get(key) ?? createCodec(model, protocol);
  codecs.set(key, codec);
  return { service, model, protocol, codec };
};

const MAX_DECOMPRESSED_BYTES = 16 * 1024 * 1024;
/**
 * PutMetricData may arrive compressed. Decompression is synchronous, because asynchronous work would take real time
 * that the simulation's clock does not control.
 */
const decompress = (request: WireRequest): WireRequest =>
  request.headers['content-encoding'] === 'gzip'
    ? { ...request, body: Uint8Array.from(gunzipSync(request.body, { maxOutputLength: MAX_DECOMPRESSED_BYTES })) }
    : request;

/** Decodes a request. Never throws: a request that cannot be decoded results in the service's own error. */
export const parseCall = async (endpoint: ServiceEndpoint, rawRequest: WireRequest): Promise<ParsedCall> => {
  const { service, model, protocol, codec } = endpoint;
  const unknownCall = { name: '?', operation: undefined, input: undefined };
  const request = tryOrError(() => decompress(rawRequest));
  if (request instanceof Error) return { ...unknownCall, error: malformedInputError(model, protocol, request.message) };
  const name = tryOrError(() => codec.operation(request));
  if (name instanceof Error) return { ...unknownCall, error: malformedInputError(model, protocol, name.message) };
  const operation = name === undefined ? undefined : model.operations.get(name);
  if (!operation || !Object.hasOwn(service.operations, operation.name))
    return { ...unknownCall, name: name ?? '?', error: unknownOperationError(model, protocol, name) };
  const knownCall = { name: operation.name, operation };
  const input = await codec.input(request, operation).catch(asError);
  if (input instanceof Error)
    return { ...knownCall, input: undefined, error: malformedInputError(model, protocol, input.message) };
  return { ...knownCall, input, error: validateInput(endpoint, operation, input) };
};

const validateInput = (
  { model, protocol }: ServiceEndpoint,
  operation: OperationModel,
  input: unknown,
): AwsError | undefined => {
  // DynamoDB validates its input itself.
  if (model.raw) return undefined;
  const { missing, mistyped } = findSchemaViolations(operation.input, input);
  if (mistyped.length > 0) return malformedInputError(model, protocol, `Unexpected type of value at '${mistyped[0]}'`);
  return missing.length > 0 ? missingMembersError(model.id, missing) : undefined;
};

const asError = (error: unknown): Error => (error instanceof Error ? error : new Error(String(error)));

const tryOrError = <T>(read: () => T): T | Error => {
  try {
    return read();
  } catch (error) {
    return asError(error);
  }
};

/** The outcomes that reach the caller. */
export type DeliveredOutcome = Exclude<Outcome, { kind: 'silence' } | { kind: 'reset' }>;

/**
 * Serialises an outcome in the caller's protocol. Never throws. `cause` reports a bug in the sandbox itself, for the
 * history.
 */
export const respond = (
  { codec, model }: ServiceEndpoint,
  { operation }: ParsedCall,
  { outcome, requestId }: { outcome: DeliveredOutcome; requestId: string },
): { readonly response: WireResponse; readonly code: string; readonly cause?: unknown } => {
  if (outcome.kind === 'refusal')
    return { response: codec.encodeError(outcome.error, requestId), code: outcome.error.code, cause: outcome.cause };
  try {
    if (!operation) throw new Error('cannot respond without an operation');
    return { response: codec.encodeResponse(operation, outcome.output, requestId), code: 'OK' };
  } catch (cause) {
    // The service's output does not match its schema.
    const error = internalFailureError(model.id);
    return { response: codec.encodeError(error, requestId), code: error.code, cause };
  }
};

/** Simulates a response that never arrives. The promise only rejects when the caller aborts. */
export const neverRespond = (signal: AbortSignal | undefined): Promise<never> =>
  new Promise((_, reject) => {
    if (!signal) return;
    const abort = (): void => reject(signal.reason);
    if (signal.aborted) abort();
    else signal.addEventListener('abort', abort, { once: true });
  });

/** The error that Node reports when a connection is lost before the response arrives. */
export const createConnectionResetError = (): Error =>
  Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' });

/**
 * Reads that AWS may serve from a lagging replica. DynamoDB is not listed, because its consistent reads are never
 * stale.
 */
const eventuallyConsistentReads = /^(elasticache|ssm|route53|monitoring|states|lambda):(Describe|Get|List)/;
const MAX_STORED_RESPONSES = 60;

interface StoredResponse<T> {
  readonly at: number;
  readonly response: T;
}

/** Stores earlier responses to each request, so that a later read can return stale data. */
export class StaleResponseCache<T> {
  readonly #responses = new Map<string, StoredResponse<T>[]>();

  /**
   * Stores a response and returns the response to send. With `staleMs`, this is the latest stored response that is at
   * least that old, or else the oldest one.
   */
  exchange(
    context: CallContext,
    { input, response, staleMs }: { input: unknown; response: T; staleMs?: number | undefined },
  ): T {
    if (!eventuallyConsistentReads.test(`${context.service}:${context.operation}`)) return response;
    const key = `${context.region} ${context.service}:${context.operation} ${JSON.stringify(input)}`;
    const storedResponses = this.#responses.get(key) ?? [];
    this.#responses.set(key, storedResponses);
    const staleResponse =
      staleMs === undefined
        ? undefined
        : (storedResponses.findLast(({ at }) => at <= context.sentAt - staleMs) ?? storedResponses[0]);
    if (storedResponses.at(-1)?.at !== context.sentAt) storedResponses.push({ at: context.sentAt, response });
    if (storedResponses.length > MAX_STORED_RESPONSES) storedResponses.shift();
    return staleResponse?.response ?? response;
  }
}
