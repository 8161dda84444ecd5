import type { GameDayReport } from '../contract/game-day.ts';

/** Summarises a game day's outcome in one sentence. */
export const gameDaySummary = ({ datastore, verdict, primary }: GameDayReport): string => {
  const where = primary === undefined ? '' : `, and the primary is in ${primary}`;
  return {
    passed: `The game day for ${datastore} passed${where}.`,
    failed: `The game day for ${datastore} did not pass${where}.`,
    held: `The game day for ${datastore} did not start, and nothing was changed.`,
    planned: `Dry run: the game day for ${datastore} would start now.`,
  }[verdict];
};
