import type { Scenario, Stage } from '../stage/stage.ts';
import { minute, second, untilPaged } from './moves.ts';

const calm = {
  profile: 'economy',
  pace: { writeEveryMs: minute, lookEveryMs: minute },
  expect: { promotions: 0, primary: 'us-east-1' },
} as const;

/** Waits for the end of the problem, and throws unless it had one page before. */
const untilOver = async (stage: Stage, problem: string): Promise<void> => {
  await untilPaged(stage, `${problem} resolved`, 20 * minute);
  const { length } = stage.see.pages().filter(({ detail }) => String(detail?.subject).endsWith(problem));
  if (length !== 1) throw new Error(`${problem} was paged ${length} times`);
};

/** Clients are served, and the next failover would go wrong. */
export const readiness: readonly Scenario[] = [
  {
    name: 'replication-falls-behind',
    about: 'Replication falls five minutes behind, and never stops. That is paged once, and so is its end.',
    ...calm,
    shape: 'default',
    play: async (stage) => {
      const { network, primary, preferred } = stage;
      for (let delayMs = 0; delayMs <= 5 * minute; delayMs += 10 * second) {
        network.quality(primary, preferred, { delayMs }, 'replication');
        await stage.advance(20 * second);
      }
      await stage.advance(10 * minute);
      network.quality(primary, preferred, {}, 'replication');
      await untilOver(stage, 'ReplicationBehind');
    },
  },
  {
    name: 'reconcile-stops-everywhere',
    about: 'The schedule of Reconcile is turned off in both Regions. Each pages that, and later its end.',
    ...calm,
    play: async (stage) => {
      const { functions, regions } = stage;
      for (const region of regions) functions.setSchedule(region, 'Reconcile', false);
      for (const region of regions) await untilPaged(stage, `${region}: ReconcileStopped`, 15 * minute);
      for (const region of regions) functions.setSchedule(region, 'Reconcile', true);
      for (const region of regions) await untilPaged(stage, `${region}: ReconcileStopped resolved`, 10 * minute);
    },
  },
];
