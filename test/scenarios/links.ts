import type { Scenario } from '../stage/stage.ts';
import { losePrimary, minute, second, staysFor, untilPaged, untilPublished } from './moves.ts';

/** Links between Regions fail while every Region is healthy. */
export const links: readonly Scenario[] = [
  {
    name: 'only-the-link-cut',
    about:
      'There is only a network partition between the two Regions: clients are unaffected, nothing is promoted, and a page is sent.',
    play: async (stage) => {
      stage.network.cut(stage.primary, stage.preferred);
      await staysFor(stage, 8 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1', pages: ['TooFewConfirmations'] },
  },
  {
    name: 'link-cut-then-real-loss',
    about:
      'The primary Region goes down after a network partition of four to ten minutes, during which clients kept writing: those writes would be lost, so approval is requested.',
    play: async (stage) => {
      stage.network.cut(stage.primary, stage.preferred);
      await staysFor(stage, (4 + 6 * stage.random()) * minute);
      losePrimary(stage);
      await untilPaged(stage, 'Your approval overrides LossAboveLimit');
      await stage.people.approve(stage.preferred, 'ann');
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'both-regions-blame-each-other',
    about:
      'During a network partition between two healthy Regions, an operator starts a run in each: each Region considers the other down, and nothing is promoted.',
    play: async (stage) => {
      stage.network.cut(stage.primary, stage.preferred);
      await stage.advance(minute);
      await stage.people.start(stage.primary);
      await stage.people.start(stage.preferred);
      await staysFor(stage, 6 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1', pages: ['HELD'] },
  },
  {
    name: 'people-insist-while-the-loss-grows',
    about:
      'Eight minutes into a network partition, clients are still writing to the old primary. An operator starts a run, and another approves minutes later: the approval is valid, although the loss has grown.',
    play: async (stage) => {
      stage.network.cut(stage.primary, stage.preferred);
      await staysFor(stage, 8 * minute);
      const override = ['TooFewConfirmations', 'LossAboveLimit'];
      await stage.people.start(stage.preferred, {
        override,
        requestedBy: 'ann',
        reason: 'the wrong clients are served',
      });
      await untilPaged(stage, 'APPROVE?');
      await stage.advance((1 + 9 * stage.random()) * minute);
      await stage.people.approve(stage.preferred, 'bob');
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'blips-that-add-up',
    about:
      'Ten short outages add up to more than the persistence: each successful check ends an outage, so nothing is promoted.',
    play: async (stage) => {
      for (let times = 0; times < 10; times += 1) {
        losePrimary(stage);
        await staysFor(stage, 12 * second);
        stage.network.heal(stage.primary);
        await staysFor(stage, 25 * second);
      }
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'heir-cut-from-everybody',
    about: 'The secondary Region is isolated: it cannot confirm an outage, and does not promote itself.',
    play: async (stage) => {
      for (const place of [stage.primary, stage.witness, 'outside', 'route53'])
        stage.network.cut(stage.preferred, place);
      await staysFor(stage, 8 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'replication-stopped-clients-fine',
    about:
      'Only replication is cut: the primary is reachable, so the broken replication is paged and nothing is promoted.',
    play: async (stage) => {
      stage.network.cut(stage.primary, stage.preferred, 'replication');
      await staysFor(stage, 8 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1', pages: ['failover-sessions-replication-broken'] },
  },
  {
    name: 'link-slow-beyond-every-deadline',
    about: 'The link takes three seconds each way, longer than most deadlines: data arrives, nothing is promoted.',
    play: async (stage) => {
      stage.network.quality(stage.primary, stage.preferred, { delayMs: 3_000 });
      await staysFor(stage, 6 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
];
