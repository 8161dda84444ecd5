import { minute, second, untilPublished } from '../scenarios/moves.ts';
import type { Stage } from './stage.ts';

/* Faults that no single check reports, and their harmless lookalikes, for the tests and the benchmark that count incidents. */

/** Every cache stalls five times, 15 minutes apart, and is then stable for 45 minutes. */
export const quarterHourlyStalls =
  (seconds = 150) =>
  async ({ config, of, advance }: Stage): Promise<void> => {
    const stages = Object.keys({ ...config.datastores, ...config.backups }).map(of);
    for (let stall = 0; stall < 5; stall++) {
      for (const { caches, primary } of stages) caches.pause(primary);
      await advance(seconds * second);
      for (const { caches, primary } of stages) caches.resume(primary);
      await advance(15 * minute - seconds * second);
    }
    await advance(32 * minute);
  };

/** These shards fail over in turn, for 35 s each. A shard may be listed more than once. */
export const shardMaintenance =
  (shards: readonly number[], everyMinutes: number) =>
  async ({ caches, primary, advance }: Stage): Promise<void> => {
    for (const shard of shards) {
      const target = { ...caches.clusterIn(primary), shard };
      caches.nemesis.kill({ ...target, nodes: 'primary' });
      await advance(35 * second);
      caches.nemesis.failoverWithin(target);
      caches.restart(primary);
      await advance(everyMinutes * minute - 35 * second);
    }
  };

export const scaleService = ({ ecs }: Stage, region: string, desiredCount: number): void =>
  void ecs.change(ecs.web(region), { desiredCount });

/** A datastore switches over to a Region whose service is scaled to zero, and the team scales it up this much later. */
const switchOverAndScaleUp =
  (afterMinutes: number) =>
  async (stage: Stage): Promise<void> => {
    scaleService(stage, stage.preferred, 0);
    await stage.advance(3 * minute);
    await stage.people.start(stage.preferred, { mode: 'switchover' });
    await untilPublished(stage, stage.preferred, 10 * minute);
    await stage.advance(afterMinutes * minute);
    scaleService(stage, stage.preferred, 2);
    await stage.advance(10 * minute);
  };

export const moveToIdleStandby = switchOverAndScaleUp(20);

export const plannedMove = switchOverAndScaleUp(1);
