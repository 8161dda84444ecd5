import type { Fault } from '../../sandbox/faults.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { hour, losePrimary, minute, second, staysFor, untilPaged, untilPublished } from './moves.ts';

const promotionCall = {
  service: 'elasticache',
  operation: 'FailoverGlobalReplicationGroup',
  callers: 'functions',
} as const;

const accepts = (stage: Stage): boolean =>
  stage.history.entries.some(({ name }) => name === 'elasticache:promotion-accepted');

/** The promotion call fails once. It must not be repeated in the same epoch. */
const disturbedCall = (name: string, how: string, fault: Fault): Scenario => ({
  name: `promotion-call-${name}`,
  about: `The promotion call ${how}: its result is checked, and it is not sent again in the same epoch.`,
  play: async (stage) => {
    stage.faults.add({ ...promotionCall, times: 1 }, fault);
    losePrimary(stage);
    await untilPublished(stage);
  },
  expect: { promotions: 1, primary: 'us-west-2' },
});

/** ElastiCache behaves as AWS documents, and also in ways that the documentation does not rule out. */
export const elasticaches: readonly Scenario[] = [
  {
    name: 'modifying-for-ever-after-the-promotion',
    about:
      'The group stays in `modifying` after the promotion: writes succeed, so it is published, and operators are paged about the status.',
    play: async (stage) => {
      stage.elasticache.behaviour.promotion = 'stays-modifying';
      stage.network.route53('up');
      losePrimary(stage);
      await untilPublished(stage);
      await stage.advance(6 * minute);
    },
    expect: {
      promotions: 1,
      primary: 'us-west-2',
      pages: ['The Global Datastore is still modifying', 'FAILED OVER'],
    },
  },
  {
    name: 'modifying-for-ever-before-the-loss',
    about:
      'The group is `modifying` before its primary Region goes down, and stays that way: the run waits for a while and then requests approval.',
    play: async (stage) => {
      stage.elasticache.behaviour.shownStatus = 'modifying';
      losePrimary(stage);
      await untilPaged(stage, 'Your approval overrides ChangeInProgress');
      await stage.people.approve(stage.preferred, 'ann');
      await untilPublished(stage);
      stage.elasticache.behaviour.shownStatus = undefined;
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'status-nobody-knows',
    about:
      'ElastiCache shows an unknown status while the primary Region is down: nothing is promoted until it shows a known one.',
    play: async (stage) => {
      stage.elasticache.behaviour.shownStatus = 'rebalancing';
      losePrimary(stage);
      await stage.advance(5 * minute);
      stage.elasticache.behaviour.shownStatus = undefined;
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'accepted-then-nothing-happens',
    about:
      'ElastiCache accepts the promotion and does nothing: a page is sent, and a later run calls once more under a new epoch.',
    policy: { promotion: 120 },
    play: async (stage) => {
      stage.elasticache.behaviour.promotion = 'does-nothing';
      losePrimary(stage);
      await untilPaged(stage, 'PromotionRefused');
      stage.elasticache.behaviour.promotion = 'completes';
      await untilPublished(stage);
    },
    expect: { promotions: 2, primary: 'us-west-2', pages: ['PromotionRefused'] },
  },
  {
    name: 'refused-while-the-primary-is-dark',
    about:
      'ElastiCache rejects promotions while the primary Region is down: a page explains the next steps, and nothing is promoted.',
    play: async (stage) => {
      stage.elasticache.behaviour.failoverWhilePrimaryDark = 'refused';
      losePrimary(stage);
      await untilPaged(stage, 'PromotionRefused');
      await stage.advance(6 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1', pages: ['disassociate-global-replication-group'] },
  },
  {
    name: 'sticks-until-the-primary-returns',
    about:
      'The promotion hangs until the lost primary Region is back: a page is sent, and it is published once it takes effect.',
    policy: { promotion: 120 },
    play: async (stage) => {
      stage.elasticache.behaviour.failoverWhilePrimaryDark = 'sticks';
      losePrimary(stage);
      await untilPaged(stage, 'PromotionTimedOut');
      await stage.advance(5 * minute);
      stage.network.heal(stage.primary);
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'response-lost-effect-late-after-somebody-else-acted',
    about:
      'The response to our call is lost, and the call takes effect after an operator has promoted the third Region: the roles are checked, and no call is repeated.',
    shape: 'three',
    play: async (stage) => {
      stage.elasticache.delays.promotionWritable = 3 * minute;
      stage.elasticache.delays.promotionVisible = 4 * minute;
      stage.faults.add({ ...promotionCall, times: 1 }, { kind: 'timeout-after' });
      losePrimary(stage);
      await stage.until('the call is accepted', () => accepts(stage), { within: hour });
      await stage.advance(30 * second);
      await stage.people.promote('eu-central-1');
      await stage.advance(15 * minute);
    },
    expect: { promotions: 1 },
  },
  {
    name: 'promotion-slower-than-the-policy',
    about:
      "The promotion takes effect minutes after the run has timed out: Reconcile publishes it with the run's epoch.",
    policy: { promotion: 60 },
    play: async (stage) => {
      stage.elasticache.delays.promotionWritable = 4 * minute;
      stage.elasticache.delays.promotionVisible = 5 * minute;
      losePrimary(stage);
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2', pages: ['PromotionTimedOut'] },
  },
  {
    name: 'promotion-under-way-is-not-asked-for',
    about: 'ElastiCache takes 25 minutes: approval is not requested again, and a page advises waiting.',
    profile: 'economy',
    play: async (stage) => {
      stage.elasticache.delays.promotionWritable = 25 * minute;
      stage.elasticache.delays.promotionVisible = 25 * minute;
      losePrimary(stage);
      await untilPublished(stage);
      if (stage.see.pages().some(({ detail }) => String(detail?.subject).startsWith('APPROVE?')))
        throw new Error('people were asked for a promotion that is under way');
    },
    expect: { promotions: 1, primary: 'us-west-2', pages: ['the promotion was requested and may still complete'] },
  },
  {
    name: 'role-shown-before-writes',
    about: 'ElastiCache shows the new role three minutes before the cluster accepts writes: it is published only then.',
    play: async (stage) => {
      stage.elasticache.delays.promotionVisible = 20 * second;
      stage.elasticache.delays.promotionWritable = 3 * minute;
      losePrimary(stage);
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'heir-forgotten-by-elasticache',
    about:
      'ElastiCache omits the secondary from the member list while the primary Region is down: it is promoted once it is listed again.',
    play: async (stage) => {
      stage.elasticache.behaviour.omittedMembers = ['sessions-usw2'];
      losePrimary(stage);
      await staysFor(stage, 5 * minute);
      stage.elasticache.behaviour.omittedMembers = [];
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'primary-forgotten-by-elasticache',
    about: 'ElastiCache omits a healthy primary from the member list: nothing is promoted, and a page is sent.',
    play: async (stage) => {
      stage.elasticache.behaviour.omittedMembers = ['sessions-use1'];
      await staysFor(stage, 6 * minute);
      stage.elasticache.behaviour.omittedMembers = [];
      await stage.advance(3 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1', pages: ['DIFFERENCE'] },
  },
  disturbedCall('response-lost', 'is accepted, and its answer is lost', { kind: 'timeout-after' }),
  disturbedCall('never-arrives', 'never arrives', { kind: 'timeout-before' }),
];
