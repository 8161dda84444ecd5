import type { LookupAddress } from 'node:dns';
import dns from 'node:dns';
import { isIP } from 'node:net';
import { callbackify, promisify } from 'node:util';
import type { QueryNetwork } from './protocol.ts';
import { hostNotFoundError } from './route.ts';

interface LookupOptions {
  readonly family?: number | 'IPv4' | 'IPv6';
  readonly all?: boolean;
}

/** Redirects all of Node's name resolution APIs to the sandbox's DNS. */
export const replaceDns = (queryNetwork: QueryNetwork): void => {
  const lookupAll = createLookup(queryNetwork);
  const lookupAsync = async (hostname: string, rawOptions?: number | LookupOptions | null) => {
    const options = typeof rawOptions === 'number' ? { family: rawOptions } : (rawOptions ?? {});
    const addresses = await lookupAll(hostname, options);
    return options.all ? addresses : addresses[0];
  };
  const lookup = (hostname: string, ...rest: unknown[]): void => {
    const callback = rest.pop();
    if (typeof callback !== 'function') throw new TypeError('dns.lookup needs a callback');
    const [rawOptions] = rest;
    const options = typeof rawOptions === 'number' ? { family: rawOptions } : { ...(rawOptions ?? {}) };
    const done = (error: Error | null, addresses: readonly LookupAddress[] = []): void => {
      if (error) callback(error);
      else if ('all' in options && options.all) callback(null, addresses);
      else callback(null, addresses[0]?.address, addresses[0]?.family);
    };
    callbackify(lookupAll)(hostname, options, done);
  };
  Object.assign(lookup, { [promisify.custom]: lookupAsync });
  const methods = createResolverMethods(queryNetwork);
  Object.assign(dns, methods.callbacks, { lookup, Resolver: Resolver.over(methods.callbacks) });
  Object.assign(dns.promises, methods.promises, { lookup: lookupAsync, Resolver: Resolver.over(methods.promises) });
};

const createLookup =
  (queryNetwork: QueryNetwork) =>
  async (hostname: string, { family }: LookupOptions): Promise<LookupAddress[]> => {
    if (isIP(hostname)) return [{ address: hostname, family: isIP(hostname) }];
    if (hostname === 'localhost') return [{ address: '127.0.0.1', family: 4 }];
    const isIpv6 = family === 6 || family === 'IPv6';
    const reply = await queryNetwork({ kind: 'resolve', name: hostname, type: isIpv6 ? 'AAAA' : 'A' });
    if (reply.kind !== 'records') throw hostNotFoundError(hostname);
    return reply.records.map(({ data }) => ({ address: String(data), family: isIpv6 ? 6 : 4 }));
  };

type Method = (name: string, ...rest: unknown[]) => unknown;
type Methods = Readonly<Record<string, Method>>;

const TYPES = {
  resolve4: 'A',
  resolve6: 'AAAA',
  resolveCname: 'CNAME',
  resolveTxt: 'TXT',
} as const;

/** Implements `resolve`, `resolve4`, … from node:dns and node:dns/promises on top of the sandbox's DNS. */
const createResolverMethods = (
  queryNetwork: QueryNetwork,
): { readonly promises: Methods; readonly callbacks: Methods } => {
  const query = createQuery(queryNetwork);
  const promises: Record<string, (name: string, ...rest: unknown[]) => Promise<unknown>> = {
    resolve: (name, type) => query(name, typeof type === 'string' ? type : 'A'),
  };
  for (const [method, type] of Object.entries(TYPES))
    promises[method] = (name, options) => query(name, type, isTtlRequested(options));
  const callbacks = Object.fromEntries(
    Object.entries(promises).map(([method, run]): [string, Method] => [method, withCallback(run)]),
  );
  return { promises, callbacks };
};

/** A `dns.Resolver` that always uses the sandbox's DNS, regardless of the configured servers. */
class Resolver {
  static over(methods: Methods): typeof Resolver {
    return class extends Resolver {
      constructor() {
        super();
        Object.assign(this, methods);
      }
    };
  }
  /** The VPC resolver address. */
  getServers(): string[] {
    return ['169.254.169.253'];
  }
  setServers(): void {}
  setLocalAddress(): void {}
  cancel(): void {}
}

const isTtlRequested = (options: unknown): boolean =>
  typeof options === 'object' && options !== null && 'ttl' in options && options.ttl === true;

const createQuery =
  (queryNetwork: QueryNetwork) =>
  async (name: string, type: string, ttl = false): Promise<unknown> => {
    const reply = await queryNetwork({ kind: 'resolve', name, type });
    if (reply.kind === 'error') throw createDnsError(reply.code, { name, type });
    if (reply.kind !== 'records') throw createDnsError('ESERVFAIL', { name, type });
    return reply.records.map((record) => (ttl ? { address: record.data, ttl: record.ttl } : record.data));
  };

/** Builds an error in the c-ares format: `queryTxt ENODATA name`. */
const createDnsError = (code: string, { name, type }: { name: string; type: string }): Error => {
  const syscall = `query${type.charAt(0)}${type.slice(1).toLowerCase()}`;
  return Object.assign(new Error(`${syscall} ${code} ${name}`), { code, syscall, hostname: name });
};

const withCallback =
  (run: (name: string, ...rest: unknown[]) => Promise<unknown>): Method =>
  (name, ...rest) => {
    const callback = rest.pop();
    if (typeof callback !== 'function') throw new TypeError('a callback is required');
    run(name, ...rest).then(
      (value) => process.nextTick(() => callback(null, value)),
      (error) => process.nextTick(() => callback(error)),
    );
  };
