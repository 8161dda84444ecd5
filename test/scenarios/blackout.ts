import type { Scenario } from '../stage/stage.ts';

/** The main case of this project. */
export const blackout: Scenario = {
  name: 'blackout',
  about:
    'The primary Region goes down: the preferred secondary promotes and publishes itself, and remains the primary when the old Region recovers.',
  play: async (stage) => {
    stage.network.blackout(stage.primary);
    await stage.until(
      'the record is moved',
      () => stage.see.published(stage.preferred)?.primaryRegion === stage.preferred,
      {
        within: 10 * 60_000,
      },
    );
    await stage.advance(60_000);
    stage.network.heal(stage.primary);
  },
  expect: { promotions: 1, movedWithin: 10 * 60_000 },
};
