import type { Scenario, Stage } from '../stage/stage.ts';
import {
  type AutomaticStep,
  afterStep,
  attempt,
  hour,
  kebab,
  losePrimary,
  minute,
  quietly,
  second,
  staysFor,
  untilPublished,
} from './moves.ts';

const back = (name: string, about: string, wait: (stage: Stage) => Promise<void>): Scenario => ({
  name: `old-primary-back-after-${name}`,
  about: `The replaced primary Region recovers ${about} after the promotion, with a stale view: it rejoins and does not change anything.`,
  play: async (stage) => {
    losePrimary(stage);
    await untilPublished(stage);
    await wait(stage);
    stage.network.heal(stage.primary);
    await stage.advance(minute);
  },
  expect: { promotions: 1, primary: 'us-west-2' },
});

/**
 * If the primary returns before the promotion call, the run reads the evidence again and does not promote. If it
 * returns after the call, the promotion is finished.
 */
const backAfter = (step: AutomaticStep, promotions: 0 | 1): Scenario => ({
  name: `primary-back-after-${kebab(step)}`,
  about: `The primary Region comes back right after ${step}: ${promotions === 0 ? 'its evidence is gone, nothing is promoted' : 'the promotion that was called is finished, once'}.`,
  play: async (stage) => {
    afterStep(stage, { step }, () => stage.network.heal(stage.primary));
    losePrimary(stage);
    await stage.advance(8 * minute);
  },
  expect: { promotions, primary: promotions === 0 ? 'us-east-1' : 'us-west-2' },
});

/** Regions that go down or freeze, and come back. */
export const lostRegions: readonly Scenario[] = [
  {
    name: 'api-black-data-fine',
    about:
      "The primary Region's APIs stop responding while its data plane keeps working: data arrives, and nothing is promoted.",
    play: async (stage) => {
      const heal = stage.faults.add({ region: stage.primary, callers: 'functions' }, { kind: 'timeout-before' });
      await staysFor(stage, 6 * minute);
      heal();
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'primary-frozen',
    about:
      "The primary cache is frozen: TCP connects, but nothing responds. The standby's own check and the clients confirm the outage, so there is one promotion.",
    play: async (stage) => {
      stage.caches.pause(stage.primary);
      await untilPublished(stage);
      stage.caches.resume(stage.primary);
      await stage.advance(minute);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  back('10-s', 'ten seconds', (stage) => stage.advance(10 * second)),
  back('3-h', 'three hours', (stage) => quietly(stage, 3 * hour)),
  {
    name: 'both-members-black-the-heir-returns',
    about:
      'Both member Regions go down, and only the secondary recovers: it is promoted. Approval is requested if it is unknown how long the primary kept serving.',
    play: async (stage) => {
      for (const region of stage.regions) stage.network.blackout(region);
      await stage.advance(6 * minute);
      stage.network.heal(stage.preferred);
      await stage.advance(3 * minute);
      await attempt(() => stage.people.approve(stage.preferred, 'ann'));
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'secondary-region-black',
    about: 'The secondary Region is down for eight minutes: nothing is promoted, and all Regions agree afterwards.',
    play: async (stage) => {
      stage.network.blackout(stage.preferred);
      await staysFor(stage, 8 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'heir-black-after-its-call',
    about:
      'The secondary Region goes down right after the call that promotes it: once it is back, the promotion is published.',
    play: async (stage) => {
      afterStep(stage, { step: 'PromoteRegion' }, () => stage.network.blackout(stage.preferred));
      losePrimary(stage);
      await stage.until(
        'the preferred Region has noted its promotion',
        () => stage.see.incident(stage.preferred).intent?.kind === 'promote',
        {
          within: 10 * minute,
        },
      );
      await stage.advance(6 * minute);
      stage.network.heal(stage.preferred);
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  backAfter('AssessHealth', 0),
  backAfter('PromoteRegion', 1),
];
