import type { Target, TouchResponse } from '../contract/touch.ts';
import { type ConnectionContext, describeShardFailures, runOnAllShards } from './on-every-shard.ts';

/**
 * Closes the connections of a cache's clients and subscribers, but not those of its replicas. Never rejects.
 * https://valkey.io/commands/client-kill/
 */
export const closeClients = async (
  context: ConnectionContext,
  target: Target,
): Promise<NonNullable<TouchResponse['disconnect']>> => {
  const { results } = await runOnAllShards(context, target, async (node) => {
    const counts = await Promise.all(['normal', 'pubsub'].map((type) => node.call('CLIENT', 'KILL', 'TYPE', type)));
    return counts.reduce<number>((sum, count) => sum + Number(count), 0);
  });
  return { closed: results.reduce((sum, { value }) => sum + (value || 0), 0), ...describeShardFailures(results) };
};
