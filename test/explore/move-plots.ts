import type { Config } from '../../functions/contract/config.ts';
import { oneOf } from '../simulation/dice.ts';
import type { Act } from './act.ts';
import { type Moment, outages } from './acts.ts';
import { cachesWithClients } from './fits.ts';
import {
  cleanupActs,
  cleanupStops,
  moveActs,
  moveAsAdvised,
  moveStops,
  unknownClient,
  unknownJob,
} from './move-acts.ts';
import { getAct, routineActs } from './plots.ts';
import { restoreAll } from './region-acts.ts';
import type { Draw } from './region-plots.ts';
import { interruptionActs } from './restore-acts.ts';
import type { Chapter, Step } from './sequence.ts';
import { serviceActs } from './service-acts.ts';

/** The share of a configuration's stories that are about `gdf move`. */
export const getShareOfMoves = (config: Config): number => {
  const [datastores, caches] = [Object.values(config.datastores), cachesWithClients(config)];
  if (datastores.length + caches.length < 2 || caches.length === 0) return 0;
  return datastores.some(({ ecsServices }) => ecsServices) ? 0.9 : 0.15;
};

/** An exercise, a failback, a split that is paged, or an outage after a move. Most are followed by a clean-up. */
export const moveChapters = (draw: Draw): readonly Chapter[] => {
  const plots = [
    [move, cleanUpAndMove],
    [move, cleanUpAndMove],
    [move, cleanUpAndMove, cleanUp],
    [move, move],
    [move, cleanUp],
    [outage, failBack, cleanUp],
    [outage, failBack],
    [split, cleanUp],
    [move, outage],
  ];
  return oneOf(plots, draw.dice).map((chapter) => chapter(draw));
};

/** After an outage, the operator frees the original ID and moves home. The first clean-up comes too early. */
export const wayHomeChapters = (draw: Draw): readonly Chapter[] =>
  [outage, cleanUp, cleanUpAndMove].map((chapter) => chapter(draw));

/** With the pause between chapters, the old clusters are then idle for just over 15 minutes. */
const afterMove = { lastsMinutes: 4, onCall: 'follows' } as const;

const move = (draw: Draw): Chapter => ({ ...afterMove, steps: moveSteps(draw, { table: moveActs, minute: 1 }) });

const failBack = (draw: Draw): Chapter => ({
  ...afterMove,
  steps: moveSteps(draw, { table: [...moveActs, moveAsAdvised], minute: 1 }),
});

const cleanUp = (draw: Draw): Chapter => ({ steps: cleanupSteps(draw), lastsMinutes: 3, onCall: 'follows' });

const cleanUpAndMove = (draw: Draw): Chapter => ({
  ...afterMove,
  steps: [...cleanupSteps(draw), ...moveSteps(draw, { table: moveActs, minute: oneOf([2, 9, 9], draw.dice) })],
});

const outage = (draw: Draw): Chapter => ({
  steps: [stepAt(draw, [getAct('region-down')], { region: 0 }), stepAt(draw, [restoreAll], { seconds: 360 })],
  lastsMinutes: 10,
  onCall: 'approves',
});

/** One datastore or cache moves alone. */
const split = (draw: Draw): Chapter => {
  const of = anyName(draw);
  const alone = getAct(of in draw.config.datastores ? 'switchover' : 'restore-fresh');
  return {
    steps: [stepAt(draw, [alone], { of }), ...sometimes(draw, 0.5, stepAt(draw, moveStops))],
    lastsMinutes: 35,
    onCall: 'follows',
  };
};

const moveSteps = (draw: Draw, { table, minute }: { table: readonly Act[]; minute: number }): readonly Step[] => {
  const { dice } = draw;
  const during = (acts: readonly Act[]): Step => {
    const after = oneOf<Moment>(['the beginning', 'the beginning', 'a promotion was called', 'it was published'], dice);
    const seconds = Math.floor(after === 'the beginning' ? (minute - 1 + dice() * 12) * 60 : dice() * 40);
    return { ...draw.stepOf(acts, anyName(draw)), after, seconds };
  };
  return [
    stepAt(draw, table, { seconds: minute * 60 }),
    ...sometimes(draw, 0.55, stepAt(draw, moveStops)),
    ...sometimes(draw, 0.3, during(oneOf([outages, serviceActs, routineActs, interruptionActs], dice))),
    ...sometimes(draw, 0.15, during(cleanupActs)),
    ...sometimes(draw, 0.15, stepAt(draw, [unknownClient], { minutes: 'lasting' })),
    ...sometimes(draw, 0.15, stepAt(draw, [unknownJob], { minutes: 10 })),
  ];
};

const cleanupSteps = (draw: Draw): readonly Step[] => [
  stepAt(draw, cleanupActs, { seconds: 30 }),
  ...sometimes(draw, 0.3, stepAt(draw, cleanupStops)),
  ...sometimes(draw, 0.15, stepAt(draw, outages, { region: oneOf([0, 1], draw.dice), minutes: 2 })),
];

const sometimes = ({ dice }: Draw, share: number, step: Step): readonly Step[] => (dice() < share ? [step] : []);

const anyName = ({ config, dice }: Draw): string =>
  oneOf([...Object.keys(config.datastores), ...cachesWithClients(config)], dice);

/** By default, the step comes first, and targets the Region that clients do not use. */
const stepAt = (draw: Draw, table: readonly Act[], more: Partial<Step> = {}): Step => ({
  ...draw.stepOf(table, more.of ?? anyName(draw)),
  ...{ after: 'the beginning', seconds: 0, region: 1, minutes: 0 },
  ...more,
});
