import { expectGdfOutput } from '../stage/actors/gdf.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { losePrimary, minute, untilPaged, untilPublished } from './moves.ts';

const home = 'us-east-1';
const standby = 'us-west-2';

const untilCalled = async (stage: Stage): Promise<void> => {
  await stage.people.start(standby, { mode: 'switchover' });
  await stage.next('the call', ({ name }) => name === 'elasticache:promotion-accepted', { within: 5 * minute });
};

/** A cache acknowledges writes that ElastiCache will discard. */
export const discardedWrites: readonly Scenario[] = [
  {
    name: 'old-primary-is-demoted-late',
    about:
      'The failed Region recovers as SECONDARY while its nodes still accept writes: a page is sent, and the all-clear is delayed.',
    play: async (stage) => {
      losePrimary(stage);
      stage.network.route53('up');
      await untilPublished(stage);
      await stage.advance(2 * minute);
      stage.elasticache.delays.resync = 6 * minute;
      stage.network.heal(home);
      await untilPaged(stage, 'NotDemoted: the cache in us-east-1 is paused but is still a primary', 6 * minute);
      if (stage.see.pages().some(({ detail }) => String(detail?.subject).endsWith(`${home} rejoined`)))
        throw new Error('the all-clear came before the demotion');
      await expectGdfOutput(stage, 'gdf status sessions', { status: 1, words: /NotDemoted/ });
      await untilPaged(stage, `${home} rejoined`, 10 * minute);
      await untilPaged(stage, 'NotDemoted resolved', 10 * minute);
    },
    expect: { promotions: 1, primary: standby },
  },
  {
    name: 'switchover-waits-for-a-lost-region',
    about:
      'The target Region goes down after the promotion call: operators are warned, and a later page reports which writes may be lost.',
    play: async (stage) => {
      await untilCalled(stage);
      await stage.advance(15_000);
      stage.network.blackout(standby);
      await untilPaged(stage, `cannot reach ${standby} to check whether it is being promoted`, 5 * minute);
      stage.network.heal(standby);
      await untilPaged(stage, 'the old primary accepted after', 10 * minute);
    },
    expect: { promotions: 1, primary: standby },
  },
  {
    name: 'switchover-outlasts-its-pause',
    about:
      'A promotion takes far longer than `freeze`: operators are warned before it finishes, and the loss is reported afterwards.',
    policy: { freeze: 20 },
    play: async (stage) => {
      Object.assign(stage.elasticache.delays, { promotionWritable: 270_000, promotionVisible: 280_000 });
      await Promise.all([
        expectGdfOutput(stage, 'gdf switchover sessions', {
          status: 0,
          words: /Writes to the old primary since \S+ UTC may be lost/,
        }),
        untilPaged(stage, `has not finished, but ${home} is accepting writes again`, 270_000),
      ]);
      await untilPaged(stage, 'the old primary accepted after', 10 * minute);
    },
    expect: { promotions: 1, primary: standby },
  },
];
