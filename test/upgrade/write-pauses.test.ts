import { expect } from '@jest/globals';
import { failOverPrimary, minute, second, untilPublishedWithApproval, untilSettled } from '../scenarios/moves.ts';
import { away, home, told } from '../simulation/with-gdf.ts';
import type { Stage } from '../stage/stage.ts';
import { skipped, withRelease } from './played.ts';
import { newestRelease, releasedHandlers } from './released.ts';

/** Tells a story in which the Regions in `released` run the newest release. The story may add to them. */
const toldBeside = async (released: Set<string>, story: (stage: Stage) => Promise<void>): Promise<void> => {
  const code = await releasedHandlers(newestRelease);
  await told({ policy: { cooldown: 0 } }, story, (region) => (released.has(region) ? code : undefined));
};

/** The lost Region returns, and ElastiCache demotes it three minutes later. */
const returnAfterFailover = async (stage: Stage): Promise<void> => {
  await failOverPrimary(stage);
  stage.elasticache.delays.resync = 3 * minute;
  stage.network.heal(home);
};

const untilPaused = ({ until, see }: Stage): Promise<void> =>
  until('the pause', () => see.isPaused(home), { within: 130 * second });

/** Later changes of role are quick. */
const untilDemoted = async ({ until, see, elasticache }: Stage): Promise<void> => {
  await until('the demotion', () => !see.acceptsWrites(home), { within: 4 * minute });
  elasticache.delays.resync = 10 * second;
};

/** The new primary must have the old one's last write, and accept writes. No cluster may stay paused. */
const switchOver = async (stage: Stage, { from, to }: Record<'from' | 'to', string>): Promise<void> => {
  const { caches, people, see } = stage;
  await untilSettled(stage);
  await stage.advance(minute);
  expect(await caches.write(from, `before-${to}`)).toBe(true);
  await people.start(to, { mode: 'switchover', requestedBy: 'ada' });
  await untilPublishedWithApproval(stage, to);
  expect(await caches.write(to, `on-${to}`)).toBe(true);
  await stage.advance(2 * minute);
  expect([see.holds(to, `before-${to}`), see.holds(from, `on-${to}`)]).toEqual([true, true]);
  expect([from, to].filter((region) => see.isPaused(region))).toEqual([]);
};

withRelease(`an old primary is paused beside a successor on ${newestRelease}, and can take over again${skipped}`, () =>
  toldBeside(new Set([away]), async (stage) => {
    await returnAfterFailover(stage);
    await untilPaused(stage);
    expect(await stage.caches.write(away, 'during-the-pause')).toBe(true);
    await untilDemoted(stage);
    await switchOver(stage, { from: away, to: home });
    expect(stage.see.holds(home, 'during-the-pause')).toBe(true);
  }),
);

withRelease(`an old primary on ${newestRelease} is not paused, and can take over again${skipped}`, () =>
  toldBeside(new Set([home]), async (stage) => {
    await returnAfterFailover(stage);
    await stage.advance(150 * second);
    expect(await stage.caches.write(home, 'before-the-demotion')).toBe(true);
    await untilDemoted(stage);
    await switchOver(stage, { from: away, to: home });
  }),
);

withRelease(`a paused old primary that is downgraded to ${newestRelease} can take over again${skipped}`, () => {
  const released = new Set([away]);
  return toldBeside(released, async (stage) => {
    await returnAfterFailover(stage);
    await untilPaused(stage);
    await stage.advance(70 * second);
    released.add(home);
    stage.functions.redeploy(home);
    await untilDemoted(stage);
    await switchOver(stage, { from: away, to: home });
  });
});

withRelease(`slow switchovers to a Region on ${newestRelease} and back, twice, lose no writes${skipped}`, () =>
  toldBeside(new Set([away]), async (stage) => {
    const { elasticache, see } = stage;
    // The upgraded Region has time to take over the pause of the other Region's run.
    Object.assign(elasticache.delays, { promotionWritable: 100 * second, promotionVisible: 110 * second });
    const takeover = () =>
      stage.until('the record', () => see.incident(home).writePause !== undefined, { within: 10 * minute });
    await Promise.all([takeover(), switchOver(stage, { from: home, to: away })]);
    await switchOver(stage, { from: away, to: home });
    await switchOver(stage, { from: home, to: away });
    const messages = [home, away].flatMap((region) => see.pages(region)).map(({ detail }) => String(detail?.message));
    expect(messages.filter((message) => message.includes('No acknowledged writes were lost.'))).toHaveLength(3);
  }),
);
