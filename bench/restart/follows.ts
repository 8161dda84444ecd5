import { type Move, movesPerSeed, randomMoves } from '../../test/functions/restart/io/random-moves.ts';
import { minute, second } from '../../test/scenarios/moves.ts';
import { largest, median, printTable, type Row } from '../table.ts';
import { failOver, inSeconds, runRestartScenario, runs, standby } from './runs.ts';

const moves = 1000;

/**
 * Measures how soon you are paged about a service that has reverted to the old host, and how often `follows` is
 * reported incorrectly.
 */
export const printFollows = async (): Promise<void> => {
  printTable(`Seconds until RestartStuck is paged, over ${runs} simulated runs`, [await revertRow()]);
  printTable(`Random moves with releases, failing tasks, rollbacks and lagging reads`, [
    await movesRow({ rollbackRenewsDate: false }),
    await movesRow({ rollbackRenewsDate: true }),
  ]);
};

const revertRow = async (): Promise<Row> => {
  const delays: number[] = [];
  for (let seed = 1; seed <= runs; seed++)
    await runRestartScenario(seed, 'two', async (stage) => {
      const { see, ecs, now } = stage;
      const waitForPage = async (words: string): Promise<number> => {
        const find = () => see.pages(standby).find(({ detail }) => String(detail?.subject).includes(words));
        await stage.until(words, () => find() !== undefined, { within: 10 * minute, every: second });
        return Number(find()?.at);
      };
      await failOver(stage);
      await waitForPage('ECS services have the new endpoint');
      await stage.advance(stage.random() * minute);
      const revertedAt = now();
      ecs.revert(standby, see.host(stage.primary));
      delays.push((await waitForPage('RestartStuck')) - revertedAt);
    });
  const story = 'a task definition with the old host is released after a failover';
  return { scenario: story, 'median s': inSeconds(median(delays)), 'worst s': inSeconds(largest(delays)) };
};

const movesRow = async ({ rollbackRenewsDate }: { rollbackRenewsDate: boolean }): Promise<Row> => {
  const all: Move[] = [];
  for (let seed = 1; seed <= moves / movesPerSeed; seed++)
    all.push(...(await randomMoves({ seed, rollbackRenewsDate })));
  const count = (what: keyof Move): number => all.filter((move) => move[what]).length;
  return {
    'a rollback': rollbackRenewsDate ? 'renews the date' : 'keeps the date',
    moves: all.length,
    'with a rollback': count('isRolledBack'),
    'with follows': count('hasFollowed'),
    'with a false follows': count('isFalse'),
  };
};
