import type { Intent } from '../contract/journal.ts';
import type { PromotionObservation } from '../domain/promotion-progress.ts';
import { valueIfAnswered } from '../domain/readings.ts';
import { touchCaches } from '../evidence/touch-caches.ts';
import type { Ports } from '../ports.ts';
import type { Subject } from '../switchover/fence.ts';

type ObservePorts = Pick<Ports, 'clock' | 'functions' | 'secrets' | 'topology'>;

/** Reads the result of a noted call: the roles in this Region's view, and whether every shard here takes a write. */
export const observePromotion = async (
  ports: ObservePorts,
  { subject, intent }: { subject: Subject; intent: Intent },
): Promise<PromotionObservation> => {
  const { here, datastore } = subject;
  const member = ports.topology.readMember(here, datastore.replicationGroups[here] ?? '');
  const [group, own, touch] = await Promise.all([
    ports.topology.readGroup(here, datastore.globalReplicationGroupId),
    member,
    member.then((look) => touchCaches(ports, { ...subject, member: valueIfAnswered(look), canary: true })),
  ]);
  return { intent, group, member: own, touch };
};
