import type { GameDayReport } from '../contract/game-day.ts';

/** Summarises a game day's outcome in one sentence. */
export const formatGameDaySummary = ({ datastore, verdict, primary }: GameDayReport): string => {
  const locationSuffix = primary === undefined ? '' : `, and the primary is in ${primary}`;
  return {
    passed: `The game day for ${datastore} passed${locationSuffix}.`,
    failed: `The game day for ${datastore} did not pass${locationSuffix}.`,
    held: `The game day for ${datastore} did not start, and nothing was changed.`,
    planned: `Dry run: the game day for ${datastore} would start now.`,
  }[verdict];
};
