import type { Fence } from '../contract/fence.ts';
import type { RunState } from '../contract/run-state.ts';
import { fenceOf } from '../domain/fence.ts';
import type { PromotionObservation } from '../domain/promotion-progress.ts';
import { valueIfAnswered } from '../domain/readings.ts';
import { type FencePorts, lowerFence, renewFence, type Subject } from './fence.ts';

/** Publishing takes less time than this, and then `VerifyCutover` renews the fence. */
const enoughMs = 8000;

interface Tended {
  readonly state: RunState;
  readonly look: PromotionObservation;
  /** `in vain`: the promotion failed, so there is nothing to wait for. */
  readonly stage: 'moving' | 'moved' | 'in vain';
  readonly subject: Subject;
}

/**
 * Keeps the fence of a switchover up until the primary has moved. If `SwitchOver` died, the journal has its fence.
 *
 * The fence is lowered after the policy's time (`freeze`), or if the promotion failed, but only while all shards here
 * are replicas. Once a shard here is a primary, writes that the old primary takes would be lost.
 */
export const tendFence = async (
  ports: FencePorts,
  { state, look, stage, subject }: Tended,
): Promise<Fence | undefined> => {
  const fence = state.check?.fence ?? state.promotion?.fence ?? fenceOf(look.intent);
  if (!fence || fence.loweredAt !== undefined) return fence;
  const now = ports.clock.now().getTime();
  // Clients are about to be led here, and should not wait for a renewal as well.
  if (stage === 'moved' && (fence.demotedAt !== undefined || fence.until - now > enoughMs)) return fence;
  const heldMs = now - Date.parse(fence.raisedAt);
  const shards = valueIfAnswered(look.touch)?.local?.shards ?? [];
  const isUnmoved = shards.length > 0 && shards.every(({ role }) => role === 'slave');
  const isOver = stage === 'in vain' || heldMs > subject.datastore.policy.freeze * 1000;
  if (!isOver || !isUnmoved) return renewFence(ports, subject, fence);
  await lowerFence(ports, subject, fence);
  const loweredAt = ports.clock.now().toISOString();
  return { ...fence, loweredAt, broken: `writes were let through again after ${Math.round(heldMs / 1000)} s` };
};
