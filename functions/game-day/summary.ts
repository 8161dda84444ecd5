import type { GameDayReport } from '../contract/game-day.ts';

/** What became of a game day, in one sentence. */
export const gameDaySummary = ({ datastore, verdict, primary }: GameDayReport): string => {
  const where = primary === undefined ? '' : `, and the primary is in ${primary}`;
  return {
    passed: `The game day of ${datastore} passed${where}.`,
    failed: `The game day of ${datastore} did not pass${where}.`,
    held: `The game day of ${datastore} did not begin, and changed nothing.`,
    planned: `Dry run: the game day of ${datastore} would begin now.`,
  }[verdict];
};
