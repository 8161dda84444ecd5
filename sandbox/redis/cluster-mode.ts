/*
 * Simulates a Global Datastore in cluster mode, using servers that cannot replicate between clusters.
 *
 * Each Region is a separate real cluster. Each shard has a leader, which holds the Region's data, and a stand-in.
 * - In the primary, the leader owns the slots and the stand-in is its replica.
 * - In a secondary, the stand-in owns the slots and the leader is its replica. However, the stand-in is never reached:
 *   its address routes the leader to the primary's leader (cluster-routes.ts).
 *
 * A promotion is therefore a takeover by each leader, and a demotion is a takeover by each stand-in.
 */
import { freePort } from '../world/datastores.ts';
import { buildClusterNodeConfig, getClusterNodeId } from './cluster-node.ts';
import { type ClusterRoutes, getSourceAddress } from './cluster-routes.ts';
import { listRegionShards, listShardNodes, type RedisEndpoint, type Shard } from './endpoints.ts';
import type { Fleet } from './fleet.ts';
import type { RedisNode } from './redis-node.ts';
import {
  type InitialRedisState,
  isMaster,
  listEndpointRegions,
  type Replication,
  waitForAllStarts,
  waitForServers,
  waitForSync,
} from './replication.ts';

interface ClusterDependencies {
  readonly endpoints: readonly RedisEndpoint[];
  readonly fleet: Fleet;
  readonly routes: ClusterRoutes;
  readonly port: number;
}

export const createClusterModeReplication = (dependencies: ClusterDependencies): Replication => ({
  start: (initialState) => start(dependencies, initialState),
  promote: async ({ region }) => {
    for (const { leader } of listRegionShards(dependencies.endpoints, region)) await takeOver(dependencies, leader);
    // This must come after the takeover, because a leader that is still a replica would sync stale data from its
    // stand-in.
    dependencies.routes.lead(region, undefined);
  },
  demote: async ({ region }, primary) => {
    dependencies.routes.lead(region, primary.region);
    for (const standIn of listRegionShards(dependencies.endpoints, region).map(getStandIn)) {
      // The stand-in's clients would write data that is never read. When they reconnect, they reach the leader.
      for (const type of ['normal', 'pubsub'])
        await dependencies.fleet.node(standIn.node).control.call('CLIENT', 'KILL', 'TYPE', type);
      await takeOver(dependencies, standIn);
    }
  },
});

const getStandIn = ({ leader, replicas: [standIn] }: Shard): RedisEndpoint => {
  if (!standIn) throw new RangeError(`${leader.node} has no replica, so it cannot replicate from another Region`);
  return standIn;
};

const start = async (
  dependencies: ClusterDependencies,
  { primary, content = {}, data }: InitialRedisState,
): Promise<void> => {
  const { endpoints, fleet, routes, port } = dependencies;
  const busPort = await freePort();
  const starts = listEndpointRegions(endpoints).flatMap((region) => {
    const isPrimary = region === primary.region;
    if (!isPrimary) routes.lead(region, primary.region);
    const shards = listRegionShards(endpoints, region);
    const getOwner = (shard: Shard): RedisEndpoint => (isPrimary ? shard.leader : getStandIn(shard));
    const plan = { shards, getOwner, port, busPort, source: getSourceAddress(endpoints, region) };
    return shards.flatMap((shard, index) =>
      listShardNodes(shard).map((endpoint) => {
        const node = fleet.node(endpoint.node);
        node.take(buildClusterNodeConfig(endpoint, plan));
        return node.start(undefined, isPrimary && endpoint === shard.leader ? data?.[index] : undefined);
      }),
    );
  });
  await waitForAllStarts(starts);
  await waitForSync(fleet.nodes.values());
  const leaders = listRegionShards(endpoints, primary.region).map(({ leader }) => fleet.node(leader.node));
  for (const leader of leaders) await storeOwnedKeys(leader, content);
  const secondaryCount = listEndpointRegions(endpoints).length - 1;
  // Without this wait, a Region could go down before a secondary has the seed keys.
  for (const [index, { replicas }] of listRegionShards(endpoints, primary.region).entries())
    await leaders[index]?.control.wait(replicas.length + secondaryCount, 20_000);
};

/** Stores the keys whose slots the node owns. */
const storeOwnedKeys = async ({ control }: RedisNode, content: Readonly<Record<string, string>>): Promise<void> => {
  for (const [key, value] of Object.entries(content))
    await control.set(key, value).catch((error: unknown) => {
      if (!String(Object(error).message).startsWith('MOVED')) throw error;
    });
};

/**
 * Makes a node the owner of its shard's slots, and waits until every running node in its Region agrees. Without the
 * wait, the next shard's takeover could choose the same epoch, and one of the two would be reverted despite returning
 * OK.
 */
const takeOver = async ({ endpoints, fleet }: ClusterDependencies, owner: RedisEndpoint): Promise<void> => {
  const node = fleet.node(owner.node);
  if (!(await isMaster(node))) await node.control.cluster('FAILOVER', 'TAKEOVER');
  const regionNodes = listRegionShards(endpoints, owner.region).flatMap(listShardNodes);
  await waitForServers(async () => {
    const runningNodes = regionNodes.map((member) => fleet.node(member.node)).filter(({ pid }) => pid !== undefined);
    const epochs = await Promise.all(runningNodes.map((member) => getEpochIfOwner(member, getClusterNodeId(owner))));
    return epochs.every((epoch) => epoch !== undefined && epoch === epochs[0]);
  }, `the nodes in ${owner.region} did not agree that ${owner.node} owns its slots`);
};

/** Returns a node's current epoch, or undefined unless the node reports that `id` owns slots. */
const getEpochIfOwner = async ({ control }: RedisNode, id: string): Promise<string | undefined> => {
  const [slots, info] = await Promise.all([control.cluster('SLOTS'), control.cluster('INFO')]);
  return slots.some(([, , owner]) => owner?.[2] === id) ? /cluster_current_epoch:(\d+)/.exec(info)?.[1] : undefined;
};
