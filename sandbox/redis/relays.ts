import type { Socket } from 'node:net';
import type { Place } from '../aws/service.ts';
import type { Network } from '../network.ts';
import { type Address, networkGate, type Relay, type Route, relay } from '../relay.ts';
import type { RedisEndpoint } from './endpoints.ts';
import { hangConnections } from './hang-connections.ts';

export interface Relays {
  /** Maps each endpoint name to its loopback address for clients outside the Regions. */
  readonly names: () => Map<string, string>;
  /** The real addresses for a client in `from`, by endpoint name and by loopback address. */
  readonly addressesFrom: (from: Place) => ReadonlyMap<string, Address>;
  /** The address at which a process in the Region `from` reaches a node. */
  readonly nodeFrom: (from: string, node: string) => Address;
  readonly close: () => Promise<void>;
}

interface RelaysOptions {
  readonly network: Network;
  readonly port: number;
  readonly endpoints: readonly RedisEndpoint[];
  /** Returns the path of a node's Unix socket. */
  readonly socketOf: (node: string) => string;
  /** Returns the socket path for clients, if they must use TLS. Replicas never use TLS. @default `socketOf` */
  readonly clientSocketOf?: ((node: string) => string) | undefined;
  readonly detours?: Detours | undefined;
}

/** In cluster mode, servers connect to the same addresses as clients, and an address can route to a different node. */
export interface Detours {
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
  const { network, endpoints, port, detours } = options;
  const opened: Relay[] = [];
  let stopHanging = async (): Promise<void> => {};
  const close = async (): Promise<void> => {
    await stopHanging();
    await Promise.all(opened.map((each) => each.close()));
  };
  const opener =
    (socketOf: RelaysOptions['socketOf']): Open =>
    async (from, endpoint, listen) => {
      const one = await relay({
        listen,
        gate: networkGate(network, from, endpoint.region),
        target: () => ({ path: socketOf(detours?.nodeForClients(endpoint) ?? endpoint.node) }),
        detour: (connection) => detours?.routeForServers(endpoint, connection),
      });
      opened.push(one);
      return one.address;
    };
  const open = opener(options.clientSocketOf ?? options.socketOf);
  const nodes = new Map<string, Address>();
  const tables = new Map<Place, Map<string, Address>>();
  try {
    tables.set(
      'outside',
      await table(endpoints, (endpoint) => open('outside', endpoint, { host: endpoint.loopback, port })),
    );
    stopHanging = hangWhileDark({ network, endpoints, relays: [...opened] });
    for (const from of network.regions) {
      const forReplicas = await hiddenTable({ from, endpoints, nodes, open: opener(options.socketOf) });
      tables.set(
        from,
        options.clientSocketOf ? await hiddenTable({ from, endpoints, nodes: new Map(), open }) : forReplicas,
      );
    }
  } catch (error) {
    await close();
    throw error;
  }
  return {
    names: () => new Map(endpoints.map(({ host, loopback }) => [host, loopback])),
    addressesFrom: (from) => tables.get(from) ?? new Map(),
    nodeFrom: (from, node) => {
      const address = nodes.get(`${from}|${node}`);
      if (!address) throw new RangeError(`no route from ${from} to ${node}`);
      return address;
    },
    close,
  };
};

type Open = (from: Place, endpoint: RedisEndpoint, listen: Address) => Promise<Address>;

const table = async (
  endpoints: readonly RedisEndpoint[],
  open: (endpoint: RedisEndpoint) => Promise<Address>,
): Promise<Map<string, Address>> => {
  const found = new Map<string, Address>();
  for (const endpoint of endpoints) {
    const address = await open(endpoint);
    found.set(endpoint.host, address).set(endpoint.loopback, address);
  }
  return found;
};

interface Public {
  readonly network: Network;
  readonly endpoints: readonly RedisEndpoint[];
  /** One relay per endpoint, in the same order. */
  readonly relays: readonly Relay[];
}

/** Makes connections to an unreachable Region hang, so that they are neither accepted nor refused. */
const hangWhileDark = ({ network, endpoints, relays }: Public): (() => Promise<void>) => {
  const hanging = new Map<string, () => Promise<void>>();
  const regions = new Set(endpoints.map(({ region }) => region));
  const follow = async (region: string): Promise<void> => {
    const own = relays.filter((_, index) => endpoints[index]?.region === region);
    const release = hanging.get(region);
    if (network.isDark(region) === (release !== undefined)) return;
    if (release) {
      hanging.delete(region);
      await release();
      await Promise.all(own.map((each) => each.listenAgain()));
      return;
    }
    for (const each of own) each.stopListening();
    hanging.set(region, await hangConnections(own.map(({ address }) => address)));
  };
  let work = Promise.resolve();
  const unfollow = network.onChange(() => {
    work = work.then(async () => {
      for (const region of regions) await follow(region);
    });
  });
  return async () => {
    unfollow();
    await work;
    for (const release of hanging.values()) await release();
  };
};

interface Hidden {
  readonly from: string;
  readonly endpoints: readonly RedisEndpoint[];
  readonly nodes: Map<string, Address>;
  readonly open: Open;
}

/** Endpoints of the same node share an internal relay, because its address is never exposed. */
const hiddenTable = ({ from, endpoints, nodes, open }: Hidden): Promise<Map<string, Address>> =>
  table(endpoints, async (endpoint) => {
    const key = `${from}|${endpoint.node}`;
    const address = nodes.get(key) ?? (await open(from, endpoint, { host: '127.0.0.1', port: 0 }));
    nodes.set(key, address);
    return address;
  });
