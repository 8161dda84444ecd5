import type { CacheNetwork } from '../../functions/middleware/cache-network.ts';
import { slotCount } from '../../functions/redis/hash-tags.ts';
import { realNetwork } from '../../functions/redis/real-network.ts';

/** The slots of the n-th of some shards, spread evenly. */
export const slotsOf = (index: number, shards: number): readonly [first: number, last: number] => [
  Math.floor((index * slotCount) / shards),
  Math.floor(((index + 1) * slotCount) / shards) - 1,
];

/**
 * The real network, on which one server on this machine stands for every shard of a cluster. Each shard costs the
 * function a connection, a login and all commands, as in a real cluster. Only the list of shards is made up.
 */
export const oneServerAs = (shards: number): CacheNetwork => ({
  ...realNetwork,
  open: async (node, target) => {
    const { call, close } = await realNetwork.open({ ...node, host: '127.0.0.1' }, target);
    const list = async () =>
      Array.from({ length: shards }, (_, index) => [...slotsOf(index, shards), [`node-${index}`, node.port]]);
    return { close, call: (command, ...args) => (command === 'CLUSTER' ? list() : call(command, ...args)) };
  },
});
