import type { Scenario } from '../stage/stage.ts';
import { attempt, failOverPrimary, hour, losePrimary, minute, staysFor, untilPaged, untilPublished } from './moves.ts';

const third = 'eu-central-1';

const scenarios: readonly Scenario[] = [
  {
    name: 'three-preferred-unfit',
    about:
      "The preferred Region's cache is down when the primary fails: the next Region requests approval within minutes, and an operator approves.",
    play: async (stage) => {
      stage.caches.kill(stage.preferred);
      losePrimary(stage);
      await untilPaged(stage, `make ${third} the primary`, 6 * minute);
      await stage.people.approve(third, 'ann');
      await untilPublished(stage, third);
      stage.caches.restart(stage.preferred);
    },
    expect: { promotions: 1, primary: third },
  },
  {
    name: 'three-primary-and-preferred-dark',
    about:
      'The primary and the preferred Region go down together: the third Region requests approval, and an operator approves.',
    play: async (stage) => {
      stage.network.blackout(stage.preferred);
      losePrimary(stage);
      await untilPaged(stage, `make ${third} the primary`, 2 * hour);
      await stage.people.approve(third, 'ann');
      await untilPublished(stage, third);
    },
    expect: { promotions: 1, primary: third },
  },
  {
    name: 'three-preferred-returns-before-the-answer',
    about:
      'The preferred Region recovers while the third is waiting for approval: it takes over automatically, and the approval for the third Region is no longer valid.',
    play: async (stage) => {
      stage.network.blackout(stage.preferred);
      losePrimary(stage);
      await untilPaged(stage, `make ${third} the primary`, 2 * hour);
      stage.network.heal(stage.preferred);
      await stage.advance(5 * minute);
      await attempt(() => stage.people.approve(third, 'ann'));
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'three-third-region-dark',
    about: 'The third Region is down when the primary is lost: the preferred one does not need it.',
    play: async (stage) => {
      stage.network.blackout(third);
      await failOverPrimary(stage);
      stage.network.heal(third);
      await stage.advance(2 * minute);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'three-primary-cut-from-the-members',
    about: 'The primary is cut off from both other members, and the witness still reaches it: nothing is promoted.',
    play: async (stage) => {
      stage.network.cut(stage.primary, stage.preferred);
      stage.network.cut(stage.primary, third);
      await staysFor(stage, 8 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1', pages: ['TooFewConfirmations'] },
  },
  {
    name: 'three-secondaries-cut-from-each-other',
    about:
      'The link between the two secondary Regions is cut when the primary is lost: only the preferred one is promoted.',
    play: async (stage) => {
      stage.network.cut(stage.preferred, third);
      await failOverPrimary(stage);
      await stage.advance(5 * minute);
      stage.network.mend(stage.preferred, third);
      await stage.advance(5 * minute);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'three-two-people-start-in-two-regions',
    about:
      'Two operators start a run at the same time, one in each secondary Region: every Region publishes the final primary.',
    play: async (stage) => {
      losePrimary(stage);
      await stage.advance(minute / 2);
      await stage.people.start(stage.preferred, { requestedBy: 'ann' });
      await stage.people.start(third, { requestedBy: 'bob', override: ['NotPreferred'] });
      await stage.advance(12 * minute);
    },
  },
  {
    name: 'three-cooldown-over-second-loss',
    about: 'The new primary is lost after a cooldown of ten minutes: the next Region is promoted.',
    policy: { cooldown: 600 },
    play: async (stage) => {
      await failOverPrimary(stage);
      stage.network.heal(stage.primary);
      await stage.advance(12 * minute);
      stage.network.blackout(stage.preferred);
      await untilPublished(stage, third);
    },
    expect: { promotions: 2, primary: third },
  },
];

/** Three member Regions. */
export const threeRegions: readonly Scenario[] = scenarios.map((scenario) => ({ ...scenario, shape: 'three' }));
