import type { Socket } from 'node:net';
import type { Place } from '../aws/service.ts';
import type { Network } from '../network.ts';
import { type Address, createNetworkGate, type Relay, type Route, startRelay } from '../relay.ts';
import type { RedisEndpoint } from './endpoints.ts';
import { hangConnections } from './hang-connections.ts';

export interface Relays {
  /** Maps each endpoint name to its loopback address for clients outside the Regions. */
  readonly names: () => Map<string, string>;
  /** The real addresses for a client in `from`, by endpoint name and by loopback address. */
  readonly addressesFrom: (from: Place) => ReadonlyMap<string, Address>;
  /** The address at which a process in the Region `from` reaches a node. */
  readonly getNodeAddress: (from: string, node: string) => Address;
  readonly close: () => Promise<void>;
}

interface RelaysOptions {
  readonly network: Network;
  readonly port: number;
  readonly endpoints: readonly RedisEndpoint[];
  /** Returns the path of a node's Unix socket. */
  readonly getSocketPath: (node: string) => string;
  /** Returns the socket path for clients, if they must use TLS. Replicas never use TLS. @default `getSocketPath` */
  readonly getClientSocketPath?: ((node: string) => string) | undefined;
  readonly routeOverrides?: RouteOverrides | undefined;
}

/** In cluster mode, servers connect to the same addresses as clients, and an address can route to a different node. */
export interface RouteOverrides {
  /** Returns the node that a client currently reaches at an endpoint. */
  readonly nodeForClients: (endpoint: RedisEndpoint) => string;
  /** Returns the route for a connection from a server. Undefined for a connection from a client. */
  readonly routeForServers: (endpoint: RedisEndpoint, connection: Socket) => Route | undefined;
}

/**
 * Opens a relay for each combination of location and endpoint. Clients outside the Regions use relays at the public
 * addresses, and each Region has relays at internal addresses. If any address is unavailable, all relays are closed.
 */
export const openRelays = async (options: RelaysOptions): Promise<Relays> => {
  const { network, endpoints, port, routeOverrides } = options;
  const openedRelays: Relay[] = [];
  let stopHanging = async (): Promise<void> => {};
  const close = async (): Promise<void> => {
    await stopHanging();
    await Promise.all(openedRelays.map((openedRelay) => openedRelay.close()));
  };
  const createOpener =
    (getSocketPath: RelaysOptions['getSocketPath']): OpenRelay =>
    async (from, endpoint, listen) => {
      const newRelay = await startRelay({
        listen,
        gate: createNetworkGate(network, from, endpoint.region),
        target: () => ({ path: getSocketPath(routeOverrides?.nodeForClients(endpoint) ?? endpoint.node) }),
        overrideRoute: (connection) => routeOverrides?.routeForServers(endpoint, connection),
      });
      openedRelays.push(newRelay);
      return newRelay.address;
    };
  const open = createOpener(options.getClientSocketPath ?? options.getSocketPath);
  const nodes = new Map<string, Address>();
  const tables = new Map<Place, Map<string, Address>>();
  try {
    tables.set(
      'outside',
      await buildAddressTable(endpoints, (endpoint) => open('outside', endpoint, { host: endpoint.loopback, port })),
    );
    stopHanging = hangDuringBlackouts({ network, endpoints, relays: [...openedRelays] });
    for (const from of network.regions) {
      const replicaTable = await buildInternalTable({
        from,
        endpoints,
        nodes,
        open: createOpener(options.getSocketPath),
      });
      tables.set(
        from,
        options.getClientSocketPath
          ? await buildInternalTable({ from, endpoints, nodes: new Map(), open })
          : replicaTable,
      );
    }
  } catch (error) {
    await close();
    throw error;
  }
  return {
    names: () => new Map(endpoints.map(({ host, loopback }) => [host, loopback])),
    addressesFrom: (from) => tables.get(from) ?? new Map(),
    getNodeAddress: (from, node) => {
      const address = nodes.get(`${from}|${node}`);
      if (!address) throw new RangeError(`no route from ${from} to ${node}`);
      return address;
    },
    close,
  };
};

type OpenRelay = (from: Place, endpoint: RedisEndpoint, listen: Address) => Promise<Address>;

const buildAddressTable = async (
  endpoints: readonly RedisEndpoint[],
  open: (endpoint: RedisEndpoint) => Promise<Address>,
): Promise<Map<string, Address>> => {
  const addresses = new Map<string, Address>();
  for (const endpoint of endpoints) {
    const address = await open(endpoint);
    addresses.set(endpoint.host, address).set(endpoint.loopback, address);
  }
  return addresses;
};

interface PublicRelays {
  readonly network: Network;
  readonly endpoints: readonly RedisEndpoint[];
  /** One relay per endpoint, in the same order. */
  readonly relays: readonly Relay[];
}

/** Makes connections to an unreachable Region hang, so that they are neither accepted nor refused. */
const hangDuringBlackouts = ({ network, endpoints, relays }: PublicRelays): (() => Promise<void>) => {
  const releaseByRegion = new Map<string, () => Promise<void>>();
  const regions = new Set(endpoints.map(({ region }) => region));
  const syncRegion = async (region: string): Promise<void> => {
    const regionRelays = relays.filter((_, index) => endpoints[index]?.region === region);
    const release = releaseByRegion.get(region);
    if (network.isUnreachable(region) === (release !== undefined)) return;
    if (release) {
      releaseByRegion.delete(region);
      await release();
      await Promise.all(regionRelays.map((openedRelay) => openedRelay.resumeListening()));
      return;
    }
    for (const openedRelay of regionRelays) openedRelay.stopListening();
    releaseByRegion.set(region, await hangConnections(regionRelays.map(({ address }) => address)));
  };
  let pendingSync = Promise.resolve();
  const unsubscribe = network.onChange(() => {
    pendingSync = pendingSync.then(async () => {
      for (const region of regions) await syncRegion(region);
    });
  });
  return async () => {
    unsubscribe();
    await pendingSync;
    for (const release of releaseByRegion.values()) await release();
  };
};

interface InternalTableOptions {
  readonly from: string;
  readonly endpoints: readonly RedisEndpoint[];
  readonly nodes: Map<string, Address>;
  readonly open: OpenRelay;
}

/** Endpoints of the same node share an internal relay, because its address is never exposed. */
const buildInternalTable = ({ from, endpoints, nodes, open }: InternalTableOptions): Promise<Map<string, Address>> =>
  buildAddressTable(endpoints, async (endpoint) => {
    const key = `${from}|${endpoint.node}`;
    const address = nodes.get(key) ?? (await open(from, endpoint, { host: '127.0.0.1', port: 0 }));
    nodes.set(key, address);
    return address;
  });
