import type { Scenario } from '../stage/stage.ts';
import { losePrimary, minute, second, staysFor, untilPaged, untilPublished } from './moves.ts';

/** Links between Regions fail while every Region is healthy. */
export const links: readonly Scenario[] = [
  {
    name: 'only-the-link-cut',
    about: 'Only the link between the two Regions is cut: clients are fine, nothing is promoted, people are paged.',
    play: async (stage) => {
      stage.network.cut(stage.primary, stage.preferred);
      await staysFor(stage, 8 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1', pages: ['TooFewConfirmations'] },
  },
  {
    name: 'link-cut-then-real-loss',
    about:
      'The link has been cut for four to ten minutes, while clients wrote on, when the primary Region goes down behind it: what they wrote is lost, so people are asked.',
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
      'The link is cut, both Regions are healthy, and people start a run in each: each takes the other for lost, and nothing is promoted.',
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
      'The link has been cut for eight minutes, and clients still write to the old primary. People start a run, and somebody else approves minutes later: the answer counts, though more is lost by then.',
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
      'Ten short outages, together longer than the persistence: each good check ends an outage, so nothing is promoted.',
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
    about: 'The secondary Region reaches nobody: it cannot confirm a loss, and promotes nothing.',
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
      'Only the replication is cut: the primary is reached, so people are paged that it is broken, and nothing is promoted.',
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
