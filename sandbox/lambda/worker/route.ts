import { isIP } from 'node:net';
import type { QueryNetwork, WorkerNetwork } from './protocol.ts';

/** The kind of destination that a function is connecting to. `name` is a name that must be resolved first. */
export type Destination =
  | { readonly kind: 'aws'; readonly place: string }
  | { readonly kind: 'cache' }
  | { readonly kind: 'private' }
  | { readonly kind: 'name' }
  | { readonly kind: 'foreign' };

/** The Region that serves endpoints without a Region in their name (global STS). */
const GLOBAL_SERVICE_REGION = 'us-east-1';

/** The name of the Route 53 control plane in the network's link table. */
const ROUTE53 = 'route53';

/** Classifies a host without resolving it. Pure. */
export const classifyHost = (host: string): Destination => {
  const name = host.toLowerCase().replace(/\.$/, '');
  if (isIP(name)) return classifyAddress(name);
  if (name === 'localhost' || name === '') return { kind: 'foreign' };
  if (name.endsWith('.cache.amazonaws.com')) return { kind: 'cache' };
  if (name.endsWith('.amazonaws.com') || name.endsWith('.api.aws'))
    return { kind: 'aws', place: getEndpointLocation(name) };
  return { kind: 'name' };
};

/**
 * Extracts the Region from an AWS endpoint name (`<service>.<region>.amazonaws.com`). Route 53 is a separate location.
 */
const getEndpointLocation = (name: string): string =>
  /^route53\./.test(name)
    ? ROUTE53
    : (name.split('.').find((label) => /^[a-z]{2}(-[a-z]+)+-\d+$/.test(label)) ?? GLOBAL_SERVICE_REGION);

/** The nth Region has the addresses 127.0.n.*, starting from n = 1. 127.0.0.* is the local machine. */
const classifyAddress = (address: string): Destination => {
  const ipv4 = address.replace(/^::ffff:/, '');
  if (/^127\.0\.[1-9]\d*\.\d+$/.test(ipv4)) return { kind: 'cache' };
  if (/^(10\.|192\.168\.|172\.(1[6-9]|2\d|3[01])\.)/.test(ipv4)) return { kind: 'private' };
  return { kind: 'foreign' };
};

interface Target {
  readonly host: string;
  readonly port: number;
}

/**
 * Returns the real destination of a connection, or undefined if its packets are dropped. Rejects if the connection is
 * refused.
 */
export type Route = (target: Target) => Promise<Target | undefined>;

/**
 * Enforces the rules of the deployed network. Outside the VPC, a function can only reach AWS APIs. Inside it, a
 * function can only reach the caches, because the VPC has no NAT or endpoints. Any other connection is refused, so that
 * nothing leaves the sandbox.
 */
export const createRoute = (network: WorkerNetwork, queryNetwork: QueryNetwork): Route => {
  const { origin, places, cells, front: gateway } = network;
  const canReach = (to: string): boolean => {
    const [from, toIndex] = [places.indexOf(origin.region), places.indexOf(to)];
    // A global service's Region may not be part of this sandbox. In that case, the service is reachable whenever the
    // function's Region is.
    return cells[from * places.length + (toIndex < 0 ? from : toIndex)] === 1;
  };
  return async ({ host, port }) => {
    const destination = classifyHost(host);
    switch (destination.kind) {
      case 'aws':
        return !origin.inVpc && canReach(destination.place) ? gateway : undefined;
      case 'private':
        return undefined;
      case 'foreign':
        throw connectionRefusedError(host, port);
      default:
        if (!canReach(origin.region) || (!origin.inVpc && destination.kind === 'cache')) return undefined;
        return routeToCache(queryNetwork, { host, port });
    }
  };
};

/** Asks the sandbox where a Redis endpoint, or a name for one, really is. */
export const routeToCache = async (queryNetwork: QueryNetwork, target: Target): Promise<Target | undefined> => {
  const reply = await queryNetwork({ kind: 'connect', ...target });
  if (reply.kind === 'address') return { host: reply.host, port: reply.port };
  if (reply.kind !== 'error') return undefined;
  if (reply.code === 'ENOTFOUND') throw hostNotFoundError(target.host);
  throw connectionRefusedError(target.host, target.port);
};

/** The getaddrinfo error for a name that does not exist. */
export const hostNotFoundError = (hostname: string): Error =>
  Object.assign(new Error(`getaddrinfo ENOTFOUND ${hostname}`), {
    errno: -3008,
    code: 'ENOTFOUND',
    syscall: 'getaddrinfo',
    hostname,
  });

export const connectionRefusedError = (address: string, port: number): Error =>
  Object.assign(
    new Error(`connect ECONNREFUSED ${address}:${port}: sandbox functions can only reach AWS APIs and Redis endpoints`),
    { errno: -111, code: 'ECONNREFUSED', syscall: 'connect', address, port },
  );
