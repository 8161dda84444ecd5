import type { Scenario, Stage } from '../stage/stage.ts';
import { attempt, epochIn, losePrimary, minute, runningIn, untilPaged, untilPublished } from './moves.ts';

const policy = { separation: 'approve', promotion: 60 } as const;
const question = 'SEPARATE us-west-2';

const separationCall = { service: 'elasticache', operation: 'DisassociateGlobalReplicationGroup' } as const;

const untilAsked = async (stage: Stage, promotion: 'refused' | 'sticks' = 'refused'): Promise<void> => {
  stage.elasticache.behaviour.failoverWhilePrimaryDark = promotion;
  losePrimary(stage);
  await untilPaged(stage, question);
};

/** A promotion does not restore writes, and an operator decides whether the Region leaves its Global Datastore. */
export const lastResort: readonly Scenario[] = [
  {
    name: 'separated-then-old-region-back',
    about:
      'The promotion is rejected, and an operator approves a separation: the cluster is published and stays published when the old Region recovers, whose key then points to the new primary.',
    policy,
    play: async (stage) => {
      await untilAsked(stage);
      await stage.people.approve(stage.preferred, 'ann');
      await untilPublished(stage);
      await stage.advance(5 * minute);
      stage.network.heal(stage.primary);
      await stage.advance(8 * minute);
      const led = stage.regions.filter((region) => stage.see.published(region)?.primaryRegion !== stage.preferred);
      if (led.length > 0) throw new Error(`${led.join(', ')} was led back to the old primary`);
      const keys = stage.regions.map(stage.see.announced);
      if (keys.some((key) => key !== epochIn(stage, stage.preferred)))
        throw new Error(`the keys of both caches hold ${keys}`);
    },
    expect: { promotions: 0, separations: 1, converges: false },
  },
  {
    name: 'separation-declined',
    about:
      'An operator declines the separation: nothing is separated, a page lists the remaining options, and approval is not requested again.',
    policy,
    play: async (stage) => {
      await untilAsked(stage);
      await stage.people.decline(stage.preferred, 'ann');
      await stage.advance(5 * minute);
      const asked = stage.see.pages().filter(({ detail }) => String(detail?.subject).includes(question)).length;
      if (asked !== 1) throw new Error(`people were asked ${asked} times`);
    },
    expect: { separations: 0, pages: ['HELP'] },
  },
  {
    name: 'separation-unanswered',
    about: 'Nobody responds to the approval request for a separation: nothing is separated, and a page is sent.',
    policy,
    play: async (stage) => {
      await untilAsked(stage);
      await stage.advance(20 * minute);
    },
    expect: { promotions: 0, separations: 0, primary: 'us-east-1', pages: ['HELP'] },
  },
  {
    name: 'separation-refused-by-elasticache',
    about: 'Operators approve the separation and ElastiCache rejects it: it is called once, and a page is sent.',
    policy,
    play: async (stage) => {
      stage.elasticache.behaviour.disassociateWhilePrimaryDark = 'refused';
      await untilAsked(stage);
      await stage.people.approve(stage.preferred, 'ann');
      await untilPaged(stage, 'HELP');
      await stage.advance(3 * minute);
    },
    expect: { promotions: 0, separations: 0, primary: 'us-east-1' },
  },
  {
    name: 'separation-approved-while-switched-off',
    about:
      'The automation switch is turned off before operators approve the separation: nothing is separated, and they are paged.',
    policy,
    play: async (stage) => {
      await untilAsked(stage);
      await stage.people.setAutomationSwitch(stage.preferred, 'off');
      await stage.advance(minute);
      await stage.people.approve(stage.preferred, 'ann');
      await untilPaged(stage, 'HELP');
      await stage.advance(3 * minute);
    },
    expect: { promotions: 0, separations: 0, primary: 'us-east-1' },
  },
  {
    name: 'separation-approved-after-the-primary-is-back',
    about:
      'Operators approve the separation when the old primary is back: the evidence is read again, and nothing is separated.',
    policy,
    play: async (stage) => {
      await untilAsked(stage);
      stage.network.heal(stage.primary);
      // Data arrives from the old primary again, so no more is lost than operators accepted. This alone must not
      // justify a separation.
      await stage.advance(2 * minute);
      await stage.people.approve(stage.preferred, 'ann');
      await stage.advance(5 * minute);
    },
    expect: { promotions: 0, separations: 0, primary: 'us-east-1' },
  },
  {
    name: 'separation-answer-lost',
    about:
      'Operators approve the separation, and the answer to its call is lost: the result is read, and it is called once.',
    policy,
    play: async (stage) => {
      await untilAsked(stage);
      stage.faults.add({ ...separationCall, callers: 'functions', times: 1 }, { kind: 'reset' });
      await stage.people.approve(stage.preferred, 'ann');
      await untilPublished(stage);
    },
    expect: { promotions: 0, separations: 1, converges: false },
  },
  {
    name: 'separation-run-stopped-after-its-call',
    about:
      'The run is stopped right after its separation call: Reconcile publishes the Region, which is now standalone.',
    policy,
    play: async (stage) => {
      await untilAsked(stage);
      const run = runningIn(stage);
      const called = stage.next('it is separated', ({ name }) => name === 'elasticache:separation-accepted', {
        within: 10 * minute,
      });
      await stage.people.approve(stage.preferred, 'ann');
      await called;
      await stage.people.stop(run);
      await untilPublished(stage);
      if (!stage.see.published(stage.preferred)?.separated) throw new Error('it is not published as separated');
    },
    expect: { promotions: 0, separations: 1, converges: false },
  },
  {
    name: 'separation-approved-after-the-promotion-took-effect',
    about:
      'The promotion takes effect while the separation is waiting for approval: it is published, and the approval does not separate anything.',
    policy,
    play: async (stage) => {
      await untilAsked(stage, 'sticks');
      stage.network.heal(stage.primary);
      await untilPublished(stage);
      await attempt(() => stage.people.approve(stage.preferred, 'ann'));
      await stage.advance(5 * minute);
    },
    expect: { promotions: 1, separations: 0, primary: 'us-west-2' },
  },
  {
    name: 'separation-never-asked-by-policy',
    about: 'The policy does not allow separation: the rejected promotion is paged, and a separation is not proposed.',
    play: async (stage) => {
      stage.elasticache.behaviour.failoverWhilePrimaryDark = 'refused';
      losePrimary(stage);
      await untilPaged(stage, 'PromotionRefused');
      // Runs start a minute apart. The Region must not return while one of them reads its evidence.
      await stage.advance(4.5 * minute);
      const asked = stage.see.pages().some(({ detail }) => String(detail?.subject).includes('SEPARATE'));
      if (asked) throw new Error('people were asked to separate against the policy');
    },
    expect: { promotions: 0, separations: 0, primary: 'us-east-1' },
  },
];
