import { expect, test } from '@jest/globals';
import { type Move, randomMoves } from './random-moves.ts';

const first = Number(process.env.SEED ?? 1) * 100;

test.each([false, true])(
  'a service follows only while all its tasks have the published host (a rollback renews the date: %s)',
  async (rollbackRenewsDate) => {
    const moves: (Move & { seed: number })[] = [];
    for (let seed = first; seed < first + 8; seed++)
      for (const move of await randomMoves({ seed, rollbackRenewsDate })) moves.push({ ...move, seed });
    expect(moves.filter(({ isFalse }) => isFalse)).toEqual([]);
    expect(moves).toContainEqual(expect.objectContaining({ hasFollowed: true, isRolledBack: true }));
  },
);
