import { onceNetworkMeets } from '../../once-network-meets.ts';
import { type Call, causeOf } from '../../service.ts';
import type { GlobalDatastore, Promotion } from './global-datastore.ts';
import { later } from './later.ts';
import type { ClusterRef } from './model.ts';
import { checkHealth, follow, stepDown } from './old-primary.ts';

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
  const named = { target: target.id, to: target.region, from: datastore.primary?.region };
  datastore.change({
    region,
    effect: 'promotion-accepted',
    set: { status: 'modifying' },
    detail: { ...named, ...causeOf(call) },
  });
  // A Region with a stale view accepts promotions that are no longer possible.
  const possible = datastore.member(target.region) && !datastore.leaving.has(target.region);
  if (!possible || core.behaviour.promotion === 'does-nothing') {
    later(core, core.delays.promotionVisible, () => datastore.rest(region, 'promotion-forgotten'));
    return;
  }
  const rival = datastore.promotion;
  if (rival?.target.region === target.region) return;
  if (rival && core.random() < 0.5) {
    lost(datastore, target, rival.target);
    return;
  }
  if (rival) {
    rival.live = false;
    lost(datastore, rival.target, target);
  }
  run(datastore, target);
};

const lost = (datastore: GlobalDatastore, { region, id }: ClusterRef, winner: ClusterRef): void =>
  datastore.note(region, 'promotion-lost', { group: datastore.group.id, target: id, winner: winner.id });

const run = (datastore: GlobalDatastore, target: ClusterRef): void => {
  const { core } = datastore;
  const from = datastore.writer;
  const promotion: Promotion = { target, live: true, writable: false, visible: false };
  datastore.promotion = promotion;
  checkHealth(datastore, { promotion, from });
  const step = (ms: number, act: () => void): void => {
    later(core, ms, () =>
      onceNetworkMeets(
        core,
        () => !promotion.live || mayProceed(datastore, { target, from }),
        () => promotion.live && act(),
      ),
    );
  };
  const { promotionWritable, resync } = core.delays;
  if (core.behaviour.promotionOrder === 'primary-first')
    step(Math.max(0, promotionWritable - resync), () => stepDown(datastore, { promotion, from }));
  step(promotionWritable, () => makeWritable(datastore, promotion));
  const isTakenBack = core.behaviour.promotion === 'taken-back';
  step(core.delays.promotionVisible, () =>
    isTakenBack ? takeBack(datastore, { promotion, from }) : showRoles(datastore, promotion),
  );
};

/**
 * An unreachable target cannot be promoted. An unreachable old primary only delays the promotion if
 * `failoverWhilePrimaryDark` is `sticks`.
 */
const mayProceed = ({ core }: GlobalDatastore, { target, from }: { target: ClusterRef; from: ClusterRef }): boolean =>
  !core.network.isDark(target.region) &&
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
      for (const member of datastore.group.members) if (!settled.includes(member.region)) follow(datastore, member);
    },
  );
};

const takeBack = (
  datastore: GlobalDatastore,
  { promotion, from }: { promotion: Promotion; from: ClusterRef },
): void => {
  promotion.live = false;
  datastore.promotion = undefined;
  makeWritable(datastore, { target: from, live: true, writable: false, visible: false });
  datastore.rest(promotion.target.region, 'promotion-forgotten');
};

const showRoles = (datastore: GlobalDatastore, promotion: Promotion): void => {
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

/** The group settles on schedule, even if the new primary's Region is lost in the meantime. */
const settleLater = (
  datastore: GlobalDatastore,
  { target, isStuck }: { target: ClusterRef; isStuck: boolean },
): void => {
  const { core } = datastore;
  if (core.delays.promotionSettled === 0) return;
  const version = datastore.group.version + 1;
  datastore.settlingFrom = version;
  later(core, core.delays.promotionSettled, () => {
    if (datastore.settlingFrom !== version) return;
    datastore.settlingFrom = undefined;
    const { region } = [target, ...datastore.group.members].find((each) => !core.network.isDark(each.region)) ?? target;
    if (!isStuck) datastore.rest(region, 'settled');
  });
};

const finish = (datastore: GlobalDatastore, promotion: Promotion): void => {
  if (promotion.writable && promotion.visible && datastore.promotion === promotion) datastore.promotion = undefined;
};
