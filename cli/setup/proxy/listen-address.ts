import { isIPv6 } from 'node:net';
import { isPort } from './check-plan.ts';

/** The address that an application on the proxy's machine connects to. */
export type Destination = { readonly hostAndPort: string } | { readonly socket: string };

/** Parses `PROXY_LISTEN` as HAProxy's `bind` does. Undefined if the address cannot be expressed as a URL. Pure. */
export const parseListenAddress = (listen: string): Destination | undefined => {
  const [firstAddress = ''] = listen.split(',');
  const [, family, address = ''] = /^(?:(unix|ipv4|ipv6)@)?(.*)$/.exec(firstAddress) ?? [];
  // Accept only absolute paths, because HAProxy and the application would resolve a relative path from different
  // folders.
  if (address.startsWith('/')) return { socket: address };
  const [, bracketedHost, plainHost, port] = /^(?:\[(.+)\]|(.*)):(\d+)$/.exec(address) ?? [];
  if (family === 'unix' || !isPort(Number(port))) return undefined;
  const host = toUrlHost(bracketedHost ?? plainHost ?? '', family === 'ipv6');
  return host === undefined ? undefined : { hostAndPort: `${host}:${Number(port)}` };
};

/** A proxy that listens on all addresses is reached through the loopback address. */
const toUrlHost = (host: string, preferIPv6: boolean): string | undefined => {
  if (['', '*', '0.0.0.0'].includes(host)) return preferIPv6 ? '[::1]' : '127.0.0.1';
  if (isIPv6(host)) return /^[0:]+$/.test(host) ? '[::1]' : `[${host}]`;
  return /^[\w.-]+$/.test(host) ? host : undefined;
};
