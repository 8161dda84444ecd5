import { getReplicationGroupId } from '../../contract/config-regions.ts';
import type { Intent } from '../../contract/journal.ts';
import type { Ports } from '../../ports.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { touchCaches } from '../../state/io/touch-caches.ts';
import { acceptsWrites } from '../../state/local-region.ts';
import type { DatastoreContext } from '../../state/observation.ts';
import type { CallResult, MemberView } from '../../views.ts';
import type { PromotionObservation } from '../promotion-status.ts';

type WatchPromotionPorts = Pick<Ports, 'clock' | 'functions' | 'secrets' | 'topology'>;

interface PromotionWatch {
  readonly subject: DatastoreContext;
  readonly intent: Intent;
  readonly isFinished: (observation: PromotionObservation) => boolean;
}

/**
 * How long one workflow step keeps polling, and the interval between test writes. A switchover renews its fence after
 * each step.
 */
const pollTimings = { failover: { stepMs: 4000, writeMs: 500 }, switchover: { stepMs: 2000, writeMs: 200 } } as const;

/** The interval between API reads while a switchover is waiting for the API. */
const switchoverReadMs = 500;

/**
 * Polls the result of a recorded call until `isFinished`, or for a few seconds. The cache is polled frequently, because
 * clients are waiting. The ElastiCache API is read once, and again only when the cache accepts writes, because many
 * datastores share its rate limit.
 */
export const watchPromotion = async (
  ports: WatchPromotionPorts,
  watch: PromotionWatch,
): Promise<PromotionObservation> => {
  const { clock } = ports;
  const { subject: context, intent, isFinished } = watch;
  const isSwitchover = intent.kind === 'switchover';
  const { stepMs, writeMs } = pollTimings[isSwitchover ? 'switchover' : 'failover'];
  const readMs = isSwitchover ? switchoverReadMs : context.datastore.policy.poll * 1000;
  const deadline = clock.now().getTime() + stepMs;
  /** Returns whether the step has time left afterwards. */
  const pause = async (ms: number): Promise<boolean> => {
    const remainingMs = deadline - clock.now().getTime();
    if (remainingMs > 0) await clock.sleep(Math.min(ms, remainingMs));
    return remainingMs >= ms;
  };
  for (;;) {
    const observation = await observe(ports, watch);
    if (isFinished(observation)) return observation;
    const { member } = observation;
    if (acceptsWrites(observation) || member.outcome !== 'answered') {
      if (!(await pause(readMs))) return observation;
      continue;
    }
    do if (!(await pause(writeMs))) return observation;
    while (!acceptsWrites({ member, touchResult: await sendTestWrite(ports, context, member) }));
  }
};

/** Reads the roles in this Region's view, and checks whether every local shard accepts a write. */
const observe = async (
  ports: WatchPromotionPorts,
  { subject: context, intent }: PromotionWatch,
): Promise<PromotionObservation> => {
  const { localRegion, datastore } = context;
  const memberRead = ports.topology.readMember(localRegion, getReplicationGroupId(datastore, localRegion));
  const [group, member, touchResult] = await Promise.all([
    ports.topology.readGroup(localRegion, datastore.globalReplicationGroupId),
    memberRead,
    memberRead.then((read) => sendTestWrite(ports, context, read)),
  ]);
  return { intent, group, member, touchResult, readAt: ports.clock.now().getTime() };
};

const sendTestWrite = (
  ports: WatchPromotionPorts,
  context: DatastoreContext,
  member: CallResult<MemberView>,
): Promise<PromotionObservation['touchResult']> =>
  touchCaches(ports, { ...context, member: valueOrUndefined(member), canary: true });
