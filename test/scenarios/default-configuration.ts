import type { Scenario, Stage } from '../stage/stage.ts';
import { losePrimary, minute, second, staysFor, untilApprovalRequested, untilPaged, untilPublished } from './moves.ts';

const byDefault = (scenario: Scenario): Scenario => ({
  shape: 'default',
  profile: 'economy',
  ...scenario,
  name: `default-${scenario.name}`,
});

const askedAndApproved = async (stage: Stage): Promise<void> => {
  await untilApprovalRequested(stage);
  await stage.advance(20 * second);
  await stage.people.approve(stage.preferred, 'ann');
  await untilPublished(stage);
};

/** No network path between the Regions, no client alarm, and automation `approve`. */
export const defaultConfiguration: readonly Scenario[] = [
  byDefault({
    name: 'region-lost',
    about: 'The primary Region goes down: approval is requested without waiting for confirmations that cannot arrive.',
    play: async (stage) => {
      losePrimary(stage);
      await askedAndApproved(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2', movedWithin: 5 * minute, pages: ['Clients cannot write'] },
  }),
  byDefault({
    name: 'cache-lost',
    about:
      "Only the primary's nodes go down: the page reports that a write fails in that Region, and an operator decides.",
    play: async (stage) => {
      stage.caches.kill(stage.primary);
      await askedAndApproved(stage);
      stage.caches.restart(stage.primary);
    },
    expect: { promotions: 1, primary: 'us-west-2', pages: ['test writes from within us-east-1 are failing'] },
  }),
  byDefault({
    name: 'standby-lost',
    about: "Only the standby's nodes go down: this is paged as a standby failure, not as an outage.",
    play: async (stage) => {
      stage.caches.kill(stage.preferred);
      await untilPaged(stage, 'StandbyDown', 10 * minute);
      stage.caches.restart(stage.preferred);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  }),
  byDefault({
    name: 'link-cut-without-a-witness',
    about:
      'There is only a network partition between the Regions: the approval request does not claim an outage or a bound on the loss.',
    shape: 'no-witness',
    play: async (stage) => {
      stage.network.cut(stage.primary, stage.preferred);
      await untilApprovalRequested(stage);
      await stage.people.decline(stage.preferred, 'ann');
      await staysFor(stage, minute);
    },
    expect: { promotions: 0, pages: ['Cannot confirm that clients can write', 'Risk of failing over'] },
  }),
];
