import type { Config } from '../../functions/contract/config.ts';
import { oneOf } from '../simulation/dice.ts';
import type { Act } from './act.ts';
import { cachesWithClients } from './fits.ts';
import { cacheActs, getAct, losses } from './plots.ts';
import { ctrlCActs, emptyAll, failBackAll, pagingFaults, restoreAll, restoreByName } from './region-acts.ts';
import { interruptionActs } from './restore-acts.ts';
import type { Chapter, Step } from './sequence.ts';

/** The random sources for drawing a Region outage plot. */
export interface Draw {
  readonly config: Config;
  readonly dice: () => number;
  /** A random step that fits a cache. */
  readonly stepOf: (table: readonly Act[], cache: string) => Step;
}

const [lost, surviving] = [0, 1];
const dark = [getAct('region-down')];
const dead = [getAct('cache-down')];

/** A Region with several caches goes down. The operator may then fail back, or a Region may go down again. */
export const lostRegionChapters = (draw: Draw): readonly Chapter[] => {
  const sequels = [[], [], [failback], [failback], [loss]];
  return [loss, ...oneOf(sequels, draw.dice)].map((chapter) => chapter(draw));
};

const loss = (draw: Draw): Chapter => {
  const { dice } = draw;
  const [isDeadBefore, returnsEarly] = [dice() < 0.2, dice() < 0.25];
  const lostAt = isDeadBefore ? oneOf([1, 3, 6], dice) : 0;
  const minutes = returnsEarly ? oneOf([4, 5, 8], dice) : 0;
  const after = (...choices: number[]): number => lostAt + oneOf(choices, dice);
  const sometimes = (share: number, step: Step): readonly Step[] => (dice() < share ? [step] : []);
  const watchFaults = [...pagingFaults, getAct('watch-caches-stops')];
  return {
    steps: [
      ...(isDeadBefore ? [stepAt(draw, dead)] : []),
      stepAt(draw, dark, { minute: lostAt, minutes }),
      ...sometimes(returnsEarly ? 0.6 : 0, stepAt(draw, dark, { minute: minutes + after(1, 2, 5) })),
      ...sometimes(0.6, stepAt(draw, ctrlCActs)),
      ...sometimes(0.3, stepAt(draw, [restoreAll, restoreAll, restoreByName, emptyAll], { minute: after(2, 4, 4, 7) })),
      ...sometimes(
        0.5,
        stepAt(draw, watchFaults, {
          minute: after(0, 2, 3, 6),
          region: surviving,
          minutes: oneOf([0, 2, 5, 10], dice),
        }),
      ),
      ...sometimes(0.25, stepAt(draw, interruptionActs)),
      ...sometimes(0.15, stepAt(draw, losses, { minute: after(7, 12), region: surviving })),
      ...sometimes(0.25, { ...anyStep(draw, cacheActs), after: oneOf(['the beginning', 'a page came'], dice) }),
    ],
    lastsMinutes: 16,
    onCall: oneOf(['follows', 'follows', 'follows', 'follows', 'approves', 'declines'] as const, dice),
  };
};

const failback = (draw: Draw): Chapter => {
  const { dice } = draw;
  return {
    steps: [
      ...(dice() < 0.5 ? [stepAt(draw, ctrlCActs)] : []),
      stepAt(draw, [failBackAll], { minute: 0.5 }),
      ...(dice() < 0.3
        ? [
            stepAt(draw, oneOf([interruptionActs, losses], dice), {
              minute: oneOf([1, 6], dice),
              region: oneOf([0, 1], dice),
            }),
          ]
        : []),
    ],
    lastsMinutes: 14,
    onCall: 'follows',
  };
};

const anyStep = ({ config, dice, stepOf }: Draw, table: readonly Act[]): Step =>
  stepOf(table, oneOf(cachesWithClients(config), dice));

const stepAt = (draw: Draw, table: readonly Act[], { minute = 0, region = lost, minutes = 0 } = {}): Step => ({
  ...anyStep(draw, table),
  ...{ after: 'the beginning', seconds: minute * 60, region, minutes },
});
