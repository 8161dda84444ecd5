import type { ClusterRef } from '../aws/services/elasticache/model.ts';
import { type ClusterNaming, getEndpointNames } from '../aws/services/elasticache/names.ts';

/** A name and address at which clients reach a node. */
export interface RedisEndpoint {
  readonly region: string;
  readonly host: string;
  /** The address for clients outside the Regions. The nth Region uses 127.0.n.x. */
  readonly loopback: string;
  readonly node: string;
  /** The node's shard, such as `0001`. Only set for node endpoints. */
  readonly shard?: string;
}

export type RedisCluster = ClusterRef & ClusterNaming;

/**
 * Assigns loopback addresses: .1 for the primary endpoint (or the configuration endpoint in cluster mode), .2 for the
 * reader, and .11 upwards for the nodes. They share a port, so each needs its own address. Each additional cluster on
 * the same port in a Region is offset by 50.
 */
export const assignEndpoints = (cluster: RedisCluster, regionNumber: number, clustersAtPort = 0): RedisEndpoint[] => {
  const { region } = cluster;
  const { configuration, primary = configuration ?? '', reader, nodes } = getEndpointNames(cluster);
  const first = nodes[0]?.id ?? '';
  const toAddress = (lastOctet: number): string => `127.0.${regionNumber}.${50 * clustersAtPort + lastOctet}`;
  return [
    { region, host: primary, loopback: toAddress(1), node: first },
    ...(reader ? [{ region, host: reader, loopback: toAddress(2), node: nodes[1]?.id ?? first }] : []),
    ...nodes.map(({ id, host, shard }, index) => ({ region, host, loopback: toAddress(11 + index), node: id, shard })),
  ];
};

/** The nodes of one shard in one Region. */
export interface Shard {
  /** The node that accepts writes or replicates from another Region. */
  readonly leader: RedisEndpoint;
  readonly replicas: readonly RedisEndpoint[];
}

/** Lists the shards of a Region's cluster in slot order. Throws if the Region has no cluster. */
export const listRegionShards = (endpoints: readonly RedisEndpoint[], region: string): readonly [Shard, ...Shard[]] => {
  const nodes = endpoints.filter((endpoint) => endpoint.region === region && endpoint.shard !== undefined);
  const [first, ...others] = [...Map.groupBy(nodes, ({ shard }) => shard).values()].flatMap(([leader, ...replicas]) =>
    leader ? [{ leader, replicas }] : [],
  );
  if (!first) throw new RangeError(`no servers in ${region}`);
  return [first, ...others];
};

export const listShardNodes = ({ leader, replicas }: Shard): readonly RedisEndpoint[] => [leader, ...replicas];
