import { explainEviction } from './errors.ts';
import type { NodeState } from './node-state.ts';
import type { Shard } from './shard.ts';

/** Reads a shard's state, and throws `UsageError` once it has evicted a key since the first call, or become a replica. */
export type EvictionWatch = (shard: Shard) => Promise<NodeState>;

export const createEvictionWatch = (): EvictionWatch => {
  const evictedKeys = new Map<Shard, number>();
  return async (shard) => {
    const state = await shard.readState();
    shard.assertPrimary();
    if (state.evictedKeys > (evictedKeys.get(shard) ?? state.evictedKeys)) throw explainEviction(shard.name);
    evictedKeys.set(shard, state.evictedKeys);
    return state;
  };
};
