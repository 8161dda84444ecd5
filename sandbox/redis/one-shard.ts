import type { ClusterRef } from '../aws/services/elasticache/model.ts';
import type { Address } from '../relay.ts';
import { type RedisEndpoint, shardsIn } from './endpoints.ts';
import type { Fleet } from './fleet.ts';
import type { Relays } from './relays.ts';
import { allStarted, type Beginning, inSync, type Replication, regionsOf } from './replication.ts';

interface Parts {
  readonly endpoints: readonly RedisEndpoint[];
  readonly fleet: Fleet;
  readonly relays: Relays;
}

/** With cluster mode disabled, each secondary's leader is an ordinary replica of the primary's leader. */
export const oneShard = ({ endpoints, fleet, relays }: Parts): Replication => {
  const leaderIn = (region: string): string => shardsIn(endpoints, region)[0].leader.node;
  /** This is a relay's address, so that a network partition stops replication. */
  const sourceFor = (region: string, copied: string): Address => relays.nodeFrom(region, leaderIn(copied));
  const startIn = async (region: string, { primary, content, data }: Beginning): Promise<void> => {
    const leader = fleet.node(leaderIn(region));
    if (region === primary.region) {
      await leader.start(undefined, data?.[0]);
      if (content) await leader.control.mset(content);
    } else await leader.start(sourceFor(region, primary.region));
    for (const { node } of shardsIn(endpoints, region)[0].replicas)
      await fleet.node(node).start(sourceFor(region, region));
  };
  return {
    start: async (beginning) => {
      await allStarted(regionsOf(endpoints).map((region) => startIn(region, beginning)));
      await inSync(fleet.nodes.values());
    },
    promote: ({ region }: ClusterRef) => fleet.node(leaderIn(region)).follow(undefined),
    demote: ({ region }, primary) => fleet.node(leaderIn(region)).follow(sourceFor(region, primary.region)),
  };
};
