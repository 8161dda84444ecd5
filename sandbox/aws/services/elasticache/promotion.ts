import { onNetworkCondition } from '../../on-network-condition.ts';
import { type Call, describeEffectCause } from '../../service.ts';
import type { GlobalDatastore, Promotion } from './global-datastore.ts';
import type { ClusterRef } from './model.ts';
import { checkHealth, resyncWithWriter, stepDown } from './old-primary.ts';
import { scheduleAfter } from './scheduling.ts';

/**
 * Accepts a promotion. The group becomes `modifying` immediately. The target becomes writable and is reported as
 * primary after two separate delays. A second promotion in the meantime is also accepted, and the winner is chosen at
 * random (the user guide does not guarantee which one wins).
 */
export const startPromotion = (
  datastore: GlobalDatastore,
  target: ClusterRef,
  call: Pick<Call, 'region'> & Partial<Pick<Call, 'principal' | 'requestId'>>,
): void => {
  const { core: context } = datastore;
  const { region } = call;
  const promotionDetail = { target: target.id, to: target.region, from: datastore.primary?.region };
  datastore.change({
    region,
    effect: 'promotion-accepted',
    set: { status: 'modifying' },
    detail: { ...promotionDetail, ...describeEffectCause(call) },
  });
  // A Region with a stale view accepts promotions that are no longer possible.
  const isPossible = datastore.member(target.region) && !datastore.leaving.has(target.region);
  if (!isPossible || context.behaviour.promotion === 'does-nothing') {
    scheduleAfter(context, context.delays.promotionVisible, () => datastore.rest(region, 'promotion-forgotten'));
    return;
  }
  const competingPromotion = datastore.promotion;
  if (competingPromotion?.target.region === target.region) return;
  if (competingPromotion && context.random() < 0.5) {
    recordLostPromotion(datastore, target, competingPromotion.target);
    return;
  }
  if (competingPromotion) {
    competingPromotion.live = false;
    recordLostPromotion(datastore, competingPromotion.target, target);
  }
  runPromotion(datastore, target);
};

const recordLostPromotion = (datastore: GlobalDatastore, { region, id }: ClusterRef, winner: ClusterRef): void =>
  datastore.note(region, 'promotion-lost', { group: datastore.group.id, target: id, winner: winner.id });

const runPromotion = (datastore: GlobalDatastore, target: ClusterRef): void => {
  const { core: context } = datastore;
  const oldPrimary = datastore.writer;
  const promotion: Promotion = { target, live: true, writable: false, visible: false };
  datastore.promotion = promotion;
  checkHealth(datastore, { promotion, from: oldPrimary });
  const scheduleStep = (ms: number, action: () => void): void => {
    scheduleAfter(context, ms, () =>
      onNetworkCondition(
        context,
        () => !promotion.live || canProceed(datastore, { target, from: oldPrimary }),
        () => promotion.live && action(),
      ),
    );
  };
  const { promotionWritable, resync } = context.delays;
  if (context.behaviour.promotionOrder === 'primary-first')
    scheduleStep(Math.max(0, promotionWritable - resync), () => stepDown(datastore, { promotion, from: oldPrimary }));
  scheduleStep(promotionWritable, () => makeWritable(datastore, promotion));
  const isReverted = context.behaviour.promotion === 'taken-back';
  scheduleStep(context.delays.promotionVisible, () =>
    isReverted ? revertPromotion(datastore, { promotion, from: oldPrimary }) : reportNewRoles(datastore, promotion),
  );
};

/**
 * An unreachable target cannot be promoted. An unreachable old primary only delays the promotion if
 * `failoverWhilePrimaryDark` is `sticks`.
 */
const canProceed = (
  { core: context }: GlobalDatastore,
  { target, from: oldPrimary }: { target: ClusterRef; from: ClusterRef },
): boolean =>
  !context.network.isUnreachable(target.region) &&
  (context.behaviour.failoverWhilePrimaryDark !== 'sticks' ||
    context.network.reaches(oldPrimary.region, target.region));

const makeWritable = (datastore: GlobalDatastore, promotion: Promotion): void => {
  const { target } = promotion;
  datastore.drive(
    target,
    () => datastore.core.dataPlane.promote(target),
    () => {
      datastore.writer = target;
      datastore.note(target.region, 'writable', { group: datastore.group.id, cluster: target.id });
      promotion.writable = true;
      finish(datastore, promotion);
      const upToDateRegions = [target.region, promotion.demotedRegion];
      for (const member of datastore.group.members)
        if (!upToDateRegions.includes(member.region)) resyncWithWriter(datastore, member);
    },
  );
};

const revertPromotion = (
  datastore: GlobalDatastore,
  { promotion, from: oldPrimary }: { promotion: Promotion; from: ClusterRef },
): void => {
  promotion.live = false;
  datastore.promotion = undefined;
  makeWritable(datastore, { target: oldPrimary, live: true, writable: false, visible: false });
  datastore.rest(promotion.target.region, 'promotion-forgotten');
};

const reportNewRoles = (datastore: GlobalDatastore, promotion: Promotion): void => {
  const { target } = promotion;
  const members = datastore.group.members.map((member) => ({
    ...member,
    role: member.region === target.region ? ('PRIMARY' as const) : ('SECONDARY' as const),
  }));
  promotion.visible = true;
  const isStuck = datastore.core.behaviour.promotion === 'stays-modifying';
  scheduleSettling(datastore, { target, isStuck });
  const status = isStuck ? 'modifying' : datastore.computeStatus(members);
  datastore.change({
    region: target.region,
    effect: 'promoted',
    set: { status, members },
    detail: { primary: target.id },
  });
  finish(datastore, promotion);
};

/** The group settles on schedule, even if the new primary's Region goes down in the meantime. */
const scheduleSettling = (
  datastore: GlobalDatastore,
  { target, isStuck }: { target: ClusterRef; isStuck: boolean },
): void => {
  const { core: context } = datastore;
  if (context.delays.promotionSettled === 0) return;
  const version = datastore.group.version + 1;
  datastore.settlingFrom = version;
  scheduleAfter(context, context.delays.promotionSettled, () => {
    if (datastore.settlingFrom !== version) return;
    datastore.settlingFrom = undefined;
    const { region } =
      [target, ...datastore.group.members].find((candidate) => !context.network.isUnreachable(candidate.region)) ??
      target;
    if (!isStuck) datastore.rest(region, 'settled');
  });
};

const finish = (datastore: GlobalDatastore, promotion: Promotion): void => {
  if (promotion.writable && promotion.visible && datastore.promotion === promotion) datastore.promotion = undefined;
};
