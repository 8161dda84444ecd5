import type { Environment } from '../aws/services/ecs/model.ts';
import { isHostIn } from '../aws/services/elasticache/names.ts';

interface Reach {
  /** The loopback address of each host that exists. */
  readonly addresses: ReadonlyMap<string, string>;
  /** Without peering, the Region of the task. The hosts of all others lead nowhere. */
  readonly onlyIn: string | undefined;
}

/**
 * Puts the loopback address of each host in its place, also in a URL, because no resolver of this machine knows the
 * hosts. The certificates cover these addresses. No two clusters that exist share one, so a task stays with its cluster.
 */
export const withAddresses = (environment: Environment, { addresses, onlyIn }: Reach): Environment => {
  const addressOf = (host: string): string =>
    onlyIn !== undefined && !isHostIn(host, onlyIn) ? unpeered : (addresses.get(host) ?? deleted);
  return Object.fromEntries(
    Object.entries(environment).map(([name, value]) => [name, value.replace(awsHost, addressOf)]),
  );
};

const awsHost = /[\w.-]+\.amazonaws\.com\b/;

/** No name under `invalid` resolves (RFC 6761). The application's error shows the name, and so the cause. */
const deleted = 'deleted-cluster.invalid';
const unpeered = 'no-peering.invalid';
