import * as z from 'zod';
import { FenceRequest, type FenceResponse, longLeaseMs, maxLeaseMs } from '../contract/fence.ts';
import { PauseRequest, type PauseResponse } from '../contract/write-pause.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { fenceShard } from '../redis/fence-shard.ts';
import { type ConnectionContext, describeShardFailures, runOnAllShards } from '../redis/on-every-shard.ts';
import { pauseShard } from '../redis/pause-shard.ts';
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
      const now = context.clock.now().getTime();
      const leaseMs = getLeaseMs(until - now, request.act === 'extend' ? longLeaseMs : maxLeaseMs);
      return fenceShard(node, { tag, getErrorCode, command: { ...request, leaseMs, now } });
    });
    return { shards: results.flatMap(({ value }) => value ?? []), ...describeShardFailures(results) };
  };

/** Pauses or resumes writes on this Region's cluster while another Region replaces it. */
export const pauseCache =
  (context: ConnectionContext) =>
  async ({ target, until = 0, act, nodes }: PauseRequest): Promise<PauseResponse> => {
    const { results } = await runOnAllShards(context, target, (node, tag) => {
      const leaseMs = getLeaseMs(until - context.clock.now().getTime(), longLeaseMs);
      return pauseShard(node, { tag, command: { act, nodes, leaseMs } });
    });
    return { nodes: results.flatMap(({ value }) => value ?? []), ...describeShardFailures(results) };
  };

/** With many shards, the last is reached seconds after the first, but its pause must end at the same time. */
const getLeaseMs = (remainingMs: number, maxMs: number): number => Math.min(maxMs, Math.round(remainingMs));

export const fenceCacheStep = step(
  z.discriminatedUnion('act', [FenceRequest, PauseRequest]),
  { network: cacheNetwork, clock },
  (context) =>
    (request): Promise<FenceResponse | PauseResponse> =>
      'mark' in request ? fenceCache(context)(request) : pauseCache(context)(request),
);
export const handler = toLambdaHandler(fenceCacheStep);
