import { Readable } from 'node:stream';
import { buildQueryString, type HttpHandler, type HttpRequest, HttpResponse } from '@smithy/core/protocols';
import type { Gateway } from '../../sandbox/aws/front.ts';
import { toBytes, type WireRequest, type WireResponse } from '../../sandbox/aws/protocols/wire.ts';
import type { Place } from '../../sandbox/aws/service.ts';
import type { Clock } from '../../sandbox/clock.ts';

/** The clock for deadlines, and the options that a client would pass to Node's own handler. */
export interface DirectTransportOptions {
  readonly clock: Clock;
  /** Milliseconds. A request to an unreachable Region or over a network partition fails after this time. */
  readonly connectionTimeout?: number;
  /** Milliseconds for the whole request. It is always enforced, as with `throwOnRequestTimeout`. */
  readonly requestTimeout?: number;
}

/** The options that the SDK passes with a request. */
interface HandlerOptions {
  readonly abortSignal?: Pick<AbortSignal, 'aborted' | 'reason' | 'addEventListener' | 'removeEventListener'>;
  readonly requestTimeout?: number;
}

/**
 * An SDK client's `requestHandler` that hands its requests to the front as bytes, without sockets. Its errors are those
 * of Node's handler (@smithy/node-http-handler): TimeoutError, AbortError, ECONNRESET.
 */
export const directTransport = (front: Gateway, from: Place, options: DirectTransportOptions): HttpHandler => {
  const settings: Record<string, unknown> = { ...options };
  return {
    metadata: { handlerProtocol: 'http/1.1' },
    destroy: () => {},
    updateHttpClientConfig: (key, value) => {
      settings[key] = value;
    },
    httpHandlerConfigs: () => settings,
    handle: async (request: HttpRequest, given?: unknown) => {
      const { abortSignal, requestTimeout } = handlerOptions(given);
      const wire = wireRequest(request);
      const connecting = front.connects(wire, from) ? undefined : milliseconds(settings.connectionTimeout);
      const whole = requestTimeout ?? milliseconds(settings.requestTimeout);
      const { clock } = options;
      const work = (signal: AbortSignal) => front.handle(wire, from, { signal });
      const response = await withinDeadlines(work, { clock, connecting, whole, abortSignal });
      return { response: toHttpResponse(request, response) };
    },
  };
};

interface Deadlines {
  readonly clock: Clock;
  readonly connecting: number | undefined;
  readonly whole: number | undefined;
  readonly abortSignal?: HandlerOptions['abortSignal'];
}

/** Rejects as Node's handler does after a deadline, and aborts the signal, so that the work can stop. */
export const withinDeadlines = <T>(
  work: (signal: AbortSignal) => Promise<T>,
  { clock, connecting, whole, abortSignal }: Deadlines,
): Promise<T> =>
  new Promise((resolve, reject) => {
    const gone = new AbortController();
    const settle = (): void => {
      for (const cancel of timers) cancel();
      abortSignal?.removeEventListener('abort', abort);
    };
    const giveUp = (error: Error): void => {
      settle();
      reject(error);
      gone.abort(error);
    };
    const abort = (): void => giveUp(named('AbortError', 'Request aborted', { cause: abortSignal?.reason }));
    const timers = [
      deadline(clock, connecting, (ms) => giveUp(named('TimeoutError', CONNECTION(ms)))),
      deadline(clock, whole, (ms) => giveUp(named('TimeoutError', REQUEST(ms), { code: 'ETIMEDOUT' }))),
    ];
    if (abortSignal?.aborted) return abort();
    abortSignal?.addEventListener('abort', abort, { once: true });
    work(gone.signal).then(resolve, reject).finally(settle);
  });

const CONNECTION = (ms: number): string =>
  `the request socket did not establish a connection with the server within the configured timeout of ${ms} ms.`;
const REQUEST = (ms: number): string => `a request has exceeded the configured ${ms} ms requestTimeout.`;

const named = (name: string, message: string, more: object = {}): Error =>
  Object.assign(new Error(message), { name, ...more });

/** 0 and undefined mean no deadline, as in Node's handler. */
const deadline = (clock: Clock, ms: number | undefined, passed: (ms: number) => void): (() => void) =>
  ms ? clock.after(ms, () => passed(ms)) : () => {};

const milliseconds = (value: unknown): number | undefined => (typeof value === 'number' ? value : undefined);

const handlerOptions = (given: unknown): HandlerOptions => ({ ...Object(given) });

/** A response as the SDK's request handlers return it. */
export const toHttpResponse = (request: HttpRequest, { status, headers, body }: WireResponse): HttpResponse =>
  new HttpResponse({ statusCode: status, headers: { ...headers }, body: bodyOf(request, body) });

/**
 * The body as Node's handler returns it: empty after a HEAD, and a stream for an S3 object, because the SDK accepts
 * nothing else there.
 */
const bodyOf = ({ method, query }: HttpRequest, body: Uint8Array): Uint8Array | Readable => {
  if (method === 'HEAD') return new Uint8Array();
  return query['x-id'] === 'GetObject' ? Readable.from([body]) : body;
};

/** An SDK request as bytes. */
export const wireRequest = ({ method, path, query, headers, body }: HttpRequest): WireRequest => {
  const search = buildQueryString(query);
  return {
    method,
    path: search ? `${path}?${search}` : path,
    headers: Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value])),
    body: bytesOf(body),
  };
};

const bytesOf = (body: unknown): Uint8Array => {
  if (body === undefined || body === null) return new Uint8Array();
  if (typeof body === 'string') return toBytes(body);
  if (body instanceof Uint8Array) return new Uint8Array(body);
  if (body instanceof ArrayBuffer) return new Uint8Array(body);
  throw new TypeError('the direct transport takes no streams');
};
