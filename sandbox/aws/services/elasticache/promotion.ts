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
  const { core } = datastore;
  const { region } = call;
  const promotionDetail = { target: target.id, to: target.region, from: datastore.primary?.region };
  datastore.change({
    region,
    effect: 'promotion-accepted',
    set: { status: 'modifying' },
    detail: { ...promotionDetail, ...describeEffectCause(call) },
  });
  // A Region with a stale view accepts promotions that are no longer possible.
  const possible = datastore.member(target.region) && !datastore.leaving.has(target.region);
  if (!possible || core.behaviour.promotion === 'does-nothing') {
    scheduleAfter(core, core.delays.promotionVisible, () => datastore.rest(region, 'promotion-forgotten'));
    return;
  }
  const competing = datastore.promotion;
  if (competing?.target.region === target.region) return;
  if (competing && core.random() < 0.5) {
    recordLostPromotion(datastore, target, competing.target);
    return;
  }
  if (competing) {
    competing.live = false;
    recordLostPromotion(datastore, competing.target, target);
  }
  runPromotion(datastore, target);
};

const recordLostPromotion = (datastore: GlobalDatastore, { region, id }: ClusterRef, winner: ClusterRef): void =>
  datastore.note(region, 'promotion-lost', { group: datastore.group.id, target: id, winner: winner.id });

const runPromotion = (datastore: GlobalDatastore, target: ClusterRef): void => {
  const { core } = datastore;
  const from = datastore.writer;
  const promotion: Promotion = { target, live: true, writable: false, visible: false };
  datastore.promotion = promotion;
  checkHealth(datastore, { promotion, from });
  const step = (ms: number, action: () => void): void => {
    scheduleAfter(core, ms, () =>
      onNetworkCondition(
        core,
        () => !promotion.live || canProceed(datastore, { target, from }),
        () => promotion.live && action(),
      ),
    );
  };
  const { promotionWritable, resync } = core.delays;
  if (core.behaviour.promotionOrder === 'primary-first')
    step(Math.max(0, promotionWritable - resync), () => stepDown(datastore, { promotion, from }));
  step(promotionWritable, () => makeWritable(datastore, promotion));
  const isReverted = core.behaviour.promotion === 'taken-back';
  step(core.delays.promotionVisible, () =>
    isReverted ? revertPromotion(datastore, { promotion, from }) : reportNewRoles(datastore, promotion),
  );
};

/**
 * An unreachable target cannot be promoted. An unreachable old primary only delays the promotion if
 * `failoverWhilePrimaryDark` is `sticks`.
 */
const canProceed = ({ core }: GlobalDatastore, { target, from }: { target: ClusterRef; from: ClusterRef }): boolean =>
  !core.network.isUnreachable(target.region) &&
  (core.behaviour.failoverWhilePrimaryDark !== 'sticks' || core.network.reaches(from.region, target.region));

const makeWritable = (datastore: GlobalDatastore, promotion: Promotion): void => {
  const { target } = promotion;
  datastore.drive(
    target,
    () => datastore.core.backing.promote(target),
    () => {
      datastore.writer = target;
      datastore.note(target.region, 'writable', { group: datastore.group.id, cluster: target.id });
      promotion.writable = true;
      finish(datastore, promotion);
      const settled = [target.region, promotion.steppedDown];
      for (const member of datastore.group.members)
        if (!settled.includes(member.region)) resyncWithWriter(datastore, member);
    },
  );
};

const revertPromotion = (
  datastore: GlobalDatastore,
  { promotion, from }: { promotion: Promotion; from: ClusterRef },
): void => {
  promotion.live = false;
  datastore.promotion = undefined;
  makeWritable(datastore, { target: from, live: true, writable: false, visible: false });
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
  settleLater(datastore, { target, isStuck });
  const status = isStuck ? 'modifying' : datastore.statusWith(members);
  datastore.change({
    region: target.region,
    effect: 'promoted',
    set: { status, members },
    detail: { primary: target.id },
  });
  finish(datastore, promotion);
};

/** The group settles on schedule, even if the new primary's Region goes down in the meantime. */
const settleLater = (
  datastore: GlobalDatastore,
  { target, isStuck }: { target: ClusterRef; isStuck: boolean },
): void => {
  const { core } = datastore;
  if (core.delays.promotionSettled === 0) return;
  const version = datastore.group.version + 1;
  datastore.settlingFrom = version;
  scheduleAfter(core, core.delays.promotionSettled, () => {
    if (datastore.settlingFrom !== version) return;
    datastore.settlingFrom = undefined;
    const { region } =
      [target, ...datastore.group.members].find((each) => !core.network.isUnreachable(each.region)) ?? target;
    if (!isStuck) datastore.rest(region, 'settled');
  });
};

const finish = (datastore: GlobalDatastore, promotion: Promotion): void => {
  if (promotion.writable && promotion.visible && datastore.promotion === promotion) datastore.promotion = undefined;
};
