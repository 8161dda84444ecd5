import type { ClusterRef } from '../aws/services/elasticache/model.ts';
import type { Address } from '../relay.ts';
import { listRegionShards, type RedisEndpoint } from './endpoints.ts';
import type { Fleet } from './fleet.ts';
import type { Relays } from './relays.ts';
import {
  type InitialRedisState,
  listEndpointRegions,
  type Replication,
  waitForAllStarts,
  waitForSync,
} from './replication.ts';

interface ReplicationDependencies {
  readonly endpoints: readonly RedisEndpoint[];
  readonly fleet: Fleet;
  readonly relays: Relays;
}

/** With cluster mode disabled, each secondary's leader is an ordinary replica of the primary's leader. */
export const createSingleShardReplication = ({ endpoints, fleet, relays }: ReplicationDependencies): Replication => {
  const getLeader = (region: string): string => listRegionShards(endpoints, region)[0].leader.node;
  /** This is a relay's address, so that a network partition stops replication. */
  const getSourceAddress = (region: string, sourceRegion: string): Address =>
    relays.getNodeAddress(region, getLeader(sourceRegion));
  const startRegion = async (region: string, { primary, content, data }: InitialRedisState): Promise<void> => {
    const leader = fleet.node(getLeader(region));
    if (region === primary.region) {
      await leader.start(undefined, data?.[0]);
      if (content) await leader.control.mset(content);
    } else await leader.start(getSourceAddress(region, primary.region));
    for (const { node } of listRegionShards(endpoints, region)[0].replicas)
      await fleet.node(node).start(getSourceAddress(region, region));
  };
  return {
    start: async (initialState) => {
      await waitForAllStarts(listEndpointRegions(endpoints).map((region) => startRegion(region, initialState)));
      await waitForSync(fleet.nodes.values());
    },
    promote: ({ region }: ClusterRef) => fleet.node(getLeader(region)).follow(undefined),
    demote: ({ region }, primary) => fleet.node(getLeader(region)).follow(getSourceAddress(region, primary.region)),
  };
};
