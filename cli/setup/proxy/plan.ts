import type { Region } from '../../../functions/contract/region.ts';

/** A member's primary endpoint, which does not change during a failover. */
export interface Member {
  readonly region: Region;
  readonly host: string;
  readonly port: number;
}

/** All inputs for generating a proxy's files. Does not contain secrets. */
export interface ProxyPlan {
  readonly datastore: string;
  readonly members: readonly Member[];
  readonly tls: boolean;
  /**
   * The only certificate authority to trust, as PEM text.
   * @default the system's certificate authorities
   */
  readonly ca?: string | undefined;
  /**
   * The only DNS server to query, as `address:port`.
   * @default the system's DNS servers
   */
  readonly nameserver?: string | undefined;
  /**
   * With `nameserver`, each host's initial address until DNS responds. HAProxy warns about any host that starts without
   * one.
   */
  readonly addresses?: Readonly<Record<string, string>> | undefined;
}

/** The default listen addresses. `PROXY_LISTEN` and `PROXY_STATUS` override them. */
export const defaultAddresses = { listen: '127.0.0.1:6379', status: '127.0.0.1:8404' } as const;

export const configFile = 'haproxy.cfg';
export const authorityFile = 'ca.pem';
