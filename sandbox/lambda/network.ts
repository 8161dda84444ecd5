import { MessageChannel, type MessagePort } from 'node:worker_threads';
import type { Network } from '../network.ts';
import type { LambdaPorts, Origin } from './ports.ts';
import type { NetworkQuery, Reply } from './worker/protocol.ts';

/** Waits for a Region to recover from a blackout. */
export interface BlackoutWaiter {
  /** Resolves immediately if the Region is reachable. Otherwise, it resolves if and when the Region recovers. */
  readonly waitForRecovery: (region: string) => Promise<void>;
  /** Drops all waiters. Their promises never resolve. */
  readonly stop: () => void;
}

/** Work that a blackout delays resumes when the blackout ends, as it would from the queues of a real Region. */
export const createBlackoutWaiter = (network: Network): BlackoutWaiter => {
  const waiters = new Set<() => void>();
  const waitForRecovery = (region: string): Promise<void> => {
    if (!network.isUnreachable(region)) return Promise.resolve();
    return new Promise((resolve) => {
      const unsubscribe = network.onChange(() => {
        if (network.isUnreachable(region)) return;
        unsubscribe();
        waiters.delete(unsubscribe);
        resolve();
      });
      waiters.add(unsubscribe);
    });
  };
  return {
    waitForRecovery,
    stop: () => {
      for (const unsubscribe of waiters) unsubscribe();
      waiters.clear();
    },
  };
};

const CACHE_DOMAIN = '.cache.amazonaws.com';

type NetworkPorts = Pick<LambdaPorts, 'network' | 'resolve' | 'addressFor' | 'admits'>;

/** Handles one worker's network queries. Pass `port` to the worker, and call `close` when the worker has exited. */
export const openNetworkPort = (
  ports: NetworkPorts,
  origin: Origin,
): { readonly port: MessagePort; readonly close: () => void } => {
  const { port1, port2 } = new MessageChannel();
  port1.on('message', ({ id, query }: { id: number; query: NetworkQuery }) => {
    const reply = answerNetworkQuery(ports, { origin, query });
    // A lost packet gets no reply at all.
    if (reply.kind !== 'silence') port1.postMessage({ id, reply });
  });
  port1.unref();
  return { port: port2, close: () => port1.close() };
};

/** Resolves a name, or finds the real address of a Redis endpoint, for a function at `origin`. */
export const answerNetworkQuery = (
  ports: NetworkPorts,
  { origin, query }: { readonly origin: Origin; readonly query: NetworkQuery },
): Reply => {
  if (!ports.network.reaches(origin.region, origin.region)) return { kind: 'silence' };
  return query.kind === 'resolve' ? resolveRecords(ports, origin, query) : resolveAddress(ports, origin, query);
};

const resolveRecords = (
  { resolve }: Pick<LambdaPorts, 'resolve'>,
  origin: Origin,
  { name, type }: { name: string; type: string },
): Reply => {
  const { rcode, answers } = resolve(name, type, origin);
  const records = answers.filter((record) => type === 'ANY' || record.type === type);
  if (records.length > 0) return { kind: 'records', records: records.map(({ data, ttl }) => ({ data, ttl })) };
  // A real resolver would look up external names on the internet. In the sandbox, they do not resolve.
  const code = rcode === 'NOERROR' ? 'ENODATA' : 'ENOTFOUND';
  return { kind: 'error', code, message: `${name} has no ${type} record` };
};

/** Resolves the name first, as the operating system would. The address must belong to a simulated Redis endpoint. */
const resolveAddress = (ports: NetworkPorts, origin: Origin, { host, port }: { host: string; port: number }): Reply => {
  const isAddress = /^[\d.]+$/.test(host);
  const addressRecord = isAddress
    ? undefined
    : ports.resolve(host, 'A', origin).answers.findLast(({ type }) => type === 'A');
  if (!isAddress && !addressRecord) return { kind: 'error', code: 'ENOTFOUND', message: `${host} does not resolve` };
  const ip = addressRecord ? String(addressRecord.data) : host;
  const targetRegion = findAddressRegion(ports.network.regions, ip);
  if (targetRegion === undefined) return { kind: 'error', code: 'ECONNREFUSED', message: `${host} resolves to ${ip}` };
  if (!origin.inVpc || !ports.network.reaches(origin.region, targetRegion)) return { kind: 'silence' };
  const endpoint = addressRecord?.name.endsWith(CACHE_DOMAIN) ? addressRecord.name : ip;
  if (origin.attachment && ports.admits?.(origin.attachment, { region: targetRegion, host: ip, port }) === false)
    return { kind: 'silence' };
  const address = ports.addressFor(origin.region, endpoint, port) ?? ports.addressFor(origin.region, ip, port);
  // No server has this address. In a VPC, security groups drop these packets instead of refusing the connection.
  return address ? { kind: 'address', ...address } : { kind: 'silence' };
};

/** The nth Region has the loopback addresses 127.0.n.*, starting from n = 1. */
const findAddressRegion = (regions: readonly string[], ip: string): string | undefined =>
  regions[Number(/^127\.0\.(\d+)\.\d+$/.exec(ip)?.[1] ?? 0) - 1];
