import type { CacheNetwork } from '../../functions/middleware/cache-network.ts';
import { slotCount } from '../../functions/redis/hash-tags.ts';
import { realNetwork } from '../../functions/redis/real-network.ts';

/** Returns the slot range of the n-th shard when slots are distributed evenly. */
export const getSlots = (index: number, shards: number): readonly [first: number, last: number] => [
  Math.floor((index * slotCount) / shards),
  Math.floor(((index + 1) * slotCount) / shards) - 1,
];

/**
 * Wraps the real network so that one local server stands in for every shard of a cluster. As in a real cluster, the
 * function has to connect, authenticate and send all commands for each shard. Only the shard list is fake.
 */
export const oneServerAs = (shards: number): CacheNetwork => ({
  ...realNetwork,
  open: async (node, target) => {
    const { call, close } = await realNetwork.open({ ...node, host: '127.0.0.1' }, target);
    const list = async () =>
      Array.from({ length: shards }, (_, index) => [...getSlots(index, shards), [`node-${index}`, node.port]]);
    return { close, call: (command, ...args) => (command === 'CLUSTER' ? list() : call(command, ...args)) };
  },
});
