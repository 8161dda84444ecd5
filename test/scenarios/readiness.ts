import type { Scenario, Stage } from '../stage/stage.ts';
import { minute, second, untilPaged } from './moves.ts';

const calm = {
  profile: 'economy',
  pace: { writeEveryMs: minute, lookEveryMs: minute },
  expect: { promotions: 0, primary: 'us-east-1' },
} as const;

/** Waits until the problem is resolved, and throws unless it was paged exactly once before. */
const waitForRecovery = async (stage: Stage, problem: string): Promise<void> => {
  await untilPaged(stage, `${problem} resolved`, 20 * minute);
  const { length } = stage.see.pages().filter(({ detail }) => String(detail?.subject).endsWith(problem));
  if (length !== 1) throw new Error(`${problem} was paged ${length} times`);
};

/** Clients can write, but the next failover would fail. */
export const readiness: readonly Scenario[] = [
  {
    name: 'replication-falls-behind',
    about: 'Replication lags by five minutes but never stops. The lag and its resolution are each paged once.',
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
      await waitForRecovery(stage, 'ReplicationBehind');
    },
  },
  {
    name: 'reconcile-stops-everywhere',
    about: "Reconcile's schedule is disabled in both Regions. Each Region pages the problem and later its resolution.",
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
