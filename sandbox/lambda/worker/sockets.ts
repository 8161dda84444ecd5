import dgram from 'node:dgram';
import dns from 'node:dns';
import type { ClientRequest } from 'node:http';
import http from 'node:http';
import https from 'node:https';
import { Socket } from 'node:net';
import tls from 'node:tls';
import { getEnvironmentData } from 'node:worker_threads';
import { authorityKey } from './protocol.ts';
import { classifyHost, type Route } from './route.ts';

/**
 * Every TCP connection in Node goes through this method, including those from node:http, node:tls and fetch. If packets
 * are dropped, the socket stays `connecting` and emits no events, while `destroy` and `setTimeout` work as they do on a
 * real socket. UDP is refused.
 */
export const replaceSockets = (route: Route): void => {
  const connect = Socket.prototype.connect;
  const systemLookup = dns.lookup;

  const sandboxConnect = function (this: Socket, ...args: unknown[]): Socket {
    const { options, callback } = parseConnectArguments(args);
    if (callback) this.once('connect', callback);
    Object.assign(this, { connecting: true });
    const { host = 'localhost', path } = options;
    route({ host: path ?? host, port: Number(options.port ?? 0) }).then(
      (target) => {
        if (target && !this.destroyed) Reflect.apply(connect, this, [{ ...target, lookup: systemLookup }]);
      },
      (error: Error) => this.destroy(error),
    );
    return this;
  };
  Object.assign(Socket.prototype, { connect: sandboxConnect });
  Object.assign(dgram, {
    createSocket: (): never => {
      throw new Error('sandbox functions cannot use UDP');
    },
  });
  replaceTls();
};

/**
 * The sandbox's gateway uses plain HTTP, so connections to AWS skip TLS but still emit its events. Caches use real TLS,
 * with the sandbox's CA replacing the CAs that the function trusts.
 */
const replaceTls = (): void => {
  const connect = tls.connect;
  const ca = getEnvironmentData(authorityKey);
  const trustOptions = typeof ca === 'string' && { secureContext: tls.createSecureContext({ ca }) };
  const sandboxConnect = (...args: unknown[]): Socket => {
    const { options, callback } = parseConnectArguments(args);
    const { host = 'localhost', port = 443, timeout, signal } = options;
    if (options.socket || classifyHost(host).kind !== 'aws')
      return Reflect.apply(connect, tls, [{ ...options, ...trustOptions }, callback]);
    const socket = new Socket({ ...(signal && { signal }) });
    Object.assign(socket, { encrypted: true, authorized: true, alpnProtocol: false });
    if (callback) socket.once('secureConnect', callback);
    socket.once('connect', () => socket.emit('secureConnect'));
    if (timeout) socket.setTimeout(timeout);
    return socket.connect({ host, port: Number(port) });
  };
  Object.assign(tls, { connect: sandboxConnect });
};

/** The connection options that the sandbox reads. */
interface ConnectOptions {
  readonly host?: string;
  readonly port?: number | string;
  readonly path?: string;
  readonly socket?: unknown;
  readonly timeout?: number;
  readonly signal?: AbortSignal;
}

/** Parses the overloads of `connect(…)`: options, port and host, or a path, followed by an optional callback. */
const parseConnectArguments = (args: readonly unknown[]) => {
  // Node passes its own normalised arguments as one array.
  const list: readonly unknown[] = Array.isArray(args[0]) ? args[0] : args;
  const last = list.at(-1);
  const callback = isListener(last) ? last : undefined;
  const explicitOptions = list.find((argument) => typeof argument === 'object' && argument !== null) ?? {};
  return {
    options: { ...parsePositionalArguments(list), ...explicitOptions } satisfies ConnectOptions as ConnectOptions,
    callback,
  };
};

const isListener = (value: unknown): value is () => void => typeof value === 'function';

const parsePositionalArguments = ([first, second]: readonly unknown[]): ConnectOptions => {
  if (typeof first !== 'number' && typeof first !== 'string') return {};
  if (typeof first === 'string' && !/^\d+$/.test(first)) return { path: first };
  return { port: Number(first), ...(typeof second === 'string' && { host: second }) };
};

/** Adds the simulated origin to each AWS request. The request that the SDK built and signed is otherwise unchanged. */
export const tagAwsRequests = (region: string): void => {
  for (const module of [http, https]) {
    const send = module.request;
    const request = (...args: unknown[]): ClientRequest => {
      const clientRequest: ClientRequest = Reflect.apply(send, module, args);
      if (classifyHost(clientRequest.host).kind === 'aws' && !clientRequest.headersSent)
        clientRequest.setHeader('x-sandbox-from', region);
      return clientRequest;
    };
    const get = (...args: unknown[]): ClientRequest => {
      const clientRequest = request(...args);
      clientRequest.end();
      return clientRequest;
    };
    Object.assign(module, { request, get });
  }
};
