import { FenceRequest, type FenceResponse, maxLeaseMs } from '../contract/fence.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { fenceShard } from '../redis/fence-shard.ts';
import { type ConnectionContext, describeShardFailures, runOnAllShards } from '../redis/on-every-shard.ts';
import { cacheNetwork } from '../redis/real-network.ts';

/**
 * Pauses writes during a switchover or a game day, or checks whether a write has replicated. It is separate from
 * `TouchCache` so that fewer principals can invoke it. Does not call any AWS API. Rejections and unreachable shards are
 * reported in the response.
 */
export const fenceCache =
  (context: ConnectionContext) =>
  async ({ target, until, ...request }: FenceRequest): Promise<FenceResponse> => {
    const { results } = await runOnAllShards(context, target, (node, tag, getErrorCode) => {
      // With many shards, the last is reached seconds after the first, but its fence must end at the same time.
      const leaseMs = Math.min(maxLeaseMs, Math.round(until - context.clock.now().getTime()));
      return fenceShard(node, { tag, getErrorCode, command: { ...request, leaseMs } });
    });
    return { shards: results.flatMap(({ value }) => value ?? []), ...describeShardFailures(results) };
  };

export const fenceCacheStep = step(FenceRequest, { network: cacheNetwork, clock }, fenceCache);
export const handler = toLambdaHandler(fenceCacheStep);
