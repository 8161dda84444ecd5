import type { Socket } from 'node:net';
import type { Network } from '../network.ts';
import { createNetworkGate } from '../relay.ts';
import { listRegionShards, type RedisEndpoint } from './endpoints.ts';
import type { Fleet } from './fleet.ts';
import type { RouteOverrides } from './relays.ts';

/**
 * Returns the source address of a Region's servers, which is the address of its configuration endpoint. Clients never
 * use it as their source.
 */
export const getSourceAddress = (endpoints: readonly RedisEndpoint[], region: string): string =>
  endpoints.find((endpoint) => endpoint.region === region)?.loopback ?? '';

/**
 * Routes node addresses in cluster mode. Each address routes to its own node, except for a secondary's stand-in: its
 * address routes servers to the primary's leader, and clients to the secondary's leader.
 */
export class ClusterRoutes implements RouteOverrides {
  readonly #endpoints: readonly RedisEndpoint[];
  readonly #fleet: Fleet;
  readonly #network: Network;
  /** The Region that each secondary replicates from. */
  readonly #primaries = new Map<string, string>();
  /** The leaders' cross-Region replication connections, each mapped to the leader's Region. */
  readonly #links = new Map<Socket, string>();

  constructor({ endpoints, fleet, network }: { endpoints: readonly RedisEndpoint[]; fleet: Fleet; network: Network }) {
    this.#endpoints = endpoints;
    this.#fleet = fleet;
    this.#network = network;
  }

  /**
   * Makes the leaders in `region` replicate from the leaders in `primary`. Without `primary`, stops their cross-Region
   * replication.
   */
  lead(region: string, primary: string | undefined): void {
    if (this.#primaries.get(region) === primary) return;
    if (primary === undefined) this.#primaries.delete(region);
    else this.#primaries.set(region, primary);
    for (const [link, from] of this.#links) if (from === region) link.destroy();
  }

  readonly nodeForClients: RouteOverrides['nodeForClients'] = (endpoint) =>
    (this.#leaderBehind(endpoint, endpoint.region) ?? endpoint).node;

  readonly routeForServers: RouteOverrides['routeForServers'] = (endpoint, connection) => {
    const { region } = endpoint;
    if (connection.remoteAddress !== getSourceAddress(this.#endpoints, region)) return undefined;
    const leader = this.#leaderBehind(endpoint, this.#primaries.get(region) ?? region);
    if (leader)
      this.#links.set(
        connection.once('close', () => this.#links.delete(connection)),
        region,
      );
    const destination = leader ?? endpoint;
    return {
      gate: createNetworkGate(this.#network, region, destination.region),
      target: () => ({ path: this.#fleet.node(destination.node).socket }),
    };
  };

  /** If the endpoint belongs to a secondary's stand-in, returns the leader of the same shard in `region`. */
  #leaderBehind(endpoint: RedisEndpoint, region: string): RedisEndpoint | undefined {
    if (!this.#primaries.has(endpoint.region)) return undefined;
    const index = listRegionShards(this.#endpoints, endpoint.region).findIndex(
      ({ replicas }) => replicas[0] === endpoint,
    );
    return listRegionShards(this.#endpoints, region)[index]?.leader;
  }
}
