import { PlanChanged } from '../../contract/errors.ts';
import type { Fence } from '../../contract/fence.ts';
import { fromStoredFence, type Intent } from '../../contract/journal.ts';
import type { RunState } from '../../contract/run-state.ts';
import type { TouchResponse } from '../../contract/touch.ts';
import type { PromotionObservation } from '../../failover/promotion-status.ts';
import type { Ports } from '../../ports.ts';
import { callHadNoEffect } from '../../shared/errors.ts';
import { listLocalShards } from '../../state/local-region.ts';
import type { DatastoreContext } from '../../state/observation.ts';
import type { CallResult } from '../../views.ts';
import type { FencePorts } from './fence.ts';
import { extendFence, lowerFence, renewFence } from './fence.ts';

type HoldFencePorts = FencePorts & Pick<Ports, 'journal' | 'log'>;

interface FencedCallResult {
  readonly intent: Intent;
  readonly fence: Fence;
}

interface FencedCall {
  readonly subject: DatastoreContext;
  readonly raised: Fence;
  /** Must call `beforeCall` immediately before ElastiCache, and no earlier. Until then, a lost run costs only 15 s. */
  readonly call: (beforeCall: () => Promise<void>) => Promise<Intent>;
}

/** The interval between fence renewals while waiting for ElastiCache to respond. */
const renewalIntervalMs = 5000;

/**
 * Sends the call while renewing the fence. If the call had no effect, writes are resumed immediately and the error is
 * rethrown. If the response was lost, the primary may be moving, so writes stay paused and `CheckPromotion` reads the
 * result.
 */
export const callWhileFenced = async (
  ports: HoldFencePorts,
  { subject: context, raised: initialFence, call }: FencedCall,
): Promise<FencedCallResult> => {
  let fence = initialFence;
  let isFinished = false;
  // A renewal and the extension may overlap, and neither may undo what the other has found.
  const update = async (renew: typeof renewFence): Promise<void> => {
    const renewed = await renew(ports, context, fence);
    const findings = fence.broken === undefined ? renewed : { ...renewed, ...fence };
    fence = { ...findings, until: Math.max(fence.until, renewed.until) };
  };
  const keepRenewing = async (): Promise<void> => {
    await ports.clock.sleep(renewalIntervalMs);
    if (isFinished) return;
    await update(renewFence);
    return keepRenewing();
  };
  const extend = async (): Promise<void> => {
    await update(extendFence);
    if (fence.hasLapsed)
      throw new PlanChanged(`the switchover stopped before its call. FenceUnavailable: ${fence.broken}`);
  };
  void keepRenewing();
  try {
    return { intent: await call(extend), fence };
  } catch (error) {
    const intent = callHadNoEffect(error) ? undefined : await findRecordedCall(ports, context, fence);
    if (intent) {
      ports.log.warn('the result of the ElastiCache call is unknown', {
        datastore: context.name,
        error: String(error),
      });
      return { intent, fence };
    }
    await lowerFence(ports, context, fence);
    throw error;
  } finally {
    isFinished = true;
  }
};

/** The call is recorded before it is sent, so no record means no call. */
const findRecordedCall = async (
  { journal }: HoldFencePorts,
  { name }: DatastoreContext,
  { mark }: Fence,
): Promise<Intent | undefined> => {
  const { intent } = await journal.readIncident(name);
  return intent?.fence?.mark === mark && !intent.refusedAt ? intent : undefined;
};

/** Publishing takes less time than this, after which `VerifyCutover` renews the fence. */
const publishingMs = 8000;

interface SwitchoverProgress {
  readonly state: RunState;
  readonly observed: PromotionObservation;
  /** `failed`: the promotion did not take effect in time, so there is nothing to wait for. */
  readonly stage: 'moving' | 'moved' | 'failed';
  readonly subject: DatastoreContext;
}

/**
 * Maintains a switchover's fence until the primary has moved. If `SwitchOver` crashed, the fence is read from the
 * journal.
 *
 * The fence is lowered after the policy's `freeze` time or if the promotion failed, but only while all local shards are
 * replicas. Once a local shard is a primary, any writes that the old primary accepted would be lost.
 */
export const maintainFence = async (
  ports: FencePorts,
  { state, observed, stage, subject: context }: SwitchoverProgress,
): Promise<Fence | undefined> => {
  const storedFence = state.check?.fence ?? state.promotion?.fence ?? fromStoredFence(observed.intent);
  if (!storedFence || storedFence.loweredAt !== undefined) return storedFence;
  const fence: Fence = { ...storedFence, ...(areAllShardsReplicas(observed.touchResult) && { areRolesTrue: true }) };
  const now = ports.clock.now().getTime();
  // Clients are about to be pointed to this Region, and should not also have to wait for a renewal.
  if (stage === 'moved' && (fence.demotedAt !== undefined || fence.until - now > publishingMs)) return fence;
  const heldMs = now - Date.parse(fence.raisedAt);
  const isFinished = stage === 'failed' || heldMs > context.datastore.policy.freeze * 1000;
  if (!isFinished || !areAllShardsReplicas(observed.touchResult)) return renewFence(ports, context, fence);
  await lowerFence(ports, context, fence);
  const loweredAt = ports.clock.now().toISOString();
  return {
    ...fence,
    loweredAt,
    hasLapsed: true,
    broken: `writes were resumed after ${Math.round(heldMs / 1000)} s`,
  };
};

/** Whether every local shard is a replica. */
const areAllShardsReplicas = (touch: CallResult<TouchResponse>): boolean => {
  const shards = listLocalShards(touch);
  return shards.length > 0 && shards.every(({ role }) => role === 'slave');
};
