import type { Scenario } from '../stage/stage.ts';
import { losePrimary, minute, staysFor, untilPaged, untilPublished } from './moves.ts';

/** Confirmations that are missing, late or denied when they are needed. */
export const witnesses: readonly Scenario[] = [
  {
    name: 'witness-region-black-in-a-loss',
    about:
      'The witness Region, with the client alarm in it, is down as well: nothing is promoted until it is back, and a page is sent.',
    play: async (stage) => {
      stage.network.blackout(stage.witness);
      losePrimary(stage);
      await staysFor(stage, 6 * minute);
      stage.network.heal(stage.witness);
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2', pages: ['TooFewConfirmations'] },
  },
  {
    name: 'witness-region-black-people-decide',
    about:
      'The witness Region is down as well, and an operator overrides the missing confirmation: there is one promotion.',
    play: async (stage) => {
      stage.network.blackout(stage.witness);
      losePrimary(stage);
      await untilPaged(stage, 'TooFewConfirmations');
      await stage.people.start(stage.preferred, { override: ['TooFewConfirmations'], requestedBy: 'ann' });
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'heir-network-never-had-a-path',
    about:
      'The secondary Region never has a path to the primary cache: its own check does not count, and the other sources confirm the outage.',
    play: async (stage) => {
      stage.network.cut(stage.primary, stage.preferred, 'cache');
      await staysFor(stage, 6 * minute);
      losePrimary(stage);
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'stale-answers-in-a-loss',
    about: "Half of ElastiCache's answers are half a minute old while the primary Region is down: it is promoted once.",
    play: async (stage) => {
      stage.faults.add({ service: 'elasticache', chance: 0.5, callers: 'functions' }, { kind: 'stale', ms: 30_000 });
      losePrimary(stage);
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'stale-answers-over-health',
    about: 'Half of all reads return the state from a minute ago, for a healthy datastore: nothing is promoted.',
    play: async (stage) => {
      stage.faults.add({ chance: 0.5, callers: 'functions' }, { kind: 'stale', ms: minute });
      await staysFor(stage, 8 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
];
