import { createHash } from 'node:crypto';
import { getSlotRange } from '../aws/services/elasticache/describe-global.ts';
import { listShardNodes, type RedisEndpoint, type Shard } from './endpoints.ts';

/** A node's cluster configuration, as the contents of the two files that the server reads. */
export interface ClusterNodeConfig {
  readonly directives: readonly string[];
  /** The initial contents of `cluster-config-file`. The server rewrites this file and reloads it after a restart. */
  readonly nodesFile: string;
}

/** The cluster of one Region. */
export interface ClusterPlan {
  readonly shards: readonly Shard[];
  /** Returns the node that initially owns a shard's slots. */
  readonly getOwner: (shard: Shard) => RedisEndpoint;
  readonly port: number;
  readonly busPort: number;
  /** The source address of the servers' outgoing connections. */
  readonly source: string;
}

/** Returns a node's cluster node id. */
export const getClusterNodeId = ({ host }: RedisEndpoint): string => createHash('sha1').update(host).digest('hex');

/**
 * Each node starts with the full topology in its file, so no CLUSTER MEET is needed and restored keys land in their
 * slots. Pure.
 */
export const buildClusterNodeConfig = (node: RedisEndpoint, plan: ClusterPlan): ClusterNodeConfig => ({
  directives: [
    'cluster-enabled yes',
    // Only the cluster bus listens here. Clients and replicas connect through the relay at the announced address.
    `bind ${node.loopback}`,
    `bind-source-addr ${plan.source}`,
    `cluster-port ${plan.busPort}`,
    `cluster-announce-ip ${node.loopback}`,
    `cluster-announce-port ${plan.port}`,
    `cluster-announce-bus-port ${plan.busPort}`,
    // One day, so that no node is ever marked as failed. Otherwise a secondary would return CLUSTERDOWN once a stand-in
    // is dead.
    'cluster-node-timeout 86400000',
    // Only the simulated ElastiCache changes roles or moves a replica to another shard.
    'cluster-replica-no-failover yes',
    'cluster-migration-barrier 100',
  ],
  nodesFile: [...formatNodeLines(node, plan), `vars currentEpoch ${plan.shards.length} lastVoteEpoch 0`, ''].join('\n'),
});

/** The format of `CLUSTER NODES`: https://valkey.io/commands/cluster-nodes/ */
const formatNodeLines = (myself: RedisEndpoint, { shards, getOwner, port, busPort }: ClusterPlan): readonly string[] =>
  shards.flatMap((shard, index) =>
    listShardNodes(shard).map((node) => {
      const owner = getOwner(shard);
      const prefix = `${getClusterNodeId(node)} ${node.loopback}:${port}@${busPort} ${node === myself ? 'myself,' : ''}`;
      return node === owner
        ? `${prefix}master - 0 0 ${index + 1} connected ${getSlotRange(index, shards.length)}`
        : `${prefix}slave ${getClusterNodeId(owner)} 0 0 ${index + 1} connected`;
    }),
  );
