import { getReplicationGroupId } from '../../contract/config-regions.ts';
import type { Intent } from '../../contract/journal.ts';
import type { CallResult, MemberView, Ports } from '../../ports.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { touchCaches } from '../../state/io/touch-caches.ts';
import { acceptsWrites } from '../../state/local-region.ts';
import type { DatastoreContext } from '../../state/observation.ts';
import type { PromotionObservation } from '../promotion-status.ts';

type WatchPromotionPorts = Pick<Ports, 'clock' | 'functions' | 'secrets' | 'topology'>;

interface Watch {
  readonly subject: DatastoreContext;
  readonly intent: Intent;
  readonly isOver: (found: PromotionObservation) => boolean;
}

/**
 * How long one workflow step keeps polling, and the interval between test writes. A switchover renews its fence after
 * each step.
 */
const pollTimings = { failover: { stepMs: 4000, writeMs: 500 }, switchover: { stepMs: 2000, writeMs: 200 } } as const;

/** The interval between API reads while a switchover is waiting for the API. */
const switchoverReadMs = 500;

/**
 * Polls the result of a recorded call until `isOver`, or for a few seconds. The cache is polled frequently, because
 * clients are waiting. The ElastiCache API is read once, and again only when the cache accepts writes, because many
 * datastores share its rate limit.
 */
export const watchPromotion = async (ports: WatchPromotionPorts, watch: Watch): Promise<PromotionObservation> => {
  const { clock } = ports;
  const { subject, intent, isOver } = watch;
  const isPlanned = intent.kind === 'switchover';
  const { stepMs, writeMs } = pollTimings[isPlanned ? 'switchover' : 'failover'];
  const readMs = isPlanned ? switchoverReadMs : subject.datastore.policy.poll * 1000;
  const end = clock.now().getTime() + stepMs;
  /** Returns whether the step has time left afterwards. */
  const pause = async (ms: number): Promise<boolean> => {
    const leftMs = end - clock.now().getTime();
    if (leftMs > 0) await clock.sleep(Math.min(ms, leftMs));
    return leftMs >= ms;
  };
  for (;;) {
    const found = await observe(ports, watch);
    if (isOver(found)) return found;
    const { member } = found;
    if (acceptsWrites(found) || member.outcome !== 'answered') {
      if (!(await pause(readMs))) return found;
      continue;
    }
    do if (!(await pause(writeMs))) return found;
    while (!acceptsWrites({ member, touch: await testWrite(ports, subject, member) }));
  }
};

/** Reads the roles in this Region's view, and checks whether every local shard accepts a write. */
const observe = async (ports: WatchPromotionPorts, { subject, intent }: Watch): Promise<PromotionObservation> => {
  const { here, datastore } = subject;
  const reading = ports.topology.readMember(here, getReplicationGroupId(datastore, here));
  const [group, member, touch] = await Promise.all([
    ports.topology.readGroup(here, datastore.globalReplicationGroupId),
    reading,
    reading.then((read) => testWrite(ports, subject, read)),
  ]);
  return { intent, group, member, touch, readAt: ports.clock.now().getTime() };
};

const testWrite = (
  ports: WatchPromotionPorts,
  subject: DatastoreContext,
  member: CallResult<MemberView>,
): Promise<PromotionObservation['touch']> =>
  touchCaches(ports, { ...subject, member: valueIfAnswered(member), canary: true });
