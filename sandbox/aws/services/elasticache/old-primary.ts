import { onNetworkCondition } from '../../on-network-condition.ts';
import type { GlobalDatastore, Promotion } from './global-datastore.ts';
import type { ClusterRef } from './model.ts';
import { scheduleAfter } from './scheduling.ts';

/** AWS does not document its health check interval or how many consecutive failures count as an outage. */
const healthChecks = { everyMs: 10_000, failures: 3 };

interface PromotionContext {
  readonly promotion: Promotion;
  readonly from: ClusterRef;
}

/**
 * Sends health check writes to the old primary until it is replaced. If it does not respond, replicas in the same
 * Region take over.
 */
export const checkHealth = (
  datastore: GlobalDatastore,
  { promotion, from: oldPrimary }: PromotionContext,
  failures = 0,
): void => {
  const { dataPlane, behaviour } = datastore.core;
  scheduleAfter(datastore.core, healthChecks.everyMs, () => {
    if (!promotion.live || datastore.writer !== oldPrimary || behaviour.healthChecks !== 'write' || !dataPlane.inRegion)
      return;
    const failureCount = dataPlane.inRegion.respondsToWrites(oldPrimary) ? 0 : failures + 1;
    if (failureCount === healthChecks.failures) dataPlane.inRegion.failover(oldPrimary);
    checkHealth(datastore, { promotion, from: oldPrimary }, failureCount % healthChecks.failures);
  });
};

/**
 * Makes the old primary replicate from the target while the target is still replicating from it. No member accepts
 * writes until the target is promoted.
 */
export const stepDown = (datastore: GlobalDatastore, { promotion, from: oldPrimary }: PromotionContext): void => {
  const { core: context, group } = datastore;
  const { target } = promotion;
  if (!context.network.reaches(target.region, oldPrimary.region)) return;
  promotion.demotedRegion = oldPrimary.region;
  datastore.writer = target;
  datastore.drive(
    oldPrimary,
    () => context.dataPlane.demote(oldPrimary, target),
    () => datastore.note(oldPrimary.region, 'demoted', { group: group.id, cluster: oldPrimary.id, primary: target.id }),
  );
};

/**
 * Makes the member a replica of the writer once the two can reach each other. Until then, an old primary is unaware
 * that it was replaced and keeps accepting writes. The resync discards those writes.
 */
export const resyncWithWriter = (datastore: GlobalDatastore, member: ClusterRef): void => {
  const { core: context, writer } = datastore;
  const isReachable = (): boolean => context.network.reaches(writer.region, member.region);
  const isObsolete = (): boolean => datastore.writer.region !== writer.region || !datastore.member(member.region);
  const demote = async (): Promise<void> => {
    if (!isObsolete()) await context.dataPlane.demote(member, writer);
  };
  const recordDemotion = (): void => {
    const detail = { group: datastore.group.id, cluster: member.id, primary: writer.id };
    if (!isObsolete()) datastore.note(member.region, 'demoted', detail);
  };
  const resync = (): void => {
    if (isReachable() || isObsolete()) datastore.drive(member, demote, recordDemotion);
    else resyncWithWriter(datastore, member);
  };
  onNetworkCondition(
    context,
    () => isObsolete() || isReachable(),
    () => scheduleAfter(context, context.delays.resync, resync),
  );
};
