import type { Environment } from '../aws/services/ecs/model.ts';
import { isHostIn } from '../aws/services/elasticache/names.ts';

interface Reachability {
  /** The loopback address of each existing host. */
  readonly addresses: ReadonlyMap<string, string>;
  /** The task's Region, if there is no peering. Hosts in all other Regions do not resolve. */
  readonly restrictedRegion: string | undefined;
}

/**
 * Replaces each host with its loopback address, including inside URLs, because the local resolver cannot resolve these
 * hosts. The certificates cover these addresses. Existing clusters never share an address, so a task stays connected to
 * the same cluster.
 */
export const withAddresses = (environment: Environment, { addresses, restrictedRegion }: Reachability): Environment => {
  const resolveHost = (host: string): string =>
    restrictedRegion !== undefined && !isHostIn(host, restrictedRegion)
      ? unpeeredHost
      : (addresses.get(host) ?? deletedHost);
  return Object.fromEntries(
    Object.entries(environment).map(([name, value]) => [name, value.replace(awsHost, resolveHost)]),
  );
};

const awsHost = /[\w.-]+\.amazonaws\.com\b/;

/**
 * Names under `invalid` never resolve (RFC 6761). The name appears in the application's error, where it explains the
 * cause.
 */
const deletedHost = 'deleted-cluster.invalid';
const unpeeredHost = 'no-peering.invalid';
